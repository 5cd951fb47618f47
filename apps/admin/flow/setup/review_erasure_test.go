package setup

import (
	"cmp"
	"strconv"
	"strings"
	"testing"

	"okienko/internal/text/i18n"
)

func TestChoosingOrShorteningThePeriodSaysWhatWillGo(t *testing.T) {
	w := newManager(t, town())
	for _, c := range []struct{ months, before string }{{"12", "23.11.2025"}, {"36", ""}, {"3", "23.08.2026"}, {"", ""}} {
		w.open("rules")
		w.row("rules[5]")
		w.write("rules.keep_names_months", c.months)
		w.press(changesID)
		note, warns := w.page().Block("erasure")
		if says := i18n.Localize("en", note.Text); warns != (c.before != "") || !strings.Contains(says, c.before) {
			t.Errorf("%q months: got the warning %q, want the date %q", c.months, says, c.before)
		}
		sent := len(w.sent)
		w.press(applyID)
		if warns {
			if w.office.Queue.Plan.Rules.KeepNamesMonths == w.draft().Rules.KeepNamesMonths || !strings.Contains(w.statusLine(), "once more") {
				t.Fatalf("%q months: one press gives %q, want a question", c.months, w.statusLine())
			}
			w.press(applyID)
		}
		w.executeSent(sent)
		if strconv.Itoa(w.office.Queue.Plan.Rules.KeepNamesMonths) != cmp.Or(c.months, "0") {
			t.Errorf("%q months were not applied: %s", c.months, w.statusLine())
		}
	}
}
