package flow

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/attention"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

const attentionKey = "Ctrl+I"

func attentionTab() tab {
	return tab{
		entries: []section.Entry{section.Attention},
		update: func(m Model, msg Msg) (_ Model, intents []Intent) {
			m.attention, intents = attention.Update(m.attention, msg, m.window())
			return m, intents
		},
		page: func(m Model) (page.Page, bool) { return m.attention.Page(m.window()), false },
	}
}

// concerns returns what needs the attention of the person at the window, the most pressing first.
func (m Model) concerns() (all []section.Concern) {
	w := m.window()
	add := func(e section.Entry, more []section.Concern) {
		for _, c := range more {
			c.Entry = e
			all = append(all, c)
		}
	}
	switch {
	case m.isSignedOut(): // anybody may be at the window, so it tells only what does not work
		add(section.Computers, slices.DeleteFunc(m.computers.Concerns(w), func(c section.Concern) bool { return c.Severity != section.Broken }))
	case !m.runsOffice():
		for _, c := range m.computers.Outage(w) {
			c.Remedies = nil // they are on pages that this person has not got
			all = append(all, c)
		}
	case m.contact.RunsTwice(): // any other concern might be about the other side
		add(section.Computers, m.computers.Concerns(w))
	default:
		add(section.Computers, m.computers.Concerns(w))
		add(section.Backups, m.backups.Concerns(w))
		add(section.Online, slices.Concat(m.online.Concerns(w), m.visitorConcerns()))
		add(section.Appointments, m.bookingConcerns())
		add(section.Hours, m.holidayConcerns())
	}
	return m.attention.Pending(all)
}

// followConcerns keeps the list up to date while it is shown.
func (m Model) followConcerns() Model {
	if m.tab == section.Attention && !m.isSignedOut() {
		m.attention = m.attention.Showing(m.concerns(), m.contact.Current && (m.computers.KnowsHealth() || !m.runsOffice()), m.runsOffice())
	} else {
		m.attention = m.attention.Closed()
	}
	return m
}

// status returns the status line. It says that all is well only to somebody who would be told if it were not.
func (m Model) status(concerns []section.Concern) *page.Status {
	s, label := &page.Status{}, phrase.T("attention.do_show")
	switch {
	case len(concerns) > 0:
		s.Weight, s.Text, s.Count = concerns[0].Severity.Weight(), concerns[0].Text, len(concerns)
	case !m.isSignedOut() && m.runsOffice() && m.hasState && m.computers.KnowsHealth():
		s.Text = phrase.T("attention.nothing")
	default:
		return s
	}
	if len(concerns) > 1 {
		label = phrase.T("attention.do_show_all", "Number", strconv.Itoa(len(concerns)))
	}
	if m.offers(section.Attention) && !m.screens.Alerting() {
		s.Open = page.Button(string(section.Attention), label, "")
		s.Open.Value, s.Open.On = attentionKey, m.tab == section.Attention
	}
	return s
}
