package diary

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

func (c *clerk) bookWithRemark(name string, service plan.ServiceID, when queue.Moment) booking.ID {
	c.t.Helper()
	id := booking.Token(name).ID()
	box := c.seal(id, name)
	box.HasRemark = true
	c.sealed[id] = booking.Contact{Name: name, Phone: "600 100 299", Remark: "file of " + name}
	c.give(booking.BookByStaff{Booking: id, Service: service, At: when, Lang: "pl", Contact: box})
	c.execute(nil)
	return id
}

// opened returns the appointments that the history has recorded as opened.
func (c *clerk) opened() (ids []booking.ID) {
	for _, request := range asked[session.OpenContacts](c) {
		ids = append(ids, request.Bookings...)
	}
	return ids
}

func (c *clerk) pickDay(date string) {
	c.execute(c.Update(c.s, page.PickedDay{ID: GridID, Date: date}))
}

func (c *clerk) holds(text string) bool { return strings.Contains(fmt.Sprintf("%+v", c.Model), text) }

func TestARowHasWhatFetchesTheFiles(t *testing.T) {
	c := signIn(t, "anna", "d1")
	c.bookWithRemark("Nowak", "id-card", at(11, 10))
	lis := booking.Token("Lis").ID()
	c.give(booking.BookByStaff{Booking: lis, Service: "id-card", At: at(11, 10), Lang: "pl", Contact: c.seal(lis, "Lis"), Accepted: booking.OfferFull})
	c.execute(nil)
	var got []string
	for _, r := range c.grid().Rows {
		got = append(got, r.Number+"|"+c.s.Localize(r.Text)+"|"+c.s.Localize(r.Detail))
	}
	service := c.s.ServiceNames(booking.Booking{Service: "id-card"})
	want := []string{"10:00|Nowak · " + service + "|with a remark", "10:00|Lis · " + service + "|desk 2"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if len(c.opened()) > 0 {
		t.Errorf("the mark has opened %v", c.opened())
	}
}

func TestRemarksAreOpenedOnlyWhenAskedForAndWithinRights(t *testing.T) {
	c := signIn(t, "anna", "d1")
	nowak := c.bookWithRemark("Nowak", "id-card", at(11, 10))
	c.bookWithRemark("Bąk", "tax", at(11, 10))
	c.bookWithRemark("Król", "id-card", at(12, 10))
	c.book("Lis", "id-card", at(11, 11))
	c.scope = wholeScope
	c.press(RemarksID)
	c.sees("Remark: file of Nowak", "!file of Bąk", "!file of Król")
	if c.holds("600 100 299") {
		t.Error("the diary keeps a telephone number with the remarks")
	}
	c.pickDay("2027-01-12")
	c.sees("with a remark", "!file of")
	c.pickDay("2027-01-11")
	c.sees("!file of")
	if !slices.Equal(c.opened(), []booking.ID{nowak}) {
		t.Errorf("opened %v, want only Nowak's, once", c.opened())
	}
}

func TestWhoMayOpenNoContactGetsNoRemarks(t *testing.T) {
	c := signIn(t, "anna", "d1")
	usual := c.s.Forbids
	c.s.Forbids = func(command interface{ Kind() string }) *queue.Refusal {
		if _, opens := command.(audittrail.RecordContactView); opens {
			return &queue.Refusal{Code: office.NotSignedIn}
		}
		return usual(command)
	}
	c.bookWithRemark("Nowak", "id-card", at(11, 10))
	c.press(RemarksID)
	c.sees("!with a remark", "!file of")
	if len(c.grid().Rows) != 1 || len(c.opened()) > 0 {
		t.Errorf("got %d rows and opened %v, want one row and nothing opened", len(c.grid().Rows), c.opened())
	}
}

func TestShownRemarksAreForgotten(t *testing.T) {
	for name, leave := range map[string]func(*clerk){
		"hidden":      func(c *clerk) { c.press(RemarksID) },
		"another day": func(c *clerk) { c.pickDay("2027-01-12") },
		"typing":      func(c *clerk) { c.write(SearchID, "9") },
		"closed":      func(c *clerk) { c.Hide() },
		"locked":      func(c *clerk) { c.Reset() },
	} {
		c := signIn(t, "anna", "d1")
		c.bookWithRemark("Nowak", "id-card", at(11, 10))
		c.press(RemarksID)
		if !c.holds("file of") {
			t.Fatal("the remark is not there to begin with")
		}
		leave(c)
		if c.holds("file of") || len(c.opened()) != 1 {
			t.Errorf("%s: holds the remark: %t; opened %v", name, c.holds("file of"), c.opened())
		}
	}
}

func TestShownRemarksAreNeitherPrintedNorCopied(t *testing.T) {
	c := signIn(t, "anna", "d1")
	c.bookWithRemark("Nowak", "id-card", at(11, 10))
	c.press(RemarksID)
	c.press(PrintID)
	paper := fmt.Sprint(asked[session.PrintDay](c))
	if !strings.Contains(paper, "Nowak") || strings.Contains(paper, "file of") {
		t.Errorf("got %s, want the surname without the remark", paper)
	}
	if cells := fmt.Sprint(c.grid().Rows[0].Cells); strings.Contains(cells, "file of") {
		t.Errorf("the table has %s", cells)
	}
}

func TestARemarkThatStaysShutIsAskedForOnlyByHand(t *testing.T) {
	c := signIn(t, "anna", "d1")
	c.bookWithRemark("Nowak", "id-card", at(11, 10))
	request := c.Update(c.s, page.Pressed{ID: RemarksID})[0].(session.OpenContacts)
	c.deliver(session.Answer{Tag: request.Tag})
	c.execute(nil)
	c.sees("the remark cannot be read now")
	c.press(RemarksID)
	c.sees("file of Nowak")
}

func TestRemarksNeedTheOffice(t *testing.T) {
	c := signIn(t, "anna", "d1")
	c.bookWithRemark("Nowak", "id-card", at(11, 10))
	c.s.IsConnected = false
	c.press(RemarksID)
	c.sees("without contact to the office")
	c.s.IsConnected = true
	c.sync()
	c.execute(nil)
	c.sees("!file of")
}

func TestTheListKeepsTheToolbarAndOutlastsAChangeOfDay(t *testing.T) {
	c := signIn(t, "anna", "d1")
	before, _ := c.Page(c.s).Block(toolbarID)
	c.press(WeekID)
	c.pickDay("2027-01-12")
	after, _ := c.Page(c.s).Block(toolbarID)
	if !c.grid().On || fmt.Sprint(before) != fmt.Sprint(after) {
		t.Errorf("the list is shown: %t; the toolbar was %v, and is %v", c.grid().On, before.Items, after.Items)
	}
	if _, has := c.Page(c.s).Item(RemarksID); has {
		t.Error("a day without remarks offers to show them")
	}
}

func TestTheCalendarFollowsTheTypedDate(t *testing.T) {
	c := signIn(t, "anna", "d1")
	wantDay := func(after, want string) {
		t.Helper()
		if got := c.Day(c.s).String(); got != want {
			t.Errorf("after %s: got %s, want %s", after, got, want)
		}
	}
	c.execute(c.Book(c.s))
	c.write(card.WhenID, "20.01")
	wantDay("a date without a service", "2027-01-20")
	c.execute(c.Update(c.s, page.Picked{ID: card.ServicesID, Row: "id-card"}))
	c.write(card.WhenID, "in two weeks")
	wantDay("words", "2027-01-25")
	side, _ := c.SidePanel(c.s)
	if field, _ := side.Block(card.WhenID); field.Day != "2027-01-25" {
		t.Errorf("the field's month opens on %q", field.Day)
	}
	c.press(EarlierID)
	c.write(card.PhoneID, "600")
	wantDay("she has turned back herself", "2027-01-18")
}

func TestTheCalendarFollowsAMoveAndReturns(t *testing.T) {
	c := signIn(t, "anna", "d1")
	c.book("Lis", "id-card", at(12, 9))
	b := c.book("Nowak", "id-card", at(12, 10))
	c.execute(c.Open(c.s, b.ID))
	c.write(card.WhenID, "20.01")
	if got := c.Day(c.s).Day; got != 20 {
		t.Errorf("got day %d, want 20", got)
	}
	c.Escape(c.s)
	c.deliver(nil)
	if selected, _ := c.Selected(c.s); selected.ID != b.ID {
		t.Errorf("got %v selected on %v, want the appointment on its own day", selected.ID, c.Day(c.s))
	}
}

func TestALateMailIsOnTheListToRing(t *testing.T) {
	c := signIn(t, "anna", "d1")
	b := c.book("Nowak", "id-card", at(11, 10))
	c.give(booking.Cancel{Booking: b.ID, ByStaff: booking.ByStaff, ByOffice: true})
	c.office.Bookings.Bookings[0].RingUntil = b.At
	c.sync()
	c.execute(c.ShowCalls(c.s))
	c.sees("mailed at short notice", "600 100 200")
	c.execute(c.Open(c.s, b.ID))
	c.sees("may stay unread", "!No message reaches")
}
