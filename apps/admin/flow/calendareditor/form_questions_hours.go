package calendareditor

import (
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// These steps of an [inquiry] settle what an entry's days and hours mean. Each returns the entry as the
// user's answer completes it, and its question if it has one. form.old is the stored entry that is
// being changed, and is zero for a new entry.

// askEnd asks whether an entry without an end date applies for good or until further notice, unless
// the user has typed that with the days. An indefinite absence always applies until further notice,
// and so raises no question.
func (in inquiry) askEnd(e plan.CalendarEntry) (plan.CalendarEntry, []question) {
	isTyped := e.When.HasEnd() || e.When.FurtherNotice || in.form.typed.ForGood
	isWholeAbsence := e.What == plan.Away && e.IsIndefinite()
	if isTyped || isWholeAbsence {
		return e, nil
	}

	q := question{
		id:      endID,
		text:    phrase.T("dates.ask.end"),
		hint:    phrase.T("dates.ask.end_hint"),
		answers: []string{forGood, furtherNotice},
		implied: forGood,
	}
	if in.form.old.AwaitsEnd() {
		q.implied = furtherNotice
	}

	isUndecided := in.answer(endID) == "" && e.IsIndefinite() // The preview must not say "permanently" yet.
	e.When.FurtherNotice = in.answer(endID) == furtherNotice || isUndecided
	return e, []question{q}
}

// askOtherDays asks whether the weekdays that the hours field does not mention are closed or stay
// as usual. This keeps "Monday 8-18" from closing the rest of the week unnoticed.
func (in inquiry) askOtherDays(e plan.CalendarEntry) (plan.CalendarEntry, []question) {
	if e.What != plan.OtherHours || e.Week == (calendar.Week{}) || in.form.byWeekday {
		return e, nil
	}

	closedDays := in.form.typedClosedDays()
	isTyped := func(day time.Weekday) bool { return e.Week[day].Valid() || slices.Contains(closedDays, day) }
	typedDays := filter(weekdaysOf(e.When), isTyped)
	changesOtherDay := slices.ContainsFunc(in.hourChangesBy(e), func(s hourChange) bool { return !isTyped(s.date.Weekday()) })
	if !changesOtherDay || typedDays == nil {
		return e, nil
	}

	if in.answer(otherDaysID) != closed { // the entry keeps to the weekdays that it names, so the others stay as usual
		e.When.Weekdays = typedDays
	}
	return e, []question{{id: otherDaysID, text: phrase.T("dates.ask.other_days"), answers: []string{asUsual, closed}}}
}

// weekdaysOf returns the weekdays on which a period can apply, from Monday on.
func weekdaysOf(p calendar.Period) []time.Weekday {
	if len(p.Weekdays) == 0 {
		return weekdays
	}
	return filter(weekdays, among(p.Weekdays))
}

// askShorter asks whether hours that shorten some days should also lengthen others. An example is
// "until 15" in an office that closes at 14 on Fridays. The answer no sets the entry's OnlyShorter.
func (in inquiry) askShorter(e plan.CalendarEntry) (plan.CalendarEntry, []question) {
	if e.What != plan.OtherHours {
		return e, nil
	}

	changes := in.hourChangesBy(e)
	isLonger := func(s hourChange) bool { return s.is.Minutes() > s.was.Minutes() }
	isShorter := func(s hourChange) bool { return s.is.Minutes() < s.was.Minutes() }

	var doubtful []hourChange
	if in.form.old.OnlyShorter { // Any gained time counts, even on a day that is no longer in total.
		doubtful = filter(changes, hourChange.gains)
	} else if e.Week == (calendar.Week{}) && slices.ContainsFunc(changes, isShorter) {
		doubtful = filter(changes, isLonger)
	}
	if doubtful == nil {
		e.OnlyShorter = in.form.old.OnlyShorter
		return e, nil
	}

	first := doubtful[0]
	hint := phrase.T("dates.ask.shorter_hint",
		"Day", in.dayText(first.date),
		"Name", in.nameOf(first.subject),
		"Hours", in.hoursOrClosed(first.was))
	e.OnlyShorter = in.answer(shorterID) == no
	return e, []question{yesOrNo(shorterID, "dates.ask.shorter", hint, yes)}
}

// askAccess asks whether the extra hours of a service that takes appointments are for tickets, for
// appointments or for both. The answer is an ordinary field of the form, so the entry has it already.
func (in inquiry) askAccess(e plan.CalendarEntry) []question {
	if !in.form.givesHours() {
		return nil
	}

	// A building that only opens earlier or closes later raises no question, since one answer would not
	// fit all its services. So only the days that it newly opens count.
	days := in.dates
	isWide := e.Who.Office || e.Who.Sites != nil
	if isWide && e.What != plan.OnDuty {
		days = openedDates(in.hourChangesBy(e))
	}
	if len(days) == 0 {
		return nil
	}

	before := in.base.WithoutEntry(e.ID)
	bookable := subjectsOf(serviceKind, filter(in.base.ServicesOf(e), in.base.TakesBookings))
	extra := filter(hourChanges(before, in.planWith(e), bookable, days), hourChange.gains)
	if extra == nil {
		return nil
	}

	// Offer "as usual" where any other answer would also change the usual hours, and for a stored
	// entry, which may have no access set.
	q := question{id: accessID, text: phrase.T("dates.access"), answers: accessAnswers, implied: asUsual}
	hasUsualHours := slices.ContainsFunc(in.dates, func(d calendar.Date) bool {
		return plannedHours(before.On(d), extra[0].subject).Valid()
	})
	extendsUsualHours := hasUsualHours && e.What != plan.OnDuty
	if extendsUsualHours || in.form.old.ID != "" {
		q.answers = append([]string{asUsual}, accessAnswers...)
	}
	return []question{q}
}
