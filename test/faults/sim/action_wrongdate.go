package sim

import (
	"time"

	"okienko/office"
	"okienko/office/feature"
	"okienko/office/queue"
)

// wrongDates are the errors of a time server that all computers follow.
var wrongDates = []time.Duration{24 * time.Hour, 18 * time.Hour, 3 * 24 * time.Hour, 14 * 24 * time.Hour, -24 * time.Hour}

// waitingAtWrongDate is how many tickets are taken just before the clocks go wrong.
const waitingAtWrongDate = 5

// anyWrongDate plays [Site.wrongDate] with any of the errors.
func (site *Site) anyWrongDate() { site.wrongDate(site.anyOf(wrongDates)) }

// wrongDate moves every clock for a minute, while people work. Afterwards the day must be open
// again with all its tickets, including those that were taken under the false date.
func (site *Site) wrongDate(offset time.Duration) {
	if !site.canDayReturn() {
		return
	}
	for range waitingAtWrongDate {
		site.mustServe("the last round", 0)
	}
	site.settle()

	ledger := site.currentLedger()
	var today string
	ledger.withState(func(s *office.State) { today = s.Queue.Day.Date })
	wasDropped := make(map[queue.TicketID]bool)
	ledger.noteTickets(wasDropped)

	site.logf("all clocks are moved by %v", offset)
	site.totals.Faults[WrongTime]++
	ledger.clocksAreWrong.Store(true)
	defer ledger.clocksAreWrong.Store(false)
	site.stepAllClocks(offset)
	site.sleep(time.Minute)
	site.serves(time.Second) // the false time may be outside the opening hours
	site.sleep(confirmTimeout)
	ledger.noteTickets(wasDropped)

	site.logf("all clocks are right again")
	site.stepAllClocks(-offset)
	site.sleep(time.Minute)
	site.mustServe("a wrong date", 0)
	ledger.checkDayReturned(today, wasDropped)

	site.forgetAnswers()
	site.totals.Actions[DateCorrected]++
}

// canDayReturn reports whether the office has the rules for a wrong date, and stays open for long
// enough to use them.
func (site *Site) canDayReturn() (can bool) {
	soon := queue.At(time.Now().Add(15 * time.Minute))
	site.currentLedger().withState(func(s *office.State) {
		can = s.Machines.Level >= feature.ReturningDays && s.Queue.Day.Open && soon < s.Queue.Day.Closes
	})
	return can
}

func (site *Site) stepAllClocks(by time.Duration) {
	for _, m := range site.machines {
		m.clock.step(by)
	}
	for _, w := range site.standaloneWindows() {
		w.clock.step(by)
	}
}

// forgetAnswers makes the ledger forget the answers so far, as the office does when a day passes on
// its clock. The windows are closed meanwhile, so that none has an answer left to check.
func (site *Site) forgetAnswers() {
	for _, w := range site.standaloneWindows() {
		w.close()
	}
	site.settle()
	site.currentLedger().forget()

	for _, w := range site.standaloneWindows() {
		w.open()
	}
}

// noteTickets adds the current day's new tickets to wasDropped. The value is true for a ticket that
// an earlier close has ended, and that therefore need not wait again.
func (l *ledger) noteTickets(wasDropped map[queue.TicketID]bool) {
	l.withState(func(s *office.State) {
		for _, t := range s.Queue.Tickets {
			if _, isKnown := wasDropped[t.ID]; !isKnown {
				wasDropped[t.ID] = t.AtClose && !l.clocksAreWrong.Load()
			}
		}
	})
}

// checkDayReturned checks that the day of a date has the given tickets, that the wrong clocks have
// ended none of them, and that neither this day nor a later one is among the past days.
func (l *ledger) checkDayReturned(date string, wasDropped map[queue.TicketID]bool) {
	l.withState(func(s *office.State) {
		if s.Queue.Day.Date != date {
			l.failf("after a wrong date the day is %s, want %s", s.Queue.Day.Date, date)
		}
		for id, mayBeEnded := range wasDropped {
			if t, isKnown := s.Queue.Ticket(id); !isKnown || t.AtClose && !mayBeEnded {
				l.failf("the ticket %s is lost after a wrong date", id)
			}
		}

		for _, past := range s.Queue.Past {
			if past.Day.Date >= date {
				l.failf("%s has become a past day on %s", past.Day.Date, date)
			}
		}
		for _, seal := range s.History.Sealed {
			if seal.Date >= date {
				l.failf("%s has been sealed on %s", seal.Date, date)
			}
		}
		l.checkInvariants()
	})
}
