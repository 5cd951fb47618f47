package statistics

import (
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/stats"
)

// erasedNamesNote returns a note for figures that are grouped by clerk, once the office has erased
// clerks' names from old days: "Names are kept since 4 March. Earlier days count in the row “no
// name”." Otherwise it returns nil.
func (m Model) erasedNamesNote() []phrase.Text {
	if m.shown == nil || m.namesErasedUntil == "" || m.shown.Queries[detail].By != stats.ByClerk {
		return nil
	}
	since := calendartext.FormatDate(dateOf(m.namesErasedUntil).AddDays(1))
	return []phrase.Text{phrase.T("names.kept_since", "Date", since, "Row", m.localize(phrase.T("names.none")))}
}
