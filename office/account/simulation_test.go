package account_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/account"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/suite"
)

// An account works from a day's file, long after the calls. The simulation plays random days, and
// looks at the office's live state just before each call, where the true reasons can be seen.

func TestEveryReasonIsTrueInSimulatedDays(t *testing.T) {
	seeds := 16
	if suite.Whole() {
		seeds = 150
	}

	given := map[account.Why]int{}
	total := 0
	for seed := range uint64(seeds) {
		sim := simulate(t, seed)
		days := account.Unsealed(&sim.State.Queue)
		for _, ticket := range days[0].Tickets {
			for _, ahead := range account.Of(ticket, days, time.UTC).Ahead {
				given[ahead.Why]++
				total++

				truths := sim.truths[passing{ticket.Number(), ahead.Number, ahead.At}]
				isRecorded := slices.Contains(truths, account.Interrupted) || slices.Contains(truths, account.PutFirst)
				if !slices.Contains(truths, ahead.Why) && (ahead.Why != account.Unexplained || isRecorded) {
					t.Errorf("seed %d: %s went before %s at %s for the reason %q, want one of %q",
						seed, ahead.Number, ticket.Number(), ahead.At.Time().UTC().Format(time.TimeOnly), ahead.Why, truths)
				}
			}
		}
	}

	t.Log(given)
	for _, why := range account.Whys() {
		if given[why] == 0 {
			t.Errorf("the reason %q never occurred, so it was not checked", why)
		}
	}
	if given[account.Unexplained] > total/5 {
		t.Errorf("%d of %d calls have no reason, want at most a fifth", given[account.Unexplained], total)
	}
}

// passing identifies a call of the ticket called, from the view of the ticket waiting.
type passing struct {
	waiting, called string
	at              queue.Moment
}

// simulation is one random day, with the true reasons for its calls.
type simulation struct {
	*officetest.Script
	t      *testing.T
	random *rand.Rand
	now    time.Time

	putFirst map[queue.TicketID]bool // staff have put it first, and it has not been called since
	putLast  map[queue.TicketID]bool // staff have put it last at some time
	offline  []offlineTicket         // issued by a kiosk that has not reported them yet
	numbers  int                     // how many offline numbers are used
	truths   map[passing][]account.Why
}

type offlineTicket struct{ number, issued string }

// busyOffice changes the test plan so that every rule of the call order occurs, and no number repeats.
func busyOffice(p *plan.Plan) {
	p.Revision = 2
	p.Rules.FavouredInARow = 1
	p.Rules.LongestWait = 90
	p.Series[1].Last = 999
	p.Series[2].Last = 999
	p.Services[1].Quota = 0
	p.Services[2].LongestWait = 5
	p.Desks[1].Weights = []plan.Weight{{Service: "passport", Percent: 300}}
	p.Departments[2].Helps = []plan.Help{{Department: "civil", After: 10}}
}

// withLimitedClerk lets Jan call only passports, which a day's file does not record.
func withLimitedClerk(p *plan.Plan) {
	for _, name := range clerks {
		p.People = append(p.People, plan.Person{ID: plan.PersonID(name), Name: name, Grants: []plan.Grant{{Role: plan.Manager}}})
	}
	p.People[1].Serves = []plan.ServiceID{"passport"}
}

var (
	clerks   = []string{"Anna", "Jan", "Ewa", "Piotr"}
	services = []string{"id-card", "id-card", "passport", "tax", "pay"}
)

func simulate(t *testing.T, seed uint64) *simulation {
	sim := &simulation{
		Script:   officetest.NewScript(),
		t:        t,
		random:   rand.New(rand.NewPCG(seed, 0)),
		now:      time.Date(2026, time.November, 23, 9, 0, 0, 0, time.UTC),
		putFirst: map[queue.TicketID]bool{},
		putLast:  map[queue.TicketID]bool{},
		truths:   map[passing][]account.Why{},
	}
	sim.State.Machines = machines.State{Office: strings.Repeat("0", 32), Level: 1}
	sim.say("the office opens")

	p := officetest.Plan(busyOffice)
	if seed%4 == 0 {
		withLimitedClerk(&p)
	}
	if r := sim.Do(queue.AdoptPlan{Plan: p}).Answer.Refusal; r != nil {
		t.Fatal(r)
	}
	sim.say("m1 leases numbers")

	for range 300 {
		sim.tick()
		switch n := sim.random.IntN(10); {
		case n < 3:
			sim.arrive()
		case n < 8:
			sim.work(sim.random.IntN(len(clerks)) + 1)
		default:
			sim.intervene()
		}
	}
	return sim
}

