package flow

import (
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
)

// Each question about appointments has a heading, choices, a line, and a meaning for Enter and Esc.

// headingShown sets the heading above the choices, and the text for an empty list.
func (m Model) headingShown(s *Screen) {
	var empty phrase.Text
	_, byCode := m.searchedCode()
	switch v := m.ask.visit; {
	case m.searchesPhone():
		s.Heading, empty = phrase.T("agenda.by_phone", "Number", v.phone.Number), m.nothingByPhone()
	case m.ask.about == agenda && byCode:
		s.Heading, empty = phrase.T("agenda.by_code"), phrase.T("agenda.no_such_code")
	case m.ask.about == agenda:
		s.Heading, empty = m.dayHeading(m.agendaSearch().day), phrase.T("agenda.none")
	case m.ask.page == timePage:
		s.Heading, empty = m.timesHeading()
	case m.ask.page == contactPage:
		s.Heading = m.dayHeading(m.diary.Zone.Date(v.at))
	case m.ask.about == arranging:
		s.Heading, empty = phrase.T("agenda.new"), s.NoChoice
	case m.ask.about == arranged:
		s.Heading = phrase.T("agenda.code")
	default:
		s.Heading = m.dayHeading(m.diary.Zone.Date(m.opened().At))
	}
	if len(s.Choices) == 0 {
		s.NoChoice = empty
	}
}

func (m Model) appointmentChoices() []Choice {
	switch {
	case m.ask.about == agenda:
		return m.aimedAt(m.seatsShown())
	case m.ask.page == timePage:
		return m.aimedAt(m.timesShown())
	case m.ask.page == contactPage:
		return m.summaryShown()
	case m.ask.about == arranging:
		return m.aimedAt(m.bookableShown())
	case m.ask.about == arranged:
		return nil
	}
	return m.openedShown()
}

func (m Model) appointmentLine() Line {
	switch {
	case m.ask.about == agenda:
		return m.agendaShown()
	case m.ask.page == timePage:
		return m.askTimeShown()
	case m.ask.page == contactPage:
		return m.askContactShown()
	case m.ask.about == arranging:
		return Line{Field: m.field("agenda.ask_service", ""), Items: []screen.Item{m.acceptItem("agenda.onward"), m.cancelItem()}}
	case m.ask.about == arranged:
		return m.arrangedShown()
	case m.ask.about == callingOff:
		return m.callingOffShown()
	}
	return m.bookingMenuShown()
}

func (m Model) acceptAppointment() (Model, []Intent) {
	switch {
	case m.ask.visit.phone.Failed:
		return m.findPhone()
	case m.ask.about == agenda:
		return m.openSelected(), nil
	case m.ask.about == arranged:
		m.ask = ask{}
		return m, nil
	case m.ask.about == bookingMenu:
		if why, ok := m.allows(CheckIn); !ok {
			return m.explain(why), nil
		}
		return m.checkIn()
	}
	if why, ok := m.mayChangeCalendar(); !ok {
		return m.explain(why), nil
	}
	switch {
	case m.ask.page == timePage:
		return m.takeTime()
	case m.ask.page == contactPage:
		return m.book()
	case m.ask.about == arranging:
		return m.takeService(), nil
	}
	return m.callOff()
}

// dismiss closes the open question. One about an existing booking returns to where it came from.
func (m Model) dismiss() Model {
	switch b := m.opened(); m.ask.about {
	case bookingMenu:
		return m.showDay(m.diary.Zone.Date(b.At), b.ID)
	case rebooking, callingOff:
		return m.openBooking(b.ID)
	}
	m.ask, m.line, m.form.soon, m.form.frees = ask{}, status{}, false, false
	return m
}

func (m Model) acceptItem(label string) screen.Item {
	it := m.item(Accept)
	it.Primary, it.Label = m.ready(), phrase.T(label)
	return it
}

func (m Model) stayItem(label string) screen.Item {
	it := m.item(Stay)
	it.Label = phrase.T(label)
	return it
}

// joined puts the texts that are not empty on one line.
func (m Model) joined(texts ...phrase.Text) phrase.Text {
	var all []string
	for _, t := range texts {
		if !t.Empty() {
			all = append(all, i18n.Say(m.lang, t))
		}
	}
	return phrase.Words(strings.Join(all, " · "))
}
