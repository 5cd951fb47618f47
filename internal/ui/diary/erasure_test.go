package diary

import (
	"testing"

	"okienko/internal/status/feed"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// withNowaks returns Anna's diary. One Nowak has booked for Tuesday and Friday, a namesake for
// Monday, and a third in a department that is not Anna's.
func withNowaks(t *testing.T) (c *clerk, past, coming, stranger booking.ID) {
	c = signIn(t, "anna", "d1")
	stranger = c.book("Nowakowski", "id-card", at(11, 10)).ID
	past = c.book("Nowak", "id-card", at(12, 10)).ID
	coming = c.book("Nowak J.", "id-card", at(15, 10)).ID
	c.book("Nowak-Lis", "tax", at(15, 10))
	c.sealed[coming] = c.sealed[past]
	return c, past, coming, stranger
}

// erased returns how many appointments have no personal data.
func (c *clerk) erased() (count int) {
	for _, b := range c.office.Bookings.Bookings {
		if !b.HasPersonalData() {
			count++
		}
	}
	return count
}

func (c *clerk) search(text string) {
	c.write(SearchID, text)
	c.enter()
}

func TestTheClerkTicksWhatASurnameHasFound(t *testing.T) {
	c, past, coming, stranger := withNowaks(t)
	c.search("Nowak")
	c.press(EraseID)
	c.sees("the same surname", "without reminders", "remain until 22 January", "The search covered only", "!Nowak-Lis")

	c.press(EraseConfirmID)
	c.sees("Tick at least one")

	c.press(EraseTickPrefix + string(past))
	c.press(EraseTickPrefix + string(coming))
	c.enter()
	if c.erased() != 0 {
		t.Fatal("Enter has erased something")
	}

	c.press(EraseConfirmID)
	c.sees("erased from 2 appointments", "Nowakowski", "!Nowak · Dowód")
	b, _ := c.office.Bookings.Booking(stranger)
	if c.erased() != 2 || !b.HasPersonalData() || c.HasSidePanel() || len(asked[feed.Send](c)) != 1 {
		t.Errorf("%d are erased by %+v, want the two ticked ones by one command", c.erased(), asked[feed.Send](c))
	}
}

func TestATelephoneNumberTicksOnlyThePastVisits(t *testing.T) {
	c, past, coming, _ := withNowaks(t)
	c.s.Viewer.NoPINs = true // Anna's sign-in does not last until Wednesday
	c.s.Forbids = func(interface{ Kind() string }) *queue.Refusal { return nil }
	c.s.Now = at(13, 9)
	c.search(c.sealed[past].Phone)
	c.press(EraseID)

	form, _ := c.SidePanel(c.s)
	for id, want := range map[booking.ID]bool{past: true, coming: false} {
		if tick, exists := form.Block(EraseTickPrefix + string(id)); !exists || tick.On != want {
			t.Errorf("got the tick box %+v, want it set to %t", tick, want)
		}
	}
	c.sees("remain until 19 January")
}

func TestAnErasureWithoutContactKeepsItsTicks(t *testing.T) {
	c, past, _, _ := withNowaks(t)
	c.search("Nowak")
	c.press(EraseID)
	c.press(EraseTickPrefix + string(past))

	for _, isConnected := range []bool{false, true} {
		c.s.IsConnected = isConnected
		c.press(EraseConfirmID)
		if isErased := c.erased() == 1; isErased != isConnected || c.HasSidePanel() == isConnected {
			t.Errorf("connected %t: erased %t, the form is open: %t", isConnected, isErased, c.HasSidePanel())
		}
	}
}

func TestErasureIsNotOfferedBelowItsLevel(t *testing.T) {
	c, _, _, _ := withNowaks(t)
	c.search("Nowak")
	c.s.Bookings.Level = feature.ErasureOnRequest - 1
	if _, isOffered := c.Page(c.s).Item(EraseID); isOffered {
		t.Error("the button is offered")
	}
}

func TestTheWarningNamesTheVisitWhoseHolderMustBeTold(t *testing.T) {
	c, _, _, _ := withNowaks(t)
	closure := plan.CalendarEntry{ID: "closed", What: plan.Closed, Who: plan.Subjects{Office: true}}
	friday := c.office.Bookings.Zone.Date(at(15, 10))
	closure.When = calendar.Between(friday, friday)
	c.give(queue.SaveEntry{Entry: closure})

	c.search("Nowak")
	c.press(EraseID)
	c.sees("booked for 15.01.2027 10:00", "!booked for 12.01")
}
