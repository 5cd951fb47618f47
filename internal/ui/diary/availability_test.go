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
	"okienko/office/plan"
	"okienko/office/queue"
)

func (c *clerk) summaryText(s page.DaySummary) string { return c.s.Join(s.Booked, s.Free).Literal }

// fill books every free time of a service on a day in January.
func (c *clerk) fill(service plan.ServiceID, day int) (count int) {
	search := booking.Search{Service: service, ByStaff: booking.ByStaff}
	for {
		free := c.s.Bookings.Free(c.s.Office, search, c.s.Bookings.Zone.Date(at(day, 8)), c.s.Now)
		if len(free) == 0 {
			return count
		}
		c.book(fmt.Sprint("Mazur ", day, count), service, free[0])
		count++
	}
}

func TestEachDaySaysWhatIsBookedAndWhatIsFree(t *testing.T) {
	c := signIn(t, "ewa", "d3")
	c.book("Lis", "tax", at(11, 9))
	c.s.Now = at(12, 17)
	count := c.fill("tax", 13)
	c.book("Nowak", "tax", at(14, 8))
	friday := calendar.Date{Year: 2027, Month: 1, Day: 15}
	leave := plan.CalendarEntry{ID: "leave", What: plan.Away, Who: plan.Subjects{Desks: []plan.DeskID{"d3"}}, When: calendar.Between(friday, friday)}
	c.give(queue.SaveEntry{Entry: leave})

	var got []string
	for _, day := range c.grid().Diary {
		got = append(got, c.summaryText(day.Summary))
	}
	want := []string{"1 booked", "0 booked · no more today", fmt.Sprint(count, " booked · full"), "1 booked · free at 9:00", "0 booked · no booking hours"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}

	c.write(SearchID, "14.06")
	if got := c.summaryText(c.grid().Diary[0].Summary); got != "0 booked · booking opens later" {
		t.Errorf("a day in June says %q, want that it cannot be booked yet", got)
	}
}

// inTable returns a clerk who looks at all departments. Nowak comes for his tax on Tuesday.
func inTable(t *testing.T) (*clerk, page.DiaryCell) {
	c := signIn(t, "ewa", "d1")
	c.book("Lis", "id-card", at(11, 9))
	c.book("Nowak", "tax", at(12, 8))
	c.lookAt(wholeScope)

	grid := c.grid()
	if grid.On || len(grid.Diary[1].Departments) != 2 {
		t.Fatalf("got %+v, want a table of the two departments that take appointments", grid.Diary[1])
	}
	return c, grid.Diary[1].Departments[1]
}

func TestACellOpensItsListAndTheWeekButtonLeadsBack(t *testing.T) {
	c, cell := inTable(t)
	if got := c.summaryText(cell.DaySummary); got != "1 booked · free at 9:00" {
		t.Errorf("the cell says %q", got)
	}

	c.book("Król", "id-card", at(12, 9))
	c.execute(c.Update(c.s, page.PickedDay{ID: GridID, Date: "2027-01-12", Department: cell.ID}))
	if grid := c.grid(); !grid.On || len(grid.Rows) != 1 || !strings.HasPrefix(grid.Rows[0].Text.Literal, "Nowak") {
		t.Errorf("got the rows %+v, want a list with only Nowak", grid.Rows)
	}

	c.press(WeekID)
	if grid := c.grid(); grid.On || grid.Diary[0].Departments == nil {
		t.Error("the table has not come back")
	}
}

func TestAClickOnACellsFreeTimeBooksIt(t *testing.T) {
	c, cell := inTable(t)
	c.execute(c.Update(c.s, page.PickedTime{ID: GridID, Date: "2027-01-12", Minute: cell.FirstFree, Department: cell.ID}))
	for range 3 {
		c.enter()
	}

	b, _ := c.office.Bookings.Booking(c.Card.Booking())
	if b.Service != "tax" || c.s.FormatDateTime(b.At) != "Tuesday, 12 January, 9:00" {
		t.Errorf("booked %s on %s, want the cell's time", b.Service, c.s.FormatDateTime(b.At))
	}
}

func TestTheTableGivesWayToWhatItCannotShow(t *testing.T) {
	for name, input := range map[string]any{
		"an arrow":     page.Stepped{ID: SearchID, By: 1},
		"a day's head": page.PickedDay{ID: GridID, Date: "2027-01-12"},
		"a typed day":  page.Typed{ID: SearchID, Text: "tomorrow"},
	} {
		c, _ := inTable(t)
		if c.deliver(input); !c.grid().On {
			t.Errorf("%s leaves the table in sight, want the list", name)
		}
		if c.press(WeekID); c.grid().On {
			t.Errorf("after %s, the button does not lead back", name)
		}
	}
}

func TestTheClerksOwnServicesAreSuggestedFirst(t *testing.T) {
	c := signIn(t, "ewa", "d3")
	c.press(NewID)
	side, _ := c.SidePanel(c.s)
	if list, _ := side.Block(card.ServicesID); list.Rows[0].ID != "tax" {
		t.Errorf("got %s first, want her own tax", list.Rows[0].ID)
	}
}

func TestOneContactsAppointmentsArePrintedAndRecorded(t *testing.T) {
	c := signIn(t, "anna", "d1")
	first := c.book("Nowak", "id-card", at(12, 10))
	second := c.book("Nowak again", "id-card", at(14, 9))
	c.sealed[second.ID] = c.sealed[first.ID]
	c.book("Lis", "id-card", at(11, 10))
	c.write(SearchID, c.sealed[first.ID].Phone)
	c.enter()
	c.done = nil
	c.press(PrintID)

	if names := asked[session.OpenNames](c); len(names) != 1 || !names[0].ToPrint || len(names[0].Bookings) != 2 {
		t.Errorf("asked for %+v, want one recorded print of two appointments", names)
	}
	text := fmt.Sprint(asked[session.PrintDay](c)[0].List)
	for part, want := range map[string]int{"Nowak": 2, "12 January": 1, "14 January": 1, "Lis": 0, first.Code: 0, "plot 12": 0} {
		if got := strings.Count(text, part); got != want {
			t.Errorf("%q is printed %d times, want %d: %s", part, got, want, text)
		}
	}
}
