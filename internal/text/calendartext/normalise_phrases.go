package calendartext

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"okienko/office/calendar"
)

// Staff paste days and hours from official notices, which use phrases such as "on Christmas Eve",
// "in July" or "until the end of March". This file rewrites such phrases as dates and weekdays.

// wholeWords compiles a pattern that matches only whole words. Its first and last groups capture
// the characters around the match, which a replacement must put back.
func wholeWords(pattern string) *regexp.Regexp {
	return regexp.MustCompile(`(^|[^\pL\d])(?:` + pattern + `)($|[^\pL\d])`)
}

var (
	// workingDays matches "on working days".
	workingDays = wholeWords(`(?:we? )?(?:wszystkie )?dni(?:ach)? (?:robocz\pL+|powszedni\pL*|pracy)|(?:on )?(?:working days|weekdays)|(?:[ув] )?(?:робочі дні|будні)`)

	// fillerWords matches words that change nothing, such as "only" and "inclusive".
	fillerWords = wholeWords(`tylko|wyłącznie|jedynie|czynn[aey]|otwart[aey]|w okresie|w terminie|począwszy|włącznie|na stałe|` +
		`nadchodząc\pL+|najbliższ\pL+|tego|only|open|this|coming|inclusive|лише|тільки|цього|включно`)

	// asOf matches "as of", which means "from".
	asOf = wholeWords(`z dniem|as of`)

	// closedDays matches "pn-sb 8-16, w środy nieczynne" (closed on Wednesdays), and captures the
	// hours and the closed days.
	closedDays = regexp.MustCompile(`^(.*\d)[,;](?: a)?((?: \pL+,?)+)(?: -)? (?:nieczynn\pL|zamknięt\pL|closed|зачинено)\.?$`)

	// restated matches a remark that repeats the days: "(friday)" or ", that is friday".
	restated = regexp.MustCompile(`\(([^()]*)\)|,? (?:czyli|tj\.|to jest|that is|тобто) (.*)`)

	// afterTime matches "after 14" at the end of a text, and captures the time.
	afterTime = wholeWords(`(?:po|after|після) ((?:godz\pL*\.? ?)?\d\d?(?::\d\d|\.[03]0)?$)`)

	// namedDays matches Christmas Eve and New Year's Eve, by their dates.
	namedDays = map[string]*regexp.Regexp{
		"24.12": wholeWords(`(?:w )?wigili[aęei]|(?:on )?christmas eve|(?:[ув] |на )?святвечір`),
		"31.12": wholeWords(`(?:w )?sylwest(?:er|ra)|(?:on )?new year['’]s eve`),
	}

	// endOf matches "the end of march 2027", and captures the unit or month, and the year.
	endOf = wholeWords(`(?:ko[ńn]ca|(?:the )?end of(?: the)?|кінця) (\pL+)(?: (\d{4}))?`)

	// monthRange matches "from april to october 2027", and captures both months and the year.
	monthRange = regexp.MustCompile(`^(?:(?:od|from|від|і?з) )?(\pL{3,})(?: (?:do|to|till|until|до|по) | ?- ?)(\pL{3,})(?: (\d{4})(?: ?r\.?| roku)?)?$`)

	// besideHoliday matches the end of "piątek po Bożym Ciele" (the Friday after Corpus Christi).
	// Unlike "po południu" (in the afternoon), it does not narrow the day.
	besideHoliday = regexp.MustCompile(` (?:po|przed) (?:bożym \pL+|świę[tc]\pL+|wielkanoc\pL|nowym rok\pL+)$`)

	// wholeMonth matches "in july" and "in july and august", and captures the months.
	wholeMonth = regexp.MustCompile(`^(?:we?|przez cały|cały|in|throughout|[ув]) (\pL+)(?: (?:i|oraz|and|та|і) (?:w )?(\pL+))?$`)
)

// withoutFillerWords removes [fillerWords], and rewrites "after 14" as "od 14".
func withoutFillerWords(text string) string {
	for range 2 { // neighbours share a space, which only one match can take in a pass
		text = fillerWords.ReplaceAllString(text, "$1$2")
	}
	return afterTime.ReplaceAllString(strings.Join(strings.Fields(text), " "), "${1}od $2")
}

