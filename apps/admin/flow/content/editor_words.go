package content

import (
	"unicode/utf8"

	"okienko/office/signage"
)

// A slide shows a title and a text. Usually they are the item's own, but an item of warnings has a
// slide for each warning, with that warning's title and text. This file finds the pair that is being
// written, so that pasting and the checks need not know the difference.

// textField is a title or a text of the edited item.
type textField struct {
	id        string
	value     *string
	maxLength int
}

// textFields returns the title and the text that the edited item's slide shows. In an item of
// warnings they belong to the open warning.
func (it editedItem) textFields() (title, text textField) {
	c := &it.buffer.Edition.Content
	if w := it.buffer.openWarning(); w != nil {
		suffix := ""
		if it.buffer.List == "warnings" {
			suffix = ":row"
		}
		title = textField{"title" + suffix, it.mainText(&w.Title), signage.MaxTitle}
		text = textField{"text" + suffix, it.mainText(&w.Text), signage.MaxText}
		return title, text
	}

	title = textField{"title", it.mainText(&c.Title), signage.MaxTitle}
	text = textField{"text", it.mainText(&c.Text), it.maxOwnText()}
	return title, text
}

// openWarning returns the warning that is being written, or nil. An item of warnings shows a single
// warning directly in its form. With several warnings, or an outside source, it shows a list, and a
// warning is open only while w.List and w.Row name its row.
func (w *EditBuffer) openWarning() *signage.Warning {
	c := &w.Edition.Content
	row := 0
	if w.List == "warnings" {
		row = w.Row
	}
	showsList := w.List == "" && (len(c.Data.Warnings) > 1 || c.Source != "")
	if c.Kind != signage.Warnings || showsList || row >= len(c.Data.Warnings) {
		return nil
	}
	return &c.Data.Warnings[row]
}

// fieldText returns what a field shows, which may be more than the post can hold.
func (w *EditBuffer) fieldText(f textField) string {
	if typed := w.Typed[f.id]; !typed.Error.Empty() {
		return typed.Text
	}
	return *f.value
}

// write fills a field. A text that is too long stays in it, with its error.
func (w *EditBuffer) write(f textField, text string) {
	*f.value = ""
	delete(w.Typed, f.id)
	problem := setText(f.value, text, f.maxLength)
	if !problem.Empty() {
		w.Typed[f.id] = TypedText{text, problem, w.Position}
	}
}

// shownTitle returns what the title's field shows.
func (it editedItem) shownTitle() string {
	title, _ := it.textFields()
	return it.buffer.fieldText(title)
}

// shownText returns what the text's field shows.
func (it editedItem) shownText() string {
	_, text := it.textFields()
	return it.buffer.fieldText(text)
}

// titleAndText returns the title and the text as screens show them, so without a hidden title.
func (it editedItem) titleAndText() string {
	if it.buffer.Edition.Content.Untitled {
		return it.shownText()
	}
	return it.shownTitle() + "\n" + it.shownText()
}

// writeTitle fills the title's field. An item that is named after its only warning is renamed too.
func (it editedItem) writeTitle(words string) {
	followsWarning := it.isNamedAfterWarning()
	title, _ := it.textFields()
	it.buffer.write(title, words)
	if followsWarning {
		*it.mainText(&it.buffer.Edition.Content.Title) = *title.value
	}
}

// writeText fills the text's field.
func (it editedItem) writeText(words string) {
	_, text := it.textFields()
	it.buffer.write(text, words)
}

// focusEmptyTitle puts the cursor into the title, if that is empty.
func (ed *editor) focusEmptyTitle() {
	if title, _ := ed.textFields(); ed.shownTitle() == "" {
		ed.route.focusOn(title.id)
	}
}

// variantField is a title or a text in one variant.
type variantField struct {
	textField
	variant signage.Variant
	name    string
}

// shownFields returns the titles and texts that screens show, in all variants.
func (it editedItem) shownFields() (all []variantField) {
	c := &it.buffer.Edition.Content
	add := func(name string, text *signage.Text, maxLength int) {
		for _, v := range it.variants() {
			id := name
			if v != it.mainVariant() {
				id += ":" + string(v)
			}
			all = append(all, variantField{textField{id, text.At(v), maxLength}, v, name})
		}
	}

	if !c.Untitled {
		add("title", &c.Title, signage.MaxTitle)
	}
	add("text", &c.Text, it.maxOwnText())
	if w := it.buffer.openWarning(); w != nil {
		add("title", &w.Title, signage.MaxTitle)
		add("text", &w.Text, signage.MaxText)
	}
	return all
}

// languageOf returns the language of a variant. Easy-to-read text is in the item's own language.
func (it editedItem) languageOf(v signage.Variant) string {
	if v == signage.Easy {
		return string(it.mainVariant())
	}
	return string(v)
}

// canRewrite reports whether a field can take a text, without losing what was typed into it.
func (it editedItem) canRewrite(f variantField, text string) bool {
	return it.buffer.Typed[f.id].Error.Empty() && utf8.RuneCountInString(text) <= f.maxLength
}
