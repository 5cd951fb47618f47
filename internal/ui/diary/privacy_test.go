package diary

import (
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

const (
	needText   = "loop"
	remarkText = "file of Nowak"
)

// withTaxVisit seats Ewa at a desk in an office without PINs. Today's tax appointment has a need
// and a remark.
func withTaxVisit(t *testing.T, desk plan.DeskID) (*clerk, booking.ID) {
	c := signIn(t, "ewa", desk)
	c.s.Viewer.NoPINs = true
	id := c.bookWithRemark("Nowak", "tax", at(11, 10))
	b, _ := c.office.Bookings.Booking(id)
	amend := booking.AmendOf(b)
	amend.Needs = []queue.Need{queue.HearingLoop}
	c.give(amend)
	return c, id
}

func (c *clerk) lookAt(shown scope) {
	c.execute(c.Update(c.s, page.Picked{ID: ScopeID, Row: "=" + string(shown)}))
}

func (c *clerk) weekHasMark() bool {
	return slices.ContainsFunc(c.grid().Diary, func(d page.DiaryDay) bool {
		return slices.ContainsFunc(d.Boxes, func(b page.Box) bool { return b.Glyph != "" })
	})
}

func TestWithoutPINsListsShowNeedsAndRemarksOnlyToThoseConcerned(t *testing.T) {
	standIn := plan.CalendarEntry{
		ID: "leave", What: plan.Away, Who: plan.Subjects{Desks: []plan.DeskID{"d3"}}, StandIns: []plan.DeskID{"d1"},
	}
	for name, test := range map[string]struct {
		desk    plan.DeskID
		prepare func(*clerk)
		isShown bool
	}{
		"another department": {"d1", func(*clerk) {}, false},
		"its own desk":       {"d3", func(*clerk) {}, true},
		"Management":         {"d1", func(c *clerk) { c.s.Viewer.Desk = plan.Desk{} }, true},
		"a right, with PINs": {"d1", func(c *clerk) { c.s.Viewer.NoPINs = false }, true},
		"the front office": {"d1", func(c *clerk) {
			p := c.s.Office.Plan
			p.FrontOffice = "civil"
			c.adopt(p)
		}, true},
		"a stand-in": {"d1", func(c *clerk) {
			standIn.When = calendar.Between(c.s.Today(), c.s.Today())
			c.give(queue.SaveEntry{Entry: standIn})
		}, true},
	} {
		c, id := withTaxVisit(t, test.desk)
		test.prepare(c)
		c.lookAt(wholeScope)
		c.press(RemarksID)
		c.sees("Nowak")

		for what, got := range map[string]bool{
			"the need":   strings.Contains(c.pageText(), needText),
			"the remark": strings.Contains(c.pageText(), remarkText),
		} {
			if got != test.isShown {
				t.Errorf("%s: %s is shown: %t, want %t", name, what, got, test.isShown)
			}
		}

		c.lookAt(scopeOf(c.s, "tax"))
		if got := c.weekHasMark(); got != test.isShown {
			t.Errorf("%s: the week has the mark: %t, want %t", name, got, test.isShown)
		}

		c.lookAt(wholeScope)
		b, _ := c.office.Bookings.Booking(id)
		c.write(SearchID, b.Code)
		if got := strings.Contains(c.pageText(), needText); got != test.isShown {
			t.Errorf("%s: the search shows the need: %t, want %t", name, got, test.isShown)
		}
	}
}

func TestAnotherDepartmentsCardFoldsNeedsAndRemarkAway(t *testing.T) {
	c, id := withTaxVisit(t, "d1")
	c.execute(c.Open(c.s, id))
	c.sees("600 100 299", "!"+needText, "!"+remarkText)

	// Saving another field keeps what is out of sight.
	c.write(card.PhoneID, "600 100 298")
	for _, intent := range c.Enter(c.s) {
		if seal, isSeal := intent.(session.Seal); !isSeal || seal.Contact.Remark != remarkText {
			t.Errorf("got %+v, want the contact sealed with its remark", intent)
		}
	}

	c.press(card.MoreID)
	c.sees(needText, remarkText)
}

func TestAnotherDepartmentsPastCardOmitsNeedsAndRemark(t *testing.T) {
	for desk, prefix := range map[plan.DeskID]string{"d1": "!", "d3": ""} {
		c, id := withTaxVisit(t, desk)
		c.s.Now = at(11, 17)
		c.execute(c.Open(c.s, id))
		c.sees("Nowak", prefix+needText, prefix+remarkText)
	}
}
