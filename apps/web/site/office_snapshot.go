package site

import (
	"context"
	"errors"
	"net/url"
	"reflect"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/internal/brand"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// snapshot is the office's public data as last received from a member, which is a computer that
// stores the office's data. The site replaces the snapshot, and never modifies it, so requests read
// it without a lock.
type snapshot struct {
	// These fields change rarely; see setSetup.
	office *public.Office // nil until a member has answered
	usual  []public.Hour  // the usual waits by weekday and hour
	quiet  []public.Quiet
	zone   *time.Location
	root   string // path of the office's web address, with a slash at both ends
	brand  assets // see brandAssets

	live    *public.Live
	tickets map[public.Key]*public.Ticket // by each of their keys
	asOf    queue.Moment                  // the minute of the last answer
	stale   bool                          // no member with a majority has answered since

	notices *public.Notices // nil from a member of an earlier release

	days        plan.Days // works out the hours and places of any date
	minuteCache *sync.Map // see cachedForMinute

	cache    *sync.Map     // what was rendered from it for everybody; see cached
	replaced chan struct{} // closed when there is a newer one
}

const (
	// silenceTimeout is how long no member may answer before pages say that they are not current. It
	// outlasts an election.
	silenceTimeout = cluster.PublicPoll + 4*time.Second
	retryInterval  = time.Second
)

// Run polls the office for changes until ctx is done, and then ends the streams of all open pages.
// It also sends the push notifications.
func (s *Site) Run(ctx context.Context) {
	var notifying sync.WaitGroup
	defer notifying.Wait()
	defer s.stop()
	if s.cfg.Notifier != nil {
		notifying.Go(func() { s.notifyPhones(ctx) })
	}

	// Public is a long poll: it returns when the data differs from known, or after
	// cluster.PublicPoll.
	var known cluster.Public
	for ctx.Err() == nil {
		pollCtx, cancel := context.WithTimeout(ctx, silenceTimeout)
		latest, err := requireCalendar(s.cfg.Client.Public(pollCtx, known))
		cancel()
		if err == nil {
			s.onPublic(known, latest)
			s.reportUptime(ctx, latest)
			known = latest
			continue
		}

		if ctx.Err() == nil {
			s.onContactLost(err)
			s.uptime.interrupt()
			known = s.useLastKnown(ctx, known)
		}
		select {
		case <-ctx.Done():
		case <-time.After(retryInterval):
		}
	}
}

// requireCalendar passes a member's answer on, or fails if it lacks the calendar that every page needs.
func requireCalendar(answer cluster.Public, err error) (cluster.Public, error) {
	if err == nil && (answer.Setup == nil || answer.Setup.Office.Days.Plan == nil) {
		err = errors.New("the office sends no calendar; upgrade its computers")
	}
	return answer, err
}

// Ready reports whether the site has heard from the office.
func (s *Site) Ready() bool { return s.latest.Load() != nil }

// onPublic publishes a member's answer as a new snapshot, unless the pages would stay the same.
func (s *Site) onPublic(known, latest cluster.Public) {
	var next snapshot
	if last := s.latest.Load(); last != nil {
		next = *last
	}

	minute := queue.At(latest.At.Time().Truncate(time.Minute))
	isSame := latest.Version == known.Version && latest.Notices == next.notices
	if isSame && minute == next.asOf && !next.stale {
		return
	}
	if next.stale {
		s.cfg.Log.Info("the pages are current again")
	}

	// Public shares the unchanged parts with known, so comparing their pointers shows what has
	// changed.
	if latest.Setup != known.Setup {
		next.setSetup(latest.Setup)
	}
	if latest.Live != known.Live {
		next.setLive(latest.Live)
	}
	next.notices = latest.Notices
	next.asOf = minute
	next.stale = false
	s.publish(next)
}

// onContactLost marks the snapshot as stale, unless it is stale already.
func (s *Site) onContactLost(cause error) {
	if last := s.latest.Load(); last != nil && !last.stale {
		s.cfg.Log.Warn("no member answers, so the pages say that they are not current", "error", cause)
		n := *last
		n.stale = true
		s.publish(n)
	}
}

// publish makes n the current snapshot, with an empty cache, and wakes the requests that wait for a
// change.
func (s *Site) publish(n snapshot) {
	n.cache = new(sync.Map)
	n.replaced = make(chan struct{})
	n.setDays(s.latest.Load())
	last := s.latest.Swap(&n)
	if last != nil {
		close(last.replaced)
	}
}

// setDays sets the snapshot's days and its minuteCache. It reuses those of the last snapshot if
// only the queues have changed.
func (n *snapshot) setDays(last *snapshot) {
	if n.hasSameDays(last) && n.notices == last.notices {
		n.days = last.days
		n.minuteCache = last.minuteCache
		return
	}

	n.days = public.Days(n.office, n.live, n.zone)
	n.minuteCache = new(sync.Map)
}

// hasSameDays reports whether two snapshots are current, and have the same minute, plan and business day.
func (n *snapshot) hasSameDays(last *snapshot) bool {
	if last == nil || n.stale || last.stale {
		return false
	}
	if n.asOf != last.asOf || n.office != last.office {
		return false
	}
	return n.live.Day.Date == last.live.Day.Date && reflect.DeepEqual(n.live.Today, last.live.Today)
}

// setSetup stores the part of the public data that comes from the plan.
func (n *snapshot) setSetup(setup *public.Setup) {
	n.office = &setup.Office
	n.usual = setup.Usual
	n.quiet = setup.Quiet
	n.zone = time.UTC
	n.root = "/"
	n.brand = brandAssets(brand.Of(n.office.Colour, n.office.Crest))
	if zone, err := time.LoadLocation(n.office.Zone); err == nil {
		n.zone = zone
	}
	if address, err := url.Parse(n.office.WebAddress); err == nil && address.Path != "" {
		n.root = address.Path
	}
}

// setLive stores the queues and tickets, and indexes the tickets by each of their keys.
func (n *snapshot) setLive(live *public.Live) {
	n.live = live
	n.tickets = make(map[public.Key]*public.Ticket, 2*len(live.Tickets))
	for i := range live.Tickets {
		t := &live.Tickets[i]
		n.tickets[t.Key] = t
		n.tickets[t.ShortKey] = t
	}
	for i := range live.Tickets { // aliases come second, so that they win over another ticket's identifier, as in the rules
		t := &live.Tickets[i]
		n.tickets[t.PaperKey] = t
		n.tickets[t.BookingKey] = t
	}
	delete(n.tickets, "") // entered above for every key that a ticket lacks
}

// root returns the path under which the pages are published.
func (s *Site) root() string {
	if n := s.latest.Load(); n != nil {
		return n.root
	}
	return "/"
}

// refresh replaces the request's snapshot with the newest one.
func (req *request) refresh() { req.snapshot = *req.site.latest.Load() }

// cached returns a value that is the same for every visitor with the request's language. render
// runs once for each snapshot, language and name, however many requests ask at a time.
func (req *request) cached[T any](name string, render func() (T, error)) (T, error) {
	key := [2]string{req.lang, name}
	once, known := req.cache.Load(key)
	if !known {
		once, _ = req.cache.LoadOrStore(key, sync.OnceValues(render))
	}
	return once.(func() (T, error))()
}

// cachedForMinute is like cached, for a value that depends only on the days, the notices and the
// clock. Its cache survives new tickets and calls, until the minute changes.
func (req *request) cachedForMinute[T any](name string, compute func() T) T {
	once, _ := req.minuteCache.LoadOrStore([2]string{req.lang, name}, sync.OnceValue(compute))
	return once.(func() T)()
}
