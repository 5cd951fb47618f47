package content

import (
	"slices"

	"okienko/office/signage"
)

// The editor's first tab has the content of an item, and its fields depend on the item's kind. Notices,
// outages, posters, galleries, documents and countdowns share the "common form", whose groups of fields
// come in an order that suits the kind. A single warning and the remaining kinds have forms of their own.

// fieldGroup is a group of fields of the common form that stay together.
type fieldGroup int

// The groups, in their default order.
const (
	topicFields fieldGroup = iota
	streetFields
	textFields
	dateFields
	placeFields
	showingFields
	linkFields
	pictureFields
)

// fieldOrder returns all groups, beginning with the groups that matter most for a kind.
func fieldOrder(k signage.Kind) []fieldGroup {
	var first []fieldGroup
	if k == signage.Outage {
		first = []fieldGroup{topicFields, dateFields, showingFields, streetFields, textFields, pictureFields}
	} else if isPictorial(k) {
		first = []fieldGroup{showingFields, pictureFields}
	}

	all := upTo(pictureFields) // which is the last group
	rest := slices.DeleteFunc(all, func(g fieldGroup) bool { return slices.Contains(first, g) })
	return append(first, rest...)
}

func hasCommonForm(k signage.Kind) bool { return k.TakesPictures() || k == signage.Countdown }

// listsPictures reports whether the form has a grid of pictures. A single one needs none, unless it
// has a caption to correct.
func listsPictures(c *signage.Content) bool {
	if c.Kind.HasPages() {
		return true
	}
	hasOneWithCaption := len(c.Media) == 1 && c.Media[0].Caption != signage.Text{}
	return c.Kind.TakesPictures() && (len(c.Media) > 1 || hasOneWithCaption)
}

// fileFields adds the buttons for the item's files, and the fields that its pictures or its film
// need.
func (pb *editorPages) fileFields() {
	pb.titledCheckbox()
	pb.Actions("file", pb.files.fileButtons()...)
	pb.consentQuestion()
	if c := &pb.editor.buffer.Edition.Content; listsPictures(c) && isPictorial(c.Kind) { // the others have room below their preview
		pb.rowPages.rows(pb.rowPages.media())
	}
}

// contentForm builds the first tab.
func (pb *editorPages) contentForm() {
	c := &pb.editor.buffer.Edition.Content
	pb.titleField("title", c.Main())
	pb.fields.firstLineButton()

	switch {
	case hasCommonForm(c.Kind):
		for _, g := range fieldOrder(c.Kind) {
			pb.commonFields(g)
		}
	case isOneWarning(c):
		pb.warningForm()
	default:
		pb.specialForm()
	}
}

// commonFields adds one group of the common form. Only an outage has a topic and streets.
func (pb *editorPages) commonFields(g fieldGroup) {
	c := &pb.editor.buffer.Edition.Content
	isOutage := c.Kind == signage.Outage

	switch g {
	case topicFields:
		if isOutage {
			pb.topicChoice()
		}
	case streetFields:
		if isOutage {
			pb.fields.paragraph("streets", &c.Streets).HalfWidth = true
		}
	case textFields:
		pb.fields.ownText("text", pb.editor.mainText(&c.Text)).HalfWidth = isOutage
	case dateFields:
		pb.fields.eventField()
	case placeFields:
		pb.fields.text("place", &c.Place, signage.MaxCell).HalfWidth = true
	case showingFields:
		pb.fields.showFields()
	case linkFields:
		pb.fields.link("link", &c.Link).HalfWidth = isOutage || pb.editor.offersClosure()
		pb.closureCheckbox()
	case pictureFields:
		if hasImportanceInForm(c) {
			pb.importanceChoice()
		}
		pb.fileFields()
	}
}

// specialForm is the form of the other kinds, such as tables and films, below their title.
func (pb *editorPages) specialForm() {
	c := &pb.editor.buffer.Edition.Content
	pb.fields.showFields()
	pb.fileFields()
	pb.kindForm()
	pb.soleDescription()
	if c.Kind != signage.Table && c.Kind != signage.Chart { // their text comes above their cells
		pb.fields.paragraph("text", pb.editor.mainText(&c.Text))
	}
	pb.fields.link("link", &c.Link)
}

// kindForm adds the fields that only one kind has.
func (pb *editorPages) kindForm() {
	c := &pb.editor.buffer.Edition.Content
	if c.Kind == signage.Table || c.Kind == signage.Chart {
		pb.table.tableForm()
		return
	}

	pb.sources.sourceChoice()
	switch c.Kind {
	case signage.Events:
		pb.rowPages.linesField()
	case signage.Contacts:
		pb.rowPages.contactsField()
	case signage.Film:
		pb.soundNote()
		pb.subtitlesForm()
	case signage.Hours:
		pb.hoursAdvice()
	case signage.Weather:
		pb.weatherForm()
	case signage.Air:
		pb.airForm()
	}

	for _, l := range pb.rowPages.listings() {
		pb.rowPages.rows(l)
	}
}
