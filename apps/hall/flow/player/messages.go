package player

import (
	"okienko/office/plan"
	"okienko/office/signage"
)

// Msg is an input to Update: feed.Update, feed.Tick, feed.Contact, or one of the messages below.
// Others are ignored.
type Msg = any

// ScreenConfigured says what was chosen when the screen was installed.
type ScreenConfigured struct {
	InstallerSettings
	Diagonal int  // in millimetres
	Queue    bool // it has a hall or a desk
	Silent   bool // it never sounds
}

// InstallerSettings is the part of a screen's settings that its installer gives.
type InstallerSettings struct {
	Distance int            `json:"distance,omitempty"` // millimetres
	Unit     plan.UnitID    `json:"unit,omitempty"`
	Layout   signage.Layout `json:"layout,omitempty"`
}

// Resized reports the canvas's size, in pixels.
type Resized struct{ Width, Height int }

// CallChanged says whether a ticket is being announced.
type CallChanged struct {
	On        bool
	NeedsHalf bool   // the board needs half of the screen, for a long list of waiting numbers
	NeedsRoom bool   // the board needs the whole screen: its zone is too small, or the content would only repeat it
	Awaited   string // who is to go where, in one line; also after the announcement
}

// FilesAvailable says which of the wanted files are on the disk.
type FilesAvailable struct{ Files map[signage.File]bool }

// FrameDrawn says that a frame has reached the screen.
type FrameDrawn struct {
	Turn   int // zero if no slide is visible
	Alerts []signage.AlertID
}

// SlideFailed says that a slide cannot be drawn or played.
type SlideFailed struct {
	Edition signage.EditionID
	Picture signage.File // if set, the rest of the item is shown without it
}

// FailureOf returns the message about a slide that failed. A notice of an outage is shown again
// without its picture, since its text does not depend on that.
func FailureOf(s signage.Slide) SlideFailed {
	f := SlideFailed{Edition: s.Edition}
	if s.Content.Kind == signage.Outage && len(s.Content.Media) > 0 {
		f.Picture = s.Content.Media[0].File
	}
	return f
}

// SpeechDone says that a Speak has ended, whether or not it was heard.
type SpeechDone struct{}

// DismissPressed is a press of the key with which staff take an alert off a screen that is cut off.
type DismissPressed struct{}

// Intent is a side effect that Update requests: a feed.Send, or one of those below.
type Intent = any

// SaveSnapshot asks to store the snapshot for the next start.
type SaveSnapshot struct{ Snapshot Snapshot }

// SaveLedger asks to store the ledger for the next start, and only then to send Report, if there is
// one. Otherwise a power cut could have plays counted twice.
type SaveLedger struct {
	Ledger Ledger
	Report *signage.ReportPlays
}

// FetchFiles asks to keep exactly these files on the disk. Answer with [FilesAvailable], at once
// and whenever the files on the disk change.
type FetchFiles struct{ Files []signage.File }

// SetPanelPower asks to switch the panel on or off.
type SetPanelPower struct{ On bool }

// Speak asks for the sound of an alert, in place of any earlier one. Send [SpeechDone] after it.
type Speak struct {
	Sentences  []Sentence
	IsAllClear bool // an all-clear begins with the chime, and not the alarm
}

// Sentence is a part of an alert, written for the ear. Calls are spoken between sentences.
type Sentence struct{ Lang, Text string }

// StopSpeech asks to interrupt a [Speak].
type StopSpeech struct{}

// Status is an intent that reports the screen's state to Management.
type Status struct {
	Showing      string // the label of the item on the screen
	Reason       signage.Reason
	FilesMissing int
	Broken       string // the label of an item that cannot be shown, or "?" if it has no label
	Receipt      signage.Receipt
}
