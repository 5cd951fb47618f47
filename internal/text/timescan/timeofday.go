package timescan

import (
	"strconv"
	"strings"
)

// The same digits can be a time, a date or a number: "12.05", "8". The rules in this file decide by
// the words before them, by the part that they are linked to, and by what follows.
//
// A rule takes the index of a token. It records a part, which is one day or time, and returns the
// index after it, or returns zero if it does not apply. A lead is the words that introduce a part,
// such as "o godz." (at the hour). l.first is the lead's first token, so it equals i if there is no
// lead. partBefore returns the directly preceding part, whose Kind is zero if there is none. A token
// is glued if no space precedes it.

// clockDigits is a number that may be a time of day.
type clockDigits struct {
	hour, minute int
	separator    string // between the hour and the minutes; empty if no minutes are written
	end          int    // the index of the token after it; zero if the tokens are not a time
}

// clockDigitsAt reads "18:00", "18.00", "18:00:00", "7³⁰", "18-tej", "6 pm" or "18". The part of a
// number before its decimal comma, such as the 2 of "2,50", is no hour.
func (s *scanner) clockDigitsAt(i int) clockDigits {
	if s.hasFraction(i) {
		return clockDigits{}
	}
	return s.leadingClockDigitsAt(i)
}

// hasFraction reports whether a decimal comma and its digits follow token i. The commas of
// "8-10,12-14" and "10,12:30" only lack their spaces.
func (s *scanner) hasFraction(i int) bool {
	precedesDigits := s.at(i+1).isGlued(",") && s.at(i+2).glued && s.at(i+2).class == number
	joinsRanges := s.at(i-1).text == "-" && s.at(i+3).text == "-"
	return precedesDigits && !joinsRanges && !s.continuesNumber(i+3)
}

// leadingClockDigitsAt is like clockDigitsAt, but ignores a comma after the hour.
func (s *scanner) leadingClockDigitsAt(i int) clockDigits {
	hour, ok := s.at(i).value(1, 2)
	if !ok {
		return clockDigits{}
	}
	digits := clockDigits{hour: hour, end: i + 1}

	minute, hasMinutes := s.at(i+2).value(2, 2)
	switch next := s.at(i + 1); {
	case next.isGlued(":.") && s.at(i+2).glued && hasMinutes:
		digits.minute = minute
		digits.separator = next.text
		digits.end = i + 3
		if s.at(digits.end).isGlued(":") && s.at(digits.end+1).text == "00" {
			digits.end += 2
		}
	case next.class == superscript && len(next.text) == 2:
		digits.minute, _ = strconv.Atoi(next.text)
		digits.separator = ":"
		digits.end = i + 2
	case next.isGlued("-") && (s.at(i+2).text == "tej" || s.at(i+2).text == "ej"):
		digits.end = i + 3
	}

	if half, end := s.halfOfDay(digits.end); end > 0 && hour <= 12 {
		digits.hour %= 12
		if half == "pm" {
			digits.hour += 12
		}
		digits.separator = ":"
		digits.end = end
	}

	isTime := digits.minute < 60 && digits.hour*60+digits.minute <= 24*60
	if !isTime || s.continuesNumber(digits.end) || s.isMeasure(digits.end) {
		return clockDigits{}
	}
	return digits
}

// halfOfDay reads "am" or "pm", also with full stops. end is zero if there is neither.
func (s *scanner) halfOfDay(i int) (half string, end int) {
	half = s.at(i).text
	end = i + 1
	if s.at(i+1).isGlued(".") && s.at(i+2).text == "m" {
		half = half + "m"
		end = s.skipDot(i + 3)
	}
	if half != "am" && half != "pm" {
		return "", 0
	}
	return half, end
}

