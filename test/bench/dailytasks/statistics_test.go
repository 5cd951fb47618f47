package dailytasks

import (
	"bytes"
	"io"
	"testing"
	"time"

	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/statistics"
	"okienko/apps/admin/report"
	"okienko/cluster/clustertest"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/queue"
	"okienko/office/stats"
)

// figuresWindow is Management's section for statistics, connected to a member.
type figuresWindow struct {
	b      *testing.B
	member *clustertest.Window
	env    section.Env
	model  statistics.Model

	visits   int             // in the figures that the member has sent last
	earlier  int             // the visits of the period that those figures are compared with
	document screen.Document // the last one exported
}

// send passes a message to the section, and executes its intents.
func (w *figuresWindow) send(msg any) {
	var intents []any
	w.model, intents = statistics.Update(w.model, msg, w.env)
	for _, intent := range intents {
		switch intent := intent.(type) {
		case statistics.Count:
			counted, err := intent.Run(func(q stats.Query) (stats.Report, error) { return w.member.Figures(patient(w.b), q) })
			if err != nil {
				w.b.Fatal(err)
			}
			w.visits = counted.Reports[0].All.Issued
			w.earlier = counted.Reports[len(counted.Reports)-1].All.Issued
			w.send(counted)
		case page.ChooseFile:
			w.send(page.FileChosen{ID: intent.ID, Path: intent.Name})
		case feed.Send:
			w.send(feed.Answered{Tag: intent.Tag})
		case saving.Save:
			w.document = intent.Document
		}
	}
}

// show chooses a period, and builds the page with its figures.
func (w figuresWindow) show(b *testing.B, from, to calendar.Date) figuresWindow {
	w.b = b
	w.send(page.Picked{ID: "period", Row: from.String() + "/" + to.String()})
	w.model.Page(w.env)
	return w
}

// measureStatistics measures the page with the figures of a year and of a month, and the exports. It
// ends by choosing a first day for the office's statistics.
func measureStatistics(b *testing.B, o *testOffice, member *clustertest.Window) {
	opened := figuresWindow{b: b, member: member, model: statistics.New()}
	opened.env = section.Env{NavItem: section.Statistics, Lang: "pl", Zone: warsaw, Now: o.Now}
	opened.env.Forbids = func(interface{ Kind() string }) *queue.Refusal { return nil }
	opened.send(feed.Update{State: member.State(), Now: o.Now})
	opened.send(section.Open{NavItem: section.Statistics})

	showYear := func(b *testing.B) figuresWindow {
		w := opened.show(b, firstDay, today)
		if want := businessDays * usualVisits * int(o.size); w.visits != want {
			b.Fatalf("got %d visits, want %d", w.visits, want)
		}
		return w
	}
	b.Run("statistics", func(b *testing.B) { measure(b, func() { showYear(b) }) })

	b.Run("statistics_of_month", func(b *testing.B) {
		october := calendar.Date{Year: 2026, Month: time.October, Day: 1}
		measure(b, func() {
			if w := opened.show(b, october, october.AddDays(30)); w.visits == 0 || w.earlier == 0 {
				b.Fatalf("got %d visits, and %d in the month before", w.visits, w.earlier)
			}
		})
	})

	export := func(button string, write func(io.Writer, screen.Document) error) {
		b.Run(button, func(b *testing.B) {
			shown := showYear(b)
			measure(b, func() {
				w := shown
				w.send(page.Pressed{ID: button})
				var file bytes.Buffer
				if err := write(&file, w.document); err != nil || w.document.Title.Empty() || file.Len() == 0 {
					b.Fatalf("nothing is exported (%v)", err)
				}
			})
		})
	}
	translate := func(t phrase.Text) string { return i18n.Localize("pl", t) }
	export("xlsx", func(to io.Writer, d screen.Document) error { return report.XLSX(to, d, translate) })
	export("pdf", func(to io.Writer, d screen.Document) error {
		noFooter := func(int, int) phrase.Text { return phrase.Text{} }
		return report.PDF(to, d, "pl", o.Now.Time(), noFooter, translate)
	})

	b.Run("statistics_from_first_day", func(b *testing.B) {
		const trialDays = 5 // the business days of the first week
		member.Must(history.BeginStatistics{Date: firstDay.AddDays(7).String()})
		begun := opened
		begun.b = b
		begun.send(feed.Update{State: member.State(), Now: o.Now})

		measure(b, func() {
			want := (businessDays - trialDays) * usualVisits * int(o.size)
			if got := begun.show(b, firstDay, today).visits; got != want {
				b.Fatalf("got %d visits, want %d", got, want)
			}
		})
	})
}
