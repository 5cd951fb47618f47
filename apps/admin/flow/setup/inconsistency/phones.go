package inconsistency

import (
	"slices"
	"strings"
	"unicode"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// When a building's telephone number changes, the content on the information screens may still give
// the old number. An edition is a published version of such content.

// oldPhones returns a warning for each published edition that gives a telephone number which Before
// has and Plan does not.
func (f Finder) oldPhones() (all []Inconsistency) {
	for _, site := range f.Before.Sites {
		number := nationalNumber(site.Phone)
		if number == "" || slices.ContainsFunc(f.Plan.Sites, func(s plan.Site) bool { return nationalNumber(s.Phone) == number }) {
			continue
		}
		for _, edition := range f.Office.Editions {
			if givesNumber(edition.Content, number) {
				all = append(all, Inconsistency{Text: phrase.T("facts.old_phone", "Name", edition.Content.MainTitle(), "Phone", site.Phone)})
			}
		}
	}
	return all
}

// nationalNumber returns the digits of a telephone number without the country's code, which editions
// usually leave out.
func nationalNumber(phone string) string {
	const digits = 9 // of a Polish number
	number := plan.Dialled(phone)
	return number[max(0, len(number)-digits):]
}

// givesNumber reports whether any text of c contains a number, however its digits are grouped.
func givesNumber(c signage.Content, number string) bool {
	texts := slices.Concat(c.Data.Table.Rows...)
	for _, text := range []signage.Text{c.Title, c.Text, c.Footnote} {
		texts = append(texts, text.PL, text.EN, text.UK, text.Easy)
	}
	for _, contact := range c.Data.Contacts {
		texts = append(texts, contact.Phone)
	}

	// Spaces, dashes and closing brackets separate the groups, as in "(22) 123-45-67".
	isSeparator := func(r rune) bool { return unicode.In(r, unicode.Zs, unicode.Pd, unicode.Pe) }
	groups := strings.FieldsFunc(strings.Join(texts, "\n"), isSeparator)
	return strings.Contains(strings.Join(groups, ""), number)
}
