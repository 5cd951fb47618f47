package walkin

import (
	"slices"
	"strconv"

	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/part"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/queue"
)

// A need is support that a resident requires at the desk, such as an interpreter. The clerk ticks
// needs in a drop-down, or by their digits after Ctrl+E.

const needsID = "support"

// NeedsRule returns the rule of the key for needs while a ticket is being issued.
func NeedsRule() part.Rule {
	return part.Rule{When: part.Env.MayWork, Do: part.EditHandler(func(w part.Env) { w.BeginDetour(needsID) })}
}

// IsChoosingNeeds reports whether Ctrl+E has made the digits tick needs.
func IsChoosingNeeds(w part.Env) bool {
	return w.Dialog.IsDetour && w.Dialog.Focus == needsID
}

// addNeeds adds the drop-down of needs to the form.
func addNeeds(w part.Env, f *part.Form) {
	var options []builder.Option
	var digits []phrase.Text
	for i, n := range offeredNeeds(w) {
		options = append(options, builder.Option{
			ID:     string(n),
			Label:  describe.Need(n),
			On:     slices.Contains(inputOf(w).Needs, n),
			Choose: func() { toggleNeed(w, n) },
		})
		digits = append(digits, phrase.Literal(strconv.Itoa(i+1)+"\u00a0"+i18n.Localize(w.Lang, describe.Need(n))))
	}

	b := f.Select(needsID, "desk.do.needs", options)
	b.MultiSelect = true
	b.Empty = phrase.T("deskforms.no_support")
	if IsChoosingNeeds(w) {
		b.Hint = w.JoinTexts(digits...)
	}
}

// offeredNeeds returns the needs that every member of the office supports. Newer needs come last,
// so leaving them out never changes the digits of the others.
func offeredNeeds(w part.Env) []queue.Need {
	return slices.DeleteFunc(slices.Clone(describe.AllNeeds), func(n queue.Need) bool {
		return !w.Supports(queue.NoteTicket{Needs: []queue.Need{n}})
	})

}

func toggleNeed(w part.Env, n queue.Need) {
	list := slices.Clone(inputOf(w).Needs)
	if i := slices.Index(list, n); i >= 0 {
		list = slices.Delete(list, i, i+1)
	} else {
		list = append(list, n)
	}
	w.EditInput(func(in *input) { in.Needs = list })
}

// OnNeedTyped toggles the need whose digit was typed.
func OnNeedTyped(w part.Env, typed string) {
	all := offeredNeeds(w)
	digit, err := strconv.Atoi(typed)
	if err != nil || digit < 1 || digit > len(all) {
		w.Status = w.BriefStatus(phrase.T("deskforms.support_digit"))
		return
	}
	w.Status = part.Status{}
	toggleNeed(w, all[digit-1])
}
