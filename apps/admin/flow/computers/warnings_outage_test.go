package computers

import (
	"strings"
	"testing"

	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office"
)

func TestAStoppedOfficeShowsTheWayBackAndNoOldHealth(t *testing.T) {
	w := open(t, keeper("a", "Back office"), keeper("b", "Front door"), keeper("c", "Cellar"))
	w.tell(Health{Known: true, Machines: []MachineStatus{{ID: "a", Reachable: true}, {ID: "b"}, {ID: "c", Reachable: true, IsVoter: true}}})
	w.tell(feed.Contact{Since: noon, Awaits: "Cellar"})
	wayBack := func(where, says string) {
		t.Helper()
		if !strings.Contains(says, "Switch on “Cellar”") || !strings.Contains(says, "Rescue the office") || strings.Contains(says, "Front door") {
			t.Errorf("%s: got %q, want advice to switch on only Cellar, or to rescue the office", where, says)
		}
	}
	wayBack("in the list", w.told("outage"))
	if rows := w.m.rows(); rows[0].Cells[0].Text.Key != "computers.state_not_known" || rows[2].Cells[0].Text.Key != "admin.state_silent" {
		t.Errorf("got the rows %+v, want the first not known and the third silent", rows)
	}
	w.tell(page.Picked{ID: listID, Row: "c"})
	w.press(removeID)
	if line := w.page().Line; !line.Text.Empty() {
		t.Errorf("before a try: got the line %+v, want none, since the status line tells", line)
	}
	w.write(nameID, "Cellar")
	w.press(nextID)
	wayBack("after Remove", i18n.Localize("en", w.page().Line.Text))
	w.press(backID)
	w.m.office.level = office.Level
	w.press(replaceID)
	w.press(nextID)
	w.tell(InviteFailed{Failure: NoAnswer()})
	wayBack("after Replace", i18n.Localize("en", w.page().Line.Text))
	w.press(backID)
	w.tell(feed.Contact{Current: true})
	if says := w.textOf("protection"); !strings.HasPrefix(says, "Checking") {
		t.Errorf("with contact again: got %q, want that it is checking", says)
	}
}

func TestACodeThatTheOfficeHasLostIsCalledSo(t *testing.T) {
	w := atJoinCode(t)
	w.tell(JoinAbandoned{})
	if line := w.page().Line; line.Text.Key != "computers.code_lost" {
		t.Errorf("got the line %+v, want computers.code_lost", line)
	}
}
