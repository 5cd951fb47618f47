// Package sources fetches the outside data that information screens show, such as calendars,
// spreadsheets and news feeds, and puts the results into the log.
//
// One member fetches at a time. It takes a lease in the log when a source is due, and releases it
// when no request is in flight. The members take the free lease in turns, and the last holder goes
// first.
package sources

import (
	"context"
	"log/slog"
	"maps"
	"reflect"
	"slices"
	"sync"
	"time"

	"okienko/cluster/member/internal/service"
	"okienko/internal/sheets/table/meaning"
	"okienko/internal/signage/source"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/office/signage"
)

// These periods are numbers of checks, which are Config.Interval (a second) apart.
const (
	checksPerTurn     = 2                     // how long the lease must be unused before the next member takes it
	maxWithheldChecks = 120                   // when a failure is reported although not all members have tried
	maxResultAge      = 2 * maxWithheldChecks // when an unreported result is dropped
)

// Config is what the service needs besides its host.
type Config struct {
	Fetch      func(context.Context, signage.Origin, queue.Moment, *time.Location) source.Result
	Illustrate func(context.Context, source.Result) signage.Data // adds the photographs of stories
	SecretKey  func() string                                     // returns the key that decrypts the addresses of sources
	Interval   time.Duration                                     // the time between checks
	Idle       bool                                              // fetch nothing
	Log        *slog.Logger
}

// New returns the service.
func New(host service.Host, cfg Config) service.Service {
	f := &fetcher{
		host:     host,
		cfg:      cfg,
		results:  make(chan attempt),
		attempts: make(map[signage.SourceID]attempt),
		logged:   make(map[signage.SourceID]string),
	}
	return service.Service{Name: "sources", Loops: []func(context.Context){f.run}}
}

// fetcher is the service's state. Only the goroutine of run modifies it.
//
// A member reports a failure only after the others have had their turn, since it may be the one
// machine without access to the internet. Until then the source stays due, and the member releases
// the lease.
type fetcher struct {
	host     service.Host
	cfg      Config
	results  chan attempt
	inFlight sync.WaitGroup

	attempts   map[signage.SourceID]attempt // the attempts that are in flight or not yet reported
	logged     map[signage.SourceID]string  // the problem that was last logged for each source
	idleChecks int                          // for how many checks a source has been due and the lease free
	holder     string                       // the lease's machine at the last check
}

// attempt is one request to a source, with its result once it has ended.
type attempt struct {
	source.Result
	source signage.Source // the source as it was when the request began
	ended  bool
	age    int // the number of checks since the attempt began or ended
}

// view is the part of the state that the fetcher needs.
type view struct {
	due   []signage.Source // the sources that are due and that this member may fetch
	lease signage.Lease
	now   queue.Moment
	zone  string
	lang  string
	level int
}

// run calls work after each check and each result, until ctx is done.
func (f *fetcher) run(ctx context.Context) {
	if f.cfg.Idle {
		return
	}

	defer f.inFlight.Wait()
	ticker := time.NewTicker(f.cfg.Interval)
	defer ticker.Stop()

	for {
		select {
		case <-ctx.Done():
			return
		case result := <-f.results:
			f.attempts[result.source.ID] = result
			f.logProblem(ctx, result)
		case <-ticker.C:
			f.onTick()
		}

		if f.host.Current() {
			f.work(ctx)
		}
	}
}

func (f *fetcher) view() (v view) {
	v.now = queue.At(f.host.Now())
	f.host.Read(func(s *office.State) {
		v.lang = s.Queue.Plan.Language
		v.lease = s.Signage.Lease
		v.zone = s.Queue.Plan.Zone
		v.level = s.Machines.Level

		for _, src := range s.Signage.Sources {
			if src.Due() <= v.now && (f.host.Trusted() || !src.Link.Sealed()) {
				v.due = append(v.due, src)
			}
		}
	})
	return v
}

