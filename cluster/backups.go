package cluster

import (
	"okienko/office/plan"
	"okienko/office/queue"
)

// Each member writes backups of the office into a folder of its own; see package backup. This file
// has the questions ([Question]) by which other programs order and inspect these backups.

// AboutBackup asks the local member to make a backup now. The reply is a [BackupMade].
const AboutBackup = "backup"

// AboutBackupFolder takes the path of a folder, or "" for the default. The member makes a backup
// there, uses the folder for later backups, and returns [BackupMade].
const AboutBackupFolder = "backup_folder"

// The codes with which a member refuses [AboutBackupFolder].
const (
	BackupFolderInFile  = "backup_folder_in_file" // the member's machine file sets the folder
	BackupFolderMissing = "backup_folder_missing"
	BackupFolderClosed  = "backup_folder_closed" // no backup could be made there
	BackupNeedsKey      = "backup_needs_key"
)

// BackupMade describes the backup that a member made, or why it failed.
type BackupMade struct {
	Path    string       `json:"path,omitempty"` // on the member's machine
	Made    queue.Moment `json:"made,omitempty"`
	Current bool         `json:"current,omitempty"` // the member was in touch with the others
	Problem string       `json:"problem,omitempty"`
	Away    bool         `json:"away,omitempty"` // for AboutBackupFolder: the folder is not on the member's own disk
}

// BackupFailed is the reason why a machine's last backup attempt failed.
type BackupFailed string

// The values of [BackupFailed].
const (
	BackupBroke   BackupFailed = "failed"   // writing or the test restore failed
	BackupNoSpace BackupFailed = "no_space" // not enough disk space
)

// The manager's questions about a member's backups. Each needs the right to edit computers.
const (
	AboutBackupList  = "backup_list"  // returns BackupList
	AboutBackupNow   = "backup_now"   // makes one, and returns BackupMade
	AboutBackupTrial = "backup_trial" // takes a BackupFile's name, and returns BackupTrial
)

// The codes with which a member refuses [AboutBackupList], [AboutBackupNow] or [AboutBackupTrial].
const (
	BackupUnreadable = "backup_unreadable" // the file or its folder cannot be read
	BackupDamaged    = "backup_damaged"
	BackupLocked     = "backup_locked" // only the recovery key opens it
)

// BackupList lists the backups in a member's backup folder.
type BackupList struct {
	Files []BackupFile `json:"files,omitempty"` // newest first
	Fixed bool         `json:"fixed,omitempty"` // its machine file names the folder
}

// BackupFile is one of a member's backups.
type BackupFile struct {
	Name   string       `json:"name"`
	Made   queue.Moment `json:"made"`
	Size   int64        `json:"size"`
	Update bool         `json:"update,omitempty"` // made before a new version started
}

// BackupTrial is the result of a trial restore. It describes what the backup was found to contain.
type BackupTrial struct {
	Office       plan.Names `json:"office"`
	Services     int        `json:"services"`
	People       int        `json:"people"`
	Tickets      int        `json:"tickets"`              // of its last business day
	Appointments int        `json:"appointments"`         // still to come when it was made
	Items        int        `json:"items"`                // content for the screens
	Days         int        `json:"days"`                 // sealed days in the backup
	DaysLack     int        `json:"days_lack,omitempty"`  // sealed days that it lacks
	Media        int        `json:"media"`                // pictures and films that were found beside it
	MediaLack    int        `json:"media_lack,omitempty"` // pictures and films that are missing or damaged
	OldKey       bool       `json:"old_key,omitempty"`    // the office has had a new recovery key since
}
