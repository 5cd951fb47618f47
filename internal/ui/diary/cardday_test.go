package diary

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/officetest"
	"okienko/office/queue"
)

// boxes lists the grid's boxes that fit, as "2027-01-12 10:00-10:30".
func (c *clerk) boxes(fits func(page.Box) bool) string {
	var all []string
	for _, d := range c.grid().Diary {
		for _, b := range d.Boxes {
			if fits(b) {
				all = append(all, fmt.Sprintf("%s %s-%s", d.Date, calendar.TimeOfDay(b.From), calendar.TimeOfDay(b.To)))
			}
		}
	}
	return strings.Join(all, ", ")
}

func isHighlighted(b page.Box) bool { return b.On }

// wantCardDay checks that the grid has one day, whose only highlighted box and row are at a time.
func (c *clerk) wantCardDay(highlighted string) {
	c.t.Helper()
	grid := c.grid()
	rows := slices.DeleteFunc(grid.Rows, func(r page.Row) bool { return !r.On })
	if got := c.boxes(isHighlighted); len(grid.Diary) != 1 || got != highlighted || len(rows) != 1 {
		c.t.Errorf("got %d days with %q and %d rows highlighted, want one day with %q", len(grid.Diary), got, len(rows), highlighted)
	}
}

func TestANewCardShowsItsOwnDepartmentsDayAndTime(t *testing.T) {
	c := signIn(t, "ewa", "d1")
	c.book("Nowak", "id-card", at(13, 9))
	other := c.book("Lis", "tax", at(13, 9))

	c.execute(c.Book(c.s))
	if got := c.boxes(isHighlighted); got != "" {
		t.Errorf("before a service is chosen, %s is highlighted", got)
	}

	c.execute(c.Update(c.s, page.Picked{ID: card.ServicesID, Row: "tax"}))
	c.write(card.WhenID, "13.01 10")
	c.wantCardDay("2027-01-13 10:00-10:30")
	if listed := c.Listed(c.s); len(listed) != 1 || listed[0].ID != other.ID {
		t.Errorf("got %+v, want only the tax department's appointment", listed)
	}

	c.press(LaterID)
	c.sees("14 January")
	c.execute(c.Update(c.s, page.PickedTime{ID: GridID, Date: "2027-01-14", Minute: 11*60 + 15}))
	c.wantCardDay("2027-01-14 11:00-11:30")

	c.Escape(c.s)
	c.sync()
	c.sees("11–15 January")
}

func TestAnotherDepartmentsDayNamesNobodyAtADesk(t *testing.T) {
	c := signIn(t, "ewa", "d3")
	c.book("Nowak", "id-card", at(11, 9))
	c.execute(c.BookFrom(c.s, card.Prefill{Service: "id-card"}))
	if len(c.Listed(c.s)) != 1 || len(asked[session.OpenNames](c)) > 0 {
		t.Errorf("got %d appointments and %v, want one appointment and no surname", len(c.Listed(c.s)), asked[session.OpenNames](c))
	}
}

func TestAMoveFromASearchShowsTheDayAndThenTheResultsAgain(t *testing.T) {
	c := signIn(t, "anna", "d1")
	c.book("Nowak", "id-card", at(20, 9))
	c.write(SearchID, "Nowak")
	c.enter()
	c.enter()
	c.sees("Results", "!11–1")

	c.execute(c.Update(c.s, card.Move))
	c.write(card.WhenID, "21.01 14")
	c.wantCardDay("2027-01-21 14:00-14:30")

	c.Escape(c.s)
	c.sync()
	c.sees("Results", "Nowak")
}

func TestOnlyBookableHoursAreFree(t *testing.T) {
	c := signIn(t, "jan", "d3")
	p := c.office.Queue.Plan
	p.Revision++
	p.Appointments = slices.Clone(p.Appointments)
	p.Appointments[1].Hours = calendar.Week{2: {From: 9 * 60, To: 12 * 60}}
	c.give(queue.AdoptPlan{Plan: p})
	c.book("Lis", "tax", at(12, 10))

	// The other half of her hour is kept for people without an appointment.
	const want = "2027-01-12 09:00-10:00, 2027-01-12 11:00-12:00"
	if got := c.boxes(func(b page.Box) bool { return b.Kind == page.Free }); got != want {
		t.Errorf("got the free hours %s, want %s", got, want)
	}
}

func TestSomebodyWhoIsHereDiffersFromSomebodyServed(t *testing.T) {
	c := signIn(t, "jan", "d3")
	b := c.book("Lis", "tax", at(11, 9))
	c.s.Now = at(11, 9)
	kindAfter := func(commands ...interface{ Kind() string }) page.BoxKind {
		for _, command := range commands {
			c.give(command)
		}
		monday := c.grid().Diary[0]
		return monday.Boxes[boxIndex(monday, string(b.ID))].Kind
	}

	ticket := officetest.ID(1)
	if got := kindAfter(booking.Arrive{Code: b.Code, Ticket: ticket, Lang: "pl", Place: "kiosk"}); got != page.Arrived {
		t.Errorf("after the check-in: got the kind %d, want Arrived", got)
	}
	if got := kindAfter(queue.ServeNow{Desk: "d3", Ticket: ticket}, queue.FinishServing{Desk: "d3"}); got != page.Served {
		t.Errorf("after the visit: got the kind %d, want Served", got)
	}
}

func TestTheListUnderTheTableNamesDepartments(t *testing.T) {
	c := signIn(t, "ewa", "d3")
	c.book("Nowak", "id-card", at(11, 9))
	c.execute(c.Update(c.s, page.Picked{ID: ScopeID, Row: "=*"}))

	want := scope("civil").name(c.s)
	if got := c.grid().Rows[0].Detail; got.Literal != want.Literal {
		t.Errorf("got %q, want %q", got.Literal, want.Literal)
	}
}
