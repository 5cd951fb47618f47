package calendareditor

import (
	"strconv"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/refusal"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// Some changes to the calendar cannot be applied: the user lacks the right, or the entry lies in the
// past, overfills the calendar or changes nothing. This file finds that reason, called the blocker.

// blockerOf returns the reason why c cannot be applied, or an empty text if it can. next is the
// plan after c. The slow checks run only if isThorough is set, which it is not while the user types.
func (m *Model) blockerOf(c change, next *plan.Plan, isThorough bool) phrase.Text {
	if r := m.env.Forbids(m.commandFor(c)); r != nil {
		return refusal.Text(r)
	}
	if c.closure != nil {
		if r := m.env.Forbids(m.commandFor(*c.closure)); r != nil {
			return refusal.Text(r)
		}
	}

	// A change that is sent as a whole plan must leave a valid plan.
	if isThorough && c.kind() == legacyEdit {
		if problems := next.Check(); len(problems) > 0 {
			return problemText(problems[0])
		}
	}

	if c.to.ID == "" || c.isUndo { // no new entry is to be judged
		return phrase.Text{}
	}
	return m.entryBlocker(c, next, isThorough)
}

// entryBlocker returns what is wrong with the entry that c saves, or an empty text.
func (m *Model) entryBlocker(c change, next *plan.Plan, isThorough bool) phrase.Text {
	e := c.to
	today := m.today()
	begins := e.When.Bounds().From

	if e.When.EndsBefore(today) {
		if begins == c.from.When.Bounds().From { // the user ends a stored entry early
			return phrase.Text{}
		}
		return phrase.T("dates.past", "Days", calendartext.FormatWhen(calendartext.When{Period: e.When}, m.env.Lang))
	}

	// A calendar that is over the limit already may still change, as long as it does not grow.
	if comingCount(next, today) > max(plan.MaxEntries, comingCount(m.plan, today)) {
		return phrase.T("dates.too_many", "Number", strconv.Itoa(plan.MaxEntries))
	}

	// A stored entry that has begun need not have an effect any more: only a weekend of it may be left.
	if c.from.ID != "" && begins.Before(today) {
		return phrase.Text{}
	}

	// While the user types, an answer may yet give the entry an effect, and a long entry is too slow to search.
	if !isThorough && (m.draft.errors != nil || len(firstDates(e.When, today)) == sampleDates) {
		return phrase.Text{}
	}
	if c.savesClosure() || next.HasEffect(e, today) { // a closure is added only if it closes something
		return phrase.Text{}
	}
	return m.noEffectText(&e)
}

// comingCount returns the number of calendar entries that are not over yet.
func comingCount(p *plan.Plan, today calendar.Date) (n int) {
	for i := range p.Calendar {
		if !p.Calendar[i].When.EndsBefore(today) {
			n++
		}
	}
	return n
}

// noEffectText returns the most likely reason why e changes nothing.
func (m *Model) noEffectText(e *plan.CalendarEntry) phrase.Text {
	switch {
	case firstDates(e.When, m.today()) == nil:
		return phrase.T("dates.no_such_day")
	case e.What == plan.OnDuty && !e.HasHours():
		return phrase.T("dates.no_effect_hours")
	case e.What == plan.Closed:
		return phrase.T("dates.closed_anyway")
	case e.What == plan.NoNewBookings:
		return phrase.T("dates.unbookable_anyway")
	case e.Opens > 0 || e.Closes > 0:
		return phrase.T("dates.no_effect_one_end")
	case e.TicketHours.From > 0:
		return phrase.T("dates.no_effect_early", "Setting", m.localize(phrase.T("setup.field.rule_tickets_before")))
	}
	return phrase.T("dates.no_effect")
}