// say runs a line of a scenario, and reports whether the office accepted it.
func (sim *simulation) say(format string, args ...any) bool {
	result, err := sim.Run(fmt.Sprintf(format, args...))
	if err != nil {
		sim.t.Fatal(err)
	}
	return !strings.Contains(result, "refused")
}

// tick advances the clock, so that no two actions happen at the same moment.
func (sim *simulation) tick() {
	sim.now = sim.now.Add(time.Duration(1+sim.random.IntN(50)) * time.Second)
	sim.say("at %s", sim.now.Format(time.TimeOnly))
	sim.Do(queue.PassTime{})
}

func (sim *simulation) oneOf(choices ...string) string { return choices[sim.random.IntN(len(choices))] }

// anyTicket returns a random ticket in one of the phases, or false if there is none.
func (sim *simulation) anyTicket(phases ...queue.Phase) (queue.Ticket, bool) {
	all := slices.DeleteFunc(slices.Clone(sim.State.Queue.Tickets), func(t queue.Ticket) bool { return !slices.Contains(phases, t.Phase) })
	if len(all) == 0 {
		return queue.Ticket{}, false
	}
	return all[sim.random.IntN(len(all))], true
}

func (sim *simulation) arrive() {
	service := sim.oneOf(services...)
	switch sim.random.IntN(12) {
	case 0, 1:
		sim.say("kiosk issues %s preferential", service)
	case 2, 3:
		booked := sim.now.Add(time.Duration(sim.random.IntN(45)-15) * time.Minute)
		sim.say("kiosk issues %s booked for %s", service, booked.Format("15:04"))
	case 4:
		sim.offline = append(sim.offline, offlineTicket{fmt.Sprint("A", 950+sim.numbers), sim.now.Format(time.TimeOnly)})
		sim.numbers++
	default:
		sim.say("kiosk issues %s", service)
	}
}

// work lets a desk call a ticket, or part with the ticket that it has.
func (sim *simulation) work(desk int) {
	id := plan.DeskID(fmt.Sprint("d", desk))
	if d, _ := sim.State.Queue.Desk(id); !d.Taken() {
		sim.say("desk %d taken by %s", desk, clerks[desk-1])
		return
	}

	held, isBusy := sim.State.Queue.InHand(id)
	if !isBusy {
		sim.call(id)
		return
	}

	switch sim.random.IntN(12) {
	case 0, 1:
		sim.say("desk %d reports absent", desk)
	case 2:
		sim.say("desk %d parks 3 min", desk)
	case 3:
		sim.transfer(fmt.Sprint("desk ", desk), held)
	case 4:
		sim.say("desk %d is freed", desk)
	default:
		sim.say("desk %d finishes", desk)
	}
}

// transfer sends a ticket to a random place.
func (sim *simulation) transfer(sender string, t queue.Ticket) {
	service := sim.oneOf("", " to "+sim.oneOf(services...))
	recipient := sim.oneOf("", "", "", " at desk 1", " at desk 3", " with Anna")
	where := sim.oneOf("first", "last", "by arrival")
	if sim.say("%s transfers %s%s%s %s", sender, t.Number(), service, recipient, where) {
		sim.putFirst[t.ID] = where == "first"
		sim.putLast[t.ID] = sim.putLast[t.ID] || where == "last"
	}
}

// intervene does something to the queue other than calling.
func (sim *simulation) intervene() {
	t, found := sim.anyTicket(queue.Waiting)
	if !found {
		return
	}

	switch sim.random.IntN(12) {
	case 0:
		sim.say("pause %s for an unknown time because awaria", t.Service)
	case 1, 2, 3:
		sim.say("resume %s", t.Service)
	case 4:
		sim.say("desk 1 pauses id-card until %s", sim.now.Add(10*time.Minute).Format("15:04"))
	case 5:
		sim.say("%s asks for more time", t.Number())
	case 6:
		sim.say("desk 1 says %s is %s", t.Number(), sim.oneOf("ordinary", "preferential"))
	case 7, 8:
		sim.transfer("the supervisor", t)
	case 9:
		if sim.say("the supervisor transfers %s first", t.Number()) && !sim.say("the supervisor undoes the move of %s", t.Number()) {
			sim.putFirst[t.ID] = true
		}
	default:
		sim.reconnect()
	}
}

