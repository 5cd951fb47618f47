package timescan

import (
	"strings"
	"time"
	"unicode"
)

// This file has the rules for dates. In outline, they accept:
//
//	dates = { day [ "(" weekday ")" ] link } date
//	date  = day month [ year ] | day "." digits [ "." year ] | year "-" digits "-" day | month day
//
// Most of the code rejects what only looks like a date: a house number, a price, a section of a
// law, or a street that is named after a day.
//
// A method takes the index of a token and returns the index after what it has read, or zero if the
// tokens do not fit. The methods named read... also record a part, which is one day or time. A lead
// is the words that introduce a part, such as "od dnia" (from the day). l.first is the lead's first
// token, so it equals the part's first token if there is no lead. A link is what joins two parts,
// such as a dash. A token is glued if no space precedes it. s.isRow is set for a row of a list,
// where shorter forms count than in running text.

// maxListedDays bounds the days that share a month, as in "5, 12 i 19 marca".
const maxListedDays = 31

// readDates reads a date, or a day whose month follows after further days.
func (s *scanner) readDates(i int, l lead) int {
	before := s.partBefore(l)
	l.endsList = before.Kind == Date && before.Month == 0
	p, end := s.date(i, l)
	if end == 0 {
		return s.readListedDay(i, l)
	}

	if !exists(p) {
		p.Kind = Unresolved
	}

	// A street's name is recorded as a match of its own. Clearing isAdjacent keeps it from
	// extending the previous match.
	if s.namesStreet(p, l, i, end) {
		l.isAdjacent = false
		s.add(p, l, i, end)
		s.lastMatch().IsName = true
		return end
	}
	return s.add(p, l, i, end)
}

// exists reports whether the month of a date has its day.
func exists(p Part) bool {
	const leapYear = 2000
	year := p.Year
	if year == 0 {
		year = leapYear
	}
	return time.Date(year, p.Month, p.Day, 0, 0, 0, 0, time.UTC).Day() == p.Day
}

// readListedDay reads a day whose month comes later, such as the "24" of "24-25 sierpnia".
func (s *scanner) readListedDay(first int, l lead) int {
	day, end := s.day(first)
	if end == 0 || s.followsLabel(l.first) || s.isHouseNumber(l.first) {
		return 0
	}

	p := l.Part
	p.Kind = Date
	p.Day = day
	if next := s.skipDot(end); s.at(next).text == "bm" { // "of this month", which is unknown here
		p.Kind = Unresolved
		return s.add(p, l, first, s.skipDot(next+1))
	}

	// Look ahead through the list. The number is a day only if the list ends in a full date.
	i := end
	for range maxListedDays {
		i = s.skipWeekdayAside(s.skipDot(i))
		link, isLink := linkOf(s.at(i).text, l.Preposition)

		// A number without a lead, followed by "do" (until), is no first day: "grupa 5 do 15
		// lutego" means "group 5, until 15 February".
		if !isLink || link == To && l.first == first && !l.isAdjacent {
			return 0
		}
		i = s.skip(i+1, "dnia")

		// Days of one month must rise. They may fall only after a link that can join two months, as
		// in "z 31 na 1 stycznia".
		next, afterNext := s.day(i)
		mayCrossMonths := link == Onto || link == Slash || link == And
		if afterNext == 0 || next <= day && !mayCrossMonths {
			return 0
		}

		nextLead := lead{first: first, endsList: s.beginsLine(first) || s.partBefore(l).Kind == Date}
		if _, afterDate := s.date(i, nextLead); afterDate > 0 {
			return s.add(p, l, first, end)
		}
		day = next
		i = afterNext
	}
	return 0
}

