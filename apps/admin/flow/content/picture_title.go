package content

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// Some items consist of pictures: a poster, a gallery, a document, a film or a map. Their title may be
// only a name in the list (Untitled), which screens do not show. Each picture can have a description
// for people who cannot see it. This file has the controls for both.

// isPictorial reports whether a kind's pictures can do without a title.
func isPictorial(k signage.Kind) bool {
	return slices.Contains([]signage.Kind{signage.Picture, signage.Gallery, signage.Document, signage.Film, signage.Map}, k)
}

// titledCheckbox asks whether a pictorial kind shows its title.
func (pb *editorPages) titledCheckbox() {
	e := &pb.editor.buffer.Edition
	canHideTitle := isPictorial(e.Content.Kind) || e.Content.Untitled
	hasTitle := !pb.editor.buffer.awaitsTitle()
	if canHideTitle && hasTitle {
		pb.Checkbox("titled", "editor.field.titled", !e.Content.Untitled, func(on bool) {
			e.Content.Untitled = !on
			pb.editor.markChanged()
		})
	}
}

// soleDescription adds the field that describes an item's picture or film, if it has only one.
func (pb *editorPages) soleDescription() {
	if c := &pb.editor.buffer.Edition.Content; len(c.Media) > 0 && !listsPictures(c) {
		pb.fields.description(&c.Media[0])
	}
}

func (pb *formFields) description(m *signage.Media) {
	b := pb.paragraph("alt", pb.editor.mainText(&m.Description))
	b.Hint = phrase.T("editor.description_hint")
	if pb.editor.buffer.Edition.Content.Kind == signage.Film {
		b.Text = phrase.T("editor.film_description")
		b.Hint = phrase.T("editor.film_description_hint")
	}
}

// descriptionProperty shows an approver the first picture's description, or says that a description
// is missing.
func (pb *itemPages) descriptionProperty(c *signage.Content) {
	if len(c.Media) == 0 {
		return
	}
	text := phrase.Literal(c.Media[0].Description.Own(c.Main()))
	isUndescribed := func(m signage.Media) bool { return m.Description.Own(c.Main()) == "" }
	lacksSome := c.Kind.TakesPictures() && slices.ContainsFunc(c.Media, isUndescribed)
	if text.Empty() || lacksSome {
		text = phrase.T("editor.no_description")
	}
	pb.LabelValue("editor.fact.alt", text)
}
