// Package monthnames spells the months in Polish, English and Ukrainian, for the packages that read
// dates in texts, speak them, or format them as a spreadsheet does. The dates that windows show come
// from the catalogue of package i18n.
package monthnames

import (
	"slices"
	"strings"

	"okienko/internal/text/textmatch"
)

// A List has one word for each month, from January on.
type List [12]string

// Names holds the forms of the months' names in one language.
type Names struct {
	Alone       List // as in a calendar: "październik"
	InDate      List // after a day: "5 października"
	AfterIn     List // after "in": "w październiku"
	Abbreviated List // as people shorten them: "paźdz"
}

// The names in each language.
var (
	Polish = Names{
		Alone:       listOf("styczeń luty marzec kwiecień maj czerwiec lipiec sierpień wrzesień październik listopad grudzień"),
		InDate:      listOf("stycznia lutego marca kwietnia maja czerwca lipca sierpnia września października listopada grudnia"),
		AfterIn:     listOf("styczniu lutym marcu kwietniu maju czerwcu lipcu sierpniu wrześniu październiku listopadzie grudniu"),
		Abbreviated: listOf("stycz lut marz kwiec maj czerw lip sierp wrzes paźdz listop grudz"),
	}
	English = Names{
		Alone:       english,
		InDate:      english,
		AfterIn:     english,
		Abbreviated: listOf("Jan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec"),
	}
	Ukrainian = Names{
		Alone:       listOf("січень лютий березень квітень травень червень липень серпень вересень жовтень листопад грудень"),
		InDate:      listOf("січня лютого березня квітня травня червня липня серпня вересня жовтня листопада грудня"),
		AfterIn:     listOf("січні лютому березні квітні травні червні липні серпні вересні жовтні листопаді грудні"),
		Abbreviated: listOf("січ лют берез квіт трав черв лип серп верес жовт листоп груд"),
	}

	english = listOf("January February March April May June July August September October November December")
)

var (
	// Whole holds every unabbreviated form in every language.
	Whole = slices.Concat(Polish.Whole(), English.Whole(), Ukrainian.Whole())

	// Short holds the three-letter forms of every language.
	Short = []List{Polish.Short(), English.Short(), Ukrainian.Short()}

	// Roman holds the months' Roman numerals.
	Roman = listOf("I II III IV V VI VII VIII IX X XI XII")
)

func listOf(words string) List { return List(strings.Fields(words)) }

// Whole returns the unabbreviated forms.
func (n Names) Whole() []List { return []List{n.Alone, n.InDate, n.AfterIn} }

// Short returns the first three letters of each name, which programs write: "paź".
func (n Names) Short() (short List) {
	for i, name := range n.Alone {
		short[i] = string([]rune(name)[:3])
	}
	return short
}

// Numbers maps the words of some lists to their months, from 1 to 12. The words are folded, as by
// [textmatch.Fold].
func Numbers(lists ...List) map[string]int {
	numbers := map[string]int{}
	for _, list := range lists {
		for i, word := range list {
			numbers[textmatch.Fold(word)] = i + 1
		}
	}
	return numbers
}

// Pattern returns a regular expression that matches any word of some lists in a folded text. It has
// no capturing group.
func Pattern(lists ...List) string {
	var words []string
	for _, list := range lists {
		words = append(words, list[:]...)
	}
	return "(?:" + textmatch.Fold(strings.Join(words, "|")) + ")"
}
