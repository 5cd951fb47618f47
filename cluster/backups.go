package cluster

import (
	"okienko/office/plan"
	"okienko/office/queue"
)

// AboutBackup asks the local member to make a backup now. The reply is a BackupMade.
const AboutBackup = "backup"

// AboutBackupFolder takes the path of a folder, or "" for the default. The member makes a backup
// there, keeps the folder for later ones, and returns BackupMade.
const AboutBackupFolder = "backup_folder"

// Why a member refuses a backup folder.
const (
	BackupFolderInFile  = "backup_folder_in_file" // its machine file names one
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

// Why a backup fails.
const (
	BackupBroke   BackupFailed = "failed"   // writing or the test restore failed
	BackupNoSpace BackupFailed = "no_space" // not enough disk space
)

// The manager's questions about a member's backups. Each needs the right to edit computers. Members of
// earlier versions refuse them as "unknown_question".
const (
	AboutBackupList  = "backup_list"  // returns BackupList
	AboutBackupNow   = "backup_now"   // makes one, and returns BackupMade
	AboutBackupTrial = "backup_trial" // takes a BackupFile's name, and returns BackupTrial
)

// Why a member refuses one of those three questions.
const (
	BackupUnreadable = "backup_unreadable" // the file or its folder
	BackupDamaged    = "backup_damaged"
	BackupLocked     = "backup_locked" // only the recovery key opens it
)

// BackupList is what a member has in its backup folder.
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

// BackupTrial is the result of a trial restore: what the backup was found to hold.
type BackupTrial struct {
	Office       plan.Names `json:"office"`
	Services     int        `json:"services"`
	People       int        `json:"people"`
	Tickets      int        `json:"tickets"`              // of its last business day
	Appointments int        `json:"appointments"`         // still to come when it was made
	Days         int        `json:"days"`                 // sealed days in the backup
	DaysLack     int        `json:"days_lack,omitempty"`  // sealed days that it lacks
	Media        int        `json:"media"`                // pictures and films that were found beside it
	MediaLack    int        `json:"media_lack,omitempty"` // those that are missing or damaged
	OldKey       bool       `json:"old_key,omitempty"`    // the office has had a new recovery key since
}
