package screens

import (
	"unicode/utf8"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

// An alert has a title and a text in each language. A template fills them in, and the user can edit them
// on the page that this file draws. They are kept as typed in the draft's form, under IDs such as "title_pl".

// textField is the title or the text in one language.
type textField struct {
	part      string // "title" or "text"
	variant   signage.Variant
	maxLength int
}

func (f textField) id() string { return f.part + "_" + string(f.variant) }

// textFields returns the title and the text for each language, the office's language first.
func (m *Model) textFields() (all []textField) {
	for _, lang := range plan.Languages(m.plan.Language) {
		v := signage.Variant(lang)
		all = append(all, textField{"title", v, signage.MaxTitle}, textField{"text", v, signage.MaxText})
	}
	return all
}

// alertTextsPage edits the alert's texts. It shows all languages at once, so that no stale
// translation goes unseen.
func (pb *pageBuilder) alertTextsPage() {
	for i, f := range pb.textFields() {
		b := pb.field(&pb.draft.form, f.id(), "alert.field."+f.id())
		b.Multiline = f.part == "text"
		if i == 1 { // the text in the office's language
			b.Text = phrase.T("alert.what_to_do", "In", i18n.InLanguage(pb.env.Lang, pb.plan.Lang()))
		}
	}

	pb.SmallPrint(phrase.T("alert.words_how", "In", i18n.InLanguage(pb.env.Lang, pb.plan.Lang())))
	pb.previewColumn()

	back := pb.back
	if pb.emergency.Contains(atAlertOptions) { // Going back leads on to sending, so the texts are checked then too.
		back = pb.acceptTexts
	}
	pb.Page.Bar = phrase.T("alert.not_sent_yet")
	pb.FooterButton(pb.Back(back), page.BackKey)
	pb.PrimaryButton(pb.Button(nextID, phrase.T("screens.do_next"), pb.acceptTexts), page.ForwardKey)
}

// acceptTexts validates the typed texts and, if they are valid, goes on to the options. Only the
// title in the office's language is required.
func (m *Model) acceptTexts() {
	d := &m.draft
	d.errors = fieldErrors{}
	for _, f := range m.textFields() {
		if utf8.RuneCountInString(plan.Tidy(d.typed[f.id()])) > f.maxLength {
			d.errors[f.id()] = tooLongText(f.maxLength)
		}
	}

	if m.raiseCommand().Title.Own(signage.Variant(m.plan.Lang())) == "" {
		d.errors[m.textFields()[0].id()] = phrase.T("alert.no_title")
	}
	if len(d.errors) == 0 {
		m.emergency.Replace(atAlertOptions)
	}
}
