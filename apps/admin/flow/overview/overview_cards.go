package overview

import (
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/statistics"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
	"okienko/office/stats"
)

// Below the departments, the overview compares today with a usual day (see [dayFigures]) in a few
// cards and a chart of tickets by hour.

// CardsID is the ID of the overview's block of cards. A card's ID, if it has one, names the section
// that has more details.
const CardsID = "cards"

const (
	minutesPerHour = 60
	hoursPerDay    = 24
)

// roundToMinutes converts seconds to the nearest number of minutes.
func roundToMinutes(seconds int) int {
	const secondsPerMinute = 60
	return (seconds + secondsPerMinute/2) / secondsPerMinute
}

// todayBlocks returns the cards and the chart, or nil if today's business day has not begun. They
// are shown even before the figures arrive, so that the layout does not jump.
func (pb *pageBuilder) todayBlocks() []page.Block {
	_, hasBegun := pb.today()
	switch {
	case !hasBegun:
		return nil
	case !pb.maySeeFigures():
		return []page.Block{{Kind: page.SecondaryText, Text: phrase.T("now.figures.no_right")}}
	case pb.figures.date < pb.figures.begins: // today is not counted, so the cards would show zeros
		return []page.Block{{Kind: page.SecondaryText, ID: "begins", Text: statistics.BeginningText(pb.figures.begins)}}
	}
	return []page.Block{{Kind: page.Stats, ID: CardsID, Rows: pb.cards()}, pb.ticketsByHour()}
}

// chartHours returns the first and last hour of the chart. They span today's opening hours and any
// other hour in which tickets were issued.
func (m Model) chartHours() (first, last int) {
	day := m.office.Queue.Day
	first = m.minuteOfDay(day.Opens) / minutesPerHour
	last = m.minuteOfDay(day.Closes-1) / minutesPerHour
	for hour := range hoursPerDay {
		if r := m.figures.today; r != nil && issuedInHour(r, hour) > 0 {
			first = min(first, hour)
			last = max(last, hour)
		}
	}
	return first, last
}

// ticketsByHour returns the chart of tickets issued in each hour, today and on a usual day.
func (m Model) ticketsByHour() page.Block {
	f := m.figures
	b := page.Block{Kind: page.Chart, ID: "by_hour", Text: phrase.T("now.figures.by_hour")}
	today := screen.Series{Name: phrase.T("now.figures.today")}
	usual := screen.Series{Name: phrase.T("now.figures.usual")}

	first, last := m.chartHours()
	for hour := first; hour <= last; hour++ {
		inHour := func(r *stats.Report) int { return issuedInHour(r, hour) }
		n := screen.NoValue
		if f.today != nil && minutesPerHour*hour <= m.minuteOfDay(m.now) {
			n = inHour(f.today)
		}
		b.Chart.Labels = append(b.Chart.Labels, phrase.Literal(phrase.HourMinute(hour, 0)))
		today.Values = append(today.Values, n)
		if n, known := f.usual(inHour); known {
			usual.Values = append(usual.Values, n)
		}
	}

	b.Chart.Form = screen.ColumnChart
	b.Chart.Series = []screen.Series{today}
	switch {
	case f.hasFailed:
		b.Hint = phrase.T("now.figures.no_answer")
	case usual.Values != nil:
		b.Chart.Series = append(b.Chart.Series, usual)
	case f.today != nil:
		b.Hint = phrase.T("now.figures.too_new")
	}
	return b
}

// cards returns the cards for tickets issued, the mean wait, people served and, if there are any,
// appointments.
func (m Model) cards() []page.Row {
	f := m.figures
	none := phrase.Literal("–")
	tickets := page.Row{ID: string(section.Statistics), Text: phrase.T("now.figures.tickets"), End: none}
	wait := page.Row{Text: phrase.T("now.figures.wait"), End: none}
	served := page.Row{Text: phrase.T("now.figures.served"), End: none}

	if f.today != nil {
		all := &f.today.All
		tickets.End = phrase.Literal(itoa(all.Issued))
		served.End = phrase.Literal(itoa(all.People))
		if all.Wait.Count > 0 {
			wait.End = briefMinutes(roundToMinutes(all.Wait.Mean))
		}
	}

	issuedByNow := func(r *stats.Report) int { return issuedBetween(r, 0, m.minuteOfDay(m.now)) }
	if n, known := f.usual(issuedByNow); known {
		seconds, _ := f.usual(func(r *stats.Report) int { return r.All.Wait.Mean })
		people, _ := f.usual(func(r *stats.Report) int { return r.All.People })
		tickets.Detail = phrase.T("now.figures.usually_by_now", "Value", itoa(n))
		wait.Detail = phrase.T("now.figures.usually", "Value", m.localize(briefMinutes(roundToMinutes(seconds))))
		served.Detail = phrase.T("now.figures.usually", "Value", itoa(people))
	}

	if card, hasAny := m.appointmentsCard(); hasAny {
		return []page.Row{tickets, wait, served, card}
	}
	return []page.Row{tickets, wait, served}
}

// appointmentsCard returns a card that says how many of the appointments due so far were kept, and
// how many are still to come. hasAny is false if there are none today.
func (m Model) appointmentsCard() (_ page.Row, hasAny bool) {
	today, _ := m.today()
	var came, overdue, coming int
	for _, b := range m.calendar.AppointmentsOn(today) {
		switch {
		case b.Phase == booking.Arrived:
			came++
		case b.Phase != booking.Booked: // not counted
		case b.At > m.now:
			coming++
		case !b.IsExcused(): // nobody counts as absent because of an alert
			overdue++
		}
	}

	card := page.Row{
		ID:     string(section.Appointments),
		Text:   phrase.T("now.figures.kept"),
		End:    phrase.Literal("–"),
		Detail: phrase.T("now.figures.coming", "Value", itoa(coming)),
	}
	if came+overdue > 0 {
		card.End = outOf(came, came+overdue)
	}
	return card, came+overdue+coming > 0
}
