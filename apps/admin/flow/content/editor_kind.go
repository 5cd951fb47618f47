package content

import (
	"slices"
	"unicode/utf8"

	"okienko/apps/admin/flow/pastetext"
	"okienko/internal/text/periodtext"
	"okienko/office/signage"
)

// An item's kind, such as notice, outage or table, decides its form and the look of its slide. The
// kind can change while the item is written, mostly after a paste. Kinds store their words and dates
// in different places, so this file moves them, and says when a change would lose something.

// isBareNotice reports whether the edited item is a notice with nothing that another kind would
// lose.
func (w *EditBuffer) isBareNotice() bool {
	c := &w.Edition.Content
	return c.Kind == signage.Notice && len(c.Media) == 0 && c.Place == "" && !c.Closes && w.Typed["at"].Error.Empty()
}

// suits reports whether the edited item can become the suggested kind without losing anything.
func (it editedItem) suits(suggestion pastetext.Suggestion) bool {
	w := it.buffer
	if w.Edition.Content.Kind != signage.Notice || w.Edition.Content.Closes {
		return false
	}
	isTooLong := func(v signage.Variant) bool {
		return utf8.RuneCountInString(w.Edition.Content.Text.Own(v)) > signage.MaxText
	}
	fitsWarning := w.isBareNotice() && !slices.ContainsFunc(it.variants(), isTooLong) && w.Typed["text"].Error.Empty()
	return suggestion.Kind == signage.Outage || suggestion.Kind == signage.Warnings && fitsWarning
}

// setKind makes the edited item another kind, in that kind's style unless one was chosen.
func (it editedItem) setKind(k signage.Kind) {
	c := &it.buffer.Edition.Content
	if c.Kind == k {
		return
	}
	c.Kind = k
	c.Untitled = false
	if it.buffer.HasDefaultStyle {
		c.Style = it.office.firstStyle(*c, it.buffer.Unit)
	}
}

// changeKind is like setKind for an item that may have a date, which an outage stores in another
// way.
func (it editedItem) changeKind(k signage.Kind) {
	c := &it.buffer.Edition.Content
	period := it.office.typedPeriod(*c)
	it.setKind(k)
	if next, isRead := periodtext.Parse(*c, period, it.office.local(it.office.now)); isRead {
		it.setEvent(next)
	}
	if it.buffer.Typed["at"].Error.Empty() {
		delete(it.buffer.Typed, "at")
	}
}

// takeSuggestedKind turns the edited notice into an outage or a warning.
func (it editedItem) takeSuggestedKind(s pastetext.Suggestion) {
	c := &it.buffer.Edition.Content
	title, text := it.shownTitle(), it.shownText()
	if c.Untitled { // the title is only a name in the list, such as a file's
		title = ""
	}

	// A warning has its own words, with their translations, and its own times.
	if s.Kind == signage.Warnings {
		warning := it.office.newWarning()
		warning.Level = s.Level
		warning.Title = c.Title
		warning.Text = takeOut(&c.Text)
		it.office.setWarningsPeriod(&warning, c)
		c.Data.Warnings = []signage.Warning{warning}
		it.setEvent(signage.Content{})
	}

	c.Topic = s.Topic
	it.changeKind(s.Kind)
	it.writeTitle(title)
	it.writeText(text)
}

// returnToKind changes the kind to k, and drops what only the proposed kind had. A warning's times
// become the event's again.
func (it editedItem) returnToKind(k signage.Kind) {
	w, c := it.buffer, &it.buffer.Edition.Content
	if warning := w.openWarning(); warning != nil {
		it.forgetWarningFields() // an error in a field that is gone could never be fixed
		if warning.Until != 0 {
			c.At, c.Until = warning.From, warning.Until
		}
	}

	c.Data = signage.Data{}
	c.Footnote = signage.Text{}
	c.Topic = signage.OtherTopic
	c.Shape = signage.Bars
	c.Highlight = ""
	w.file = tableFile{}
	it.changeKind(k)
}
