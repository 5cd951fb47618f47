package content

import (
	"strconv"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// Screens show an item in each variant that it is written in: other languages, and easy-to-read
// wording. This file builds the tab for one such variant. It has a field for the title, the text and
// each smaller text that the item has in its own language, which is shown below the field.

// translation returns the variant that the languages tab edits.
func (it editedItem) translation() signage.Variant {
	if v := it.buffer.Variant; v != "" && v != it.mainVariant() {
		return v
	}
	return it.variants()[1] // the first language after the item's own
}

// languageForm builds the tab. Its fields' IDs end in the variant, as in "title:en".
func (pb *editorPages) languageForm() {
	c := &pb.editor.buffer.Edition.Content
	v := pb.editor.translation()
	suffix := ":" + string(v)
	pb.titleField("title"+suffix, v)

	var text *page.Block
	if isOneWarning(c) {
		text = pb.fields.warningText("text"+suffix, v)
	} else {
		text = pb.fields.ownText("text"+suffix, c.Text.At(v))
	}
	text.Hint = phrase.T("editor.variant_hint", "In", i18n.InLanguage(pb.office.env.Lang, string(c.Main())))

	if own := c.Footnote.Own(c.Main()); own+c.Footnote.Own(v) != "" {
		pb.fields.paragraph("footnote"+suffix, c.Footnote.At(v)).Hint = phrase.Literal(own)
	}
	for _, small := range pb.editor.smallTexts() {
		if own := small.text.Own(c.Main()); own != "" {
			pb.fields.text("translated"+suffix+small.id, small.text.At(v), small.maxLength).Hint = phrase.Literal(own)
		}
	}
}

// smallText is a text of an item besides its title, text and footnote.
type smallText struct {
	id        string
	text      *signage.Text
	maxLength int
}

// smallTexts returns the captions and descriptions of the edited item's pictures, the labels of its
// map, and the words of its warnings.
func (it editedItem) smallTexts() (all []smallText) {
	c := &it.buffer.Edition.Content
	for i := range c.Media {
		all = append(all,
			smallText{"caption" + strconv.Itoa(i), &c.Media[i].Caption, signage.MaxCell},
			smallText{"alt" + strconv.Itoa(i), &c.Media[i].Description, signage.MaxText},
		)
	}
	for i := range c.Marks {
		all = append(all, smallText{"mark" + strconv.Itoa(i), &c.Marks[i].Label, signage.MaxCell})
	}

	// A single warning has the tab's main fields, so the item's own words are the small ones.
	if isOneWarning(c) {
		if it.hasOwnName() {
			all = append(all, smallText{"name", &c.Title, signage.MaxTitle})
		}
		return append(all, smallText{"remark", &c.Text, signage.MaxText})
	}

	for i := range c.Data.Warnings {
		all = append(all,
			smallText{"warning" + strconv.Itoa(i), &c.Data.Warnings[i].Title, signage.MaxTitle},
			smallText{"advice" + strconv.Itoa(i), &c.Data.Warnings[i].Text, signage.MaxText},
		)
	}
	return all
}
