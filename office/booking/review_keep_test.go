package booking_test

import (
	"testing"

	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// twoAtTen has appointments for a and b, on Thursday at ten.
func twoAtTen(t *testing.T) *scene {
	s := newScene(t, offer(func(o *plan.Offer) {
		o.Places = 2
		o.WalkIn = plan.None
	}))
	return s.withHolders("26 10:00", "26 10:00")
}

// keep saves a new entry, and asks to keep the appointments that it displaces.
func (s *scene) keep(e entry) {
	s.t.Helper()
	e.ID = entryIDOf(e.What)
	s.must(queue.SaveEntry{Entry: e, KeepBookings: true})
}

func deskOnly(id plan.DeskID) plan.Subjects { return plan.Subjects{Desks: []plan.DeskID{id}} }

func TestOnlyAppointmentsThatCanTakePlaceAreKept(t *testing.T) {
	for name, c := range map[string]struct {
		entry     entry
		withdrawn string
	}{
		"the department is closed":  {entry{What: plan.Closed, Who: civil}, ""},
		"one desk is away":          {entry{What: plan.Away, Who: deskOnly("d2")}, ""},
		"one stand-in for both":     {entry{What: plan.Away, Who: bothDesks, StandIns: taxDesk}, ""},
		"only tickets":              {entry{What: plan.OtherAccess, Who: cards, Access: plan.TicketsOnly}, ""},
		"the office is closed":      {entry{What: plan.Closed, Who: plan.Subjects{Office: true}}, "ab"},
		"the office opens later":    {entry{What: plan.OtherHours, Who: plan.Subjects{Office: true}, Hours: span("12:00-16:00")}, "ab"},
		"both desks are away":       {entry{What: plan.Away, Who: bothDesks}, "ab"},
		"both are away at the time": {entry{What: plan.Away, Who: bothDesks, During: span("09:00-11:00")}, "ab"},
	} {
		s := twoAtTen(t)
		c.entry.When = onDay(26)
		s.keep(c.entry)
		s.want(name+": withdrawn", s.withdrawn(), c.withdrawn)
		s.want(name+": mail is sent", s.send() != "", c.withdrawn != "")
	}
}

func TestAKeptAppointmentIsRemindedAndExpected(t *testing.T) {
	s := twoAtTen(t)
	s.keep(entry{What: plan.Closed, Who: civil, When: onDay(26)})
	s.want("free times", s.free(booking.ByStaff, "26 10:00"), "")

	s.until("25 12:00")
	s.want("mail", s.send(), "reminder reminder")
	s.until("26 08:00")
	s.open()
	s.want("expected", len(s.Queue.Expected), 2)
}

func TestALaterChangeWithdrawsAKeptAppointment(t *testing.T) {
	s := twoAtTen(t)
	s.keep(entry{What: plan.Closed, Who: civil, When: onDay(26)})
	s.save(entry{What: plan.Closed, Who: civil, When: onDay(26), Sentence: plan.Names{PL: "Szkolenie"}})
	s.want("withdrawn after a new wording", s.withdrawn(), "")

	s.save(entry{What: plan.Away, Who: bothDesks, When: onDay(26)})
	s.want("withdrawn without a desk", s.withdrawn(), "ab")
	s.unsave(plan.Away)
	s.unsave(plan.Closed)
	s.want("withdrawn in the end", s.withdrawn(), "")
}

func TestKeepingRestoresNothingThatWasWithdrawnEarlier(t *testing.T) {
	s := twoAtTen(t)
	s.save(entry{What: plan.Away, Who: deskOnly("d2"), When: onDay(26)})
	s.keep(entry{What: plan.Closed, Who: civil, When: onDay(26)})
	s.want("withdrawn", s.withdrawn(), "b")
	s.unsave(plan.Closed)
	s.want("withdrawn while one desk is still away", s.withdrawn(), "b")
}

func TestKeepingCoversAnAbsenceWithoutAnEnd(t *testing.T) {
	s := twoAtTen(t)
	s.keep(entry{What: plan.Away, Who: deskOnly("d2"), When: sinceDay(24)})
	s.until("25 12:00")
	s.want("withdrawn", s.withdrawn(), "")
}

func TestANewPlanKeepsAppointments(t *testing.T) {
	s := twoAtTen(t)
	p := edit.Clone(s.Queue.Plan)
	p.Revision++
	edit.RemoveDesk(&p, "d2")
	s.must(queue.AdoptPlan{Plan: p, KeepBookings: true})
	s.want("withdrawn", s.withdrawn(), "")
}

func TestAKeptAppointmentLeavesItsAbsentDesk(t *testing.T) {
	s := newScene(t).withMail()
	c := byStaff("a", "id-card", "26 10:00")
	c.Desk = "d2"
	s.must(c)
	s.keep(entry{What: plan.Away, Who: deskOnly("d2"), When: onDay(26)})
	s.want("withdrawn", s.withdrawn(), "")
	s.want("desk", s.get("a").Desk, "")
}