// readDayAfterMonth reads the "12" of "March 5 and 12", which gets the month of the day before it.
func (s *scanner) readDayAfterMonth(i int, l lead) int {
	before := s.partBefore(l)
	day, end := s.day(i)
	if before.Kind != Date || before.Year != 0 {
		return 0
	}

	isMonthFirst := unicode.IsLetter(rune(s.text[s.lastMatch().PartsOfKind(Date)[0].From]))
	if !isMonthFirst || end == 0 || day <= before.Day || l.Link == Beside || s.clockDigitsAt(i).separator != "" {
		return 0
	}

	p := l.Part
	p.Kind = Date
	p.Day = day
	p.Month = before.Month
	if _, isYear := s.fullYear(end + 1); isYear {
		end = s.skip(end, ",")
	}
	end = s.withYear(&p, end)
	return s.add(p, l, i, end)
}

// skipWeekdayAside returns the index after "(piątek)" at token i, or i if there is no such aside.
func (s *scanner) skipWeekdayAside(i int) int {
	if _, isWeekday := weekdays[s.at(i+1).text]; isWeekday && s.at(i).text == "(" && s.at(i+2).text == ")" {
		return i + 3
	}
	return i
}

// day reads "4", "04", "4-go" or "4th". end is zero if token i is not a day.
func (s *scanner) day(i int) (day, end int) {
	day, ok := s.at(i).value(1, 2)
	switch {
	case !ok || day < 1 || day > 31:
		return 0, 0
	case s.at(i+1).glued && ordinalEndings[s.at(i+1).text]:
		return day, i + 2
	case s.at(i+1).text == "-" && ordinalEndings[s.at(i+2).text]:
		return day, i + 3
	}
	return day, i + 1
}

// date reads a day with its month in any form, and returns the index after it, or zero. It records
// nothing.
func (s *scanner) date(i int, l lead) (Part, int) {
	p := l.Part
	p.Kind = Date
	for _, form := range []func(*Part, int, lead) int{s.dateInWords, s.dateInDigits, s.isoDate, s.monthThenDay} {
		read := p
		if end := form(&read, i, l); end > 0 {
			return read, end
		}
	}
	return Part{}, 0
}

// dateInWords reads "4 grudnia 2027 r.", "15 luty", "4 gru" and "4 XII 2027".
func (s *scanner) dateInWords(p *Part, first int, l lead) int {
	day, i := s.day(first)
	if i == 0 {
		return 0
	}

	// Skip what may separate the day from the month.
	isDotted := s.at(i).isGlued(".-") && s.at(i+1).glued
	switch {
	case isDotted || s.at(i).text == "of":
		i++
	case s.at(i).text == "." && !s.at(i+1).isCapitalised(): // but not "pokój 4. Grudzień będzie…"
		i++
	case s.at(i).text == "\n" && s.at(i+1).isLower():
		i++
	}

	// month is set here if the word is a month's full name, and is zero otherwise. The cases add
	// the abbreviations and Roman numerals, which need the right context.
	t := s.at(i)
	month := months[t.text]
	end := i + 1
	switch {
	case notMonths[strings.ToLower(t.raw)], s.beginsNameOfEvent(i, l):
		return 0
	case shortMonths[t.text] > 0 && !s.followsLabel(l.first):
		month = shortMonths[t.text]
		end = s.skipDot(end)
	case month == 0 && monthPrefixes[t.text] > 0 && s.isTruncatedMonth(i, l):
		month = monthPrefixes[t.text]
		end = s.skipDot(end)
	case t.text == "i" && s.isJanuary(i, l):
		month = int(time.January)
	case romanMonths[t.text] > 0 && t.isUpper():
		// A Roman numeral is a month if a year follows. Otherwise it must have several letters or
		// be attached to the day, and must be neither a floor ("II piętro") nor follow a room's or
		// a house's number.
		_, afterYear := s.year(end)
		isFloor := s.at(end).text == "p" || strings.HasPrefix(s.at(end).text, "pietr")
		isPlain := (len(t.text) > 1 || isDotted) && !isFloor && !s.followsLabel(l.first) && !s.isHouseNumber(l.first)
		if afterYear > 0 || isPlain {
			month = romanMonths[t.text]
		}
	}
	if month == 0 {
		return 0
	}

	p.Day = day
	p.Month = time.Month(month)
	if _, isYear := s.fullYear(end + 1); isYear && s.isRow { // "8 stycznia, 2027"
		end = s.skip(end, ",")
	}
	return s.withYear(p, end)
}

