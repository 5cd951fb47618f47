package publicview

import (
	"context"
	"encoding/json"
	"sync"
	"sync/atomic"
	"time"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// The public view is what the web pages show about the office. It has three parts: the setup, which
// seldom changes, the live part with the queues, and the notices. Each part is cached in encoded
// form, with its digest as its version, and is sent only to an asker that has another version.
//
// The view is computed only while somebody asks, and once for all askers. A part is computed again
// when its basis, the inputs that it depends on, changes or when its lifetime ends.

const (
	liveLifetime     = 5 * time.Second // opening hours and postponements end by the clock, without any command
	setupLifetime    = time.Minute     // summaries of past days arrive in the background
	minLivePause     = 20 * time.Millisecond
	minForecastPause = time.Second
	pauseFactor      = 4 // in a large office, each computation is followed by a pause this many times as long
)

// publisher answers AboutPublic.
type publisher struct {
	Config
	host service.Host
	due  chan struct{} // asks makeForecasts for one forecast

	borrowed atomic.Pointer[borrowedWaits] // replaces usual; nil if this member has the past days

	// computing is a lock for the fields below it. Its holder may sleep, which under a mutex would
	// stop the virtual time of tests.
	computing   chan struct{}
	setup       publicPart[setupBasis]
	office      public.OfficeReader
	usual       usualWaits
	live        publicPart[liveBasis] // without the ended tickets
	ended       public.Ended
	pausedUntil time.Time // when the live part may be computed again
	notices     noticesPart

	mu          sync.Mutex // guards what follows
	forecast    *forecast.Forecast
	forecastOf  uint64        // the log index at which the latest forecast was begun
	forecasting bool          // a forecast, or the pause after it, is under way
	wake        chan struct{} // closed when a forecast is ready, and when the next may begin
}

// publicPart is an encoded part of the view, with what it was computed from.
type publicPart[Basis comparable] struct {
	basis   Basis
	expires time.Time
	body    json.RawMessage
	version string
}

// setupBasis is what the setup part is computed from. The part is computed again when this changes.
type setupBasis struct {
	plan   plan.Version
	sealed int    // the number of sealed days
	begins string // the first day that the usual waits count
	day    string // the business day, with which the public plan begins

	// The privacy notice names the companies that run these services.
	mailServer, provider, sms string
}

// liveBasis is what the live part is computed from.
type liveBasis struct {
	index    uint64
	forecast *forecast.Forecast
}

// publicReply is cluster.Public with its parts already encoded.
type publicReply struct {
	cluster.Public
	Setup json.RawMessage `json:"setup,omitempty"`
	Live  json.RawMessage `json:"live,omitempty"`
	Ended []public.Ticket `json:"ended,omitempty"`

	Notices json.RawMessage `json:"notices,omitempty"`
}

func newPublisher(host service.Host, cfg Config) *publisher {
	return &publisher{
		Config:    cfg,
		host:      host,
		due:       make(chan struct{}, 1),
		computing: make(chan struct{}, 1),
		forecast:  &forecast.Forecast{},
		wake:      make(chan struct{}),
	}
}

// answer answers AboutPublic, which is a long poll. It returns as soon as the view differs from the
// version that the asker has, or after cluster.PublicPoll.
func (p *publisher) answer(ctx context.Context, _ service.Asker, args json.RawMessage) (any, error) {
	var known cluster.PublicQuestion
	if json.Unmarshal(args, &known) != nil {
		return nil, service.ErrWrongRequest
	}

	timeout := time.After(cluster.PublicPoll)
	mustAnswer := known.LastKnown // such an asker does not wait for a change
	for {
		applied := p.Changed()
		latest, forecasted := p.latestForecast()
		if !known.LastKnown && !p.host.Current() {
			return nil, service.ErrRetry
		}

		reply, hasPlan := p.reply(known, latest)
		if !hasPlan {
			return nil, service.ErrRetry
		}
		if mustAnswer || reply.Version != known.PublicVersion {
			return reply, nil
		}

		select {
		case <-applied:
		case <-forecasted:
		case <-timeout:
			mustAnswer = true
		case <-ctx.Done():
			return nil, service.ErrRetry
		}
	}
}

// reply brings the view up to date, and returns the parts that differ from the asker's known
// versions. It returns false while the office has no plan.
func (p *publisher) reply(known cluster.PublicQuestion, f *forecast.Forecast) (r publicReply, hasPlan bool) {
	p.computing <- struct{}{}
	defer func() { <-p.computing }()

	// Update the parts.
	p.updateLive(f)
	p.updateSetup() // afterwards, so that it knows every service of the live part
	r.Version = cluster.PublicVersion{Setup: p.setup.version, Live: p.live.version}
	if known.WithNotices {
		p.updateNotices()
		r.Version.Notices = p.notices.version
	}

	// Add the values that are not cached.
	r.At = queue.At(p.host.Now())
	p.host.Read(func(s *office.State) {
		r.Lapsed = s.Bookings.Lapsed(r.At)
		r.Reopened = s.Bookings.Reopened
		if known.LastKnown {
			r.At = s.Queue.Now
		}
	})

	// Add the parts that the asker lacks.
	r.Ended, r.Version.Ended = p.ended.Since(known.Ended)
	if known.Setup != p.setup.version {
		r.Setup = p.setup.body
	}
	if known.Live != p.live.version {
		r.Live = p.live.body
	}
	if known.WithNotices && known.Notices != p.notices.version {
		r.Notices = p.notices.body
	}
	return r, p.setup.basis.plan.Revision > 0
}

func (part *publicPart[Basis]) isValid(basis Basis) bool {
	return part.basis == basis && time.Now().Before(part.expires)
}

func (part *publicPart[Basis]) set(basis Basis, value any, lifetime time.Duration) {
	body, _ := json.Marshal(value) // plain data: it cannot fail
	*part = publicPart[Basis]{
		basis:   basis,
		expires: time.Now().Add(lifetime),
		body:    body,
		version: booking.Digest(string(body)),
	}
}

// updateLive recomputes the live part, unless it is still valid. It first waits out the
// pause after the previous computation. The caller holds computing.
func (p *publisher) updateLive(f *forecast.Forecast) {
	if p.live.isValid(liveBasis{p.Applied(), f}) {
		return
	}

	time.Sleep(time.Until(p.pausedUntil))
	began := time.Now()
	now := queue.At(p.host.Now())
	index := p.Applied() // before the state, so that the part never passes for newer than it is
	var reading public.Reading
	p.host.Read(func(s *office.State) { reading = p.ended.Read(s, max(now, s.Queue.Now)) })
	p.live.set(liveBasis{index, f}, reading.With(f), liveLifetime)

	pause := max(minLivePause, pauseFactor*time.Since(began))
	p.pausedUntil = time.Now().Add(min(pause, cluster.PublicPoll/4))
}

// updateSetup recomputes the setup part, unless it is still valid. The caller holds computing.
func (p *publisher) updateSetup() {
	var basis setupBasis
	// These two do the slow work once the state is unlocked. They stay nil if the setup part is still valid.
	var finishOffice func() public.Office
	var updateUsual func()
	p.host.Read(func(s *office.State) {
		sealed := s.History.Sealed
		basis = setupBasis{
			plan:       s.Queue.Plan.Version(),
			sealed:     len(sealed),
			begins:     s.History.StatisticsBegin,
			day:        s.Queue.Day.Date,
			mailServer: s.Bookings.Server.Address,
			provider:   string(s.Bookings.Server.OAuth.Provider),
			sms:        s.Bookings.SMS.Country,
		}
		if p.setup.isValid(basis) {
			return
		}
		finishOffice = p.office.Read(s)
		updateUsual = p.readUsual(s)
	})

	if finishOffice != nil {
		updateUsual()
		setup := public.Setup{Office: finishOffice(), Usual: p.usual.hours, Quiet: p.usual.quiet}
		if borrowed := p.borrowed.Load(); borrowed != nil {
			setup.Usual = borrowed.Hours
			setup.Quiet = borrowed.Quiet
		}
		p.setup.set(basis, setup, setupLifetime)
	}
}

// latestForecast returns the latest finished forecast, so that a caller never waits for one. It
// also begins a newer forecast if one is due. The channel is closed when it is worth calling again.
func (p *publisher) latestForecast() (*forecast.Forecast, <-chan struct{}) {
	index := p.Applied()
	p.mu.Lock()
	defer p.mu.Unlock()

	if !p.forecasting && p.forecastOf != index {
		p.forecasting = true
		p.forecastOf = index
		p.due <- struct{}{} // never blocks: the last one was taken before forecasting ended
	}
	return p.forecast, p.wake
}

// makeForecasts is the loop that computes the forecasts that latestForecast asks for.
func (p *publisher) makeForecasts(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-p.due:
			p.makeForecast(ctx)
		}
	}
}

// makeForecast computes and publishes one forecast, and then pauses.
func (p *publisher) makeForecast(ctx context.Context) {
	began := time.Now()

	// compute runs once the state is unlocked. While no day is open, it gives an empty forecast.
	compute := forecast.Later(func() (none forecast.Forecast) { return none })
	p.host.Read(func(s *office.State) {
		if s.Queue.Day.Open {
			compute = forecast.Read(&s.Queue, s.Queue.Now) // as the windows do, so that all screens agree
		}
	})

	f := compute()
	p.changeAndWake(func() { p.forecast = &f })

	select {
	case <-ctx.Done():
	case <-time.After(max(minForecastPause, pauseFactor*time.Since(began))):
	}
	p.changeAndWake(func() { p.forecasting = false })
}

// changeAndWake calls change under mu, and wakes the askers.
func (p *publisher) changeAndWake(change func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	change()
	close(p.wake)
	p.wake = make(chan struct{})
}
