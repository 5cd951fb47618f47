package table

import (
	"strings"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/monthnames"
	"okienko/office/plan"
)

// A locale holds the conventions that a workbook leaves to the program that shows it, such as the
// decimal separator and the names of months.
type locale struct {
	lang             string
	point, thousands string
	dateMark         string // between day, month and year
	currency         string // for Excel's built-in money formats; none for English, which implies no one currency
	no, yes          string
	weekdays         []string // short, from Sunday
	months           monthnames.Names
}

var locales = map[string]locale{
	"pl": {
		lang:      "pl",
		point:     ",",
		thousands: " ",
		dateMark:  ".",
		currency:  " zł",
		no:        "FAŁSZ",
		yes:       "PRAWDA",
		weekdays:  strings.Fields("niedz. pon. wt. śr. czw. pt. sob."),
		months:    monthnames.Polish,
	},
	"en": {
		lang:      "en",
		point:     ".",
		thousands: ",",
		dateMark:  "/",
		no:        "FALSE",
		yes:       "TRUE",
		weekdays:  strings.Fields("Sun Mon Tue Wed Thu Fri Sat"),
		months:    monthnames.English,
	},
	"uk": {
		lang:      "uk",
		point:     ",",
		thousands: " ",
		dateMark:  ".",
		currency:  " грн",
		no:        "ХИБНІСТЬ",
		yes:       "ІСТИНА",
		weekdays:  strings.Fields("нд пн вт ср чт пт сб"),
		months:    monthnames.Ukrainian,
	},
}

// localeOf returns the locale of a language. plan.Languages puts lang first if it knows it, and
// Polish otherwise.
func localeOf(lang string) locale { return locales[plan.Languages(lang)[0]] }

// builtInFormats returns the formats that a workbook names only by number.
// It adapts the package's table of the same name, which is Polish, to the locale's currency and dates.
func (l locale) builtInFormats() map[int]string {
	all := make(map[int]string)
	local := strings.NewReplacer(" zł", l.currency, "dd.mm.", "dd"+l.dateMark+"mm"+l.dateMark)
	for id, code := range builtInFormats {
		all[id] = local.Replace(code)
	}
	return all
}

// withSeparators replaces the Polish separators in a number, as in "1 234,50", with the locale's.
func (l locale) withSeparators(number string) string {
	return strings.NewReplacer(",", l.point, " ", l.thousands).Replace(number)
}

// weekday returns the full name of a day. Only English capitalises it.
func (l locale) weekday(d time.Weekday) string {
	if l.lang == "en" {
		return i18n.Weekday(l.lang, d)
	}
	return strings.ToLower(i18n.Weekday(l.lang, d))
}