// rewriteDayPhrases rewrites normalised text such as "w Wigilię" or "do końca marca" with dates.
func rewriteDayPhrases(text string, today calendar.Date) string {
	text = withoutFillerWords(withThisYear(text, today))
	text = asOf.ReplaceAllString(text, "${1}od$2")
	text = workingDays.ReplaceAllString(text, "${1}poniedziałki-piątki$2")

	for date, name := range namedDays {
		// If the date follows the name, as in "w Wigilię, 24 grudnia", the name is dropped.
		dayOfMonth := date[:2]
		at := name.FindStringIndex(text)
		if at != nil && strings.HasPrefix(strings.TrimLeft(text[at[1]:], " ("), dayOfMonth) {
			text = strings.TrimSpace(text[:at[0]] + " " + strings.Trim(text[at[1]:], " ()"))
		}
		text = name.ReplaceAllString(text, "${1}"+date+"$2")
	}

	// Each wording of an end is worked out once, since a pasted text may repeat it many times.
	ends := map[string]string{}
	return endOf.ReplaceAllStringFunc(text, func(words string) string {
		if ends[words] == "" {
			before, _, _ := strings.Cut(text, words)
			ends[words] = rewriteEndPhrase(strings.TrimSuffix(before, " do"), words, today)
		}
		return ends[words]
	})
}

// rewriteEndPhrase rewrites words such as "końca marca" (the end of March) as a date. The text
// before them may name the day to count from. Words that it does not understand are returned
// unchanged.
func rewriteEndPhrase(before, words string, today calendar.Date) string {
	found := endOf.FindStringSubmatch(words)
	left, unit, year, right := found[1], found[2], found[3], found[4]

	from := today
	if year != "" {
		from = newYearOf(year)
	} else if !isTooLongForPeriod(before) {
		if start, ok := ParsePeriod(before, today); ok && today.Before(start.From.Date) {
			from = start.From.Date
		}
	}

	if last := lastDayOf(unit, from); !last.IsZero() {
		return left + FormatDate(last) + right
	}
	return words
}

// rewriteMonths rewrites "w lipcu" and "w lipcu i sierpniu" as a range.
func rewriteMonths(text string, today calendar.Date) string {
	found := wholeMonth.FindStringSubmatch(text)
	if found == nil || monthIn(found[1]) == 0 {
		return text
	}

	firstMonth, secondMonth := found[1], cmp.Or(found[2], found[1])
	endOfFirst := lastDayOf(firstMonth, today)
	last := lastDayOf(secondMonth, endOfFirst)

	// Two months make a range only if the second directly follows the first. Going back by its day
	// of the month takes a date to the end of the month before.
	areNeighbours := last.AddDays(-last.Day) == endOfFirst
	if last != endOfFirst && !areNeighbours {
		return text
	}

	first := endOfFirst.AddDays(1 - endOfFirst.Day)
	return FormatDate(first) + "-" + FormatDate(last)
}

// rewriteMonthRange rewrites "od kwietnia do października" with dates. Without a year, it is the first such season that
// has not ended.
func rewriteMonthRange(text string, today calendar.Date) string {
	found := monthRange.FindStringSubmatch(text)
	if found == nil {
		return text
	}
	firstMonth, lastMonth, year := found[1], found[2], found[3]
	if monthOf(firstMonth) == 0 || monthOf(lastMonth) == 0 {
		return text
	}

	from := today
	if year != "" {
		from = newYearOf(year)
	}
	last := lastDayOf(lastMonth, from)
	first := calendar.Date{Year: last.Year, Month: time.Month(monthOf(firstMonth)), Day: 1}
	if last.Before(first) { // over New Year
		first.Year--
	}
	return FormatDate(first) + "-" + FormatDate(last)
}

// newYearOf returns 1 January of the year written in digits.
func newYearOf(digits string) calendar.Date {
	year, _ := strconv.Atoi(digits)
	return calendar.Date{Year: year, Month: time.January, Day: 1}
}

// parseRestated parses days that are given twice, as in "4 czerwca (piątek)". It returns false if
// the two disagree.
func parseRestated(text string, today calendar.Date) (When, bool) {
	w, ok := parseDaysAndHours(restated.ReplaceAllString(text, " "), today)
	if !ok {
		return When{}, false
	}

	var ends []calendar.Date
	for _, days := range w.Period.Days {
		ends = append(ends, days.From, cmp.Or(days.To, days.From))
	}
	ends = slices.Compact(ends)

	// Each remark, such as "(piątek)", must fit one of the ends: it names that day's weekday, or
	// days that begin on it. Remarks mostly come in the order of their days, so each search begins
	// at the index where the last one ended, and wraps round. bytesLeft bounds the rereading in a
	// long pasted text.
	const spareBytes = 8000
	bytesLeft := 2*len(text) + spareBytes
	at := 0
	for _, found := range restated.FindAllStringSubmatch(text, -1) {
		remark := besideHoliday.ReplaceAllString(found[1]+found[2], "")

		// With hours added, ParseWeek says which weekdays the remark names.
		week, _ := ParseWeek(remark+" 0-24", calendar.Week{})
		if slices.ContainsFunc(ends, func(end calendar.Date) bool { return week[end.Weekday()].Valid() }) {
			continue
		}

		for tried := 1; !restates(remark, ends[at], w.Period); tried++ {
			bytesLeft -= len(remark)
			if tried == len(ends) || bytesLeft < 0 {
				return When{}, false
			}
			at = (at + 1) % len(ends)
		}
	}
	return w, true
}

