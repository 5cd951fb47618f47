package setup

import (
	"cmp"
	"strconv"

	kiosk "okienko/apps/kiosk/flow"
	"okienko/internal/brand/pictogram"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// previewer makes the blocks that show how a plan will look to residents: on a kiosk, a ticket or a
// display. It also formats dates in its language.
type previewer struct {
	plan *plan.Plan
	lang string
	now  queue.Moment
	m    *Model // nil where only the plan and the language are needed
}

// previewer returns the inputs for previews of the draft.
func (m *Model) previewer() previewer {
	return previewer{plan: &m.draft, lang: m.lang, now: m.now, m: m}
}

// tiles returns a preview of a kiosk page.
func (v previewer) tiles(items []plan.MenuItem) page.Block {
	b := page.Block{Kind: page.Tiles, ID: "tiles"}
	for i, item := range items {
		tile := screen.Item{ID: strconv.Itoa(i), Glyph: "document", Label: nameOrPlaceholder("group", item.Name.In(v.lang))}
		if s, ok := v.plan.Service(item.Service); ok {
			tile.Glyph = s.Series
			tile.Label = nameOrPlaceholder("service", s.Name.In(v.lang))
		}
		tile.Glyph = cmp.Or(pictogram.Glyph(v.plan.PictogramOf(item)), tile.Glyph)
		b.Items = append(b.Items, tile)
	}
	return b
}

// ticket returns a preview of a service's ticket, as if issued now.
func (v previewer) ticket(s plan.Service) []page.Block {
	if s.Name.In(v.lang) == "" {
		s.Name.PL = localize(v.lang, nameOrPlaceholder("service", ""))
	}
	printout := kiosk.SamplePrintout(v.plan, s, v.lang, v.now, v.m.cfg.Zone)
	return []page.Block{{Kind: page.TicketPreview, ID: "paper", Text: phrase.T("setup.looks_ticket"), Ticket: printout.Localize()}}
}

// call returns a preview of a desk's call on the display of its first hall.
func (v previewer) call(d plan.Desk) []page.Block {
	var hall public.Hall
	if len(d.Halls) > 0 {
		// HallOf needs a queue's state, so it gets an empty day under the previewed plan.
		hall = public.HallOf(&queue.State{Plan: *v.plan, Day: queue.Day{Date: v.m.today().String()}}, plan.Hall{ID: d.Halls[0]})
	}

	at := v.plan.On(v.m.today()).DeskLocation(d)
	call := hall.Displayed(public.Call{
		Desk:      d.Number,
		Room:      at.Room,
		Floor:     at.Floor,
		OwnRoom:   public.OwnRoom(v.plan, d) != "",
		Elsewhere: true, // as for a resident whose ticket does not say the way
		Moved:     at != v.plan.DeskLocation(d),
	})

	to := queuetext.DirectionsTo(call, hall.ByRoom, v.lang)
	row := page.Row{Detail: queuetext.Destination(call, v.lang), End: phrase.Literal(v.sampleNumber(d))}
	if to.Number != "" {
		row.Text = queuetext.Heading(hall.ByRoom)
		row.Letter = to.Number
		row.Detail = to.Remark(v.lang)
	}
	return []page.Block{{Kind: page.Calls, ID: "calls", Rows: []page.Row{row}}}
}

// sampleNumber returns the first number that a desk might call.
func (v previewer) sampleNumber(d plan.Desk) string {
	if len(d.Services) == 0 {
		return "A001"
	}
	s, _ := v.plan.Service(d.Services[0])
	series, _ := v.plan.SeriesOf(s.Series)
	return ticketNumber(series, max(1, series.First))
}

// queues returns a preview of a department's queue on the hall display.
func (v previewer) queues(d plan.Department) []page.Block {
	series := plan.Series{Letters: cmp.Or(letterOf(v.plan, d.ID), "A")}
	row := page.Row{
		Text:   nameOrPlaceholder("department", departmentName(v.plan, d.ID, v.lang)),
		Detail: phrase.Literal(ticketNumber(series, 1) + "–" + ticketNumber(series, 4)),
	}
	return []page.Block{{Kind: page.Queues, ID: "queues", Rows: []page.Row{row}}}
}

// firstService returns the plan's first service, or the zero value if it has none.
func firstService(p *plan.Plan) plan.Service {
	if len(p.Services) == 0 {
		return plan.Service{}
	}
	return p.Services[0]
}
