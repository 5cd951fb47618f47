package booking_test

import (
	"testing"

	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
)

// calledEarly returns an office with one desk for identity cards, which at 8:00 has called the
// holder of 10:00.
func calledEarly(t *testing.T, level int) *scene {
	s := newScene(t, offer(func(o *plan.Offer) { o.Desks = []plan.DeskID{"d1"} }))
	s.level = level
	s.open()
	s.must(byStaff("early", "id-card", "23 10:00"))
	s.until("23 08:00")
	s.must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
	s.must(booking.Arrive{Code: s.get("early").Code, Ticket: officetest.ID(1), Lang: "pl", Place: "kiosk"})
	s.must(queue.CallNext{Desk: "d1"})
	return s
}

func TestAVisitThatHasEndedBlocksNoTime(t *testing.T) {
	const blocked, free = "09:00 09:30", "09:00 09:30 10:00 10:30"
	finish := queue.FinishServing{Desk: "d1"}

	s := calledEarly(t, feature.EndedVisitsFreeTime)
	s.want("during the visit", s.free(booking.Online, "23 10:00"), blocked)
	s.must(finish)
	s.want("afterwards", s.free(booking.Online, "23 10:00"), free)
	s.must(queue.Undo{Desk: "d1"})
	s.want("after an undo", s.free(booking.Online, "23 10:00"), blocked)

	s.must(finish)
	s.must(byStaff("next", "id-card", "23 10:00"))
	s.must(queue.Undo{Desk: "d1"})
	s.must(byStaff("other", "id-card", "23 09:00")) // this reviews the day
	s.want("the next holder is withdrawn", s.get("next").Withdrawn, false)
	var desks []plan.DeskID
	for _, seat := range s.Bookings.Seats(&s.Queue.Plan, date(s.now)) {
		desks = append(desks, seat.Desk)
	}
	s.want("desks", desks, "[d1 d1 d1]")

	older := calledEarly(t, feature.EndedVisitsFreeTime-1)
	older.must(finish)
	older.want("at an older level", older.free(booking.Online, "23 10:00"), blocked)
}

func TestAHolderWhoMissedAnEarlyCallKeepsTheTime(t *testing.T) {
	s := calledEarly(t, feature.EndedVisitsFreeTime)
	s.must(queue.ReportAbsent{Desk: "d1"})
	s.want("free", s.free(booking.Online, "23 10:00"), "09:00 09:30")
}
