package flow

import "okienko/internal/ui/screen"

// Save writes a document to a file in a folder.
type Save struct {
	Document screen.Document
	Lang     string
	Folder   string
	Name     string // without extension
	Format   string // "xlsx", "csv" or "pdf"
}

// OpenSaved asks the system to open a saved file with its usual program.
type OpenSaved struct{ Path string }

// Saved holds the path of a saved file. On failure, Why is a catalogue key.
type Saved struct {
	Path string
	Why  string
}