// looseClockDigitsAt is like clockDigitsAt, but also reads what superscript minutes become when
// they are pasted: "730" and "7 30".
func (s *scanner) looseClockDigitsAt(i int) clockDigits {
	if n, ok := s.at(i).value(3, 4); ok && n <= 2400 && n%100 < 60 && n%5 == 0 {
		return clockDigits{hour: n / 100, minute: n % 100, separator: ":", end: i + 1}
	}

	digits := s.leadingClockDigitsAt(i)
	if digits.end == 0 || digits.separator != "" {
		return digits
	}

	// The minutes may be a separate number. They count only if they are a quarter of an hour, or in
	// a row of a list follow a comma without a space, and if they begin neither a date nor an
	// amount.
	next := digits.end
	if s.at(next).isGlued(":") || s.at(next).isGlued(",") && s.at(next+1).glued { // "7,30", but not "8-10, 15-17"
		next++
	}
	minute, ok := s.at(next).value(2, 2)
	isRound := minute%15 == 0 || s.isRow && s.at(digits.end).text == "," && next > digits.end
	_, afterDate := s.date(next, lead{first: next})
	if ok && minute < 60 && isRound && afterDate == 0 && !s.isMeasure(next+1) {
		digits.minute = minute
		digits.separator = ":"
		digits.end = next + 1
		return digits
	}
	return s.clockDigitsAt(i)
}

// mayBeDate reports whether the digits could also be a day and a month.
func (f clockDigits) mayBeDate() bool {
	return f.separator == "." && f.hour >= 1 && 1 <= f.minute && f.minute <= 12
}

// isSurelyTime reports whether the digits are a time in any context.
func (f clockDigits) isSurelyTime() bool { return f.separator != "" && !f.mayBeDate() }

func (f clockDigits) minutes() int { return f.hour*60 + f.minute }

// readExpectedClock reads digits that could be a date or a number, where the context calls for a
// time.
func (s *scanner) readExpectedClock(i int, l lead) int {
	before := s.partBefore(l)
	endsRange := before.Kind == Clock && l.Link.IsRange()
	digits := s.clockDigitsAt(i)
	if l.HasHourWord || endsRange {
		digits = s.looseClockDigitsAt(i)
	}

	date, afterDate := s.date(i, l)
	isSureDate := afterDate > 0 && (!date.HasNumericMonth || date.Year != 0 || date.IsThisYear)
	if digits.end == 0 || isSureDate || l.hasDayWord && !l.HasHourWord {
		return 0
	}

	var isTime bool
	isRound := digits.minute%5 == 0
	switch {
	case l.HasHourWord:
		isTime = true
	case atWords[l.Preposition]: // but not "o 5 osób" or "o 2 dni"
		next := s.at(digits.end)
		isTime = digits.separator != "" || before.Kind != 0 || next.class != word || prepositions[next.text]
	case endsRange && digits.mayBeDate(): // "8.00-14.10", but not "4.10 8:00 - 14.10" or "8.00 do 6.12 godz. 9"
		// The end of a range of hours looks like a date. It is a time if four things hold. The
		// start has no colon, since a writer keeps to one separator. The end is later than the
		// start. Its minutes are round, unless the start's are not either. And no time follows,
		// which would make it a day. The token at afterLast-2 is the start's separator.
		hasColon := s.at(s.afterLast-2).text == ":"
		isLater := digits.minutes() > before.Hour*60+before.Minute
		isTime = !hasColon && isLater && (isRound || before.Minute%5 != 0) && !s.beginsClock(s.skip(digits.end, ","))
	case endsRange:
		isTime = !s.isUnit(digits.end)
	case digits.mayBeDate(): // "8.10-9.30", and the time of "16.04 12.05"
		// Digits that look like a date are a time if their minutes are round, and they either
		// follow a date directly or begin a range that ends in a later, certain time.
		followsDate := before.Kind == Date && before.Month != 0 && l.Link == Beside && l.first == i
		end := s.rangeEnd(digits)
		isTime = isRound && (followsDate || end.separator == "." && end.isSurelyTime() && end.minutes() > digits.minutes())
	}
	if !isTime {
		return 0
	}
	return s.addClock(digits, l, i)
}

