package health

import (
	"slices"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/office/queue"
)

// Rule returns the rule of the key that retries a failed print.
func Rule(a action.Action) part.Rule {
	if a != action.Print {
		return part.Rule{}
	}
	return part.Rule{When: mayReprint, Do: reprint}
}

func mayReprint(w part.Window) (phrase.Text, bool) {
	why, ok := w.MaySend()
	return why, ok && len(unprinted(w)) > 0
}

func reprint(w part.Window) []part.Intent {
	return w.PrintAgain(unprinted(w)[0].ID)
}

// unprinted returns the tickets that failed to print and that nobody has called yet, in order of issue.
func unprinted(w part.Window) []queue.Ticket {
	var list []queue.Ticket
	w.Office.Live(func(t queue.Ticket) {
		if t.Print.State == queue.NotPrinted && !wasCalled(t) {
			list = append(list, t)
		}
	})
	return list
}

func wasCalled(t queue.Ticket) bool {
	return t.FirstCalled != 0 || slices.ContainsFunc(t.Legs, func(l queue.Leg) bool { return l.FirstCalled != 0 })
}

func unprintedNotice(w part.Window) []viewmodel.Notice {
	list := unprinted(w)
	if len(list) == 0 {
		return nil
	}
	return []viewmodel.Notice{{
		Weight: viewmodel.Warning, Glyph: "printer-off", Item: w.Button(action.Print),
		Text: phrase.Plural("desk.unprinted", len(list), "Number", list[0].Number()),
	}}
}
