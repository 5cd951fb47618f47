package flow

import (
	"slices"
	"strings"
	"time"

	"okienko/internal/brand"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	pages "okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// printout returns the content to print for a ticket.
func (m Model) printout(t ticket, lang string) Printout {
	out := Printout{
		Lang:     lang,
		Office:   m.snapshot.officeName.In(lang),
		Crest:    m.snapshot.brand.Crest,
		Number:   t.number,
		Service:  t.entry.allNames(lang),
		Call:     phrase.T("kiosk.until_called"),
		Where:    queuetext.Places(t.entry.venue.Places, lang),
		Note:     m.lostTimeNote(t),
		ScanHint: phrase.T("kiosk.paper_scan"),
		Address:  m.snapshot.statusURL + string(t.address),
		CodeHint: m.snapshot.typedAddress(),
		Code:     queue.ShortCode(t.id),
		Issued:   t.issuedAt.Time().In(m.cfg.Zone),
	}

	out.Large = t.largePrint || slices.Contains(t.needs, queue.LargePrint)
	if len(t.entry.sentences) > 0 {
		out.Note = withSentences(i18n.Localize(lang, out.Note), t.sentences(&m.snapshot.plan, m.cfg.Zone), lang)
	}
	if !t.called {
		out.Wait = queuetext.PrintedLines(t.answer, lang, m.cfg.Zone)
	}

	// An appointment's ticket has its time as the subtitle. Other tickets do not say how many
	// people are ahead, since that would be wrong after the next call.
	if t.answer.Booked != 0 {
		out.Subtitle = queuetext.PeopleAhead(t.answer, m.cfg.Zone)
	}

	if hall := t.hall().Name.In(lang); hall != "" {
		out.Call = phrase.T("kiosk.paper_watch", "Hall", hall)
	} else if t.isFetched() {
		out.Call = phrase.Text{}
	}

	if t.offline {
		out.Subtitle = t.offlineAdvice()
		out.Wait = m.servingStartText(t.entry, t.issuedAt)
	}
	if t.offline && !t.isFetched() { // without contact a hall shows no calls
		out.Call = phrase.Text{}
	}

	// The first case that applies corrects how the holder is called, and where to go.
	if t.mustAsk() {
		out.Call = phrase.Text{}
		out.Where = nil
	} else if instead := t.stayHint(); !instead.Empty() {
		out.Where = []phrase.Text{instead}
	} else if t.entry.venue.HasOtherAddress && !t.offline {
		out.Call = phrase.T("kiosk.wait_at_address")
	} else if len(out.Where) > 0 && !t.offline {
		out.Where[0] = phrase.T("kiosk.paper_then", "Where", i18n.Localize(lang, out.Where[0]))
	}

	if !m.snapshot.hasStatusPage(t) {
		out.ScanHint = phrase.Text{}
		out.Address = ""
		out.CodeHint = phrase.Text{}
		out.Code = ""
	}

	if t.priority && !t.onTime {
		out.Priority = phrase.T("kiosk.favour_short")
	}
	out.Priority = queuetext.JoinParts(lang, out.Priority, t.familyText())
	return out
}

// asCopy returns the printout marked as a copy, and without anything that opens the ticket's page.
func (p Printout) asCopy() Printout {
	p.Priority = queuetext.JoinParts(p.Lang, phrase.T("kiosk.paper_copy"), p.Priority)
	p.ScanHint = phrase.Text{}
	p.Address = ""
	p.CodeHint = phrase.Text{}
	p.Code = ""
	return p
}

// SamplePrintout returns an example ticket for a service, as a preview of what the kiosk prints.
func SamplePrintout(p *plan.Plan, service plan.Service, lang string, at queue.Moment, zone *time.Location) Printout {
	series, _ := p.SeriesOf(service.Series)
	first := queue.Ticket{Series: service.Series, No: max(1, series.First)}

	var m Model
	m.cfg.Zone = zone
	m.snapshot = snapshot{officeName: p.Name, brand: brand.Of(p.BrandOf("")), statusURL: p.StatusPage()}

	t := ticket{
		id: "00112233445566778899aabbccddeeff", number: first.Number(), entry: entryOn(p, p.On(m.date(at)), service),
		issuedAt: at,
	}
	t.address = queue.Address(queue.StatusCode(t.id))
	if p.Served(service.ID) {
		t.answer.Staffed = true
		t.answer.Wait = public.Wait{Known: true, Range: queue.Range{From: 10, To: 15}}
	}
	return m.printout(t, lang)
}

// Localize returns the printout translated into its holder's language.
func (p Printout) Localize() pages.Ticket {
	localize := func(t phrase.Text) string {
		if t.Empty() {
			return ""
		}
		return i18n.Localize(p.Lang, t)
	}
	paper := pages.Ticket{
		Office:   p.Office,
		Crest:    p.Crest,
		Number:   p.Number,
		Priority: localize(p.Priority),
		Service:  p.Service,
		Call:     localize(p.Call),
		Subtitle: localize(p.Subtitle),
		Note:     localize(p.Note),
		ScanHint: localize(p.ScanHint),
		Address:  p.Address,
		CodeHint: localize(p.CodeHint),
		Code:     p.Code,
		Large:    p.Large,
	}

	if !p.Issued.IsZero() {
		paper.Issued = p.Issued.Format("2.01.2006") + ", " + phrase.Clock(p.Issued)
	}

	for _, t := range p.Where {
		paper.Where = append(paper.Where, localize(t))
	}
	var wait []string
	for _, t := range p.Wait {
		wait = append(wait, localize(t))
	}
	paper.Wait = strings.Join(wait, "\n")
	return paper
}
