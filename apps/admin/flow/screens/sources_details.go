package screens

import (
	"net/url"
	"slices"
	"time"

	"okienko/apps/admin/flow/sourceform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// A source is a web address from which screens get data, such as the weather or a calendar. This file
// shows the selected source beside the list of sources: its problems, its settings and its recent fetches.

// sourceDetails shows the selected source with its problems and its recent fetches, and adds the
// buttons that remove and change it.
func (pb *pageBuilder) sourceDetails(source signage.Source) {
	pb.Heading(phrase.Literal(source.Name))
	sourceform.AddRemedy(pb.Builder, source, pb.plan.Language, pb.sourceSaver(source))
	if pb.isUnconfirmed(source) {
		pb.Warning(phrase.T("table.form.unconfirmed", "Name", source.Name))
	}
	pb.selectionQuestions(source)
	sourceform.AddNotes(pb.Builder, source.Data)

	pb.sourceProperties(source)
	if len(source.Tries) > 0 {
		pb.SmallPrint(phrase.T("screens.tries"))
	}
	for _, t := range slices.Backward(source.Tries) {
		pb.LabelValues(pb.tryRow(t))
	}

	whyNot := pb.refusalText(signage.SetSource{Origin: source.Origin})
	remove := signage.RemoveSource{Source: source.ID}
	pb.SmallPrint(whyNot)
	pb.FooterButton(pb.buttonUnless(pb.refusalText(remove), "remove", "screens.do_remove", func() { pb.removeSource(remove) }), "")

	_, changeShortcut := pb.firstKeys()
	edit := func() { pb.editSource(sourceform.Edit(source.Origin)) }
	pb.FooterButton(pb.buttonUnless(whyNot, string(atSourceForm), "screens.do_change", edit), changeShortcut)
}

// removeSource sends the command at the second press of its button. If somebody else removes the selected
// source between the presses, the page shows another one, for which the first press was not meant.
func (m *Model) removeSource(remove signage.RemoveSource) {
	if m.source != remove.Source {
		m.source = remove.Source
		m.confirming = ""
	}
	m.onSecondPress("remove", phrase.T("screens.line_remove_sure"), func() {
		m.request(m.nav.Send(job{notice: phrase.T("screens.line_removed")}, remove)...)
	})
}

func (pb *pageBuilder) sourceProperties(v signage.Source) {
	pb.LabelValue("editor.fact.kind", sourceform.FormatName(v.Format))
	pb.LabelValue("screens.field_address", phrase.Literal(pb.addressOf(v)))
	pb.LabelValue("screens.field_unit", pb.unitName(v.Unit))
	pb.LabelValue("screens.fact_every", durationName(int(v.Format.Every()/time.Minute)))
	pb.LabelValue("screens.fact_area", sourceform.AreaName(v.Area))
	if v.Format.Feeds(signage.Warnings) {
		pb.LabelValue("screens.field_alert_from", sourceform.LevelName(v.AlertFrom))
	}
	if v.Answered != 0 {
		pb.LabelValue("screens.fact_answered", phrase.Literal(pb.momentText(v.Answered)+": "+pb.localize(pb.answerSummary(v))))
	}
}

// tryRow returns the row for one attempt to fetch a source.
func (m *Model) tryRow(t signage.Try) page.Row {
	row := page.Row{Text: phrase.Literal(m.momentText(t.At)), End: phrase.T("screens.try_good")}
	if t.Failure != "" {
		row.End = phrase.T("screens.failure." + string(t.Failure))
		row.Warn = true
	}
	return row
}

func (m *Model) mayChange(s signage.Source) bool {
	return m.env.Forbids(signage.SetSource{Origin: s.Origin}) == nil
}

// addressOf returns a source's address. A user who may not change the source gets only the host,
// since the rest may give access to a private calendar.
func (m *Model) addressOf(s signage.Source) string {
	if m.mayChange(s) {
		return s.Address
	}
	if u, err := url.Parse(s.Address); err == nil {
		return u.Host + "/…"
	}
	return "…"
}
