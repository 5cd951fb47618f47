// Package online is the manager's checklist for the web pages and mail.
package online

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/nav"
	"okienko/internal/ui/page"
)

type place string

const (
	checklist place = "online"
	trusting  place = "mail_trust"
)

// The buttons that several pages have.
const (
	nextID = "next"
	backID = "back"
)

// Model is the state of the section.
type Model struct {
	nav   nav.State[place, phrase.Text] // a job is what to say when it is done
	w     section.Window
	asked int // numbers the checks, so that a late result is not taken for a newer one's
	mail  mailState
}

// New returns the section at its first page.
func New() Model { return Model{nav: nav.New[place, phrase.Text]("online", checklist)} }

// Update applies a message.
func Update(m Model, msg any, w section.Window) (Model, []any) {
	m.w = w
	outcome, intents := m.nav.Hear(msg)
	if outcome != nil && outcome.Done {
		m.nav.Tell(outcome.Job)
	}
	switch msg := msg.(type) {
	case feed.News:
		if msg.State != nil {
			m.mail = m.mail.hear(&msg.State.Bookings)
		}
	case page.Typed:
		m.nav.Clear()
		m.mail = m.mail.write(msg)
	case page.Pressed:
		intents = m.mailDoes(msg.ID)
	case MailChecked:
		intents = m.mailChecked(msg)
	}
	return m, intents
}

// WithoutSecrets forgets typed passwords, and the checks that would go on with them.
func (m Model) WithoutSecrets() Model {
	m.mail.form.password, m.mail.form.checking = "", 0
	m.nav.GoHome()
	return m
}

// Page describes what the section shows.
func (m Model) Page(w section.Window) page.Page {
	m.w = w
	build := m.mailPage
	if m.nav.At() == trusting {
		build = m.trustPage
	}
	return m.nav.Dress(build(), func(place) phrase.Text { return phrase.T("frame.online") })
}
