package backups

import (
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
)

// In a trial restore, a member reads one backup as a restore would, changes nothing, and reports
// what it found. The model holds the last request (tryRequest) and the last result (tried).

// trialOutcome is what a trial restore has found.
type trialOutcome int

const (
	trialRunning    trialOutcome = iota // the member has not answered yet
	trialFailed                         // the backup could not be read
	trialIncomplete                     // it lacks some finished days, pictures or films
	trialComplete
)

// outcomeOf returns the outcome of a request. A result repeats its request, so a result of an
// earlier request does not count.
func outcomeOf(request Try, result Tried) trialOutcome {
	switch {
	case result.Try != request:
		return trialRunning
	case result.Reason != "":
		return trialFailed
	case result.Contents.DaysLack > 0 || result.Contents.MediaLack > 0:
		return trialIncomplete
	}
	return trialComplete
}

func (pb *pageBuilder) trialPage() {
	outcome := outcomeOf(pb.tryRequest, pb.tried)
	pb.Add(verdictNote(outcome, pb.tried.Reason))
	if pb.tried.Contents.OldKey {
		pb.Note(page.Warning, phrase.T("backups.old_key")).Glyph = "key"
	}

	pb.Add(page.Block{Kind: page.LabelValues, ID: "holds"})
	pb.LabelValues(labelRow("computer", pb.findComputer(pb.tryRequest.Machine).name), labelRow("made", dateTime(pb.tryRequest.File.Made, pb.w)))
	if outcome == trialComplete || outcome == trialIncomplete {
		pb.LabelValues(contentRows(pb.tried.Contents, pb.w.Lang)...)
		pb.Note(page.Info, phrase.T("holders.not_in_backup"))
	}

	pb.SmallPrint(phrase.T("backups.harmless"))
	pb.FooterButton(pb.Button(builder.BackID, phrase.T("admin.do_back"), pb.nav.Back), page.BackKey)
	pb.FooterButton(pb.keyButton("check_key"), "")
}

// verdictNote returns the note that states an outcome. reason is the catalogue key of a failure.
func verdictNote(outcome trialOutcome, reason string) page.Block {
	note := page.Block{Kind: page.Note, ID: "verdict"}
	switch outcome {
	case trialRunning:
		note.Text = phrase.T("backups.reading")
	case trialFailed:
		note.Text = phrase.T(reason)
		note.Severity = page.Warning
	case trialIncomplete:
		note.Text = phrase.T("backups.lacks")
		note.Severity = page.Warning
	case trialComplete:
		note.Text = phrase.T("backups.whole")
		note.Glyph = "check"
	}
	return note
}

func contentRows(contents Contents, lang string) []page.Row {
	return []page.Row{
		labelRow("office", contents.Office.In(lang)),
		countRow("services", contents.Services, 0),
		countRow("people", contents.People, 0),
		countRow("tickets", contents.Tickets, 0),
		countRow("appointments", contents.Appointments, 0),
		countRow("days", contents.Days, contents.DaysLack),
		countRow("items", contents.Items, 0),
		countRow("media", contents.Media, contents.MediaLack),
	}
}

func labelRow(head, value string) page.Row {
	return page.Row{Text: phrase.T("backups.head." + head), End: phrase.Literal(value)}
}

// countRow returns a row with a number. If some items are missing, it warns and also gives the
// total.
func countRow(head string, found, missing int) page.Row {
	row := labelRow(head, strconv.Itoa(found))
	if missing > 0 {
		row.End = phrase.T("now.out_of", "Number", strconv.Itoa(found), "All", strconv.Itoa(found+missing))
		row.Warn = true
	}
	return row
}
