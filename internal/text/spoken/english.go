package spoken

import (
	"strconv"
	"strings"

	"okienko/internal/text/monthnames"
)

var englishCardinal = numberWords(
	"zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen",
	"twenty thirty forty fifty sixty seventy eighty ninety",
	"one hundred,two hundred,three hundred,four hundred,five hundred,six hundred,seven hundred,eight hundred,nine hundred")

var english = language{
	cardinal:      englishCardinal,
	genitive:      englishCardinal,
	thousands:     func(n int) string { return englishCardinal[0][n] + " thousand" },
	letters:       alphabet("A,B,C,D,E,F,G,H,I,J,K,L,M,N,O,P,Q,R,S,T,U,V,W,X,Y,Z"),
	abbreviations: map[string]string{"e.g.": "for example", "tel.": "telephone", "mm": "millimetres", "cm": "centimetres", "zł": "zlotys", "ul.": "ulica"},
	months:        monthnames.English.InDate,
	from:          "from", to: "to", by: "by", minus: "minus",
	clock: func(hour, minute int, _ grammaticalCase) string {
		half := " in the morning"
		if hour%24 >= 12 {
			half = " in the afternoon"
		}
		hourOfTwelve := (hour+11)%12 + 1 // 0 and 12 are both twelve
		return englishCardinal[0][hourOfTwelve] + minutes(englishCardinal, "oh", minute) + half
	},
	date: func(day int, month string) string {
		return "the " + strings.Join(lastInflected(englishCardinal, englishOrdinals, day), " ") + " of " + month
	},

	notices: noticeWords{
		thousand:  noun{"thousand", "thousand", "thousand", "thousand"},
		million:   noun{"million", "million", "million", "million"},
		point:     "point",
		fromWords: []string{"from"},
		weekdays:  [...][7]string{nominative: englishWeekdays, genitive: englishWeekdays, accusative: englishWeekdays},
		year:      strconv.Itoa,
	},
}

var englishWeekdays = [7]string{"Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"}

var englishOrdinals = numberWords(
	"zeroth first second third fourth fifth sixth seventh eighth ninth tenth eleventh twelfth thirteenth fourteenth fifteenth sixteenth seventeenth eighteenth nineteenth",
	"twentieth thirtieth", "")
