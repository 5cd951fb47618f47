package page

import "okienko/internal/text/phrase"

// ChooseFile is the intent to show a file dialog. Unless the user cancels, the result is FileChosen.
type ChooseFile struct {
	ID      string
	Purpose Purpose
	Title   phrase.Text
	Folder  string   // where it begins
	Name    string   // proposed for saving
	Endings []string // ".xlsx"; none allows every file
	Several bool     // files may be opened at once; the result may then be FilesChosen
	Field   bool     // a field's button asks
	Value   string   // what that field holds; a path there comes before Folder
}

// Purpose is what a file dialog is for.
type Purpose int

// The purposes.
const (
	OpenFile Purpose = iota
	SaveFile         // the dialog asks before a file is replaced
	OpenFolder
)

// FileChosen is the result of ChooseFile.
type FileChosen struct{ ID, Path string }

// FilesChosen is the result of a ChooseFile for Several.
type FilesChosen struct {
	ID    string
	Paths []string
}