// restates reports whether text names whole days that begin on first and end within p.
func restates(text string, first calendar.Date, p calendar.Period) bool {
	other, ok := parseDaysAndHours(text, first)
	isPlainDays := ok && !other.During.Valid() && len(other.Period.Weekdays) == 0
	return isPlainDays && other.Period.Bounds().From == first && p.Has(other.Period.Bounds().To)
}

// monthIn is like [monthOf], but returns zero for a word that may be a weekday.
func monthIn(word string) int {
	if _, isDay := weekdayOf(word); isDay {
		return 0
	}
	return monthOf(word)
}

// lastDayOf returns the first end of a week, a month, a year or a named month on or after from. It
// returns the zero date for any other word.
func lastDayOf(word string, from calendar.Date) calendar.Date {
	month := time.Month(monthIn(word))
	switch word {
	case "tygodnia", "week", "тижня":
		return from.AddDays(int(7-from.Weekday()) % 7)
	case "miesiąca", "miesiaca", "month", "місяця":
		month = from.Month
	case "roku", "year", "року":
		month = time.December
	}
	if month == 0 {
		return calendar.Date{}
	}

	// A month that has passed is in the next year. time.Date carries a month over 12 into the year.
	if month < from.Month {
		month += 12
	}
	// Day 0 of a month is the last day of the month before.
	return calendar.DateOf(time.Date(from.Year, month+1, 0, 0, 0, 0, 0, time.UTC), time.UTC)
}

var (
	// weekdayAfterHours matches the end of some hours and the first letter of what may be a weekday: "5, a w p" in "8-15, a w piątki".
	weekdayAfterHours = regexp.MustCompile(`(\d)(?:[,;] *| +)(?:(?:a|zaś|natomiast|but|and|а) )?((?:we?|on|[ув]) )?(\pL)`)

	// daysThenHours matches "piątki do 14", and captures the days and the hours.
	daysThenHours = regexp.MustCompile(`^(\D+?) ((?:\pL+ )?(?:godz\pL*\.? )?\d.*)$`)
)

// parseWeekWithExceptions parses the hours of the working week, followed by the days that differ:
// "8-15, w piątki do 14".
func parseWeekWithExceptions(text string) (week calendar.Week, ok bool) {
	// Split the text wherever a weekday follows some hours.
	var parts []string
	from := 0
	for _, at := range weekdayAfterHours.FindAllStringSubmatchIndex(text, -1) {
		// at[3] is the end of group 1, the last digit of the hours. at[6] is the start of group 3,
		// the word's first letter.
		endOfHours, startOfWord := at[3], at[6]
		word, _, _ := strings.Cut(text[startOfWord:], " ")
		if _, isDay := weekdayOf(strings.Trim(word, ".,:")); isDay {
			parts = append(parts, text[from:endOfHours])
			from = startOfWord
		}
	}
	if parts == nil {
		return week, false
	}

	// The first part gives the usual hours, and each later part changes some days.
	day := calendar.AllDay()
	mondayToFriday := calendar.Week{{}, day, day, day, day, day, {}}
	week, ok = ParseWeek(parts[0], mondayToFriday)
	usual := week
	for _, part := range append(parts[1:], text[from:]) {
		found := daysThenHours.FindStringSubmatch(part)
		if found == nil {
			return week, false
		}
		daysText, hoursText := found[1], found[2]
		// With hours added, ParseWeek says which weekdays the text names.
		named, hasDays := ParseWeek(strings.ReplaceAll(daysText, " we ", " ")+" 0-24", calendar.Week{})
		hours, hasHours := parseDayHours(hoursText)
		ok = ok && hasDays && hasHours

		leavesOthers := false // an exception must leave at least one day at the usual hours
		for d, before := range usual {
			if !named[d].Valid() {
				leavesOthers = leavesOthers || before.Valid()
				continue
			}

			// hours has either whole hours, or only one end, as "do 14" has. ends is the usual day
			// with that one end moved, and with its usual break.
			ends := calendar.Span{From: cmp.Or(hours.Opens, before.From), To: cmp.Or(hours.Closes, before.To)}.Without(before.Break)
			isNamedOnce := week[d] == before
			movesOneEnd := before.Valid() && ends.Valid()
			ok = ok && isNamedOnce && (hours.Hours.Valid() || movesOneEnd)
			week[d] = cmp.Or(hours.Hours, ends)
		}
		ok = ok && leavesOthers
	}
	return week, ok
}