// onTick advances the counters by one check.
func (f *fetcher) onTick() {
	v := f.view()

	f.idleChecks++
	if len(v.due) == 0 || v.lease.Held(v.now) || v.lease.Machine != f.holder || !f.host.Current() {
		f.idleChecks = 0
	}
	f.holder = v.lease.Machine

	for id, a := range f.attempts {
		a.age++
		f.attempts[id] = a
	}
}

// work starts the fetches that are due and reports finished ones, if this member can get the lease.
// It releases the lease once nothing is in flight.
func (f *fetcher) work(ctx context.Context) {
	v := f.view()
	turn, turns := f.turn(v.lease)

	// Each member's turn comes checksPerTurn checks after the previous one's, and the last turn is
	// number turns. If the sources are still due one turn after that, every member has had its
	// chance.
	othersHaveTried := f.idleChecks > (turns+1)*checksPerTurn

	toFetch, toReport := f.pending(v.due, othersHaveTried)
	hasWork := len(toFetch)+len(toReport) > 0
	hasLease := hasWork && f.takeLease(ctx, v, turn)
	if hasLease {
		// Look again, since the previous holder may just have reported the same sources.
		v = f.view()
		f.idleChecks = 0
		toFetch, toReport = f.pending(v.due, othersHaveTried)
		for _, next := range toFetch {
			f.startFetch(ctx, next, v)
		}
		for _, next := range toReport {
			f.report(ctx, next)
		}
	}

	if v.lease.Machine == f.host.ID() && v.lease.Held(v.now) && !f.isFetching() {
		f.submit(ctx, signage.LeaseSources{Machine: f.host.ID(), Release: true})
	}
}

// takeLease takes or renews the lease if necessary, and reports whether this member now has it for
// long enough to fetch. It takes a free lease only when its turn has come.
func (f *fetcher) takeLease(ctx context.Context, v view, turn int) bool {
	switch held := v.lease.Held(v.now); {
	// Another member has the lease, or it is free and an earlier member may still take it.
	case held && v.lease.Machine != f.host.ID(), !held && f.idleChecks < turn*checksPerTurn:
		return false
	// This member has the lease for more than half of its time, so it need not be renewed.
	case held && v.lease.Until.Since(v.now) > signage.LeaseTime/2:
		return true
	}
	return f.submit(ctx, signage.LeaseSources{Machine: f.host.ID()})
}

// isAbout reports whether the attempt is still valid for s: the source has not been edited, and
// nobody has reported a result since.
func (a attempt) isAbout(s signage.Source) bool {
	return reflect.DeepEqual(a.source.Origin, s.Origin) &&
		a.source.Version() == s.Version() &&
		slices.Equal(a.source.Tries, s.Tries)
}

func (f *fetcher) isFetching() bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(f.attempts)), func(a attempt) bool { return !a.ended })
}

// turn returns this member's place in the order in which the free lease is taken, and how many members
// there are. The last holder has place 0, since it could reach the internet; if there was none, the
// leader has. The others follow from place 1, in the order of their IDs.
func (f *fetcher) turn(last signage.Lease) (turn, turns int) {
	members := f.host.Members(func(machines.Machine) bool { return true })
	if last.Machine == f.host.ID() || last.Machine == "" && f.host.Leader() == f.host.ID() {
		return 0, len(members)
	}

	i := slices.Index(members, f.host.ID())
	if i < 0 {
		i = len(members)
	}
	return 1 + i, len(members)
}

// pending returns the sources that this member has yet to fetch, and the results that it should
// report. It forgets the results that are out of date.
func (f *fetcher) pending(due []signage.Source, othersHaveTried bool) (toFetch []signage.Source, toReport []attempt) {
	maps.DeleteFunc(f.attempts, func(_ signage.SourceID, a attempt) bool {
		return a.ended && (a.age > maxResultAge || !slices.ContainsFunc(due, a.isAbout))
	})

	for _, s := range due {
		switch a, isStarted := f.attempts[s.ID]; {
		case !isStarted:
			toFetch = append(toFetch, s)
		case a.ended && (a.Failure == "" || othersHaveTried || a.age > maxWithheldChecks):
			toReport = append(toReport, a)
		}
	}
	return toFetch, toReport
}