// dateInDigits reads "28.04", "4.12.2027", "4/12/27", "4-12-2027" and "04. 12. 2027".
func (s *scanner) dateInDigits(p *Part, i int, l lead) int {
	day, afterDay := s.day(i)
	month, isNumber := s.at(i+2).value(1, 2)
	separator := s.at(i + 1)
	if afterDay != i+1 || !separator.isGlued("./-") || !isNumber || month < 1 || month > 12 {
		return 0
	}
	p.Day = day
	p.Month = time.Month(month)
	p.HasNumericMonth = true
	end := i + 3

	// If the separator comes again, a year may follow: four digits, or two digits that nothing
	// continues. In running text, two digits after hyphens are not taken for a year.
	if s.at(end).isGlued(separator.text) {
		year, isShort := s.at(end+1).value(2, 2)
		if _, afterYear := s.year(end); afterYear > 0 {
			return s.withYear(p, end)
		}
		hasYearSeparator := separator.text != "-" || s.isRow
		if isShort && s.at(end+1).glued && hasYearSeparator && !s.continuesNumber(end+2) && !s.followsLabel(l.first) {
			p.Year = 2000 + year
			return s.skipYearWord(end + 2)
		}
	}

	// Without a year, the same digits may be a price, a section, or a house and a flat. So the
	// month must have two digits, except where a date is expected. A slash needs some sign of a
	// date too, and a hyphen never counts.
	isShortAllowed := l.endsList || s.expectsDate(l)
	isPlain := s.at(i+2).glued && (len(s.at(i+2).text) == 2 || isShortAllowed) && !s.continuesNumber(end)
	isExpected := isShortAllowed || s.beginsLine(l.first) || l.hasDayWord || l.IsUntil() || l.IsFrom()
	isSeparated := separator.text == "." || separator.text == "/" && isExpected
	if !isPlain || !isSeparated || s.followsLabel(l.first) || s.isMeasure(end) {
		return 0
	}
	return s.withYear(p, end)
}

// isoDate reads "2027-12-04".
func (s *scanner) isoDate(p *Part, i int, _ lead) int {
	year, isYear := s.fullYear(i)
	month, isMonth := s.at(i+2).value(2, 2)
	day, isDay := s.at(i+4).value(2, 2)
	isSeparated := s.at(i+1).isGlued("-./") && s.at(i+3).isGlued(s.at(i+1).text)
	if !isYear || !isMonth || !isDay || !isSeparated || month < 1 || month > 12 || day < 1 || day > 31 {
		return 0
	}

	p.Day = day
	p.Month = time.Month(month)
	p.Year = year
	p.HasNumericMonth = true
	return s.skipYearWord(i + 5)
}

// monthThenDay reads "December 15th, 2027". Only English has this order.
func (s *scanner) monthThenDay(p *Part, i int, l lead) int {
	month := 0
	afterMonth := i + 1
	switch t := s.at(i); {
	case s.expectsDate(l) && shortEnglishMonths[t.text] > 0 && months[t.text] == 0:
		month = shortMonths[t.text]
		afterMonth = s.skipDot(afterMonth)
	case englishMonths[t.text] > 0 && (!t.isLower() || s.expectsDate(l)):
		month = months[t.text]
	}

	day, end := s.day(afterMonth)
	if month == 0 || end == 0 || s.continuesNumber(end) {
		return 0
	}

	p.Day = day
	p.Month = time.Month(month)
	if _, isYear := s.fullYear(end + 1); isYear {
		end = s.skip(end, ",")
	}
	return s.withYear(p, end)
}

// fullYear reads a plausible year of four digits.
func (s *scanner) fullYear(i int) (int, bool) {
	year, ok := s.at(i).value(4, 4)
	endsNumericDate := s.isRow && s.at(i).glued && s.at(i-1).text == "." // a stored event may end on 31.12.2999
	return year, ok && 1900 <= year && (year < 2200 || endsNumericDate) && !s.isMeasure(i+1)
}

