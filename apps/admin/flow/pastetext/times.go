package pastetext

import (
	"slices"
	"strings"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/timescan"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// This file reads how long a notice stays true. Package timescan finds its matches: phrases about
// time, which consist of parts such as a date or an hour. A match that names days becomes a mention
// once it is placed in the calendar (times_mentions.go), and the words around it give it a [role]
// (times_roles.go). Three roles count as coming days:
//
//   - event: something takes place on those days. They may end the notice, and be its period.
//   - lastDay: a deadline, for example. It may end the notice, but is no period.
//   - reached: a beginning, for example. The notice must still be shown then, and does not end there.
//
// A notice must not leave the screens while it is still true. So every coming day that its text
// names raises [Times.Last], even one that is not worth offering, and no date is offered if the
// text may go on beyond it.

// Times is what a text says about how long it remains true. The editor is offered its Candidates as
// the day on which the item leaves the screens.
type Times struct {
	// Candidates holds the few dates that may end the text, the likeliest first. The first ends at
	// Last.
	Candidates []Date

	// Last is the midnight after the last coming day that the text names, or zero. LastDayText
	// names that day.
	Last        queue.Moment
	LastDayText string

	// UnclearWords holds words that say how long something lasts but name no certain day. There are
	// no Candidates then.
	UnclearWords string
	// IsOpenEnded is set if those words may mean any time, even long after Last.
	IsOpenEnded bool

	// Start holds the words of a beginning that is still to come: "od godz. 20:00".
	Start string

	// WrongWeekday is the first date that the text gives a wrong weekday. It is zero if there is none.
	WrongWeekday WrittenDay
}

// WrittenDay is a day, and the words of a text that name it.
type WrittenDay struct {
	Day   calendar.Date
	Words string
}

// AllowsEnd reports whether end is certainly not before any day that the text names.
func (t Times) AllowsEnd(end queue.Moment) bool { return !t.IsOpenEnded && end >= t.Last }

// Dates returns the Candidates of [ReadTimes].
func Dates(text string, now time.Time) []Date { return ReadTimes(text, now).Candidates }

// maxMatches limits the dates and times that are examined. A text with more is treated as open-ended.
const maxMatches = 200

// ReadTimes reads the days, hours and periods of a text. Dates of documents, past dates and dates
// that the text replaces do not count. now is in the office's zone.
func ReadTimes(text string, now time.Time) Times { return ReadTimesOfList(text, 0, now) }

// ReadTimesOfList is [ReadTimes] for the words around a table or a programme whose last row ends at
// rowsEnd. A title such as "Kasa w grudniu" then names no later day than its rows do.
func ReadTimesOfList(text string, rowsEnd queue.Moment, now time.Time) Times {
	r := &reader{text: text, now: now, today: calendar.DateOf(now, now.Location()), clocks: clocksIn(text)}
	if rowsEnd != 0 {
		r.lastRow = calendar.DateOf((rowsEnd - 1).Time(), now.Location())
	}

	matches := withoutOtherFigures(text, timescan.Scan(text))
	if len(matches) > maxMatches {
		r.noteUnclear(matches[len(matches)-1], true)
		return r.Times
	}

	r.collectMentions(matches)
	r.attachNights(matches)
	r.readMentions()
	for _, match := range matches {
		switch match.Kind {
		case timescan.Weekday:
			r.readWeekdays(match)
		case timescan.Clock:
			r.readHours(match)
		}
	}

	// A duration is compared with all the days, so it comes last.
	for _, match := range matches {
		if match.Kind >= timescan.Duration { // Duration or Unresolved
			r.readLength(match)
		}
	}

	// Nothing is offered if the text may go on beyond its days. The method isOpenEnded finds a
	// beginning without an end. It is unrelated to the field IsOpenEnded, which qualifies UnclearWords.
	if r.UnclearWords == "" && !calendartext.MentionsFurtherNotice(text) && !r.isOpenEnded() {
		r.Candidates = r.candidates()
	}
	return r.Times
}

// reader collects the Times of one text.
type reader struct {
	Times
	text    string
	now     time.Time
	today   calendar.Date
	lastRow calendar.Date // zero unless the text belongs to a list

	clocks   []int // all times of day in the text, in minutes
	mentions []mention
	coming   []mention // the mentions that count: they are not past, replaced or uncertain
	dates    []Date    // the coming mentions that may end the text

	// mustReach is the end of the last day on which the text must still be shown, although that day
	// is no end for it, such as the day on which roadworks begin. Earlier dates are not offered.
	mustReach queue.Moment
}

func (r *reader) at(day calendar.Date, minutes int) queue.Moment {
	return queue.At(time.Date(day.Year, day.Month, day.Day, 0, minutes, 0, 0, r.now.Location()))
}

func (r *reader) endOf(day calendar.Date) queue.Moment { return r.at(day.AddDays(1), 0) }

// noteDay records that a match names a coming day, and raises Last if needed.
func (r *reader) noteDay(match timescan.Match, day calendar.Date) {
	if end := r.endOf(day); end > r.Last {
		r.Last = end
		r.LastDayText = match.WithLead().In(r.text)
	}
}

// noteDayToOutlast records a day that the text must outlast, but which is no good end for it.
func (r *reader) noteDayToOutlast(match timescan.Match, day calendar.Date) {
	r.noteDay(match, day)
	r.mustReach = max(r.mustReach, r.endOf(day))
}

// noteUnclear records a match whose meaning is unclear, so that no date is offered. isOpen says
// that the match may mean any time. Once such a match is recorded, later calls change nothing.
func (r *reader) noteUnclear(match timescan.Match, isOpen bool) {
	if !r.IsOpenEnded {
		r.UnclearWords = match.WithLead().In(r.text)
		r.IsOpenEnded = isOpen
	}
}

// noteWrongWeekday records the first date whose weekday is wrong. A date that may belong to another
// year has no certain weekday.
func (r *reader) noteWrongWeekday(m mention) {
	isYearSure := m.hasYear || !m.isFar && !r.isLikelyLastYears(m, sentenceAround(r.text, m.Span))
	if isYearSure && !m.misnamed.IsZero() && r.WrongWeekday.Words == "" {
		r.WrongWeekday = WrittenDay{Day: m.misnamed, Words: m.WithLead().In(r.text)}
	}
}

// noteStart records the first beginning that is still to come.
func (r *reader) noteStart(match timescan.Match, at queue.Moment) {
	if r.Start == "" && at > queue.At(r.now) {
		r.Start = match.WithLead().In(r.text)
	}
}

// collectMentions fills in r.mentions from the matches that name days.
func (r *reader) collectMentions(matches []timescan.Match) {
	for _, match := range matches {
		if !namesDays(match) {
			continue
		}

		m := newMention(r.withoutOldDate(match), r.today)
		if beginsNight(m, sentenceAround(r.text, match.Span)) {
			m.runOvernight()
		}
		r.mentions = append(r.mentions, m)
	}
}

// attachNights makes a day run into the next morning if words elsewhere say so, as in "8 grudnia
// nie będzie wody w godz. 22.00-5.00". The words belong to the last day before them, or else to
// the text's first day.
func (r *reader) attachNights(matches []timescan.Match) {
	if len(r.mentions) == 0 {
		return
	}

	daysBefore := 0
	for _, match := range matches {
		if namesDays(match) {
			daysBefore++
			continue
		}

		i := max(0, daysBefore-1)
		isNight := match.Kind == timescan.NextDay ||
			match.Kind == timescan.Clock && crossesMidnight(match) ||
			daysBefore > 0 && endsNextMorning(r.mentions[i], match)
		if isNight && r.ownsNight(i, match) {
			r.mentions[i].runOvernight()
		}
	}
}

// ownsNight reports whether a night begins on the day of mention i. A night in another sentence
// does so only if something takes place or begins on that day. The date of a letter and a deadline
// have no night.
func (r *reader) ownsNight(i int, night timescan.Match) bool {
	m := r.mentions[i]
	both := r.text[min(m.From, night.From):max(m.To, night.To)]
	if _, rest := cutSentence(both); rest == "" && !strings.Contains(both, "\n") {
		return true
	}

	role := r.roleOf(i)
	return role == event || role == reached
}

// beginsNight reports whether a mention's sentence speaks of a night that begins on the mention's
// day. It is false for a Thursday in "nocą (ze środy na czwartek)", where the night ends on that day.
func beginsNight(m mention, sentence string) bool {
	if m.isRange || !atNight.MatchString(sentence) {
		return false
	}

	endsOnDay := func(p timescan.Part) bool {
		return p.Kind == timescan.Weekday && p.Link == timescan.Onto && p.Weekday == m.last.Weekday()
	}
	for _, match := range append(timescan.Scan(sentence), m.Match) {
		if slices.ContainsFunc(match.Parts, endsOnDay) {
			return false
		}
	}
	return true
}

// endsNextMorning reports whether a match is the "do godz. 5" after a mention's "od godz. 22".
func endsNextMorning(m mention, match timescan.Match) bool {
	const noon = 12 * 60
	if match.Kind != timescan.Clock || !match.Parts[0].IsUntil() || len(m.clocks) != 1 {
		return false
	}
	return minutesOf(match.Parts[0]) < min(noon, minutesOf(m.clocks[0]))
}

// readMentions adds each mention to the result, according to its role.
func (r *reader) readMentions() {
	var nearDates []Date
	for i, m := range r.mentions {
		role := r.roleOf(i)
		if role == noRole {
			continue
		}
		if slices.ContainsFunc(m.Parts, timescan.Part.IsFrom) {
			r.noteStart(m.Match, r.beginningOf(m))
		}
		if role == unsure {
			r.noteUnclear(m.Match, true)
			r.noteWrongWeekday(m)
			continue
		}

		r.coming = append(r.coming, m)
		r.noteDay(m.Match, m.last)
		switch {
		case role == reached:
			r.noteDayToOutlast(m.Match, m.last)
		case m.Kind == timescan.NearDay:
			nearDates = append(nearDates, r.dateOf(m, role))
		default:
			r.dates = withDate(r.dates, r.dateOf(m, role))
		}
	}

	// A written date is surer than "jutro" (tomorrow), since the text may be yesterday's. So far
	// r.dates has only written dates. The near days are dropped if one of those dates has a Period.
	// A deadline has none, and neither have conflicting events that end on one day; see withDate.
	if !slices.ContainsFunc(r.dates, func(d Date) bool { return d.Period != "" }) {
		for _, d := range nearDates {
			r.dates = withDate(r.dates, d)
		}
	}
}

// beginningOf returns the first day of a mention at its first hour, or at midnight if it has none.
func (r *reader) beginningOf(m mention) queue.Moment {
	if len(m.clocks) == 0 {
		return r.at(m.first, 0)
	}
	return r.at(m.first, minutesOf(m.clocks[0]))
}

// readHours reads hours that have no day of their own. In a text without coming days they are today's.
func (r *reader) readHours(match timescan.Match) {
	if match.Parts[0].IsFrom() {
		r.noteStart(match, r.at(r.today, minutesOf(match.Parts[0])))
	}
	if len(r.coming) == 0 && crossesMidnight(match) {
		r.noteDayToOutlast(match, r.today.AddDays(1))
	}
}

// readWeekdays reads weekdays without a date. Only "w najbliższy piątek" (this coming Friday) is
// sure enough to be offered as an end. Other weekdays only make the text last until the next such
// day. Opening hours, such as "pon.-pt. 8-15", and past events are ignored.
func (r *reader) readWeekdays(match timescan.Match) {
	weekdays := match.PartsOfKind(timescan.Weekday)
	opening := match.Parts[0]
	first := weekdays[0]
	last := weekdays[len(weekdays)-1]
	sentence := sentenceAround(r.text, match.Span)
	isWorkingWeek := len(weekdays) > 1 && first.Weekday == time.Monday &&
		(last.Weekday >= time.Friday || last.Weekday == time.Sunday)
	isTimetable := opening.Preposition == "" && len(match.PartsOfKind(timescan.Clock)) != 1

	switch {
	case first.IsRepeated || last.IsRepeated:
		r.readRepetition(match)
		return
	case isWorkingWeek || isTimetable || pastEvent.MatchString(sentence):
		return
	}

	// "Do piątku" is counted from the day that was named before it.
	day := r.today
	for _, m := range r.coming {
		if opening.IsUntil() && m.To <= match.From && day.Before(m.first) {
			day = m.first
		}
	}

	// "Next Friday", and "this coming Friday" on a Friday, may mean a week later. The later reading
	// is taken, so that the notice does not leave too early.
	day = nextWeekday(day, first.Weekday)
	isUnclear := first.IsLater || first.IsComing && day == r.today
	if isUnclear {
		day = day.AddDays(7)
	}
	if opening.IsFrom() {
		r.noteStart(match, r.at(day, 0))
	}

	// "This coming Friday" is offered as an end if it is one certain day, is not a beginning ("from
	// this coming Friday"), and the text has no other date to offer.
	if first.IsComing && !isUnclear && len(weekdays) == 1 && !opening.IsFrom() && len(r.dates) == 0 {
		r.readComingWeekday(match, day)
		return
	}

	day = nextWeekday(day, last.Weekday)
	if len(weekdays) == 1 && crossesMidnight(match) {
		day = day.AddDays(1)
	}
	if r.endOf(day) > r.Last {
		r.noteDayToOutlast(match, day)
	}
}

// readRepetition reads "w każdy wtorek" and "co tydzień", beside which a single date may be only
// the first of many.
func (r *reader) readRepetition(match timescan.Match) {
	hasOnlySingleDays := len(r.dates) > 0 && !slices.ContainsFunc(r.dates, func(d Date) bool { return d.isRange || !d.isEvent })
	if hasOnlySingleDays && !openingHours.MatchString(sentenceAround(r.text, match.Span)) {
		r.noteUnclear(match, false)
	}
}

// readComingWeekday reads "w najbliższy piątek" as "pojutrze" is read.
func (r *reader) readComingWeekday(match timescan.Match, day calendar.Date) {
	match.Parts = slices.Clone(match.Parts)
	for i, p := range match.Parts {
		if p.Kind == timescan.Weekday {
			match.Parts[i].Kind = timescan.NearDay
			match.Parts[i].Count = r.today.DaysUntil(day)
		}
	}

	m := newMention(match, r.today)
	role := event
	if match.Parts[0].IsUntil() {
		role = lastDay
	}
	r.coming = append(r.coming, m)
	r.noteDay(match, m.last)
	r.dates = withDate(r.dates, r.dateOf(m, role))
}

// nextWeekday returns the first day with the given weekday that is not before from.
func nextWeekday(from calendar.Date, weekday time.Weekday) calendar.Date {
	return from.AddDays((int(weekday) - int(from.Weekday()) + 7) % 7)
}

// readLength reads a duration, or words that the scanner could not resolve, such as "do końca
// ferii" (until the end of the holidays). If they may carry the text beyond its last named day, it
// records them as unclear.
//
// The first case that applies wins, and the cases without a body ignore the words. A weekly
// repetition comes first, because the second case would discard it. The third case takes exact
// durations, whose last day can be computed, so the later cases see only unresolved words.
func (r *reader) readLength(match timescan.Match) {
	p := match.Parts[0]
	sentence := sentenceAround(r.text, match.Span)

	// Unit is set for a length, even a vague one such as "kilka dni" (a few days). Day is set for a
	// date that the scanner could not resolve, such as "31 lutego".
	saysUntilWhen := p.IsUntil() || p.IsWhole || p.IsLater || p.Preposition == "przez" || p.Unit != 0 || p.Day != 0
	isOfDays := strings.Contains(strings.ToLower(match.WithLead().In(r.text)), " dni")

	switch {
	case p.IsRepeated && p.Unit == timescan.Weeks:
		r.readRepetition(match)
	case p.Unit != 0 && !r.isDurationOfMatter(match): // the length of something else, such as "two days earlier"
	case match.Kind == timescan.Duration:
		if day := r.lastDayOf(match); r.endOf(day) > max(r.Last, r.endOf(r.today)) {
			r.noteDayToOutlast(match, day)
			r.noteUnclear(match, false)
		}
	case p.Unit == timescan.Hours || p.Hour != 0: // within one day: "kilka godzin" (a few hours), "o 6 wieczorem"
	case p.Year != 0 && p.Year < r.today.Year || pastEvent.MatchString(sentence): // about the past
	case p.IsLater && isOfDays && moves.MatchString(sentence): // "przesuniemy na kolejne dni" (we will move it to later days)
		r.noteUnclear(match, len(r.coming) == 0)
	case saysUntilWhen,
		p.IsComing && len(r.coming) == 0, // but not "w najbliższy weekend, 5-6 grudnia"
		finishes.MatchString(sentence):   // "Koniec prac planujemy na wiosnę"
		r.noteUnclear(match, true)
	}
}

// lastDayOf returns the day on which a duration ends at the earliest. It runs from the latest
// beginning that the text names, or in "14 dni od zakończenia" from the last day.
func (r *reader) lastDayOf(match timescan.Match) calendar.Date {
	from := queue.At(r.now)
	for _, m := range r.coming {
		if !m.opening().IsUntil() {
			from = max(from, r.beginningOf(m))
		}
	}

	if countedFromEnd.MatchString(after(r.text, match.To)) {
		from = max(from, r.Last, r.endOf(r.today))
	}

	// The first day counts too, so each case takes off a day or a minute: two days from Monday end
	// on Tuesday.
	begins := from.Time().In(r.now.Location())
	p := match.Parts[0]
	var ends time.Time
	switch p.Unit {
	case timescan.Hours:
		ends = begins.Add(time.Duration(p.Count)*time.Hour - time.Minute)
	case timescan.Days:
		ends = begins.AddDate(0, 0, p.Count-1)
	case timescan.WorkingDays:
		const weekend, workingWeek = 2, 5 // a weekend is added for each full working week, and one more in case the days straddle one
		ends = begins.AddDate(0, 0, p.Count-1+weekend*(p.Count/workingWeek+1))
	case timescan.Weeks:
		ends = begins.AddDate(0, 0, 7*p.Count-1)
	case timescan.Months:
		ends = begins.AddDate(0, p.Count, -1)
	case timescan.Years:
		ends = begins.AddDate(p.Count, 0, -1)
	}
	return calendar.DateOf(ends, ends.Location())
}
