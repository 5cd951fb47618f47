package setup

import (
	"okienko/apps/admin/flow/displaced"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office/booking"
	"okienko/office/plan"
)

// anywayID is the button that saves a plan although it displaces people.
const anywayID = "anyway"

// isUndo reports whether the current page is on the way back to the earlier plan.
func (m Model) isUndo() bool { return m.nav.Within(undoing) }

// coming returns the plan that the current page would put in force.
func (m Model) coming() plan.Plan {
	if m.isUndo() {
		return m.earlier
	}
	return m.draft
}

// losers returns the appointments that the coming plan leaves without a place.
func (m Model) losers() []booking.Booking {
	p := m.coming()
	return m.calendar.ByPlan(&p, m.now)
}

func (m Model) callList() displaced.List {
	return displaced.List{Calendar: m.calendar, People: m.losers(), Now: m.now, Lang: m.lang}
}

// displacementNote warns that the coming plan displaces people.
func (m Model) displacementNote() []page.Block {
	losers := m.losers()
	if len(losers) == 0 {
		return nil
	}
	return []page.Block{displaced.Warning(losers), {Kind: page.Quiet, Text: phrase.T("displaced.list_first")}}
}

// save adopts the coming plan, but first shows whom it displaces. It refuses one that locks the user out.
func (m Model) save() (Model, []Intent) {
	switch why := m.locksOut(); {
	case !why.Empty():
		return m.say(page.Warning, why), nil
	case m.nav.At() != displacing && len(m.losers()) > 0:
		return m.turn(displacing), nil
	case m.isUndo():
		return m.adopt(m.earlier, page.Line{Text: phrase.T("setup.line_undone")})
	}
	done := page.Line{Text: phrase.T("setup.line_applied"), Action: page.Button(undoID, phrase.T("setup.do_undo_now"), "")}
	if m = m.edited(finalize); m.base.Revision == 0 {
		done = page.Line{Text: m.begun(m.draft)}
	}
	return m.adopt(m.draft, done)
}

func (m Model) displacingPage(forbids refusal.Check) page.Page {
	p := m.calls.Preview(m.callList(), forbids)
	anyway := page.Primary(anywayID, phrase.T("displaced.do_anyway"), "")
	anyway.Value = applyKey
	p.Buttons = append(p.Buttons, anyway)
	return p
}

func (m Model) updateCalls(msg Msg) (_ Model, intents []Intent) {
	if m.nav.At() == displacing {
		m.calls, intents = m.calls.Update(msg, m.callList())
	}
	return m, intents
}

// WithoutContacts hides the contacts of the displaced again.
func (m Model) WithoutContacts() Model {
	m.calls = displaced.Model{}
	return m
}
