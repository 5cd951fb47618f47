package devicesetup

import (
	"context"
	"slices"
	"sync"
	"time"

	"okienko/internal/devices/printer"
	"okienko/internal/devices/printer/search"
	"okienko/internal/devices/ticket"
	"okienko/internal/text/i18n"
	"okienko/internal/window/appshell"
	"okienko/internal/window/devicesetup/flow"
)

// findPrinters sends the flow the attached printers and then, if network is set, each network
// printer as it responds.
func (q *Questions) findPrinters(ctx context.Context, network bool) {
	var mu sync.Mutex // guards all
	var all []flow.Printer
	tell := func(more bool) { q.loop.Send(flow.Printers{Found: slices.Clone(all), More: more}) }
	for _, f := range search.Cables("/") {
		all = append(all, flow.Printer(f))
	}
	tell(network)
	if !network {
		return
	}
	search.Network(ctx, search.Around(search.Own(others(q.station))), search.Port, func(f search.Found) {
		mu.Lock()
		defer mu.Unlock()
		all = append(all, flow.Printer(f))
		tell(true)
	})
	mu.Lock()
	defer mu.Unlock()
	tell(false)
}

// others returns addresses on the office's networks: this member's own, if it listens on one
// interface only, and those of the other members.
func others(s *appshell.Shell) []string {
	var all []string
	if s.Machine.Member && s.Machine.Local() == s.Machine.Listen {
		all = append(all, s.Machine.Listen)
	}
	for _, m := range s.Machine.Members {
		if m.ID != s.Machine.ID {
			all = append(all, m.Address)
		}
	}
	return all
}

// testFor is the timeout for a test print.
const testFor = 20 * time.Second

// testTicket prints a test ticket and sends the flow the result.
func (q *Questions) testTicket(ctx context.Context, t flow.TestTicket) {
	ctx, cancel := context.WithTimeout(ctx, testFor)
	defer cancel()
	p, err := printer.OpenModel(t.Printer, q.station.Machine.Kiosk.PrinterModel)
	if err == nil {
		drawn := ticket.Draw(SampleTicket(t.Office, t.Lang, time.Now().In(q.station.Zone)), ticket.HeadFor(t.Paper))
		err = p.Print(ctx, printer.Job{ID: "test", Raster: drawn})
	}
	q.loop.Send(flow.Tested{Condition: string(printer.ConditionOf(err))})
}

// SampleTicket returns the content of a test print.
func SampleTicket(office, lang string, now time.Time) ticket.Content {
	say := func(key string) string { return i18n.Translate(lang, key, 0, nil) }
	return ticket.Content{
		Office: office, Number: "TEST", Service: say("settings.test_ticket"), Where: []string{say("settings.test_reads")},
		Issued: i18n.LongDate(lang, now),
	}
}
