package calendareditor

import (
	"cmp"
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// These are the kinds of control that the calendar's form is made of. Each writes into the [form], and
// then has the draft, which is the entry that the form describes, composed anew. Labels that are
// strings are catalogue keys.

// onEdit wraps the handler of a control. The returned function calls change, marks the form as
// edited, and recomposes the draft.
func (m *Model) onEdit[T any](change func(T)) func(T) {
	return func(v T) {
		change(v)
		m.form.touch()
		m.compose()
	}
}

// textField adds a field whose text is stored in form.texts under id.
func (pb *pageBuilder) textField(id string, label phrase.Text) *page.Block {
	b := pb.Field(id, label, pb.form.texts[id], pb.Model.onEdit(func(text string) { pb.form.set(id, text) }))
	b.Form = true
	return b
}

// subjectField adds a drop-down in which subjects are ticked, unless there is nothing to tick. The
// label and the placeholder (empty) are catalogue keys. Chosen subjects are listed even if they are
// not offered.
func (pb *pageBuilder) subjectField(id, label, empty string, offered func() []subject, chosen []subject, tick func(subject)) {
	if pb.isForTyping { // the page is built only to pass a typed letter to its text field
		return
	}

	list := offered()
	list = append(list, filter(chosen, func(s subject) bool { return !slices.Contains(list, s) })...)
	if len(list) > 0 {
		b := pb.Select(id, label, pb.subjectOptions(list, chosen, pb.Model.onEdit(tick)))
		b.MultiSelect = true
		b.Empty = phrase.T(empty)
	}
}

// shownLang returns the language whose tab the user has chosen, or else fallback.
func (f *form) shownLang(fallback string) string { return cmp.Or(f.lang, fallback) }

// namesField adds a text field with a tab for each language, which edits *names. An empty
// translation shows the main text as its placeholder, since residents would see that text.
func (pb *pageBuilder) namesField(id, label string, names *plan.Names) {
	f := &pb.form
	main := pb.plan.Lang()
	lang := f.shownLang(main)

	field := pb.Field(id, phrase.T(label), names.Only(lang), func(text string) {
		*names.At(lang) = text
		f.touch()
		if id == sentenceID {
			if d, ok := pb.withTypedSentence(pb.draft); ok {
				pb.draft = d
				return
			}
		}
		pb.compose()
	})

	field.Form = true
	field.Empty = phrase.Literal(names.Only(main))
	if field.Empty.Empty() && id == sentenceID && !f.is(plan.OnlySentence) {
		field.Empty = phrase.T("dates.sentence_empty")
	}

	chooseLang := func(to string) {
		f.lang = to
		pb.compose()
		pb.focusOn(id)
	}
	langName := func(code string) phrase.Text { return phrase.T("setup.language." + code) }
	pb.WithOptions(field, builder.OneOf(lang, chooseLang, langName, plan.Languages(main)...))
}

func answerName(a string) phrase.Text { return phrase.T("dates.answer." + a) }

// answers returns the options of the question or drop-down with the given ID. The option preset is
// selected until the user chooses one.
func (pb *pageBuilder) answers(id, preset string, all []string) []builder.Option {
	selected := cmp.Or(pb.form.texts[id], preset)
	choose := pb.Model.onEdit(func(a string) { pb.form.set(id, a) })
	return builder.OneOf(selected, choose, answerName, all...)
}

// fold adds a heading that opens and closes a part of the form.
func (pb *pageBuilder) fold(id, label string, isOpen *bool) {
	pb.Add(page.Block{Kind: page.Fold, ID: id, Text: phrase.T(label), On: *isOpen})
	pb.OnPress(id, func() { *isOpen = !*isOpen })
}

// multiSelect adds a half-width drop-down in which several values can be ticked. No tick means all
// values. Each tick calls set with all the ticked values, in the order of all.
func (pb *pageBuilder) multiSelect[T ~int](id, label string, all []T, chosen []T, name func(T) phrase.Text, set func([]T)) {
	tick := pb.Model.onEdit(func(v T) { set(filter(all, among(toggled(chosen, v)))) })

	b := pb.Select(id, label, builder.Map(all, func(v T) builder.Option {
		return builder.Option{ID: strconv.Itoa(int(v)), Label: name(v), On: slices.Contains(chosen, v), Choose: func() { tick(v) }}
	}))
	b.MultiSelect = true
	b.HalfWidth = true
	b.Empty = phrase.T("dates.each")
}

// showErrors attaches each validation error to its control among blocks. It skips the field in
// which the user is typing and, unless showsMissing is set, the controls that are still empty.
func (pb *pageBuilder) showErrors(blocks []page.Block, showsMissing bool) {
	f := &pb.form
	for i := range blocks {
		b := &blocks[i]
		index := slices.IndexFunc(pb.draft.errors, func(err fieldError) bool { return err.id == b.ID })
		isDue := showsMissing || b.Value != "" || b.ID == f.skippedQuestion
		if index >= 0 && b.ID != f.editedField && isDue {
			b.Error = pb.draft.errors[index].why
			if b.Kind == page.Choice && !b.Hint.Empty() { // An error hides the hint, which explains the question.
				b.Error = phrase.Literal(pb.localize(b.Error) + " " + pb.localize(b.Hint))
			}
		}
	}
}
