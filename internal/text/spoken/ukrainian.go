package spoken

import (
	"strconv"
	"strings"

	"okienko/internal/text/monthnames"
)

var ukrainianCardinal = numberWords(
	"нуль один два три чотири п'ять шість сім вісім дев'ять десять одинадцять дванадцять тринадцять чотирнадцять п'ятнадцять шістнадцять сімнадцять вісімнадцять дев'ятнадцять",
	"двадцять тридцять сорок п'ятдесят шістдесят сімдесят вісімдесят дев'яносто",
	"сто,двісті,триста,чотириста,п'ятсот,шістсот,сімсот,вісімсот,дев'ятсот")

var ukrainian = language{
	cardinal: ukrainianCardinal,
	genitive: numberWords(
		"нуля одного двох трьох чотирьох п'яти шести семи восьми дев'яти десяти одинадцяти дванадцяти тринадцяти чотирнадцяти п'ятнадцяти шістнадцяти сімнадцяти вісімнадцяти дев'ятнадцяти",
		"двадцяти тридцяти сорока п'ятдесяти шістдесяти сімдесяти вісімдесяти дев'яноста",
		"ста,двохсот,трьохсот,чотирьохсот,п'ятисот,шестисот,семисот,восьмисот,дев'ятисот"),
	thousands: func(n int) string {
		if few := []string{"тисяча", "дві тисячі", "три тисячі", "чотири тисячі"}; n <= len(few) {
			return few[n-1]
		}
		return ukrainianCardinal[0][n] + " тисяч"
	},
	feminine:         map[string]string{"один": "одна", "два": "дві", "одного": "однієї"},
	feminineNouns:    []string{"особ", "людин", "хвилин", "годин", "справ", "копі", "спроб", "секунд", "тисяч"},
	accusativeEnding: "у", accusativeOne: "одну",
	genitiveAfter: []string{"від", "до", "з", "із", "близько"},
	afterRange:    map[string]string{"хвилини": "хвилин", "години": "годин"},
	// Tickets have Latin letters, named as in mathematics.
	letters: alphabet("а,бе,це,де,е,еф,ґе,ха,і,йот,ка,ель,ем,ен,о,пе,ку,ер,ес,те,у,фау,ве,ікс,ігрек,зет"),
	abbreviations: map[string]string{
		"вул.": "вулиця", "ul.": "вулиця", "каб.": "кабінет", "тел.": "телефон", "напр.": "наприклад",
		"мм": "міліметрів", "см": "сантиметрів", "zł": "злотих", "№": "номер", "pesel": "песель",
	},
	months: monthnames.Ukrainian.InDate,
	from:   "від", to: "до", by: "на", minus: "мінус",
	clockForms: map[string]grammaticalCase{
		"о": locative, "об": locative, "від": genitive, "до": genitive, "з": genitive, "після": genitive, "близько": genitive,
		"раніше": genitive, "на": accusative,
	},
	clock: func(hour, minute int, f grammaticalCase) string {
		ending := [...]string{nominative: "а", genitive: "ої", locative: "ій", accusative: "у"}[f]
		return ukrainianOrdinal(hour, ending) + minutes(ukrainianCardinal, "нуль", minute)
	},
	date: func(day int, month string) string { return ukrainianOrdinal(day, "ого") + " " + month },

	notices: noticeWords{
		thousand:  noun{"тисяча", "тисячі", "тисяч", "тисячі"},
		million:   noun{"мільйон", "мільйони", "мільйонів", "мільйона"},
		point:     "кома",
		fromWords: []string{"від", "з", "із"},
		weekdays: [...][7]string{
			nominative: {"неділя", "понеділок", "вівторок", "середа", "четвер", "п'ятниця", "субота"},
			genitive:   {"неділі", "понеділка", "вівторка", "середи", "четверга", "п'ятниці", "суботи"},
			accusative: {"неділю", "понеділок", "вівторок", "середу", "четвер", "п'ятницю", "суботу"},
		},
		year: func(year int) string {
			if year <= 2000 || year >= 2040 {
				return strconv.Itoa(year) + " року"
			}
			return "дві тисячі " + ukrainianOrdinal(year-2000, "ого") + " року"
		},
	},
}

// ukrainianOrdinals holds stems, to which ukrainianOrdinal adds the ending of a case.
var ukrainianOrdinals = numberWords(
	"нульов перш друг трет четверт п'ят шост сьом восьм дев'ят десят одинадцят дванадцят тринадцят чотирнадцят п'ятнадцят шістнадцят сімнадцят вісімнадцят дев'ятнадцят",
	"двадцят тридцят", "")

// softThird corrects "third", the only ordinal with a soft stem.
var softThird = strings.NewReplacer("трета", "третя", "трето", "третьо", "трету", "третю")

// ukrainianOrdinal returns an ordinal below 40 with the ending of a case.
func ukrainianOrdinal(n int, ending string) string {
	return softThird.Replace(strings.Join(lastInflected(ukrainianCardinal, ukrainianOrdinals, n), " ") + ending)
}
