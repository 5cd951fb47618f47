package content

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/queue"
	"okienko/office/signage"
)

// An item of the kind Warnings holds a list of warnings, but most often there is only one. The
// editor then shows that warning's fields directly, and names the item after it.

// isOneWarning reports whether content has at most one typed warning and no source, and so gets the
// form of this file. Otherwise its warnings are the rows of a list.
func isOneWarning(c *signage.Content) bool {
	return c.Kind == signage.Warnings && c.Source == "" && len(c.Data.Warnings) <= 1
}

func (ov *officeView) newWarning() signage.Warning {
	return signage.Warning{ID: strconv.FormatInt(int64(ov.now), 10), From: ov.minute()}
}

// soleWarning returns the edited item's one warning, or a new one.
func (it editedItem) soleWarning() signage.Warning {
	if all := it.buffer.Edition.Content.Data.Warnings; len(all) > 0 {
		return all[0]
	}
	return it.office.newWarning()
}

// hasOwnName reports whether an item of one warning is named neither after that warning nor after
// its kind.
func (it editedItem) hasOwnName() bool {
	c := &it.buffer.Edition.Content
	_, isTyped := it.buffer.Typed["title:item"]
	automatic := []string{"", kindTitle(c), it.soleWarning().Title.Own(c.Main())}
	return isTyped || !slices.Contains(automatic, c.MainTitle())
}

func (it editedItem) isNamedAfterWarning() bool {
	return isOneWarning(&it.buffer.Edition.Content) && !it.hasOwnName()
}

// changeSoleWarning applies change to the item's one warning, and renames the item after it unless
// the item has its own name. An empty warning is not kept, since it would stand in for a source
// that is chosen later.
func (it editedItem) changeSoleWarning(change func(*signage.Warning)) {
	c := &it.buffer.Edition.Content
	keepsName := it.hasOwnName()
	w := it.soleWarning()
	change(&w)

	c.Data.Warnings = []signage.Warning{w}
	if !keepsName {
		c.Title = w.Title
	}

	saysNothing := w == signage.Warning{ID: w.ID, From: w.From} && w.From <= it.office.now
	if saysNothing {
		c.Data.Warnings = nil
	}
}

// returnToOneWarning switches from the list to the form of one warning. An item without a title is
// named after that warning again.
func (it editedItem) returnToOneWarning() {
	it.forgetWarningFields()
	if c := &it.buffer.Edition.Content; c.MainTitle() == "" {
		c.Title = it.soleWarning().Title
	}
}

// forgetWarningFields drops the typed texts when the editor switches between the form of one
// warning and the list. Both use the same field IDs for different texts.
func (it editedItem) forgetWarningFields() {
	maps.DeleteFunc(it.buffer.Typed, func(id string, _ TypedText) bool {
		name, _, _ := strings.Cut(id, ":")
		return slices.Contains([]string{"title", "text", "begins", "ends", "issuer"}, name)
	})
}

// warningTitle adds the title of the edited item's one warning, in a variant.
func (pb *formFields) warningTitle(id string, v signage.Variant) *page.Block {
	return pb.field(id, pb.editor.soleWarning().Title.Own(v), func(text string) (problem phrase.Text) {
		pb.editor.changeSoleWarning(func(w *signage.Warning) { problem = setText(w.Title.At(v), text, signage.MaxTitle) })
		return problem
	})
}

// warningText adds the text of the edited item's one warning, in a variant.
func (pb *formFields) warningText(id string, v signage.Variant) *page.Block {
	b := pb.field(id, pb.editor.soleWarning().Text.Own(v), func(text string) (problem phrase.Text) {
		pb.editor.changeSoleWarning(func(w *signage.Warning) { problem = setText(w.Text.At(v), text, signage.MaxText) })
		return problem
	})
	b.Multiline = true
	return b
}

var levelName = numbered[signage.Level]("editor.level.")

// warningDetails adds a warning's times, level and issuer. change applies an edit to the warning in
// the edited item.
func (pb *formFields) warningDetails(shown signage.Warning, change func(func(*signage.Warning))) {
	pb.date("begins", shown.From, dayStart, func(at queue.Moment) {
		change(func(w *signage.Warning) { w.From = cmp.Or(at, pb.office.minute()) })
	})
	pb.dateOrTime("ends", shown.Until, dayEnd, func(at queue.Moment, timed bool) {
		change(func(w *signage.Warning) { w.Until = warningEnd(w.From, at, timed, pb.office.local(pb.office.now)) })
	})
	setLevel := func(l signage.Level) {
		change(func(w *signage.Warning) { w.Level = l })
	}
	pb.dropDown("level", pb.editor.bufferOptions(shown.Level, setLevel, levelName, upTo(signage.Red)...)).HalfWidth = true
	pb.field("issuer", shown.Issuer, func(text string) (problem phrase.Text) {
		change(func(w *signage.Warning) { problem = setText(&w.Issuer, text, signage.MaxCell) })
		return problem
	}).HalfWidth = true
}

// warningForm is the form of a single typed warning, below its title.
func (pb *editorPages) warningForm() {
	c := &pb.editor.buffer.Edition.Content
	pb.fields.warningText("text", pb.editor.mainVariant())
	pb.fields.warningDetails(pb.editor.soleWarning(), pb.editor.changeSoleWarning)
	pb.fields.link("link", &c.Link)
	pb.wordsOfWarningItem()
	pb.consentQuestion()
	if len(c.Data.Warnings) > 0 {
		pb.Actions("adding_warnings", pb.Button("add_warnings", phrase.T("editor.begin.second_warning"), pb.addSecondWarning))
	}
	pb.sources.sourceChoice()
}

// wordsOfWarningItem adds fields for the item's own name and text, if it has them in addition to
// its warning's.
func (pb *editorPages) wordsOfWarningItem() {
	c := &pb.editor.buffer.Edition.Content
	if pb.editor.hasOwnName() {
		pb.fields.text("title:item", pb.editor.mainText(&c.Title), signage.MaxTitle).Text = phrase.T("editor.name_in_list")
	}
	_, isTyped := pb.editor.buffer.Typed["text:item"]
	if isTyped || c.Text.Own(c.Main()) != "" {
		pb.fields.paragraph("text:item", pb.editor.mainText(&c.Text)).Text = phrase.T("editor.field.footnote")
	}
}

// addSecondWarning switches to the list of warnings and opens a new row, unless a field is invalid.
func (pb *editorPages) addSecondWarning() {
	if _, found := pb.editor.buffer.firstInvalidField(); found {
		pb.saver.showRejectedField()
		return
	}

	if !pb.editor.hasOwnName() { // the first warning's title would not suit both
		pb.editor.buffer.Edition.Content.Title = signage.Text{}
	}
	pb.editor.forgetWarningFields()
	pb.editor.addRow(pb.rowPages.warnings())
}