// year reads a year of four digits, with the separator before it and "r." after it.
func (s *scanner) year(i int) (year, end int) {
	if s.at(i).isGlued("./-") {
		i++
	}
	year, ok := s.fullYear(i)
	if !ok || s.isoDate(&Part{}, i, lead{}) > 0 {
		return 0, 0
	}
	return year, s.skipYearWord(i + 1)
}

// withYear reads the year or the "br." that may follow a month at token i, and returns the end of the date.
func (s *scanner) withYear(p *Part, i int) int {
	if year, end := s.year(i); end > 0 {
		p.Year = year
		return end
	}

	next := s.skipDot(i)
	switch {
	case s.at(next).text == "br":
		p.IsThisYear = true
		return s.skipDot(next + 1)
	case s.at(next).text == "b" && s.at(next+2).text == "r":
		p.IsThisYear = true
		return s.skipDot(next + 3)
	case s.at(i).text == "biezacego" && s.at(i+1).text == "roku":
		p.IsThisYear = true
		return i + 2
	}
	return i
}

// skipYearWord returns the index after "r." or "roku" (year) at token i, or i if there is none.
func (s *scanner) skipYearWord(i int) int {
	next := s.skipDot(i)
	switch t := s.at(next); {
	case !yearWords[t.text]:
		return i
	case t.text == "r" || t.text == "р":
		return s.skipDot(next + 1)
	}
	return next + 1
}

// continuesNumber reports whether more digits are attached at token i, as in "5.12.3" or "12:30".
func (s *scanner) continuesNumber(i int) bool {
	return s.at(i).isGlued(".:") && s.at(i+1).glued && s.at(i+1).class == number
}

// followsLabel reports whether token i follows a word such as "nr" or "art.".
func (s *scanner) followsLabel(i int) bool {
	return s.at(i).class == number && labels[s.wordBefore(i).text]
}

// isHouseNumber reports whether token i is the number of "ul. Polna 5".
func (s *scanner) isHouseNumber(i int) bool {
	const maxNameWords = 3
	for name := i - 1; name >= i-maxNameWords && s.at(name).class == word && !s.at(name).isLower(); name-- {
		if w := s.wordBefore(name).text; streetWords[w] || placeWords[w] {
			return s.at(i).class == number
		}
	}
	return false
}

// namesStreet reports whether the date in the tokens from first up to end names a street or a patron.
func (s *scanner) namesStreet(p Part, l lead, first, end int) bool {
	if p.HasNumericMonth || p.Year != 0 || l.first != first {
		return false
	}

	before := s.wordBefore(first).text
	if before == ":" {
		before = s.at(first - 2).text
	}

	// Most towns have named a street after these days. "Festyn na placu 12 czerwca" (a fair on the
	// square on 12 June) names a day.
	isAnniversary := p.Month == time.May && (p.Day == 1 || p.Day == 3) || p.Month == time.November && p.Day == 11
	isCapitalised := s.at(end-1).isCapitalised() && englishMonths[s.at(end-1).text] == 0
	switch {
	case streetWords[before] || patronWords[before]:
		return true
	case placeWords[before]:
		return isCapitalised || isAnniversary
	}
	return isCapitalised && s.partBefore(l).Kind != Weekday && s.isAmongStreets(first)
}

// isAmongStreets reports whether token i continues a list of streets.
func (s *scanner) isAmongStreets(i int) bool {
	const reach = 40 // tokens

	// Search backwards for a word for "street" ("ul.", "al.", "ulice"). The search fails at the end
	// of a sentence, or at "termin" (date), which introduces real dates.
	before := s.at(i - 1).text
	isListed := before == "," || before == ";" || before == "•" || andWords[before]

	for at := i - 1; at >= max(0, i-reach); at-- {
		t := s.at(at)
		switch {
		case t.text == "ul" || t.text == "al":
			return isListed
		case strings.HasPrefix(t.text, "ulic"):
			return isListed || s.at(at+1).text == ":"
		case t.text == "!" || t.text == "termin" || t.text == "." && !streetWords[s.at(at-1).text]:
			return false
		}
	}
	return false
}
