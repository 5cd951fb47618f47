package backups

import (
	"strings"

	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Intent is a side effect that Update requests: List, Make, Try, feed.Send or section.Open. In
// their results, Reason is empty on success, and otherwise a catalogue key from [ReasonKey].
type Intent = any

// Status is what the members report of their backups, every few seconds.
type Status map[machines.ID]MemberStatus

// MemberStatus is one member's part of a Status.
type MemberStatus struct {
	Reachable           bool
	Folder              string
	IsLocal             bool // Folder is on its own disk
	Newest              queue.Moment
	LastFailed, NoSpace bool // its last attempt has failed; the cause was a lack of space
}

// List asks a member for its backups.
type List struct {
	Machine machines.ID
	At      queue.Moment // distinguishes one request from the next
}

// Listed is the result of List.
type Listed struct {
	List
	Files         []File // newest first
	IsFolderFixed bool   // the machine file names the folder
	Reason        string
}

// File is one backup.
type File struct {
	Name   string
	Made   queue.Moment
	Size   int64
	Update bool // made before an upgrade
}

// Make asks a member for a backup.
type Make struct {
	Machine       machines.ID
	ChangesFolder bool   // this one and later ones go to Folder
	Folder        string // empty for the member's own
}

// Made is the result of Make.
type Made struct {
	Make
	WasConnected bool // the member was in touch with the office
	IsOffDisk    bool // Folder is not on its own disk
	Reason       string
	Problem      string // in the member's own words
}

// FindFolder asks for a folder on a share or a USB disk of this computer, to propose for backups.
type FindFolder struct{}

// FolderFound is the result of FindFolder. Folder is empty if there is none.
type FolderFound struct{ Folder string }

// Try asks a member to read one of its backups as a restore would.
type Try struct {
	Machine machines.ID
	File    File
}

// Tried is the result of Try.
type Tried struct {
	Try
	Contents Contents
	Reason   string
}

// Contents is what a backup contains. It has the fields of cluster.BackupTrial.
type Contents struct {
	Office                                         plan.Names
	Services, People, Tickets, Appointments, Items int
	Days, DaysLack, Media, MediaLack               int  // finished days, and pictures and films: those found, and those lacking
	OldKey                                         bool // the office has had a new recovery key since
}

// ReasonKey returns this section's catalogue key for a member's refusal, or the given key if the
// section has none.
func ReasonKey(key string) string {
	switch code := strings.TrimPrefix(key, "refusal."); code {
	case "not_running", "backup_unreadable", "backup_damaged", "backup_locked":
		return "backups.why." + code
	}
	return key
}
