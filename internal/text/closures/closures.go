// Package closures turns the calendar's entries that close a unit into notices for its screens. Nothing is stored, so
// a notice changes and goes with its entry.
package closures

import (
	"cmp"
	"slices"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

const (
	noticeDays = 7   // a closure is announced so long before
	maxRunDays = 366 // its end is looked for so far
)

// Of returns a unit's notices on a date. What is closed every week for good has none, since the hours say it.
func Of(p *plan.Plan, unit plan.UnitID, today calendar.Date, zone *time.Location) (all []signage.Item) {
	for i := range p.Calendar {
		e := &p.Calendar[i]
		if e.What != plan.Closed || !slices.Contains(e.Who.Units, unit) || e.IsLasting() {
			continue
		}
		c := closure{p, e, unit, zone}
		for n := range noticeDays + 1 {
			if date := today.AddDays(n); c.holdsOn(date) {
				all = append(all, c.notice(date))
				break
			}
		}
	}
	return all
}

type closure struct {
	plan  *plan.Plan
	entry *plan.CalendarEntry
	unit  plan.UnitID
	zone  *time.Location
}

func (c closure) hours() calendar.Span { return cmp.Or(c.entry.During, calendar.AllDay()) }

// holdsOn is false also where another entry opens the unit after all.
func (c closure) holdsOn(date calendar.Date) bool {
	return c.entry.When.Has(date) && !c.plan.On(date).Unit(c.unit).Hours.Within(c.hours()).Valid()
}

// notice tells of the unbroken time that begins on a date.
func (c closure) notice(first calendar.Date) signage.Item {
	content, last := c.words(), first
	for n := 0; n < maxRunDays && !c.entry.During.Valid() && c.holdsOn(last.AddDays(1)); n++ {
		last = last.AddDays(1)
	}
	if first.DaysUntil(last) == maxRunDays {
		days, _ := c.entry.When.RangeOf(last)
		last = days.To
	}
	begins, _, _ := c.hours().On(first, c.zone)
	if content.At = queue.At(begins); last.IsZero() {
		content.Timing.Ending = signage.FurtherNotice
	} else {
		_, ends, _ := c.hours().On(last, c.zone)
		content.Until = queue.At(ends)
	}
	post := &signage.Post{Content: content, Audience: signage.Audience{Units: []plan.UnitID{c.unit}}, Schedule: signage.Schedule{Until: content.Until}, Often: true}
	return signage.Item{ID: "entry:" + signage.ItemID(c.entry.ID), Unit: c.unit, Version: signage.Version{Phase: signage.Published, Live: post}}
}

// words are in the office's language, and in any other that the entry's sentence has.
func (c closure) words() signage.Content {
	content := signage.Content{Kind: signage.Notice, Closes: true, Language: signage.Variant(c.plan.Language)}
	unit, _ := c.plan.Unit(c.unit)
	for i, lang := range plan.Languages(c.plan.Language) {
		if sentence := c.entry.Sentence; i == 0 || sentence.Only(lang) != "" {
			*content.Title.At(signage.Variant(lang)) = i18n.Say(lang, phrase.T("editor.closed_title", "Unit", unit.Name.In(lang)))
			*content.Text.At(signage.Variant(lang)) = sentence.In(lang)
		}
	}
	return content
}