// reconnect reports the tickets that were issued offline. A desk has called the last of them aloud.
func (sim *simulation) reconnect() {
	for i, t := range sim.offline {
		if i == 0 || i < len(sim.offline)-1 {
			sim.say("m1 gave %s for id-card at %s", t.number, t.issued)
			continue
		}

		issued, _ := time.Parse(time.DateTime, "2026-11-23 "+t.issued)
		called := issued.Add(500 * time.Millisecond)
		sim.say("m1 gave %s for id-card at %s held by m2", t.number, t.issued)
		sim.say("m2 called %s at %s to desk 2, who came", t.number, called.Format("15:04:05.000"))
		all := sim.State.Queue.Tickets
		for _, w := range all {
			sim.truths[passing{w.Number(), t.number, all[len(all)-1].FirstCalled}] = []account.Why{account.Aloud}
		}
	}
	sim.offline = nil
}

// call makes a desk call a ticket, and notes for every other ticket why that one went first.
func (sim *simulation) call(desk plan.DeskID) {
	q := &sim.State.Queue
	var command office.Command = queue.CallNext{Desk: desk}
	var choice []account.Why // the reasons of a call by hand
	called, found := q.Next(desk, q.Now)

	if n := sim.random.IntN(12); n < 2 {
		called, found = sim.anyTicket(queue.Waiting, queue.Parked, queue.Missed)
		command, choice = queue.CallTicket{Desk: desk, Ticket: called.ID}, []account.Why{account.ByHand}
		if n == 1 {
			command, choice = queue.ServeNow{Desk: desk, Ticket: called.ID}, []account.Why{account.AtDesk}
		}
		if called.Phase != queue.Waiting {
			choice = append(choice, account.Returned)
		}
	}
	if !found {
		return
	}

	note := func(waiting string, reasons []account.Why) {
		if choice != nil {
			reasons = choice
		}
		sim.truths[passing{waiting, called.Number(), q.Now}] = reasons
	}
	q.Live(func(w queue.Ticket) { note(w.Number(), sim.trueReasons(desk, called, w)) })
	for _, w := range sim.offline {
		unheard := queue.Ticket{Service: "id-card", Class: queue.Ordinary}
		note(w.number, append(sim.advantages(desk, called, unheard), account.Unknown))
	}

	if sim.Do(command).Answer.Refusal == nil {
		sim.putFirst[called.ID] = false
	}
}

// reasonsIf returns the reasons whose conditions hold.
func reasonsIf(conditions map[account.Why]bool) (all []account.Why) {
	for _, why := range account.Whys() {
		if conditions[why] {
			all = append(all, why)
		}
	}
	return all
}

// hasPriority reports whether a ticket is preferential, or its appointment is nearly due.
func (sim *simulation) hasPriority(t queue.Ticket) bool {
	q := &sim.State.Queue
	return t.Class.Favoured() && int64(t.Reference)-q.OrderRules().Lead <= int64(q.Now)
}

// advantages returns the reasons for which called would go before w even if the desk could call w.
func (sim *simulation) advantages(desk plan.DeskID, called, w queue.Ticket) []account.Why {
	q := &sim.State.Queue
	shift := q.Shift(desk)
	waiting := q.Candidate(&w)
	isPassed := shift.Allows(&waiting) && waiting.NotBefore <= int64(q.Now) && !q.IsInterrupted(w.Service)
	return reasonsIf(map[account.Why]bool{
		account.PutFirst: called.SentFirst && sim.putFirst[called.ID],
		account.Returned: called.BackFirst || called.SentFirst && !sim.putFirst[called.ID],
		account.Favoured: sim.hasPriority(called) && (!sim.hasPriority(w) || isPassed || called.Reference < w.Reference),
	})
}

// trueReasons returns every reason why Next is about to call called at a desk, and not w.
func (sim *simulation) trueReasons(desk plan.DeskID, called, w queue.Ticket) []account.Why {
	q := &sim.State.Queue
	shift := q.Shift(desk)
	theirs := q.Candidate(&called)
	ours := q.Candidate(&w)
	isInLine := slices.ContainsFunc(q.InOrder(desk, q.Now), func(t queue.Ticket) bool { return t.ID == w.ID })
	couldCall := isInLine && ours.NotBefore <= int64(q.Now)

	return append(sim.advantages(desk, called, w), reasonsIf(map[account.Why]bool{
		account.Interrupted: q.IsInterrupted(w.Service),
		account.Paused:      ours.NotBefore > int64(q.Now),
		account.Assigned:    !shift.Allows(&ours),
		account.Early:       w.Class == queue.Booked && q.Now < w.Booked,
		account.PutLast:     sim.putLast[w.ID] && w.Reference > called.Reference,
		account.TooLong:     couldCall && q.WaitsTooLong(called, q.Now),
		account.Turn:        couldCall && sim.hasPriority(w) && !called.Class.Favoured(),
		account.Own:         couldCall && shift.Owns(&theirs) && !shift.Owns(&ours),
		account.Weighted:    couldCall && shift.Weights[theirs.Service] > shift.Weights[ours.Service],
	})...)
}
