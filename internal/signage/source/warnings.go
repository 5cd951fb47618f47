package source

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"

	"okienko/office/queue"
	"okienko/office/signage"
)

// currentWarnings returns the warnings that have not ended, cut to the log's limits, the most
// severe first.
//
// An alert keeps the text that its warning had when the alert was raised. So the ID is a hash of
// the warning's content, and a warning that changes under its old number replaces its alert.
func currentWarnings(all []signage.Warning, now queue.Moment) (kept []signage.Warning) {
	for _, w := range all {
		if w.Until != 0 && w.Until <= now {
			continue
		}

		w.Title = cleanWords(w.Title, signage.MaxTitle)
		w.Text = cleanWords(w.Text, signage.MaxText)
		w.Issuer = clean(w.Issuer, signage.MaxCell)
		sum := sha256.Sum256(fmt.Appendln(nil, w.ID, w.Title.PL, w.Text.PL, int(w.Level), int64(w.From), int64(w.Until), w.Drill))
		w.ID = fmt.Sprintf("%x", sum[:10])
		kept = append(kept, w)
	}

	slices.SortFunc(kept, func(a, b signage.Warning) int {
		return cmp.Or(cmp.Compare(b.Level, a.Level), cmp.Compare(a.From, b.From), cmp.Compare(a.ID, b.ID))
	})
	kept = slices.CompactFunc(kept, func(a, b signage.Warning) bool { return a.ID == b.ID })
	return kept[:min(len(kept), signage.MaxEntries)]
}

func cleanWords(text signage.Text, maxLetters int) signage.Text {
	return signage.Text{PL: clean(text.PL, maxLetters), EN: clean(text.EN, maxLetters), UK: clean(text.UK, maxLetters)}
}