// startFetch fetches a source in a new goroutine, which sends the finished attempt to run.
func (f *fetcher) startFetch(ctx context.Context, s signage.Source, v view) {
	f.attempts[s.ID] = attempt{source: s}
	f.inFlight.Go(func() {
		select {
		case f.results <- attempt{Result: f.fetch(ctx, s, v), source: s, ended: true}:
		case <-ctx.Done():
		}
	})
}

// fetch fetches a source, and reduces the result to what the office's feature level allows.
func (f *fetcher) fetch(ctx context.Context, s signage.Source, v view) source.Result {
	origin, err := decryptedOrigin(s, f.cfg.SecretKey())
	if err != nil {
		return source.Result{Failure: signage.Unreachable, Detail: err.Error()}
	}

	zone, _ := time.LoadLocation(v.zone) // the rules have checked it
	origin.Reading.Language = v.lang
	origin.Reading.Level = v.level
	if s.Format == signage.Spreadsheet && (v.level >= feature.SpreadsheetSelection || s.Answered != 0) {
		selection := s.Selected()
		origin.Selection = &selection
	}

	result := f.cfg.Fetch(ctx, origin, v.now, zone)

	if v.level < result.Failure.FeatureLevel() {
		result.Failure = signage.Unreachable
	}
	if v.level < feature.EventTiming {
		result.Data = result.Data.BeforeTiming()
	}
	if v.level < feature.WideTables {
		result.Data.Table.Omitted = signage.Omitted{}
	}
	if v.level < feature.SourceDetails { // the office would refuse the whole answer
		result.Data.Table = meaning.ToLegacy(result.Data.Table)
		result.Data.Notes = nil
		result.Data.Events = signage.EarlyEvents(result.Data.Events)
	} else if len(result.Data.News) > 0 {
		result.Data = f.cfg.Illustrate(ctx, result)
	}
	return result
}

// report submits a result once. If that fails, the source is still due and is fetched again.
func (f *fetcher) report(ctx context.Context, a attempt) {
	delete(f.attempts, a.source.ID)
	report := signage.ReportSource{Machine: f.host.ID(), Source: a.source.ID, Address: a.source.Address, Failure: a.Failure, Sample: a.Sample}
	if a.Failure == "" && !reflect.DeepEqual(a.Data, a.source.Data) {
		report.Data = &a.Data
	}
	f.submit(ctx, report)
}

// submit submits a command, and reports whether it took effect. A refusal is not logged, since it
// only means that another member or an editor was quicker.
func (f *fetcher) submit(ctx context.Context, c office.Command) bool {
	ctx, cancel := context.WithTimeout(ctx, service.SubmitTimeout)
	defer cancel()
	answer, err := f.host.Submit(ctx, c)
	return err == nil && answer.Refusal == nil
}

// logProblem logs one line when a source's problem begins, changes its kind or ends.
func (f *fetcher) logProblem(ctx context.Context, a attempt) {
	problem := string(a.Failure)
	if problem == "" {
		problem = a.Detail
	}

	if problem == f.logged[a.source.ID] || ctx.Err() != nil {
		return
	}
	f.logged[a.source.ID] = problem

	log := f.cfg.Log.With("source", a.source.Name, "host", source.Host(a.source.Address))
	switch {
	case a.Failure != "":
		log.Warn("this computer gets no answer from a source", "failure", a.Failure, "why", a.Detail)
	case a.Detail != "":
		log.Warn("a part of a source is left out", "why", a.Detail)
	default:
		log.Info("a source answers again")
	}
}
