package sim

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"okienko/cluster/backup"
	"okienko/cluster/member"
	"okienko/cluster/member/voters"
	"okienko/office/calendar"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/test/kit/memnet"
)

// watchHost is the watchers' host in the simulated network. Only a power cut affects its links.
const watchHost = "watch"

// healthyLink is a link without faults. It has a small delay, because a loop that retries at once would otherwise keep
// the virtual clock from advancing.
var healthyLink = memnet.Line{Delay: 200 * time.Microsecond}

// Site is one office in a synctest bubble, whose time is virtual. One goroutine injects the faults and plays the
// technician.
type Site struct {
	*ledgerSet
	settings Settings
	dir      string
	lan      *memnet.Lan
	plan     plan.Plan
	random   *rand.Rand           // nil in a script; the windows have their own
	jitter   *rand.Rand           // only for the pauses of waitUntil
	rounds   []func(*Site)        // those not yet played; see nextFromDeck
	chores   []chore              // likewise
	nights   []func(*Site, night) // likewise

	machines      []*machine
	windows       []*window // with users
	probeKiosk    *window   // a kiosk without a user, at which the simulation checks that the office gives tickets
	computerCount int       // computers so far
	bookingCount  int       // appointments so far

	confirmed []confirmed // the coming appointments; see checkAppointments

	recoveryKey string // the recovery key
	release     int    // the release that a member starts with; see version
	raftTimes   member.RaftTimes
	voters      voters.Times
	rehearsal   member.Rehearsal
	isDisturbed bool // a fault lasts under which service may come and go

	journal           []string // what has happened, for the report of a violation
	totals            Totals
	brokenConnections int // how many connections the fault BrokenConnections has reset
	answers           atomic.Int64
	unanswered        atomic.Int64
	elections         atomic.Int64

	outdatedBackups []backup.File // made before the last change of secrets
}

// newSite makes a site without any computer.
func newSite(dir string, settings Settings) *Site {
	raftTimes := member.Defaults
	raftTimes.SnapshotAfter = 64
	raftTimes.TrailingLogs = 64
	raftTimes.SnapshotEvery = 20 * time.Second
	voterTimes := voters.Defaults
	if settings.FastVoterChanges {
		voterTimes = voters.Scaled(voterTimes.Settle / 8)
	}

	site := &Site{
		ledgerSet: newLedgerSet(),
		settings:  settings,
		dir:       dir,
		lan:       memnet.New(settings.Seed),
		plan:      planOf(settings.closingHour()),
		jitter:    rand.New(rand.NewPCG(settings.Seed, 3)),
		release:   1,
		raftTimes: raftTimes,
		voters:    voterTimes,
		totals:    newTotals(settings),
	}
	if !settings.Scripted {
		site.random = rand.New(rand.NewPCG(settings.Seed, 2))
	}
	return site
}

// planOf returns a plan that is open daily from 06:00 to closingHour.
func planOf(closingHour int) plan.Plan {
	return officetest.Plan(func(p *plan.Plan) {
		week := make(map[time.Weekday]string)
		for day := time.Sunday; day <= time.Saturday; day++ {
			week[day] = fmt.Sprintf("06:00-%02d:00", closingHour)
		}
		p.Hours.Week, _ = calendar.ParseWeek(week) // plain spans: it cannot fail

		p.Appointments = []plan.Offer{{ID: "cards", Services: []plan.ServiceID{bookedService}, Hours: p.Hours.Week, Minutes: 10, Horizon: 3}}
		p.Series = []plan.Series{{Letters: "A", First: 1, Last: 999}, {Letters: "B", First: 1, Last: 999}, {Letters: "C", First: 1, Last: 999}}
		for i := range p.Services {
			p.Services[i].Quota = 0
			p.Services[i].Minutes = 1 // with longer visits, each ticket would run a forecast
		}
	})
}

// setCutOff takes all of a host's links down, or brings them up.
func (site *Site) setCutOff(host string, isCutOff bool) {
	for _, other := range append(site.hosts(), watchHost) {
		if other != host {
			// A watcher's link has no delay, so that the watcher sees an entry as early as
			// possible.
			line := healthyLink
			if isCutOff || other == watchHost {
				line = memnet.Line{Down: isCutOff}
			}
			site.lan.Set(host, other, line)
			site.lan.Set(other, host, line)
		}
	}
}

// hosts returns the hosts of all members and windows.
func (site *Site) hosts() []string {
	var list []string
	for _, m := range site.machines {
		list = append(list, m.host)
	}
	for _, w := range site.standaloneWindows() {
		list = append(list, w.host)
	}
	return list
}

// standaloneWindows returns the windows that have a computer of their own.
func (site *Site) standaloneWindows() []*window {
	if site.probeKiosk == nil {
		return site.windows
	}
	return append(slices.Clone(site.windows), site.probeKiosk)
}

// logf adds a line to the journal of the run.
func (site *Site) logf(format string, args ...any) {
	if site.violation() != nil {
		return
	}
	line := time.Now().UTC().Format("15:04:05.000 ") + fmt.Sprintf(format, args...)
	site.journal = append(site.journal, line)
	if site.settings.Log != nil {
		fmt.Fprintln(site.settings.Log, "***", line)
	}
}

// close stops everything, and returns the first violation with the whole journal.
func (site *Site) close() error {
	for _, w := range site.standaloneWindows() {
		w.close()
	}
	for _, m := range site.machines {
		m.stop()
	}
	time.Sleep(time.Minute) // the bubble must be empty, and some goroutines end only by a timeout

	err := site.violation()
	if err == nil {
		return nil
	}
	return fmt.Errorf("%w\n%s", err, strings.Join(site.journal, "\n"))
}
