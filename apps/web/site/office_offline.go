package site

import (
	"context"
	"time"

	"okienko/cluster"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Many offices switch their computers off at night. The pages then go on with the last snapshot,
// and tell from the opening hours whether the silence is expected.

// lastKnownTimeout is how long a member without a majority has to answer. The client spends some of
// that time dialling the members that are off.
const lastKnownTimeout = 3 * time.Second

// useLastKnown keeps the pages useful while the office has no majority. It renews the stale
// snapshot or, if the site has none yet, makes one from what any member last knew. It returns the
// data that the site has afterwards.
func (s *Site) useLastKnown(ctx context.Context, known cluster.Public) cluster.Public {
	ctx, cancel := context.WithTimeout(ctx, lastKnownTimeout)
	defer cancel()
	latest, err := requireCalendar(s.cfg.Client.LastKnownPublic(ctx, known))
	s.allOff.Store(err != nil)

	if last := s.latest.Load(); last != nil {
		s.publish(*last) // the same data with empty caches, since "today" and "tomorrow" go by the clock
	} else if err == nil {
		n := snapshot{asOf: latest.At, stale: true, notices: latest.Notices}
		n.setSetup(latest.Setup)
		n.setLive(latest.Live)
		s.publish(n)
		return latest
	}
	return known
}

// now returns the time for which the pages describe opening hours: the minute of the snapshot, or
// the clock's time if the snapshot is stale.
func (req *request) now() queue.Moment {
	if req.stale {
		return req.site.cfg.Client.Now()
	}
	return req.asOf
}

// isClosed reports whether a building is closed now, by its hours or because staff have ended the day.
// The breaks of an open day do not close it, and a duty opens it.
func (req *request) isClosed(site plan.SiteID) bool {
	// Staff have ended the day, or the building has no weekly hours to go by.
	if day := req.live.Day; req.hasBegun() && (!day.Open || !req.hasWeek(site)) {
		return !day.Open
	}

	open := req.days.On(req.today()).Doors(site)
	now := req.timeOfDay(req.now())
	if req.hasBegun() {
		open = calendar.Span{From: open.From, To: open.To} // without its breaks
	}
	return !open.Holds(now, now+1)
}

// comeBackAdvice says when the pages should work again: at the next opening, or soon if the office is open.
func (req *request) comeBackAdvice() string {
	soon := req.t("site.not_now_advice")
	if req.office == nil || !req.stale {
		return soon
	}

	var first time.Time
	for _, site := range req.office.Sites {
		if !req.isClosed(site.ID) {
			return soon
		}
		if next, opens := req.opening(site.ID); opens && (first.IsZero() || next.Before(first)) {
			first = next
		}
	}
	if first.IsZero() {
		return soon
	}
	return req.t("night.come_back") + " " + req.opensAt(first)
}
