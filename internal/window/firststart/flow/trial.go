package flow

import (
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

const trialID = "trial"

// trialButton stands beside every button that leads to a real restore.
func trialButton() screen.Item { return page.Button(trialID, phrase.T("backups.control.try"), "check") }

// trialRestorePage says what a restore would bring back. The backup was read only into memory, so a trial leaves
// nothing that could take the office over.
func (m Model) trialRestorePage() page.Page {
	h := m.restore.summary
	p := page.Page{
		Title: phrase.T("backups.control.try"),
		Left: []page.Block{
			trialVerdict(h),
			{Kind: page.Facts, ID: aboutID, Rows: m.backupFacts(
				countFact("backups.head.services", h.Services),
				countFact("backups.head.people", h.People),
				countFact("backups.head.appointments", h.Appointments),
				countFact("backups.head.items", h.Items),
				mediaFact(h),
			)},
			{Kind: page.Body, Text: phrase.T("restore.tried_close")},
		},
		Buttons: []screen.Item{backButton()},
	}
	if h.Secrets {
		p.Left = append(p.Left, page.Block{Kind: page.Quiet, Text: phrase.T("restore.secrets")})
	}
	return p
}

func trialVerdict(h BackupSummary) page.Block {
	if h.MediaLacks > 0 {
		return page.Block{Kind: page.Note, ID: "tried", Weight: page.Warning, Text: phrase.T("restore.tried_lacks")}
	}
	return page.Block{Kind: page.Note, ID: "tried", Glyph: "check", Text: phrase.T("restore.tried")}
}

// mediaFact says how many of the backup's pictures and films lie beside it.
func mediaFact(h BackupSummary) page.Row {
	row := countFact("backups.head.media", h.Media)
	all, found := strconv.Itoa(h.Media), strconv.Itoa(h.Media-h.MediaLacks)
	switch {
	case h.MediaUnchecked:
		row.End = phrase.T("restore.unchecked", "Number", all)
	case h.MediaLacks > 0:
		row.End = phrase.T("now.out_of", "Number", found, "All", all)
		row.Warn = true
	}
	return row
}

func (m Model) onTrialRestore(id string) (Model, []Intent) {
	if id == backID {
		return m.afterReading(), nil
	}
	return m, nil
}

// backupFacts says where the backup comes from, what it holds and what it lacks.
func (m Model) backupFacts(contents ...page.Row) []page.Row {
	h := m.restore.summary
	facts := append([]page.Row{
		{Text: phrase.T("welcome.fact_office"), End: phrase.Words(h.name(m.look.Lang))},
		{Text: phrase.T("welcome.fact_made"), End: m.momentText(h.Made)},
		{Text: phrase.T("welcome.fact_by"), End: phrase.Words(h.By)},
	}, contents...)
	facts = append(facts, countFact("welcome.fact_tickets", h.Tickets), countFact("welcome.fact_days", h.Days))
	if h.MediaLacks > 0 && m.step != stepTrialRestore { // a trial has mediaFact
		facts = append(facts, countFact("welcome.fact_media_lacks", h.MediaLacks))
	}
	if h.Lacks > 0 {
		facts = append(facts, countFact("welcome.fact_lacks", h.Lacks))
	}
	return facts
}

func countFact(key string, n int) page.Row {
	return page.Row{Text: phrase.T(key), End: phrase.Words(strconv.Itoa(n))}
}
