package screens

import (
	"net/url"
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// The controls of the list of sources, and of one source.
const (
	sourcesID = "source_list"
	removeID  = "remove"
)

func formatName(f signage.Format) phrase.Text { return phrase.T("screens.format." + string(f)) }

func (m Model) sourcesPage() page.Page {
	row := func(s signage.Source) page.Row {
		return page.Row{ID: string(s.ID), Glyph: "globe", Text: phrase.Words(s.Name), Detail: m.sourceState(s), Warn: s.Failing != 0, End: formatName(s.Format)}
	}
	add, why := m.win.Forbids.Allow(
		keyed(page.Primary(string(adding), phrase.T("screens.do_add_source"), "plus"), firstKey),
		signage.SetSource{Origin: signage.Origin{Unit: m.firstUnitForSources()}})
	return page.Page{
		Title:   phrase.T("screens.title_sources"),
		Left:    []page.Block{{Kind: page.Body, Text: phrase.T("screens.sources_how")}, {Kind: page.List, ID: sourcesID, Rows: each(m.state.Sources, row)}},
		Line:    page.Line{Text: why},
		Buttons: []screen.Item{back(), add},
	}
}

func (m Model) sourcesTakes(msg Msg) (Model, []Intent) {
	switch msg := msg.(type) {
	case page.Picked:
		if s, known := m.state.Source(signage.SourceID(msg.Row)); known {
			m.source = s.ID
			return m.turn(oneSource), nil
		}
	case page.Pressed:
		if msg.ID == string(adding) {
			m.origin = originForm{typed: areaFields(m.knownArea())}
			return m.turn(adding), nil
		}
	}
	return m, nil
}

// sourceState says what a source last answered, or since when it cannot be asked.
func (m Model) sourceState(s signage.Source) phrase.Text {
	const overdue = 10 * time.Minute
	switch {
	case s.Failing != 0:
		return phrase.T("screens.source_failing", "Time", m.when(s.Failing))
	case s.Answered == 0:
		return phrase.T("screens.source_new")
	case m.win.Now > s.Due().Add(overdue):
		return phrase.T("screens.source_overdue", "Time", m.when(s.Answered))
	}
	return phrase.T("screens.source_answered", "Time", m.when(s.Answered), "What", m.say(m.answerOf(s)))
}

// answerOf says in a few words what a source's last good answer held.
func (m Model) answerOf(s signage.Source) phrase.Text {
	d := s.Data
	switch {
	case d.Weather != nil:
		return phrase.T("screens.told_station", "Station", d.Weather.Station)
	case d.Air != nil:
		return phrase.T("screens.told_station", "Station", d.Air.Station)
	case s.Format.Feeds(signage.Warnings):
		over := func(w signage.Warning) bool { return w.Until != 0 && w.Until <= m.win.Now }
		if n := len(slices.DeleteFunc(slices.Clone(d.Warnings), over)); n > 0 {
			return phrase.Plural("screens.told_warnings", n)
		}
		return phrase.T("screens.told_no_warnings")
	}
	return phrase.Plural("screens.told_entries", len(d.News)+len(d.Events)+len(d.Table.Rows))
}

func (m Model) sourcePage() page.Page {
	s, _ := m.state.Source(m.source)
	change, why := m.win.Forbids.Allow(keyed(page.Button(string(editing), phrase.T("screens.do_change"), "sliders"), firstKey), signage.SetSource{Origin: s.Origin})
	remove, _ := m.win.Forbids.Allow(page.Button(removeID, phrase.T("screens.do_remove"), "cross"), signage.RemoveSource{Source: s.ID})
	p := page.Page{
		Title: phrase.Words(s.Name), Under: formatName(s.Format), Share: 0.56,
		Left:    []page.Block{{Kind: page.Lead, ID: "state", Text: m.sourceState(s)}},
		Right:   []page.Block{quiet(phrase.T("screens.tries"))},
		Line:    page.Line{Text: why},
		Buttons: []screen.Item{back(), remove, change},
	}
	if n := len(s.Tries); n > 0 {
		if failure := s.Tries[n-1].Failure; failure != "" {
			p.Left = append(p.Left, page.Block{Kind: page.Note, Weight: page.Warning, Glyph: "warning", Text: phrase.T("screens.remedy." + string(failure))})
		}
		tries := each(s.Tries, m.tryRow)
		slices.Reverse(tries)
		p.Right = append(p.Right, page.Block{Kind: page.Facts, ID: "tries", Rows: tries})
	}
	p.Left = append(p.Left, page.Block{Kind: page.Facts, ID: "facts", Rows: m.sourceFacts(s)})
	return p
}

func (m Model) tryRow(t signage.Try) page.Row {
	row := page.Row{Text: phrase.Words(m.when(t.At)), End: phrase.T("screens.try_good")}
	if t.Failure != "" {
		row.End, row.Warn = phrase.T("screens.failure."+string(t.Failure)), true
	}
	return row
}

func (m Model) mayChange(s signage.Source) bool {
	return m.win.Forbids(signage.SetSource{Origin: s.Origin}) == nil
}

// addressOf gives only the host to those who may not change a source. The rest may be the key to a
// private calendar.
func (m Model) addressOf(s signage.Source) string {
	if m.mayChange(s) {
		return s.Address
	}
	if u, err := url.Parse(s.Address); err == nil {
		return u.Host + "/…"
	}
	return "…"
}

func (m Model) sourceFacts(s signage.Source) []page.Row {
	rows := []page.Row{
		fact("screens.field_address", phrase.Words(m.addressOf(s))),
		fact("screens.field_unit", m.unitName(s.Unit)),
		fact("screens.fact_every", durationName(int(s.Format.Every()/time.Minute))),
	}
	if s.Area.Code != "" {
		rows = append(rows, fact("screens.fact_area", phrase.Words(s.Area.Code)))
	}
	if s.Format.Feeds(signage.Warnings) {
		rows = append(rows, fact("screens.field_alert_from", levelName(s.AlertFrom)))
	}
	if s.Failing != 0 && s.Answered != 0 {
		rows = append(rows, fact("screens.fact_answered", phrase.Words(m.when(s.Answered)+": "+m.say(m.answerOf(s)))))
	}
	return rows
}

func (m Model) sourceTakes(msg Msg) (Model, []Intent) {
	s, _ := m.state.Source(m.source)
	switch msg {
	case page.Pressed{ID: string(editing)}:
		m.origin = originFormOf(s.Origin)
		return m.turn(editing), nil
	case page.Pressed{ID: removeID}:
		if m.asked != removeID {
			return m.ask(removeID, phrase.T("screens.line_remove_sure")), nil
		}
		return m.send(sources, phrase.T("screens.line_removed"), signage.RemoveSource{Source: s.ID})
	}
	return m, nil
}
