// Package closures turns the calendar entries that close a unit, such as a library, into notices for
// its screens. The notices are not stored, so they change and disappear with their entries.
package closures

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// NoticeDays is how long before its first day a closure is announced.
const NoticeDays = 7

// maxRunDays is how far a closure's end is looked for.
const maxRunDays = 366

// Announced yields the closures that a unit's screens announce today, each with the next day on
// which it applies. It skips lasting entries, which the opening hours already show.
func Announced(p *plan.Plan, unit plan.UnitID, today calendar.Date) iter.Seq2[*plan.CalendarEntry, calendar.Date] {
	return func(yield func(*plan.CalendarEntry, calendar.Date) bool) {
		for i := range p.Calendar {
			e := &p.Calendar[i]
			if e.What != plan.Closed || !slices.Contains(e.Who.Units, unit) || e.IsLasting() {
				continue
			}
			date, isNear := closure{p, e, unit}.nextDay(today)
			if !isNear {
				continue
			}
			if !yield(e, date) {
				return
			}
		}
	}
}

// Notices returns a unit's notices on a date.
func Notices(p *plan.Plan, unit plan.UnitID, today calendar.Date, zone *time.Location) (all []signage.Item) {
	for e, date := range Announced(p, unit, today) {
		all = append(all, closure{p, e, unit}.notice(date, zone))
	}
	return all
}

// closure is an entry that closes one unit, such as a library.
type closure struct {
	plan  *plan.Plan
	entry *plan.CalendarEntry
	unit  plan.UnitID
}

func (c closure) hours() calendar.Span { return cmp.Or(c.entry.During, calendar.AllDay()) }

// appliesOn reports whether the entry closes the unit on a date, and no other entry opens it after all.
func (c closure) appliesOn(date calendar.Date) bool {
	return c.entry.When.Has(date) && !c.plan.On(date).Unit(c.unit).Hours.Within(c.hours()).Valid()
}

// nextDay returns the first day on which the closure applies, or false if there is none within
// NoticeDays.
func (c closure) nextDay(today calendar.Date) (calendar.Date, bool) {
	for n := range NoticeDays + 1 {
		if date := today.AddDays(n); c.appliesOn(date) {
			return date, true
		}
	}
	return calendar.Date{}, false
}

// notice returns the notice of the uninterrupted closure that begins on first.
func (c closure) notice(first calendar.Date, zone *time.Location) signage.Item {
	// Only whole days run on into the next. A closure of some hours ends on its own day.
	last := first
	for n := 0; n < maxRunDays && !c.entry.During.Valid() && c.appliesOn(last.AddDays(1)); n++ {
		last = last.AddDays(1)
	}
	if first.DaysUntil(last) == maxRunDays { // no end was found, so use the entry's own, which may be zero
		days, _ := c.entry.When.RangeOf(last)
		last = days.To
	}

	begins, _, _ := c.hours().On(first, zone)
	isForGood := last.IsZero() && c.entry.IsClosedForGood()
	content := c.content(isForGood)
	content.At = queue.At(begins)
	switch {
	case isForGood:
		content.Timing.Ending = signage.Onwards
	case last.IsZero():
		content.Timing.Ending = signage.FurtherNotice
	default:
		_, ends, _ := c.hours().On(last, zone)
		content.Until = queue.At(ends)
	}

	edition := &signage.Edition{
		Content:  content,
		Audience: signage.Audience{Units: []plan.UnitID{c.unit}},
		Schedule: signage.Schedule{Until: content.Until},
		Often:    true,
	}
	return signage.Item{
		ID:      "entry:" + signage.ItemID(c.entry.ID),
		Unit:    c.unit,
		Version: signage.Version{Phase: signage.Published, Live: edition},
	}
}

// content returns the notice's title and text in the office's language, and in any other language
// that the entry's sentence has.
func (c closure) content(isForGood bool) signage.Content {
	title := "editor.closed_title"
	if isForGood {
		title = "editor.closed_for_good_title"
	}

	content := signage.Content{Kind: signage.Notice, Closes: true, Language: signage.Variant(c.plan.Language)}
	unit, _ := c.plan.Unit(c.unit)
	for i, lang := range plan.Languages(c.plan.Language) {
		sentence := c.entry.Sentence
		isOfficeLanguage := i == 0
		if isOfficeLanguage || sentence.Only(lang) != "" {
			*content.Title.At(signage.Variant(lang)) = i18n.Localize(lang, phrase.T(title, "Unit", unit.Name.In(lang)))
			*content.Text.At(signage.Variant(lang)) = sentence.In(lang)
		}
	}
	return content
}
