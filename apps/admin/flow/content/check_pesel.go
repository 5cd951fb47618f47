package content

import (
	"cmp"
	"regexp"
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// A PESEL number identifies a person in Poland, and has no place on a public screen. Even a draft
// is in the office's log, which kiosks store too. The editor's forms therefore send no item, remark
// or note that contains the number. The rules do not check this, so alerts, withdrawals and the
// data of outside sources are never held up.

// digitRun matches a whole run of digits, with the plus that makes it a telephone number.
var digitRun = regexp.MustCompile(`\+?\d+`)

// isPESEL reports whether number is eleven digits that end in the right check digit, and begin with
// a date of birth between 1900 and today.
func isPESEL(number string, today time.Time) bool {
	weights := []int{1, 3, 7, 9, 1, 3, 7, 9, 1, 3, 1}
	if len(number) != len(weights) || number[0] == '+' {
		return false
	}

	digit := func(i int) int { return int(number[i] - '0') }
	sum := 0
	for i, weight := range weights {
		sum += weight * digit(i)
	}

	// The date is written as YYMMDD, and each century after the 1900s adds 20 to the month. The
	// months from 81, which stand for the 1800s, thus come out as a future date.
	const monthsPerCentury = 20
	pair := func(i int) int { return 10*digit(i) + digit(i+1) }
	year := 1900 + 100*(pair(2)/monthsPerCentury) + pair(0)
	month := time.Month(pair(2) % monthsPerCentury)
	born := time.Date(year, month, pair(4), 12, 0, 0, 0, time.UTC)

	exists := born.Month() == month && born.Day() == pair(4)
	isPast := born.Format(time.DateOnly) <= today.Format(time.DateOnly)
	return sum%10 == 0 && exists && isPast
}

// findPESEL returns the first PESEL number in some texts, or "".
func findPESEL(today time.Time, texts ...string) string {
	for _, text := range texts {
		for _, number := range digitRun.FindAllString(text, -1) {
			if isPESEL(number, today) {
				return number
			}
		}
	}
	return ""
}

// writtenTexts returns all that people can read of an item's own content, in every variant.
func writtenTexts(c *signage.Content) []string {
	all := []string{c.Link, c.Place, c.Streets, c.Highlight, c.Timing.AsTyped}
	for _, text := range textsOf(c) {
		all = append(all, text.PL, text.EN, text.UK, text.Easy)
	}
	for _, cue := range c.Subtitles {
		all = append(all, cue.Text)
	}
	for _, mark := range c.Marks {
		all = append(all, mark.Room)
	}

	data := &c.Data
	all = slices.Concat(all, data.Table.Header, slices.Concat(data.Table.Rows...))
	for _, event := range data.Events {
		all = append(all, event.Title, event.Place)
	}
	for _, contact := range data.Contacts {
		all = append(all, contact.Name, contact.Role, contact.Phone, contact.Mail, contact.Room)
	}
	for _, story := range data.News {
		all = append(all, story.Title, story.Text, story.Link)
	}
	for _, warning := range data.Warnings {
		all = append(all, warning.Issuer)
	}
	if data.Weather != nil {
		all = append(all, data.Weather.Station)
	}
	if data.Air != nil {
		all = append(all, data.Air.Station)
	}
	return all
}

// peselIn returns the first PESEL number in an item's content, or "".
func (ov *officeView) peselIn(c *signage.Content) string {
	return findPESEL(ov.local(ov.now), writtenTexts(c)...)
}

// peselInEdition is like peselIn, but also reads the record of the consent, which no screen shows.
func (ov *officeView) peselInEdition(e *signage.Edition) string {
	return cmp.Or(ov.peselIn(&e.Content), findPESEL(ov.local(ov.now), e.Consent.Record))
}

// peselProblem returns the refusal of a text that contains a PESEL number, and otherwise no text.
func (ov *officeView) peselProblem(text string) phrase.Text {
	if number := findPESEL(ov.local(ov.now), text); number != "" {
		return phrase.T("wordcheck.pesel", "Number", number)
	}
	return phrase.Text{}
}

// stopAtPESEL says which number keeps the edited item from being saved. It turns the form to
// the language in which the number is written, and the preview to its page.
func (sv *saver) stopAtPESEL() {
	c := &sv.editor.buffer.Edition.Content
	number := sv.office.peselIn(c)
	if number == "" { // it is in the record of the consent
		problem := sv.office.peselProblem(sv.editor.buffer.Edition.Consent.Record)
		sv.showField(Position{Tab: sv.editor.buffer.consentTab()}, "consent", problem)
		return
	}

	at := Position{Tab: contentTab}
	if v := variantWithPESEL(c, number, sv.office.local(sv.office.now)); v != c.Main() {
		at = Position{Tab: languageTab, Variant: v}
	}
	sv.showField(at, "", sv.office.peselProblem(number))

	all, _ := sv.preview.slides(sv.editor.buffer.item())
	showsNumber := func(s signage.Slide) bool { return sv.office.peselIn(&s.Content) == number }
	sv.preview.slide = max(0, slices.IndexFunc(all, showsNumber))
}

// variantWithPESEL returns the first variant, such as a language, whose texts have a PESEL number. If
// the number is in no text that can be translated, that is the item's own language.
func variantWithPESEL(c *signage.Content, number string, today time.Time) signage.Variant {
	for _, v := range signage.VariantsIn(c.Main()) {
		hasNumber := func(text *signage.Text) bool { return findPESEL(today, text.Own(v)) == number }
		if slices.ContainsFunc(textsOf(c), hasNumber) {
			return v
		}
	}
	return c.Main()
}
