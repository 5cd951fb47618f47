package flow

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/contrast"
)

// Msg is what Update takes: a message of package page, or a message of this package.
type Msg = any

// Intent is a side effect that Update requests.
type Intent = any

// Office is an office discovered on the network.
type Office struct {
	ID        string
	Name      string
	Addresses []string
}

// Discovered lists the currently discovered offices.
type Discovered struct{ Offices []Office }

// MembershipChecked says whether the machine belongs to an office now: another window of the
// same machine may have joined.
type MembershipChecked struct{ Belongs bool }

// AnswerFileChecked says why the machine has not joined with an answer file. It is zero if nothing has failed.
type AnswerFileChecked struct {
	File  string
	First FileError // the first mistake in the file; the page has room for no more
}

// Join asks to join with a code or with the text of an invitation.
type Join struct {
	Code       string   // as it was typed or pasted
	Addresses  []string // to dial
	Quarantine bool     // quarantine another office's data on this machine
}

// Replaces comes before [CompareDigits] if the machine will take the place of another, and inherit
// its printer.
type Replaces struct{}

// CompareDigits says which digits the other screen has to show.
type CompareDigits struct{ Digits string }

// Joined says that the machine belongs to an office.
type Joined struct {
	Name string // the machine's name in the office
	Role string // its assigned role
}

// Failed reports a failure as a catalogue key, with any mistakes found in a file.
type Failed struct {
	Reason  string
	Details []FileError
}

// FileError is a mistake at one position in a file.
type FileError struct {
	Line, Column int // from 1; 0 when the file as a whole is meant
	Message      []phrase.Text
}

// Cancel cancels the operation in progress.
type Cancel struct{}

// CreateOffice asks to found, that is to create, a new office.
type CreateOffice struct {
	Office     string // its name
	Machine    string // this machine's name
	Empty      bool   // start without departments; the manager's window sets them up
	File       string // office file; if empty, the example is used
	Quarantine bool   // as in Join
}

// OfficeCreated reports that the office was created and carries its recovery key, which is stored
// nowhere else.
type OfficeCreated struct{ Key string }

// Finish asks to activate the new office, now that its recovery key is on paper.
type Finish struct{}

// Finished reports that Finish succeeded.
type Finished struct{}

// FindBackups asks for the backups at the file or folder In, or in the default folders if In is
// empty.
type FindBackups struct{ In string }

// Backup is a file that appears to be a backup.
type Backup struct {
	Path      string
	Name      string
	Folder    string
	CreatedAt time.Time
}

// BackupsFound is the answer to FindBackups, newest first.
type BackupsFound struct {
	In    string
	File  bool // In is a file, the only entry of Files
	Files []Backup
}

// OpenBackup asks for a summary of a backup. The whole file is read and verified; nothing is
// written.
type OpenBackup struct{ Path, Key string }

// Progress says how much of a backup was read.
type Progress struct{ Percent int }

// BackupSummary summarises a backup.
type BackupSummary struct {
	Office      map[string]string // its name, by language
	CreatedAt   time.Time
	By          string // the machine that made it
	Tickets     int    // of the last day
	Days        int    // earlier days included
	MissingDays int    // earlier days missing

	Services, People int
	Appointments     int // still to come when it was made

	Items          int  // of the screens' content
	Media          int  // pictures and films that it names
	MissingMedia   int  // how many of those are missing beside the backup file
	MediaUnchecked bool // their folder is closed to this account

	NoPINs bool // no PIN protected the office when it was made, though one may have later

	Secrets bool    // the office has a mail password or residents' contacts, which no backup opens
	Remains Remains // zero unless the office still works, or has newer data than the backup

	Silent []string // names of the computers that store the office's data and do not answer
}

// Remains describes the machines of an office that work, or have newer data than its backup.
type Remains struct {
	Addresses []string
	Works     bool
	Newest    time.Time // zero if they do not tell
}

// Restore asks to restore the office from a backup on this machine.
type Restore struct {
	Path, Key, Machine string
	Anyway             bool // restore although there are Remains; those machines are to follow the restored office
	Quarantine         bool // the data on this machine is kept in another folder, once the restored office is whole
}

// RemainsAppeared is the Reason of a restore that has failed because the office answered after the
// summary was shown.
const RemainsAppeared = "restore.runs"

// Restored reports that Restore succeeded.
type Restored struct{}

// Start asks to leave the first start and run the program.
type Start struct {
	Lang     string // empty if the user has not chosen one
	Contrast contrast.Choice

	Unattended bool // a kiosk or display was admitted from afar

	Manager Manager // of an office that has just been created
}
