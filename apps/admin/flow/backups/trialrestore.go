package backups

import (
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
)

// trialPage shows a trial restore: a member reads one backup as a restore would, changes nothing,
// and reports what it found.
func (pb *pageBuilder) trialPage() {
	contents := pb.tried.Contents
	pb.Add(pb.verdict())
	if contents.OldKey {
		pb.Note(page.Warning, phrase.T("backups.old_key")).Glyph = "key"
	}

	pb.Add(page.Block{Kind: page.LabelValues, ID: "holds"})
	pb.LabelValues(labelRow("computer", pb.findComputer(pb.tryRequest.Machine).name), labelRow("made", dateTime(pb.tryRequest.File.Made, pb.w)))
	isAnswered := pb.tried.Try == pb.tryRequest
	if isAnswered && pb.tried.Reason == "" {
		pb.LabelValues(
			labelRow("office", contents.Office.In(pb.w.Lang)),
			countRow("services", contents.Services, 0),
			countRow("people", contents.People, 0),
			countRow("tickets", contents.Tickets, 0),
			countRow("appointments", contents.Appointments, 0),
			countRow("days", contents.Days, contents.DaysLack),
			countRow("items", contents.Items, 0),
			countRow("media", contents.Media, contents.MediaLack),
		)
		pb.Note(page.Info, phrase.T("holders.not_in_backup"))
	}

	pb.SmallPrint(phrase.T("backups.harmless"))
	pb.FooterButton(pb.Button(builder.BackID, phrase.T("admin.do_back"), pb.nav.Back), page.BackKey)
	pb.FooterButton(pb.keyButton("check_key"), "")
}

// verdict returns the note that says whether the backup is complete.
func (m Model) verdict() page.Block {
	note := page.Block{Kind: page.Note, ID: "verdict"}
	switch contents := m.tried.Contents; {
	case m.tried.Try != m.tryRequest: // no answer yet
		note.Text = phrase.T("backups.reading")
	case m.tried.Reason != "":
		note.Text = phrase.T(m.tried.Reason)
		note.Severity = page.Warning
	case contents.DaysLack > 0 || contents.MediaLack > 0:
		note.Text = phrase.T("backups.lacks")
		note.Severity = page.Warning
	default:
		note.Text = phrase.T("backups.whole")
		note.Glyph = "check"
	}
	return note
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
