package content

import (
	"maps"
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// When the user corrects an item's main text and not its translations, the screens would contradict
// themselves. Publishing then stops at a page that shows the outdated translations.

// textsOf returns all texts of some content that can be translated: the title, the text, and then
// those of its parts.
func textsOf(c *signage.Content) []*signage.Text {
	all := []*signage.Text{&c.Title, &c.Text, &c.Footnote}
	for i := range c.Media {
		all = append(all, &c.Media[i].Caption, &c.Media[i].Description)
	}
	for i := range c.Marks {
		all = append(all, &c.Marks[i].Label)
	}
	for i := range c.Data.Warnings {
		all = append(all, &c.Data.Warnings[i].Title, &c.Data.Warnings[i].Text)
	}
	return all
}

// outdatedTranslations returns the texts of a variant that are unchanged although the main texts
// have changed. For example, the user changes "do piątku" to "do środy", and the English text still
// says "until Friday". The title and the text count together, since a new title can cancel what the
// old text says.
func (it editedItem) outdatedTranslations(v signage.Variant) (texts []*string) {
	corrected := it.earlierEdition()
	if corrected == nil {
		return nil
	}
	was, is, main := &corrected.Content, &it.buffer.Edition.Content, it.mainVariant()

	earlier := textsOf(was)

	// Pictures and marks may have moved, so a text is sought among all the earlier texts. It is
	// behind if its translation was there before, but never beside the present main text.
	isBehind := func(text *signage.Text) bool {
		sameVariant := func(old *signage.Text) bool { return old.Own(v) == text.Own(v) }
		sameBoth := func(old *signage.Text) bool { return sameVariant(old) && old.Own(main) == text.Own(main) }
		return text.Own(v) != "" && slices.ContainsFunc(earlier, sameVariant) && !slices.ContainsFunc(earlier, sameBoth)
	}

	isSame := func(v signage.Variant) bool {
		return was.Title.Own(v) == is.Title.Own(v) && was.Text.Own(v) == is.Text.Own(v)
	}
	onlyMainChanged := isSame(v) && !isSame(main)

	for _, text := range textsOf(is) {
		isTitleOrText := text == &is.Title || text == &is.Text
		isBehindAsPair := isTitleOrText && text.Own(v) != "" && onlyMainChanged
		if isBehind(text) || isBehindAsPair {
			texts = append(texts, text.At(v))
		}
	}
	return texts
}

func (it editedItem) outdatedVariants() []signage.Variant {
	translations := it.variants()[1:] // the first variant is the item's own language
	return slices.DeleteFunc(translations, func(v signage.Variant) bool { return it.outdatedTranslations(v) == nil })
}

// translationsPage shows the outdated translations before the item is published. No button has the
// key that led here, which may be pressed twice.
func (pb *editorPages) translationsPage() {
	pb.Warning(phrase.T("editor.versions"))
	for _, v := range pb.editor.outdatedVariants() {
		pb.Heading(variantName(v))
		for _, text := range pb.editor.outdatedTranslations(v) {
			pb.Body(phrase.Literal(*text))
		}
		pb.Actions("version:"+string(v), pb.Button("correct:"+string(v), phrase.T("editor.do.correct"), func() {
			pb.editor.buffer.Variant = v
			pb.preview.showTab(languageTab)
		}))
	}

	pb.UseRightColumn()
	pb.Heading(titleOf(&pb.editor.buffer.Edition))
	if text := *pb.editor.mainText(&pb.editor.buffer.Edition.Content.Text); text != "" {
		pb.Body(phrase.Literal(text))
	}

	pb.Page.Focus = builder.BackID
	pb.FooterButton(pb.Back(pb.route.back), page.BackKey)
	pb.FooterButton(pb.button("drop_versions", func() {
		pb.editor.dropOutdatedTranslations()
		pb.saver.save(pb.editor.furthestPhase())
	}), "")
	pb.FooterButton(pb.button("keep_versions", func() { pb.saver.save(pb.editor.furthestPhase()) }), "")
}

func (ed *editor) dropOutdatedTranslations() {
	for _, v := range ed.outdatedVariants() {
		for _, text := range ed.outdatedTranslations(v) {
			*text = ""
		}

		// The IDs of a translation's fields contain its variant, as in "title:en".
		maps.DeleteFunc(ed.buffer.Typed, func(id string, _ TypedText) bool { return strings.Contains(id, ":"+string(v)) })
	}
	ed.markChanged()
}
