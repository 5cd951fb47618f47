package view_test

import (
	"testing"

	"okienko/internal/ui/diary/card"
)

func smallDiary(t *testing.T, keys ...string) *keyedDesk {
	c := &keyedDesk{t: t, live: &live{open(t, 880, 480), handbookScene(t, "booked").EnableSurnames()}}
	c.keys.Canvas = c.canvas
	c.Attach(keyedCanvas{Canvas: c.canvas, keys: &c.keys})
	c.LatestScreen = c.newest
	c.show()
	for _, key := range keys {
		c.SendKey(key)
	}
	return c
}

func (c *keyedDesk) wantFaultInSight(id string) {
	c.t.Helper()
	if form := c.d.Screen().Card; form.Focus != id || form.Line.Text.Empty() {
		c.t.Fatalf("got the focus on %q and the message %v, want a fault at %q", form.Focus, form.Line, id)
	}
	for _, m := range c.Panel().Elements() {
		if m.Key == id && m.VisibleRect().H >= m.H-1 {
			return
		}
	}
	c.t.Errorf("%s is out of sight", id)
}

func TestAClickOnMoveRevealsTheMissingTick(t *testing.T) {
	c := smallDiary(t, "Ctrl+6", "Enter")
	c.clickNamed("Przenieś")
	c.settle()
	c.SendKey(`"14:07"`)
	c.canvas.Unfocus() // as the real driver does at a click
	c.clickNamed("Przenieś")
	c.settle()
	c.wantFaultInSight(card.AnywayID)
}

func TestAMessageDoesNotHideTheFocusedField(t *testing.T) {
	smallDiary(t, "Ctrl+U", "Enter", `"14:07"`, "Enter", `"Lis"`, "Enter").wantFaultInSight(card.PhoneID)
}
