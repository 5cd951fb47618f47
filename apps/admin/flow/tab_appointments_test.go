package flow

import (
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/plan"
)

// opened answers that everybody has one number.
func opened(o session.OpenContacts) session.Answer {
	a := session.Answer{Tag: o.Tag, Contacts: map[booking.ID]booking.Contact{}}
	for _, id := range o.Bookings {
		a.Contacts[id] = booking.Contact{Phone: "600100200"}
	}
	return a
}

func TestManagementBooksInAnOfficeWithoutOffers(t *testing.T) {
	g := seenWith(t, plan.Issue, "tax")
	g.replan(func(p *plan.Plan) { p.Appointments = nil })
	g.press(string(section.Appointments))
	for _, hour := range []int{10, 11} {
		g.tell(page.PickedTime{ID: diary.GridID, Date: "2027-01-16", Minute: hour * 60})
		g.write(card.ServiceID, "podatek")
		g.does(card.AcceptID)
		g.press(card.AnywayID)
		for range 3 {
			g.does(card.AcceptID)
		}
	}
	if all := g.s.Bookings.Bookings; len(all) != 4 || all[3].At != noon.Add(27*time.Hour) {
		t.Errorf("got %d appointments, want two more:\n%s", len(all), g.all())
	}
}

func TestManagementBlocksOnlyDesksWithinRights(t *testing.T) {
	for right, want := range map[plan.Right]int{plan.StopIssuing: 2, plan.Issue: 0} {
		g := seenWith(t, right, "civil")
		g.press(string(section.Appointments))
		g.press(diary.BlockID)
		desks, _ := g.m.Page().Block(diary.BlockDeskID)
		g.tell(page.Picked{ID: diary.BlockDeskID, Row: "d2"})
		g.write(diary.BlockHoursID, "12-14")
		g.does(diary.BlockSaveID)
		if entries := g.s.Queue.Plan.Calendar; len(desks.Rows) != want || len(entries) != min(1, want) {
			t.Errorf("%s: got %d desks and the entries %+v, want %d desks:\n%s", right, len(desks.Rows), entries, want, g.all())
		}
	}
}

func TestUnfinishedWorkInTheDiaryWaitsForItsOwner(t *testing.T) {
	const typed = "700800900"
	for name, begin := range map[string]func(*guarded){
		"a change": func(g *guarded) {
			g.does("enter")
			g.write(card.PhoneID, typed)
			g.press(string(section.Now))
			g.press(string(section.Appointments))
		},
		"a booking": func(g *guarded) {
			g.tell(page.PickedTime{ID: diary.GridID, Date: "2027-01-18", Minute: 10 * 60})
			g.write(card.ServiceID, typed)
		},
		"a block": func(g *guarded) {
			g.press(diary.BlockID)
			g.write(diary.BlockHoursID, typed)
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := seenWith(t, plan.Issue, "civil")
			g.s.Queue.Plan.Roles[0].Rights = []plan.Right{plan.Issue, plan.StopIssuing}
			g.replan(func(*plan.Plan) {})
			g.press(string(section.Appointments))
			begin(g)
			g.shows(typed)

			g.press(lockID)
			if g.pageHas(typed) {
				t.Errorf("the locked window shows it: %s", g.all())
			}
			g.write(pinID, pins["anna"])
			g.does(nextID)
			g.shows(typed)

			g.does(signOutID)
			g.signInAs("zofia", pins["zofia"])
			g.press(string(section.Appointments))
			for _, id := range []string{diary.NewID, diary.BlockID} {
				if g.press(id); g.pageHas(typed) {
					t.Fatalf("Zofia sees it: %s", g.all())
				}
			}
		})
	}
}

func TestEnterInTheSearchDoesNotSaveAHalfMadeMove(t *testing.T) {
	g := seenWith(t, plan.Issue, "civil")
	id := g.s.Bookings.Bookings[0].ID
	enterMoves := func() bool {
		it, _ := g.m.Page().ButtonForKey(page.ForwardKey)
		g.does(it.ID)
		b, _ := g.s.Bookings.Booking(id)
		return b.At >= noon.Add(24*time.Hour)
	}
	g.press(string(section.Appointments))
	g.does("move")
	g.write(card.WhenID, "16.01 8:00")
	g.write(diary.SearchID, "Nowak")
	for range 2 {
		if enterMoves() {
			t.Fatal("Enter in the search field has moved the appointment")
		}
	}
	g.shows("First save or close")
	g.write(card.WhenID, "16.01 9:00")
	if !enterMoves() {
		t.Errorf("Enter on the card has not moved it: %s", g.all())
	}
}