// readClock reads a time that needs no lead, or the plain hours of "pon.-pt. 8-15" and "od 8 do 15.30".
func (s *scanner) readClock(i int, l lead) int {
	digits := s.clockDigitsAt(i)
	if digits.end == 0 || s.followsLabel(l.first) || s.isScore(digits, l, i) {
		return 0
	}

	before := s.partBefore(l)
	to := s.rangeEnd(digits)

	// All kinds below Clock name a day.
	followsDay := before.Kind != 0 && before.Kind < Clock

	// A plain range has no minutes at its start, as "8-15" has. It counts as hours only with a
	// further sign: it follows a day, begins a row, ends in a certain time, or continues a list of
	// hours.
	isPlainRange := digits.separator == "" && to.end > 0 && !s.isUnit(to.end)
	beginsRange := isPlainRange && (followsDay || s.beginsRow(l) || to.isSurelyTime() || s.continuesHours(digits, to, l))
	if !digits.isSurelyTime() && !beginsRange {
		return 0
	}
	return s.addClock(digits, l, i)
}

// continuesHours reports whether a plain range is a later one in a list of hours: "godz. 8-10 i 12-14".
func (s *scanner) continuesHours(from, to clockDigits, l lead) bool {
	before := s.partBefore(l)
	isLater := before.Hour <= from.hour && from.hour < to.hour
	if before.Kind != Clock || !before.Link.IsRange() || !isLater {
		return false
	}

	// After a comma, the range may count something: "godz. 8-10, 15-20 uczestników".
	next := s.at(to.end)
	mayCount := next.class == word && !prepositions[next.text] && !andWords[next.text]
	return l.Link == And || l.Link == Comma && !mayCount
}

// maxScoreDistance is how many tokens back a score is recognised. It is enough for five sets.
const maxScoreDistance = 24

// isScore reports whether the digits at token i are a sports result. They must have no lead, and
// their sentence must already have mentioned a result: "przegrali 19:25" (they lost 19:25), or "1:3
// (19:25, 25:21)". Full and half hours are always times.
func (s *scanner) isScore(f clockDigits, l lead, i int) bool {
	isBare := l.first == i && s.partBefore(l).Kind == 0
	if f.separator != ":" || f.minute%30 == 0 || !isBare {
		return false
	}

	// The search ends at the last part, since a day or an hour shows that the subject is time again.
	for at := i - 1; at >= max(s.afterLast, i-maxScoreDistance); at-- {
		t := s.at(at)
		if t.class != word && strings.ContainsAny(t.text, ".!?\n") {
			return false
		}
		if scoreWords[t.text] || s.beginsOddScore(at) {
			return true
		}
	}
	return false
}

// beginsOddScore reports whether token i begins a score that cannot be a time: "3:1" or "25:21".
func (s *scanner) beginsOddScore(i int) bool {
	first, hasFirst := s.at(i).value(1, 2)
	_, hasSecond := s.at(i+2).value(1, 2)
	if !hasFirst || !hasSecond || !s.at(i+1).isGlued(":") || !s.at(i+2).glued {
		return false
	}
	return first > 24 || len(s.at(i+2).text) == 1
}

// rangeEnd returns the digits that a dash or "do" joins to f, or the zero value.
func (s *scanner) rangeEnd(f clockDigits) clockDigits {
	if link, _ := linkOf(s.at(f.end).text, ""); !link.IsRange() {
		return clockDigits{}
	}
	return s.clockDigitsAt(f.end + 1)
}

// beginsClock reports whether a time certainly begins at token i.
func (s *scanner) beginsClock(i int) bool {
	l, start := s.readLead(i)
	return l.HasHourWord || s.clockDigitsAt(start).isSurelyTime()
}

// addClock records a time. It is Unresolved if "in the evening" or "in the afternoon" follows an
// hour before noon.
func (s *scanner) addClock(f clockDigits, l lead, first int) int {
	p := l.Part
	p.Kind = Clock
	p.Hour = f.hour
	p.Minute = f.minute
	p.IsBare = f.separator == ""

	next := s.at(f.end).text
	isAfternoon := next == "wieczorem" || next == "po" && s.at(f.end+1).text == "poludniu"
	if isAfternoon && f.hour < 12 {
		p.Kind = Unresolved
	}
	return s.add(p, l, first, f.end)
}
