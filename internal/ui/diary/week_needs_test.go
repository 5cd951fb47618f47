package diary

import (
	"strings"
	"testing"

	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/queue"
)

// weekBox returns an appointment's box in the week that is shown.
func (c *clerk) weekBox(id booking.ID) page.Box {
	c.t.Helper()
	for _, day := range c.grid().Diary {
		if i := boxIndex(day, string(id)); i >= 0 {
			return day.Boxes[i]
		}
	}
	c.t.Fatalf("the week has no box for %s", id)
	return page.Box{}
}

func TestTheWeekMarksNeedsWithoutNamingThem(t *testing.T) {
	c := signIn(t, "anna", "d1")
	plain := booking.Token("Lis").ID()
	c.give(booking.BookByStaff{Booking: plain, Service: "id-card", At: at(11, 11), Lang: "pl"})
	withNeeds := booking.Token("Nowak").ID()
	c.give(booking.BookByStaff{Booking: withNeeds, Service: "id-card", At: at(11, 10), Lang: "pl", Needs: []queue.Need{queue.GroundFloor}})
	c.execute(nil)

	box := c.weekBox(withNeeds)
	if detail := c.s.Localize(box.Detail); box.Glyph != needsGlyph || !strings.HasSuffix(detail, "needs support") {
		t.Errorf("the box has the glyph %q and says %q, want the mark and \"needs support\"", box.Glyph, detail)
	}
	if box := c.weekBox(plain); box.Glyph != "" {
		t.Errorf("an appointment without needs has the glyph %q, want none", box.Glyph)
	}
}
