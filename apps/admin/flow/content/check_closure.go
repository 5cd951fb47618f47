package content

import (
	"regexp"
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// A notice may say "the library is closed on Friday" while its "closed" box is not ticked, so that
// the opening hours would contradict it. This file recognises such a text and asks.

const (
	// theOffice matches names of the office itself, such as "urząd" and "town hall".
	theOffice = `urząd|starostwo|(?:the|our) office|^office|town hall|установа|(?:міська|сільська) рада|адміністрація`

	// isClosedWords matches the rest of such a sentence, as in " w piątek będzie nieczynny". Only a
	// town, a date and "will be" may come before "closed". Any other word may be the thing that is
	// closed.
	isClosedWords = `(?:,? (?:(?:w|we|od|do|gminy|miasta|on|in|у|в|\d\S*) \(?\pL+\)?|\d\S*|\(\pL+\)|r\.|i|[-–]|miejski|gminy|miasta|powiatowe|` +
		`będzie|jest|pozostanie|dziś|dzisiaj|jutro|is|will be|буде))*,? (?:nieczynn|zamknięt|closed|зачинен|не працю)`
)

// unitNoun matches the noun by which a unit is usually called, such as "library" in "Town Library".
var unitNoun = regexp.MustCompile(`(?i)biblioteka|ośrodek|centrum|muzeum|pływalnia|library|centre|museum|бібліотека|центр|музей`)

// saysClosed reports whether the text says that the edited item's unit, or the office, is closed.
func (it editedItem) saysClosed() bool {
	subject := theOffice
	if unit, isUnit := it.office.plan.Unit(it.buffer.Unit); isUnit && it.buffer.Unit != "" {
		name := unit.Name.In(string(it.mainVariant()))
		subject = strings.Join(append(unitNoun.FindAllString(name, -1), regexp.QuoteMeta(name)), "|")
	}

	says, err := regexp.Compile(`(?im)(?:^|\PL)(?:` + subject + `)` + isClosedWords)
	return err == nil && says.MatchString(it.titleAndText())
}

// closurePrompt offers to mark a notice as a closure if its text announces one for a single period
// in which the calendar is open.
func (it editedItem) closurePrompt() (textPrompt, bool) {
	c := &it.buffer.Edition.Content
	if c.Closes || !it.offersClosure() || !closedWord.MatchString(it.titleAndText()) || !it.saysClosed() {
		return textPrompt{}, false
	}

	// A notice without a date takes the only period that its text names. takeDate enters that
	// period if the user agrees, and does nothing for a notice that has a date already.
	event := *c
	takeDate := func() {}
	if !it.buffer.hasDate() {
		date, isSole := solePeriod(it.namedDates())
		if !isSole {
			return textPrompt{}, false
		}
		event = it.eventOf(date)
		takeDate = func() { it.setDate(date) }
	}

	if !isOnePeriod(&event) || !it.office.isOpenAt(it.buffer.Unit, &event) {
		return textPrompt{}, false
	}

	return textPrompt{
		id:        "closed",
		text:      phrase.T("wordcheck.closed.question", "Unit", it.office.unitName(it.buffer.Unit), "When", it.office.typedPeriod(event)),
		fixLabel:  phrase.T("wordcheck.closed.yes"),
		keepLabel: phrase.T("wordcheck.closed.no"),
		fix: func() {
			takeDate()
			it.setCloses(true)
		},
	}, true
}

// closedWord matches "closed" in each language. It spares most texts the longer expression of
// saysClosed, which is compiled on each call.
var closedWord = regexp.MustCompile(`(?i)nieczynn|zamknięt|closed|зачинен|не працю`)

// isOpenAt reports whether the calendar gives a unit, or the office (the empty ID), any hours
// during an event. officeClosures serves only to turn the event's time into calendar entries, whose
// days and hours are then checked.
func (ov *officeView) isOpenAt(unit plan.UnitID, event *signage.Content) bool {
	return slices.ContainsFunc(ov.officeClosures(event), func(e plan.CalendarEntry) bool {
		if unit == "" {
			return ov.isOfficeOpenDuring(e)
		}
		return ov.isOpenDuring(unit, e)
	})
}
