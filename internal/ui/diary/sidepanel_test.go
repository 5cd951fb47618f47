package diary

import (
	"testing"

	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/page"
)

func TestTheShownDepartmentsServicesAreSuggestedFirst(t *testing.T) {
	for name, begin := range map[string]any{
		"the button":          page.Pressed{ID: NewID},
		"a click in the week": page.PickedTime{ID: GridID, Date: "2027-01-12", Minute: 600},
	} {
		c, taxes := inTable(t)
		c.deliver(page.Picked{ID: GridID, Row: taxes.ID}, begin)

		side, _ := c.SidePanel(c.s)
		if list, _ := side.Block(card.ServicesID); list.Rows[0].ID != "tax" {
			t.Errorf("after %s, got %s first, want the shown department's tax", name, list.Rows[0].ID)
		}
	}
}
