package flow

import (
	"strings"
	"testing"

	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
)

func TestAStoppedOfficeShowsTheWayBackAndNoOldHealth(t *testing.T) {
	w := open(t, keeper("a", "Back office"), keeper("b", "Front door"), keeper("c", "Cellar"))
	w.tell(Health{Known: true, Machines: []Condition{{ID: "a", Reachable: true}, {ID: "b"}, {ID: "c", Reachable: true, Votes: true}}})
	w.tell(feed.Contact{Since: noon, Awaits: "Cellar"})
	wayBack := func(where, says string) {
		t.Helper()
		if !strings.Contains(says, "Switch on “Cellar”") || !strings.Contains(says, "Rescue the office") || strings.Contains(says, "Front door") {
			t.Errorf("%s: %q", where, says)
		}
	}
	wayBack("on top", w.textOf("protection"))
	if rows := w.m.rows(); rows[0].Detail.Key != "computers.state_not_known" || rows[2].Detail.Key != "admin.state_silent" {
		t.Errorf("the rows are %+v", rows)
	}
	w.tell(page.Picked{ID: listID, Row: "c"})
	w.press(removeID)
	w.write(nameID, "Cellar")
	w.press(nextID)
	w.tell(feed.Answered{Tag: w.last().(feed.Send).Tag, Lost: true})
	wayBack("after Remove", i18n.Say("en", w.m.Page().Line.Text))
	w.press(backID)
	w.press(replaceID)
	w.press(nextID)
	w.tell(InviteFailed{Why: "admin.line_no_code"})
	wayBack("after Replace", i18n.Say("en", w.m.Page().Line.Text))
	w.press(backID)
	w.tell(feed.Contact{Current: true})
	if says := w.textOf("protection"); !strings.HasPrefix(says, "Checking") {
		t.Errorf("with contact again: %q", says)
	}
}

func TestACodeThatTheOfficeHasLostIsCalledSo(t *testing.T) {
	w := open(t, keeper("a", "Back office"))
	w.press(addID)
	w.tell(Invited{Invitation: "i"}, Left{})
	if line := w.m.Page().Line; line.Text.Key != "computers.code_lost" {
		t.Errorf("the line is %+v", line)
	}
}
