package public

import (
	"time"

	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A desk is "taken" while a clerk is signed in. She is "there" unless she is away (her window runs,
// but nobody answers) or the window is silent (it sends no heartbeats). The desk is "open" if she
// is there and not on a break. Times are zero if they are not set.
//
// A variable named staff holds a [staffing], which describes a service and not people. Residents
// see it as fields of an [Offer], including the [Advice] on where to ask and the [Stop] of tickets.

// staffing says whether somebody calls the tickets of a service, and if not, why and until when. It
// is read from the state once, by [Answers.staffingOf]. Several fields depend on the time, so call
// [staffing.asOf] before using them.
type staffing struct {
	isCalling bool         // an open desk serves it
	onBreak   bool         // nobody calls, and a desk that would is on a break
	back      queue.Moment // the earliest end of such a break, if one was named
	inVisit   bool         // see Offer.InVisit

	mayBeHelped bool // nobody calls yet, but a clerk of another department will once the wait is long enough

	earlyTickets  queue.Interval // the time before opening in which tickets are issued, but desks call nobody
	mayBeginEarly bool           // see Offer.MayBeginEarly; set by asOf

	breaks []queue.Interval // the breaks in the service's hours
	midday queue.Interval   // the current or next one of these; set by asOf

	opens         queue.Moment // when the service opens today
	awaitsOpening bool         // people wait before it opens, and are told when serving begins
	endsSharp     bool         // a closure or an absence ends its hours, so nobody stays on for those who wait
	staysForAll   bool         // a clerk has said that she stays until everybody who waits is served

	busy      bool         // desks are calling, and each of them has a ticket
	dayIsOpen bool         // the business day is open
	closes    queue.Moment // zero if the service has no hours today
	stopped   bool         // staff have stopped issuing for the rest of the day
	lastHeard queue.Moment // when the last of its desks fell silent, if one did

	stage  queue.Stage // why nobody calls, and from when residents are told so
	advice Advice      // where residents should ask, once the stage lets them be told
	stop   Stop        // set while staff have suspended tickets
}

// staffingOf reads a service's staffing from its hours, its desks and the calendar. It is zero while the day is closed.
func (answers Answers) staffingOf(id plan.ServiceID) staffing {
	staff, known := answers.staffing[id]
	if !known {
		allIgnoreClosure := answers.waiting[id] > 0 && answers.despite[id] == answers.waiting[id]
		staff = answers.readStaffing(id, allIgnoreClosure)
		answers.staffing[id] = staff
	}
	return staff
}

// staffingFor is like staffingOf, for the service of a ticket.
func (answers Answers) staffingFor(t *queue.Ticket) staffing {
	if t.IgnoresClosure() {
		return answers.readStaffing(t.Service, true /* ignoresClosure */)
	}
	return answers.staffingOf(t.Service)
}

// readStaffing is staffingOf without its cache. With ignoresClosure, the service counts as open for
// as long as the office is.
func (answers Answers) readStaffing(id plan.ServiceID, ignoresClosure bool) (staff staffing) {
	if !answers.state.Day.Open {
		return staff
	}

	staff.dayIsOpen = true
	staff.isCalling = answers.callers.Serve(id)
	staff.breaks = answers.state.Day.BreaksOf(id)
	opens, closes := answers.state.HoursOf(id)
	staff.opens = max(opens, answers.state.Day.Opens)
	staff.closes = min(closes, answers.state.Day.Closes)
	staff.awaitsOpening = answers.at < staff.opens && answers.state.Day.GivesTickets(id, answers.at)
	staff.earlyTickets = answers.state.Day.Of(id).BeforeOpening()
	stop, stopped := answers.state.WithoutTickets(id, answers.at)
	staff.stopped = stopped && stop.Until == 0

	if staff.isCalling {
		staff.busy = !answers.hasFreeDesk(id)
	} else {
		staff = answers.withIdleDesks(staff, id)
		staff.mayBeHelped = answers.state.HasHelpAvailable(id)
	}

	staff.stage = answers.stages.OfService(id)
	staff.stop = answers.stopOf(id, staff.isCalling || staff.onBreak)
	staff.advice = readAdvice(answers.state, id, staff.stage)
	if staff.advice.Cause == ClerkLeft { // nobody comes back after the break
		staff.breaks = nil
	}

	if ignoresClosure {
		staff.closes = answers.state.Day.Closes
	} else {
		staff = answers.withCalendar(staff, id)
	}

	// A clerk who stays for everybody overrides whatever the calendar says about an early end.
	if answers.state.StaysForAll(id) {
		staff.staysForAll = true
		staff.endsSharp = false
		staff.advice = Advice{}
	}
	return staff
}

// hasFreeDesk reports whether some open desk that serves a service has no ticket.
func (answers Answers) hasFreeDesk(id plan.ServiceID) bool {
	for i := range answers.state.Desks {
		if d := &answers.state.Desks[i]; d.Ticket == "" && d.Open() && answers.state.Serves(d.ID, id, answers.at) {
			return true
		}
	}
	return false
}

// withIdleDesks returns staff with what the desks reveal about a service that nobody calls: a visit
// that is still open, a desk that has stopped responding, or a break.
func (answers Answers) withIdleDesks(staff staffing, id plan.ServiceID) staffing {
	for _, desk := range answers.state.Desks {
		if desk.Ticket != "" && !desk.Gone && answers.state.Serves(desk.ID, id, answers.at) { // Gone: its clerk has left for a planned absence
			staff.inVisit = true
		}

		if !desk.Taken() || desk.Away || !answers.state.Serves(desk.ID, id, answers.at) {
			continue
		}
		switch {
		case !desk.There(): // it is taken and not away, so its window is silent
			staff.lastHeard = max(staff.lastHeard, desk.Silent)
		case desk.OnBreak():
			staff.onBreak = true
			if desk.Break.Until > answers.at {
				staff.back = earlier(staff.back, desk.Break.Until)
			}
		}
	}

	// A clerk who has signed out and named a time to return counts as being on a break. That time is
	// not told while a colleague is on a break without a known end, since he may call sooner.
	mayReturnAnyTime := staff.onBreak && staff.back == 0
	if back := answers.state.ExpectedBack(id, answers.at); back != 0 && !mayReturnAnyTime {
		staff.onBreak = true
		staff.back = earlier(staff.back, back)
	}
	return staff
}

// earlier returns the earlier of two moments, ignoring one that is zero.
func earlier(a, b queue.Moment) queue.Moment {
	if a == 0 || b == 0 {
		return max(a, b)
	}
	return min(a, b)
}

// asOf returns the staffing as it is at now, which may be later than the reading. During the midday
// break it does not matter who is signed in.
func (staff staffing) asOf(now queue.Moment) staffing {
	staff.advice = staff.adviceAt(now)
	staff.midday = NextBreak(staff.breaks, now)
	staff.awaitsOpening = staff.awaitsOpening && now < min(staff.opens, staff.closes) && !staff.advice.Given()
	staff.mayBeginEarly = staff.awaitsOpening && staff.isCalling && !staff.earlyTickets.Has(now)

	if until := staff.stop.Until; until != 0 && until <= now {
		staff.stop = Stop{}
	}

	// With Invites, a new ticket rings the window of a clerk who has yet to sign in, so the service
	// counts as staffed.
	if staff.stage.Invites && !staff.advice.Given() && now < staff.closes {
		staff.isCalling = true
	}

	if staff.midday.Has(now) && staff.advice.Cause != Absence {
		staff.isCalling = false
		staff.onBreak = true
		staff.back = max(staff.back, staff.midday.To)
	}

	// The time before opening is presented as a break that ends at the opening.
	if staff.awaitsOpening {
		staff.isCalling = false
		staff.onBreak = true
		staff.back = max(staff.back, staff.opens)
	}
	return staff
}

// withOwnClerk returns the staffing for a ticket that waits for one particular clerk who is
// present, perhaps at another service's desk.
func (staff staffing) withOwnClerk() staffing {
	if staff.dayIsOpen && !staff.isCalling && !staff.onBreak {
		staff.isCalling = true
		staff.advice = Advice{}
	}
	return staff
}

// withOwnClerkOnBreak returns the staffing for a ticket that waits for one particular clerk's break,
// until keptUntil at the latest. back is the announced end of that break, or zero.
func (staff staffing) withOwnClerkOnBreak(back, keptUntil queue.Moment) staffing {
	switch {
	case back <= keptUntil:
		staff.back = back
	case staff.isCalling: // a colleague will call before she is back, so her time would mislead
		staff.back = 0
	case !staff.onBreak: // the service has nobody else, so the ticket waits for her after all
		staff.back = back
	}

	staff.isCalling = false
	staff.onBreak = true
	staff.advice = Advice{}
	return staff
}

// offer returns an Offer with only the fields about staffing set. The end of a break is left out
// once it has passed.
func (staff staffing) offer(now queue.Moment) Offer {
	o := Offer{
		Staffed: staff.isCalling,
		Break:   staff.onBreak,
		Busy:    staff.isCalling && staff.busy,
		Advice:  staff.advice,
		Stop:    staff.stop,
	}
	o.InVisit = staff.inVisit && o.Unattended() && !o.Advice.lastsAllDay()

	if staff.back > now {
		o.Back = staff.back
		o.BeforeOpening = staff.awaitsOpening
	}
	if now < staff.midday.From {
		o.Midday = staff.midday
	}
	return o
}

// reachesBreak reports whether the midday break may begin before the ticket is called.
func (o Offer) reachesBreak(now queue.Moment) bool {
	return o.Midday.Overlaps(now, now.Add(time.Duration(o.Wait.To)*time.Minute))
}

// wait turns a forecast that was made at since into the wait that residents are told.
//
// There is no wait while no desk is open, there is advice, a pause delays the service or a closure
// may cut the queue off. A wait never ends before the desks are back from a break.
func (staff staffing) wait(expected forecast.Wait, since queue.Moment) Wait {
	minutes := expected.Range
	hasOpenDesk := staff.isCalling && !staff.stage.Invites // with Invites, asOf counts a clerk who has yet to sign in
	if !hasOpenDesk && !staff.onBreak {
		return Wait{}
	}
	if staff.advice.Given() || staff.stop.Delays || forecast.Never(minutes) {
		return Wait{}
	}

	// During a break, the range is raised to the rest of the break. With 12 minutes left, it begins
	// at 10 minutes or later, and ends at 15 or later.
	if staff.back > since {
		left := staff.back.Since(since)
		roundedDown := int(left/waitStep) * waitStepMinutes
		roundedUp := int((left+waitStep-1)/waitStep) * waitStepMinutes
		minutes.From = max(minutes.From, roundedDown)
		minutes.To = max(minutes.To, roundedUp)
	}

	deniesBreak := staff.onBreak && minutes.AtOnce() // "at once" would contradict the break
	mayBeCutOff := staff.endsSharp && latestCall(minutes, since) >= staff.closes
	if deniesBreak || mayBeCutOff {
		return Wait{}
	}

	wait := Wait{Known: true, Range: minutes}
	if expected.Middle > 0 {
		median := int(expected.Middle.Round(waitStep).Minutes())
		wait.Likely = min(max(median, minutes.From), minutes.To)
	}
	return wait
}

// The time until the end of a break, and the median wait, are rounded to this step.
const (
	waitStepMinutes = 5
	waitStep        = waitStepMinutes * time.Minute
)
