package content

import (
	"slices"

	"okienko/office/signage"
)

// Notices, outages, pictures and a few other kinds share one form, the "common form". The kind
// decides which groups of fields it has, and in which order.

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

// commonForm is the form of notices, outages, posters, galleries, documents and countdowns.
func (pb *editorPages) commonForm() {
	c := &pb.editor.buffer.Edition.Content
	isOutage := c.Kind == signage.Outage

	for _, g := range fieldOrder(c.Kind) {
		switch {
		case g == topicFields && isOutage:
			pb.topicChoice()
		case g == streetFields && isOutage:
			pb.fields.paragraph("streets", &c.Streets).HalfWidth = true
		case g == textFields:
			pb.fields.ownText("text", pb.editor.mainText(&c.Text)).HalfWidth = isOutage
		case g == dateFields:
			pb.fields.eventField()
		case g == placeFields:
			pb.fields.text("place", &c.Place, signage.MaxCell).HalfWidth = true
		case g == showingFields:
			pb.fields.showFields()
		case g == linkFields:
			pb.fields.link("link", &c.Link).HalfWidth = isOutage || pb.editor.offersClosure()
			pb.closureCheckbox()
			if pb.editor.offersClosure() {
				// The check box that has just been added goes beside the link.
				check := &pb.Page.Left[len(pb.Page.Left)-1]
				check.HalfWidth = true
			}
		case g == pictureFields:
			if hasImportanceInForm(c) {
				pb.importanceChoice()
			}
			pb.fileFields()
		}
	}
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
