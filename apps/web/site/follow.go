package site

import (
	"context"
	"net/url"
	"time"

	"okienko/office/public"
)

// snapshot is the office as last heard. It is never modified.
type snapshot struct {
	office *public.Office
	zone   *time.Location
	root   string // path of the office's web address, with a slash at both ends
}

// Run follows the office until ctx ends.
func (s *Site) Run(ctx context.Context) {
	for ctx.Err() == nil {
		if o, err := s.cfg.Client.Public(ctx); err == nil {
			s.latest.Store(newSnapshot(&o))
		}
		select {
		case <-ctx.Done():
		case <-time.After(200 * time.Millisecond):
		}
	}
}

// Ready reports whether the site has heard from the office.
func (s *Site) Ready() bool { return s.latest.Load() != nil }

func newSnapshot(o *public.Office) *snapshot {
	n := &snapshot{office: o, zone: time.UTC, root: "/"}
	if zone, err := time.LoadLocation(o.Zone); err == nil {
		n.zone = zone
	}
	if address, err := url.Parse(o.WebAddress); err == nil && address.Path != "" {
		n.root = address.Path
	}
	return n
}

// root returns the path under which the pages are published.
func (s *Site) root() string {
	if n := s.latest.Load(); n != nil {
		return n.root
	}
	return "/"
}
