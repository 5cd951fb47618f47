package backups

import (
	"cmp"
	"slices"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
)

// The tables.
const (
	computersID = "backup_makers"
	filesID     = "backup_files"
)

// overviewPage is the section's first page. It has the tables of computers and of the selected
// computer's backups, beside that computer's folder and the recovery key.
func (pb *pageBuilder) overviewPage() {
	selected := pb.selectedComputer(pb.w)
	if selected.id == "" {
		pb.Body(phrase.T("admin.connecting"))
		return
	}

	pb.page.Name = string(overview) + pb.focus // the window applies Focus only when the page's name changes
	pb.page.Focus = cmp.Or(pb.focus, computersID)
	pb.page.LeftShare = 0.6
	if newest := pb.newest(); newest > 0 {
		pb.page.Subtitle = phrase.T("backups.newest", "When", dateTime(newest, pb.w))
	}

	try := pb.tryButton(selected)
	_, isNewFolder := pb.folder(selected.id)
	pb.HeaderButton(try, try.Value) // Value is its shortcut key
	isPrimary := !isNewFolder       // once a folder is typed, the button that moves the backups is the primary one
	pb.HeaderButton(pb.makeButton(makeID, Make{Machine: selected.id}, isPrimary), "F2")

	pb.computersTable(selected)
	pb.filesTable(try)

	pb.UseRightColumn()
	pb.folderForm(selected)
	pb.Heading(phrase.T("backups.key"))
	if pb.hasKey {
		pb.SmallPrint(phrase.T("backups.key_why"))
		pb.Actions("", pb.keyButton("check_key"), pb.restricted(pb.keyButton("new_key")))
	} else {
		pb.Body(phrase.T("backups.no_key"))
		pb.Actions("", pb.restricted(pb.keyButton("new_key")))
	}
}

// tryButton returns the button that starts a trial restore of the selected backup.
func (pb *pageBuilder) tryButton(c computer) screen.Item {
	file, hasFile := pb.selectedFile(pb.w)
	b := pb.restricted(pb.Button(tryID, label(tryID), func() {
		pb.tryRequest = Try{Machine: c.id, File: file}
		pb.tried = Tried{}
		pb.nav.Open(trial)
		pb.request(pb.tryRequest)
	}))
	b.Off = b.Off || !hasFile
	return builder.WithKey(b, "F7")
}

// makeButton returns a button that requests a backup. A computer makes one at a time, and none
// without a recovery key.
func (pb *pageBuilder) makeButton(id string, req Make, isPrimary bool) screen.Item {
	b := pb.restricted(pb.Button(id, label(id), func() { pb.makeBackup(req) }))
	b.Off = b.Off || !pb.hasKey || slices.Contains(pb.making, req.Machine)
	b.Primary = isPrimary && !b.Off
	return b
}

func (pb *pageBuilder) computersTable(selected computer) {
	rows := builder.Map(pb.computers, func(c computer) page.Row {
		where := phrase.Literal(pb.status[c.id].Folder)
		if pb.status[c.id].IsLocal {
			where = phrase.T("backups.own_disk")
		}
		return page.Row{
			ID:    string(c.id),
			Text:  phrase.Literal(c.name),
			On:    c == selected,
			Cells: []page.Cell{pb.newestCell(c.id), {Text: where}},
		}
	})

	choose := func(i int) {
		pb.chosenComputer = pb.computers[i].id
		pb.chosenFile = ""
	}
	table := pb.Table(computersID, rows, choose, "backups.head.computer", "backups.head.newest", "backups.head.where")
	const maxUnscrolledRows = 7
	table.FullHeight = len(rows) <= maxUnscrolledRows
}

// newestCell returns the cell with the time of a computer's newest backup, or with the reason why
// none is shown.
func (pb *pageBuilder) newestCell(id machines.ID) page.Cell {
	status := pb.status[id]
	cell := page.Cell{Order: int64(status.Newest)}
	switch {
	case slices.Contains(pb.making, id):
		cell.Text, cell.Tone = phrase.T("backups.making"), page.Strong
	case !status.Reachable:
		cell.Text, cell.Tone = phrase.T("backups.unknown"), page.Dim
	case status.LastFailed:
		cell.Text, cell.Tone = phrase.T("backups.failed"), page.Bad
	case status.Newest == 0:
		cell.Text, cell.Tone = phrase.T("backups.none"), page.Dim
	default:
		cell.Text = phrase.Literal(dateTime(status.Newest, pb.w))
	}
	return cell
}

// filesTable lists the selected computer's backups. Opening a row presses the button try.
func (pb *pageBuilder) filesTable(try screen.Item) {
	list := pb.list(pb.w)
	selected, _ := pb.selectedFile(pb.w)
	rows := builder.Map(list.Files, func(f File) page.Row {
		var note phrase.Text
		if f.Update {
			note = phrase.T("backups.before_upgrade")
		}
		const tenthOfMB = 100_000
		tenthsOfMB := int((f.Size + tenthOfMB - 1) / tenthOfMB) // rounded up
		size := i18n.Number(pb.w.Lang, tenthsOfMB, 1) + " MB"
		return page.Row{
			ID:    f.Name,
			Text:  phrase.Literal(dateTime(f.Made, pb.w)),
			Order: int64(f.Made),
			On:    f == selected,
			Cells: []page.Cell{{Text: note}, {Text: phrase.Literal(size), Order: f.Size}},
		}
	})

	choose := func(i int) { pb.chosenFile = list.Files[i].Name }
	table := pb.Table(filesID, rows, choose, "backups.head.backup", "now.head.note", "backups.head.size")
	const sizeColumn = 2
	table.Columns[sizeColumn].Number = true
	table.Items = []screen.Item{try}
	pb.PressOnOpen(filesID, tryID)

	switch why := forbids(pb.w); {
	case why != nil:
		table.Empty = refusal.Text(why)
	case list.Machine == "": // no answer yet
		table.Empty = phrase.T("sending.running")
	case list.Reason != "":
		table.Empty = phrase.T(list.Reason)
	default:
		table.Empty = phrase.T("backups.no_files")
	}
}
