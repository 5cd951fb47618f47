package computers

import (
	"slices"

	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
)

// checkItem returns the item of a section.Open that opens the check of a machine.
func checkItem(id machines.ID) string { return string(checking) + ":" + string(id) }

// checkLink returns the button that opens a machine's check. It is offered in this window once the
// machine has joined, because nobody stands at a kiosk when it is admitted.
func checkLink(id machines.ID) screen.Item { return link(checkItem(id), "check.title")[0] }

var verdictGlyphs = map[verdict]string{good: "circle-check", unknown: "help", unreported: "help", optional: "info"}

// checkPage shows the check of the selected machine. It follows the reports, so a line turns good
// as soon as its fault is fixed.
func (pb *pageBuilder) checkPage() {
	machine, _ := pb.selected()
	pb.page.Title = phrase.T("check.title")
	pb.page.Subtitle = phrase.Literal(machine.Title())
	pb.page.Focus = backID

	lines := pb.check(machine)
	var rows []page.Row
	for _, line := range lines {
		rows = append(rows, page.Row{
			Text:  phrase.T("check.topic." + line.topic),
			End:   line.text,
			Glyph: verdictGlyphs[line.verdict],
			Warn:  line.verdict == faulty,
		})
	}
	pb.AddAll(checkSummary(lines), labelValuesBlock(rows))
	if machine.Role == machines.Kiosk && pb.isOnline(machine) { // several remedies are in its staff menu
		pb.Add(page.Block{Kind: page.Body, ID: "staff_menu", Text: phrase.T("check.staff_menu")})
	}

	pb.buttons(pb.backButton(pb.leave))
	if pb.hasOtherOutput(machine) {
		pb.keepOutputButton(machine)
	}
	if _, ok := pb.programFor(machine, remote.Test); ok && !pb.isMute(machine) {
		sendTest := func() { pb.requestAndWait(pb.newOrder(machine, remote.Test)) }
		test := pb.Button(string(remote.Test), phrase.T("check.do_test."+string(machine.Role)), sendTest)
		test, why := pb.env.Forbids.Allow(test, pb.rightFor(machine, remote.Test))
		pb.buttons(test)
		pb.SmallPrint(why)
	}
}

// checkSummary returns the note above the lines, which reflects their worst verdict.
func checkSummary(lines []checkLine) page.Block {
	has := func(v verdict) bool {
		return slices.ContainsFunc(lines, func(l checkLine) bool { return l.verdict == v })
	}

	note := page.Block{Kind: page.Note, ID: "summary"}
	switch {
	case has(faulty):
		note.Severity, note.Text = page.Warning, phrase.T("check.some_faulty")
	case has(unreported):
		note.Severity, note.Text = page.Warning, phrase.T("check.some_unheard")
	case has(unknown):
		note.Text = phrase.T("check.some_unknown")
	default:
		note.Glyph, note.Text = "check", phrase.T("check.all_good")
	}
	return note
}
