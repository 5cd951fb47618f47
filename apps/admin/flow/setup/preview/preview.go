// Package preview shows what an office's configuration, its plan, will mean to residents before it
// is in force: how a kiosk, a ticket and a display will look, how a call will sound, and which
// appointments can be booked. Its functions change nothing.
package preview

import (
	"cmp"
	"strconv"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/live"
	kiosk "okienko/apps/kiosk/flow"
	"okienko/internal/brand/pictogram"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// Previewer makes the previews of one plan in one language.
type Previewer struct {
	Plan   *plan.Plan
	Lang   string
	Office live.Office // gives the time; [Previewer.Tiles] does not need it
}

// Tiles returns a preview of a kiosk page.
func (v Previewer) Tiles(items []plan.MenuItem) page.Block {
	b := page.Block{Kind: page.Tiles, ID: "tiles"}
	for i, item := range items {
		tile := screen.Item{ID: strconv.Itoa(i), Glyph: "document", Label: forms.NameOrPlaceholder("group", item.Name.In(v.Lang))}
		if s, ok := v.Plan.Service(item.Service); ok {
			tile.Glyph = s.Series
			tile.Label = forms.NameOrPlaceholder("service", s.Name.In(v.Lang))
		}
		tile.Glyph = cmp.Or(pictogram.Glyph(v.Plan.PictogramOf(item)), tile.Glyph)
		b.Items = append(b.Items, tile)
	}
	return b
}

// Ticket returns a preview of a service's ticket, as if issued now.
func (v Previewer) Ticket(s plan.Service) []page.Block {
	if s.Name.In(v.Lang) == "" {
		s.Name.PL = i18n.Localize(v.Lang, forms.NameOrPlaceholder("service", ""))
	}
	printout := kiosk.SamplePrintout(v.Plan, s, v.Lang, v.Office.Now, v.Office.Zone)
	return []page.Block{{Kind: page.TicketPreview, ID: "paper", Text: phrase.T("setup.looks_ticket"), Ticket: printout.Localize()}}
}

// Call returns a preview of a desk's call on the display of its first hall.
func (v Previewer) Call(d plan.Desk) []page.Block {
	var hall public.Hall
	if len(d.Halls) > 0 {
		// HallOf needs a queue's state, so it gets an empty day under the previewed plan.
		hall = public.HallOf(&queue.State{Plan: *v.Plan, Day: queue.Day{Date: v.Office.Today().String()}}, plan.Hall{ID: d.Halls[0]})
	}

	at := v.Plan.On(v.Office.Today()).DeskLocation(d)
	call := hall.Displayed(public.Call{
		Desk:      d.Number,
		Room:      at.Room,
		Floor:     at.Floor,
		OwnRoom:   public.OwnRoom(v.Plan, d) != "",
		Elsewhere: true, // as for a resident whose ticket does not say the way
		Moved:     at != v.Plan.DeskLocation(d),
	})

	to := queuetext.DirectionsTo(call, hall.ByRoom, v.Lang)
	row := page.Row{Detail: queuetext.Destination(call, v.Lang), End: phrase.Literal(v.sampleNumber(d))}
	if to.Number != "" {
		row.Text = queuetext.Heading(hall.ByRoom)
		row.Letter = to.Number
		row.Detail = to.Remark(v.Lang)
	}
	return []page.Block{{Kind: page.Calls, ID: "calls", Rows: []page.Row{row}}}
}

// sampleNumber returns the first number that a desk might call.
func (v Previewer) sampleNumber(d plan.Desk) string {
	if len(d.Services) == 0 {
		return "A001"
	}
	s, _ := v.Plan.Service(d.Services[0])
	series, _ := v.Plan.SeriesOf(s.Series)
	return forms.TicketNumber(series, max(1, series.First))
}

// Queues returns a preview of a department's queue on the hall display.
func (v Previewer) Queues(d plan.Department) []page.Block {
	series := plan.Series{Letters: cmp.Or(forms.LetterOf(v.Plan, d.ID), "A")}
	row := page.Row{
		Text:   forms.NameOrPlaceholder("department", forms.DepartmentName(v.Plan, d.ID, v.Lang)),
		Detail: phrase.Literal(forms.TicketNumber(series, 1) + "–" + forms.TicketNumber(series, 4)),
	}
	return []page.Block{{Kind: page.Queues, ID: "queues", Rows: []page.Row{row}}}
}

// NextOpenings returns a preview of the office's opening hours on the next seven days, with the
// reason for each day off.
func (v Previewer) NextOpenings() []page.Block {
	table := page.Block{Kind: page.LabelValues, ID: "next"}
	today := v.Office.Today()
	for i := range 7 {
		d := today.AddDays(i)
		day := v.Plan.On(d).Site("")
		row := page.Row{Text: phrase.Literal(Weekday(v.Lang, d)), End: phrase.T("setup.closed")}
		switch {
		case day.Open:
			row.End = phrase.Literal(calendartext.FormatHours(day.Hours))
		case day.Why == calendar.ByHoliday:
			row.End = forms.HolidayName(day.Holiday, day.Reason)
		case day.Reason != "":
			row.End = phrase.Literal(day.Reason)
		}
		table.Rows = append(table.Rows, row)
	}

	return []page.Block{{Kind: page.Lead, Text: phrase.T("setup.next_days")}, table}
}
