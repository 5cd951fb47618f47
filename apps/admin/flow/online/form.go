package online

import (
	"time"

	"okienko/apps/admin/flow/nav"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/contact"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// These helpers are shared by the forms of all steps.

func (m Model) date(t time.Time) string {
	return calendartext.FormatDate(calendar.DateOf(t, m.env.Zone))
}

// value returns what was typed into a field, or else what is saved.
func (m Model) value(id, saved string) string {
	if text, typed := m.typed[id]; typed {
		return text
	}
	return saved
}

// setField stores the new text of a field, and clears what was said about the old text. The mail
// server's form stores its own texts.
func (m *Model) setField(id, text string) {
	m.clearErrors()
	m.typed = m.typed.With(page.Typed{ID: id, Text: text})
	m.failedChange = SettingsChanged{}
}

func (m *Model) clearErrors() {
	m.nav.ClearNotice()
	m.fieldError.field = ""
}

// reject marks a field as wrong. why is a catalogue key.
func (m *Model) reject(id, why string) {
	m.fieldError.field = id
	m.fieldError.key = why
}

// A risky action takes two presses of its button. The first shows a warning with this topic, and
// the second counts only while that warning is still shown.
const awaitsSecondPress nav.Topic = "second_press"

func (m Model) isSecondPress() bool { return m.nav.HasNoticeAbout(awaitsSecondPress) }

func (m *Model) askForSecondPress(warning string) {
	m.nav.SetNoticeAbout(awaitsSecondPress, page.Warn(warning))
}

func (m *Model) cancelSecondPress() { m.nav.ClearNoticeAbout(awaitsSecondPress) }

// refusal returns why the person may not change computers or mail, or nil.
func (m Model) refusal() *queue.Refusal { return m.env.Forbids(booking.SetMailServer{}) }

// mailboxErrorKey returns the catalogue key of the error for a missing or invalid mail address.
func mailboxErrorKey(typed string) string {
	code := contact.WrongMailCode(typed)
	if typed == "" || code == contact.WrongMail { // that code's text offers to leave the field empty
		return "online.want_mailbox"
	}
	return "refusal." + code
}
