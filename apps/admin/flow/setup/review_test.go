package setup

import (
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/internal/text/i18n"
)

// reviewed opens the review, and returns its rows as "item | change | after" and its notes.
func (w *manager) reviewed() (rows, notes []string) {
	w.t.Helper()
	w.press(changesID)
	for _, r := range w.block(changesTableID).Rows {
		rows = append(rows, strings.Join([]string{i18n.Localize("en", r.Text), i18n.Localize("en", r.Cells[0].Text), i18n.Localize("en", r.Cells[2].Text)}, " | "))
	}
	for _, b := range w.page().Top {
		if strings.HasPrefix(b.Text.Key, "review.") {
			notes = append(notes, b.Text.Key)
		}
	}
	return rows, notes
}

func TestTheReviewShowsWhatIsAddedAndWhatFollowsFromIt(t *testing.T) {
	for part, c := range map[string]struct {
		list  string
		fill  func(w *manager)
		row   string // its end
		notes []string
	}{
		"people":       {"people", func(w *manager) { w.write("people[0].name", "Ola") }, "Ola | Role | Manager", nil},
		"desks":        {"desks", func(w *manager) { w.write("desks[4].room", "3") }, " | Room | 3", nil},
		"appointments": {"appointments", func(w *manager) { w.pick("appointments[0].services", "passport") }, " | Whenever the office is open | Yes", nil},
		"reasons":      {"park_reasons", func(w *manager) { w.write("park_reasons[3].name.pl", "Po wniosek") }, "Po wniosek | added | ", []string{"review.why_reasons"}},
	} {
		w := newManager(t, town())
		w.open(part)
		w.press(controls.AddID + c.list)
		c.fill(w)
		rows, notes := w.reviewed()
		if !slices.ContainsFunc(rows, func(row string) bool { return strings.HasSuffix(row, c.row) }) || !slices.Equal(notes, c.notes) {
			t.Errorf("%s: got the rows %q and the notes %q, want %q and %q", part, rows, notes, c.row, c.notes)
		}
	}
}
