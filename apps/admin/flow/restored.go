package flow

import (
	"strings"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/queue"
)

// Replaced describes data that a computer had beyond the backup from which the office was restored.
type Replaced struct {
	Backup, Until queue.Moment // the span of that data
	At            queue.Moment // when it was set aside
	Folder        string       // which holds it, within the computer's data folder
	Bookings      int          // appointments in it that the office lacks, or has as they were before
}

// ReturnBookings asks to bring those appointments of a computer back.
type ReturnBookings struct{ From machines.ID }

// BookingsReturned is the result of ReturnBookings. Why is empty on success.
type BookingsReturned struct{ Why phrase.Text }

// replacedShownFor is how long the manager is told of replaced data.
const replacedShownFor = 7 * 24 * time.Hour

// The buttons after a restore.
const (
	stopCopyID = "stop_copy"
	returnID   = "return_bookings"
)

// replacedNotice says which computers have lost data to a restore, and where the newest of it lies.
func (m Model) replacedNotice() []page.Block {
	var names []string
	var newest Replaced
	var holder string
	for _, one := range m.list() {
		c, _ := m.condition(one.ID)
		if c.Replaced.At == 0 || m.now.Since(c.Replaced.At) >= replacedShownFor {
			continue
		}
		if names = append(names, nameOf(one)); c.Replaced.Until > newest.Until {
			newest, holder = c.Replaced, nameOf(one)
		}
	}
	if names == nil {
		return nil
	}
	when := func(at queue.Moment) string { return m.date(at) + ", " + m.clock(at) }
	texts := []phrase.Text{
		phrase.T("restore.replaced", "Names", strings.Join(names, ", ")),
		phrase.T("restore.replaced_span", "From", when(newest.Backup), "Until", when(newest.Until)),
		phrase.T("restore.replaced_where", "Name", holder, "Folder", newest.Folder),
	}
	switch _, n := m.lostBookings(); {
	case n == 0:
	case !m.returnsBookings():
		texts = append(texts, phrase.Plural("restore.bookings", n), phrase.T("restore.bookings_upgrade"))
	case m.tab != section.Now:
		texts = append(texts, phrase.Plural("restore.bookings", n), phrase.T("restore.bookings_where"))
	default:
		texts = append(texts, phrase.Plural("restore.bookings", n), phrase.T("restore.bookings_week"))
	}
	text := phrase.Words(i18n.SayAll(m.look.Lang, texts))
	return []page.Block{{Kind: page.Note, ID: "replaced", Weight: page.Warning, Glyph: "warning", Text: text}}
}

// lostBookings returns the computer with the newest data of those that have appointments to bring back, and
// their number.
func (m Model) lostBookings() (from machines.ID, n int) {
	var newest queue.Moment
	for _, one := range m.list() {
		if c, _ := m.condition(one.ID); c.Replaced.Bookings > 0 && c.Replaced.Until > newest {
			from, n, newest = one.ID, c.Replaced.Bookings, c.Replaced.Until
		}
	}
	return from, n
}

func (m Model) returnsBookings() bool {
	return m.office.level >= office.Needs(booking.ReturnBookings{})
}

// withReplaced adds the notice to the first page of Now, with the button that brings the appointments back.
func (m Model) withReplaced(p page.Page) page.Page {
	p.Top = append(p.Top, m.replacedNotice()...)
	if _, n := m.lostBookings(); n > 0 && m.returnsBookings() {
		button, _ := m.allowed(page.Button(returnID, phrase.T("restore.do_return"), "calendar"), booking.ReturnBookings{})
		p.Top = append(p.Top, page.Block{Kind: page.Actions, Items: []screen.Item{button}})
	}
	if p.Line.Text.Empty() {
		p.Line = m.line
	}
	return p
}

func (m Model) returnBookings() (Model, []Intent) {
	from, n := m.lostBookings()
	if n == 0 {
		return m, nil
	}
	m.line = page.Line{Text: phrase.T("admin.line_running")}
	return m, []Intent{ReturnBookings{From: from}}
}

func (m Model) bookingsReturned(r BookingsReturned) Model {
	switch {
	case !r.Why.Empty():
		m.line = page.Line{Weight: page.Warning, Text: r.Why}
	case m.onlyPublicReplaced():
		m.line = page.Warn("restore.line_no_contacts")
	default:
		m.line = page.Line{Text: phrase.T("restore.line_returned")}
	}
	return m
}

// onlyPublicReplaced reports whether the replaced data is all from kiosks and public displays, which have no
// keys to residents' contacts.
func (m Model) onlyPublicReplaced() (only bool) {
	for _, one := range m.list() {
		if c, _ := m.condition(one.ID); c.Replaced.At != 0 && m.now.Since(c.Replaced.At) < replacedShownFor {
			if one.Trusted() {
				return false
			}
			only = true
		}
	}
	return only
}

// afterRestore adds what a restore has left to the first pages of Now and Computers. On a copy that stands
// apart, every other warning would be about computers that work well without it.
func (m Model) afterRestore(p page.Page, first bool) (page.Page, bool) {
	computers := tabOf(m.tab).page == nil && m.at == overview
	switch {
	case !first || !computers && m.tab != section.Now:
	case m.contact.Trouble == feed.Apart:
		p.Top = []page.Block{{Kind: page.Note, ID: "copy", Weight: page.Alarm, Glyph: "warning", Text: phrase.T("trouble.apart")}}
		if computers {
			p.Buttons = append(m.rescueButton(), moreButton(), page.Primary(stopCopyID, phrase.T("restore.do_stop_copy"), "warning"))
		}
	case !computers: // there it is among the alarms
		p = m.withReplaced(p)
	}
	return p, first
}
