package site

import (
	"encoding/json"
	"fmt"
	"net/http"
	"time"
)

// update is one server-sent event, which assets/live.js applies to the page.
type update struct {
	Title string            `json:"title,omitempty"`
	Parts map[string]string `json:"parts,omitempty"` // HTML by the id of its element
	Call  string            `json:"call,omitempty"`  // differs with every call of the ticket
	Since string            `json:"since"`           // what to say if this is the last that the page hears
	Stale bool              `json:"stale,omitempty"` // say it now
	End   bool              `json:"end,omitempty"`   // nothing will follow

	// Messages is that part of a ticket's page, when Parts has its number. It stands apart because a page that was
	// opened before an upgrade stops at a part that it lacks.
	Messages string `json:"messages,omitempty"`
}

// livePage is a page that follows the office.
type livePage interface {
	// state returns comparable values that change with the page. A change of urgent is sent at once.
	state(v *visit) (urgent, rest any)
	update(v *visit) (update, error)
}

// streamTimes are the intervals of a stream.
type streamTimes struct {
	settle time.Duration // changes that are not urgent wait, so that whoever is called hears first
	ping   time.Duration // proxies end a silent connection, and the script gives it up
	write  time.Duration // a visitor who takes no data for so long is dropped
	hold   time.Duration // of a board's question while nothing changes; assets/board.js counts on it
}

var defaultStreamTimes = streamTimes{settle: 300 * time.Millisecond, ping: 20 * time.Second, write: 10 * time.Second, hold: 3 * time.Second}

// stream sends a page's changes until the visitor leaves. A slow visitor skips states, and so holds
// up nobody and fills no buffer.
func (v *visit) stream(p livePage, quotas ...quota) {
	admitted := v.site.streams.take(quotas)
	if !admitted {
		v.showTooMany()
		return
	}
	defer v.site.streams.release(quotas)
	v.w.Header().Set("Content-Type", "text/event-stream")
	v.w.Header().Set("X-Accel-Buffering", "no") // for nginx
	if v.r.Method == http.MethodHead {
		return
	}
	for changed := true; ; {
		u, err := update{}, error(nil)
		if changed {
			u, err = p.update(v)
		}
		if err != nil {
			v.site.cfg.Log.Error("a page could not be written", "route", v.r.Pattern, "error", err)
			return
		}
		open := v.sendEvent(u) == nil && !u.End
		if open {
			changed, open = v.awaitChange(p)
		}
		if !open {
			return
		}
	}
}

// awaitChange returns when the next event is due, and reports whether the page has changed.
func (v *visit) awaitChange(p livePage) (changed, open bool) {
	sentUrgent, sentRest := p.state(v)
	sentStale := v.stale
	due := time.NewTimer(v.site.times.ping)
	defer due.Stop()
	for {
		select {
		case <-v.r.Context().Done():
			return false, false
		case <-v.site.stopped:
			return false, false
		case <-due.C:
			return changed, true
		case <-v.replaced:
			v.refresh()
		}
		urgent, rest := p.state(v)
		if urgent != sentUrgent || v.stale != sentStale {
			return true, true
		}
		if rest != sentRest && !changed {
			changed = true
			due.Reset(v.site.times.settle)
		}
	}
}

func (v *visit) sendEvent(u update) error {
	u.Since, u.Stale = v.staleNotice(), v.stale
	control := http.NewResponseController(v.w)
	// Errors of the deadlines mean that the connection is closed, which the write reports too.
	control.SetWriteDeadline(time.Now().Add(v.site.times.write))
	defer control.SetWriteDeadline(time.Time{})
	fmt.Fprint(v.w, "data: ")
	encoder := json.NewEncoder(v.w)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(u); err != nil {
		return err
	}
	fmt.Fprint(v.w, "\n")
	return control.Flush()
}

func (v *visit) staleNotice() string {
	text, _ := cached(v, "not current", func() (string, error) {
		return v.t("site.not_current", "Time", v.clock(v.asOf)), nil
	})
	return text
}

// parts renders the templates of a page that have the names of its changing elements.
func (v *visit) parts(page string, data any, ids ...string) (map[string]string, error) {
	parts := make(map[string]string, len(ids))
	for _, id := range ids {
		html, err := v.execute(page, id, data)
		if err != nil {
			return nil, err
		}
		parts[id] = string(html)
	}
	return parts, nil
}

// liveLinks is the data of the templates "contact" and "reload", which every live page has.
type liveLinks struct {
	Events string // link to the stream
	Reload string // link to the page
	AsOf   string
	Since  string
	Stale  bool
}

func (v *visit) liveLinks(page, events string) liveLinks {
	return liveLinks{v.link(events), v.link(page), v.clock(v.asOf), v.staleNotice(), v.stale}
}
