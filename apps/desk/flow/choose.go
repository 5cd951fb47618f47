package flow

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// Choice is an option of the open question. Choices are shown in place of the ticket lists.
type Choice struct {
	ID     string
	Letter string // of a series, on a plate
	Glyph  string // instead of the plate
	Number string
	Text   phrase.Text
	Detail phrase.Text
	End    phrase.Text
	On     bool // selected or ticked
	Aim    bool // selected, in lists where On means ticked
	Off    bool // read-only
}

// choices returns the options of the open question.
func (m Model) choices() []Choice {
	if m.ask.aboutAppointments() {
		return m.appointmentChoices()
	}
	var all []Choice
	switch m.ask.page {
	case notePage, hourPage:
		return nil
	case needsPage:
		return m.aimedAt(m.needsShown())
	}
	switch m.ask.about {
	case searching:
		all = m.foundShown()
	case noting:
		return m.notesShown()
	case transferring:
		all = m.destinationsShown()
	case continuing:
		all = m.continuingShown()
	case parkUntil:
		all = m.whysShown()
	case breaking:
		all = m.breaksShown()
	case finishing, correcting:
		all = m.doneShown()
	case issuing:
		all = m.issuableShown()
	case hallMessage:
		all = m.hallsShown()
	case keyList:
		all = m.keysShown()
	case whichJob:
		all = m.jobsShown()
	case whichKey:
		all = m.spareKeysShown()
	case moreMenu:
		all = m.moreShown()
	}
	return m.aimedAt(all)
}

// aimedAt marks the choice that Enter would take, if any.
func (m Model) aimedAt(all []Choice) []Choice {
	switch {
	case m.ask.at >= len(all) || m.ask.selectionLost || !m.ask.hasSelection(len(all)):
	case m.ask.isMultiChoice():
		all[m.ask.at].Aim = true
	default:
		all[m.ask.at].On = true
	}
	return all
}

// hasSelection reports whether Enter may take a choice: the clerk has selected or searched for it, or it
// is the only one.
func (a ask) hasSelection(choices int) bool {
	return choices > 0 && a.aimed || choices == 1 && !a.isMultiChoice()
}

// ready reports whether Enter answers the open question now.
func (m Model) ready() bool { return !m.ask.picks() || m.ask.hasSelection(len(m.choices())) }

// chooseFirst prompts the clerk to select a choice.
func (m Model) chooseFirst() Model {
	m.line = warn("desk.line_choose")
	if m.ask.about == breaking {
		m.line = warn("desk.line_choose_break")
	}
	return m
}

// aims reports whether typed contains anything to search for.
func aims(typed string) bool { return strings.ContainsFunc(typed, textmatch.InWord) }

// foundShown returns the search results as choices.
func (m Model) foundShown() []Choice {
	var all []Choice
	for _, t := range m.found() {
		r := m.row(t)
		all = append(all, Choice{ID: string(t.ID), Letter: r.Letter, Number: r.Number, Text: r.Service, End: r.End, Detail: m.stateShown(t)})
	}
	return all
}

// stateShown returns why this desk cannot call a ticket, or else its phase if its row shows only a
// time.
func (m Model) stateShown(t queue.Ticket) phrase.Text {
	why := m.whyNot(t)
	if !why.Empty() {
		return why
	}
	switch t.Phase {
	case queue.Called, queue.Serving, queue.Parked, queue.Finished:
		return phrase.T("desk.state." + string(t.Phase))
	}
	return why
}

// wrote handles a change to the open question's field.
func (m Model) wrote(text string) (Model, []Intent) {
	if m.ask.writes() {
		m.ask.selectionLost = false
		m.ask.typed, m.line = cut(text, longestNote), status{}
		switch m.ask.about {
		case breaking: // the text is a remark on the default break, unless another is selected
			m.ask.aimed = m.ask.aimed || aims(text)
		case hallMessage:
			m.ask.typed, m.ask.aimed = truncateRunes(m.ask.typed, longestMessage), false
		default:
			m.ask.at, m.ask.aimed = 0, aims(text)
		}
	}
	switch {
	case m.ask.page == needsPage:
		return m.tickByNumber(), nil
	case m.ask.page == timePage: // the first time that suits the text
		m.ask.visit.day, m.ask.aimed = calendar.Date{}, true
	case m.ask.about == searching:
		m = m.findCode()
	}
	return m.followPhone()
}

// moved moves the selection.
func (m Model) moved(by int) (Model, []Intent) {
	all := len(m.choices())
	if all == 0 {
		return m, nil
	}
	if !m.ask.hasSelection(all) || m.ask.selectionLost {
		by = 0 // the first press only reveals the selection
	}
	m.line = status{}
	m.ask.at, m.ask.aimed, m.ask.selectionLost = max(0, min(m.ask.at+by, all-1)), true, false
	return m, nil
}

// picked selects a choice and accepts it.
func (m Model) picked(id string) (Model, []Intent) {
	at := slices.IndexFunc(m.choices(), func(c Choice) bool { return c.ID == id && !c.Off })
	if at < 0 {
		return m, nil
	}
	// The second half of a double click would choose on the next page.
	if m.now.Since(m.lastClick.at) < doubleClick && (m.ask.aboutAppointments() || m.lastClick.action == Accept) {
		return m, nil
	}
	if m.ask.aboutAppointments() || m.ask.about == moreMenu {
		m.lastClick = press{Accept, m.now}
	}
	m.ask.at, m.ask.aimed, m.ask.selectionLost = at, true, false
	return m.accept()
}
