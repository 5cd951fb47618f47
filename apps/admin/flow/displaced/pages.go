package displaced

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/plan"
)

// AddPreview fills p with the list of the appointments that a change would displace. b must be the
// builder of p. The caller adds the buttons that go back and that save the change.
func (m *Model) AddPreview(b *builder.Builder, p *page.Page, l List, who plan.PersonID, forbids refusal.Check, ask func(OpenContacts)) {
	*p = page.Page{
		Name:      "displaced",
		Title:     phrase.T("displaced.title"),
		LeftShare: 0.64,
		Focus:     TableID,
	}

	b.UseColumn(&p.Top)
	m.AddKeepQuestion(b, l.Keepable)
	b.AddAll(m.Warnings(l.People, l.Keepable)...)
	b.UseColumn(&p.Left)

	lost := slices.DeleteFunc(slices.Clone(m.Lost(l.People, l.Keepable)), func(appointment booking.Booking) bool {
		return slices.ContainsFunc(l.Restored, func(r booking.Booking) bool { return r.ID == appointment.ID })
	})
	l.People = l.VisibleTo(who, l.People) // only the table is limited to those; the warning above counts everybody
	m.AddContactTable(b, l).Empty = phrase.T("appointments.none_of_yours")

	b.UseRightColumn()
	if len(lost) > 0 && m.MissingAnswer(l.Keepable).Empty() {
		b.Body(phrase.T(notificationKey(lost)))
	}
	if len(l.Restored) > 0 {
		b.Body(phrase.T("dates.restored_call"))
	}
	m.AddContactsButton(b, l, forbids, ask)
}

// AddContactTable adds a table of appointments with their time, service and contact. The contacts
// are never copied, since the clipboard outlasts the window's lock.
func (m *Model) AddContactTable(b *builder.Builder, l List) *page.Block {
	table := page.Block{Kind: page.Table, ID: TableID, Columns: []page.Column{
		{Header: phrase.T("appointments.time")},
		{Header: phrase.T("appointments.service")},
		{Header: phrase.T("appointments.contact"), Private: true},
	}}

	chosen, _ := m.Selected(l)
	for _, appointment := range l.People {
		when := l.ShortWhenText(appointment.At)
		text := phrase.Literal(when)
		if slices.ContainsFunc(l.Restored, func(r booking.Booking) bool { return r.ID == appointment.ID }) {
			text = phrase.T("dates.restored_row", "Time", when)
		}
		if m.Keeps() && slices.ContainsFunc(l.Keepable, func(k booking.Booking) bool { return k.ID == appointment.ID }) {
			text = phrase.T("displaced.kept_row", "Time", when)
		}
		table.Rows = append(table.Rows, page.Row{
			ID: string(appointment.ID), Text: text, Order: int64(appointment.At), On: appointment.ID == chosen.ID,
			Cells: []page.Cell{{Text: phrase.Literal(l.ServiceText(appointment, l.Lang))}, {Text: m.ContactText(appointment)}},
		})
	}
	return b.Rows(table, func(i int) { m.chosen = l.People[i].ID })
}

// AddContactsButton adds the button that reveals the contacts, as long as any are hidden. Pressing
// it passes the intent to ask. The office records who has seen contacts, and a note below the
// button says so.
func (m *Model) AddContactsButton(b *builder.Builder, l List, forbids refusal.Check, ask func(OpenContacts)) {
	hidden := m.hiddenContacts(l)
	if hidden == nil {
		return
	}

	label := phrase.T("displaced.do_contacts")
	if len(l.People) == 1 {
		label = phrase.T("appointments.do_contact")
	}
	show := b.Bind(page.Button("contacts", label, "phone"), func() {
		if m.awaited == nil {
			m.awaited, m.failure = hidden, phrase.Text{}
			ask(OpenContacts{hidden})
		}
	})
	show, why := forbids.Allow(builder.WithKey(show, "F2"), audittrail.RecordContactView{Bookings: hidden})
	b.Actions("show", show)

	switch {
	case !why.Empty():
		b.SmallPrint(why)
	case m.awaited != nil:
		b.SmallPrint(phrase.T("sending.running"))
	case !m.failure.Empty():
		b.Note(page.Warning, m.failure)
	default:
		b.SmallPrint(phrase.T("displaced.recorded"))
	}
}
