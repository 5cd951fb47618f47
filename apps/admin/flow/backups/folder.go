package backups

import (
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/machines"
)

// Each computer stores its backups on its own disk until a manager names another folder, such as a
// network share. This form moves them, by having the computer make a backup in the new folder. If
// that folder is not on the computer's own disk, it becomes the folder of the whole office.

// folderForm adds the form that moves a computer's backups to another folder, by making a backup
// there.
func (pb *pageBuilder) folderForm(c computer) {
	folder, isNew := pb.folder(c.id)
	pb.Heading(phrase.Literal(c.name))
	pb.folderField(c, folder)

	move := pb.makeButton("move", Make{Machine: c.id, ChangesFolder: true, Folder: unquoted(folder)}, isNew)
	move.Off = move.Off || !isNew
	pb.Actions("", builder.WithKey(move, page.ForwardKey))
	switch {
	case isNew:
		pb.Note(page.Warning, phrase.T("backups.folder_unused"))
	case pb.officeFolder != "" && pb.status.AllLocal():
		pb.Note(page.Warning, phrase.T("attention.folder_unreached", "Folder", pb.officeFolder))
	case pb.officeFolder != "":
		pb.SmallPrint(phrase.T("backups.office_folder", "Folder", pb.officeFolder))
	}
}

// folderField offers to browse only for this computer's folder, since the dialog cannot show another computer's disks.
func (pb *pageBuilder) folderField(c computer, folder string) {
	field := pb.Field(folderID, label(folderID), folder, func(text string) {
		pb.typedFolders = pb.typedFolders.With(page.Typed{ID: string(c.id), Text: text})
		pb.nav.ClearNotice()
	})
	field.Off = forbids(pb.w) != nil
	if pb.status[c.id].Folder != "" { // otherwise an empty field means that it is not known
		field.Empty = phrase.T("backups.own_disk")
	}

	switch {
	case pb.list(pb.w).IsFolderFixed:
		field.Off = true
		field.Hint = phrase.T("refusal.backup_folder_in_file")
	case c.id == pb.w.Self:
		field.Hint = phrase.T("backups.folder_here")
		field.Browse = &page.ChooseFile{ID: folderID, Purpose: page.OpenFolder, Title: field.Text, Folder: pb.w.Folder, Field: true}
	default:
		field.Hint = phrase.T("backups.folder_there")
	}
}

// folder returns the text of a computer's folder field, and whether it differs from the present
// folder.
func (m Model) folder(id machines.ID) (text string, isNew bool) {
	if typed, ok := m.typedFolders[string(id)]; ok {
		return typed, unquoted(typed) != m.status[id].Folder
	}
	return m.status[id].Folder, false
}

// unquoted removes the quotes with which Windows copies a path.
func unquoted(path string) string { return strings.Trim(path, " \t\"'„”“") }
