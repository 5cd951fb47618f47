package cluster

import "okienko/office/queue"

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
}

// BackupFailed is the reason why a machine's last backup attempt failed.
type BackupFailed string

// Why a backup fails.
const (
	BackupBroke   BackupFailed = "failed"   // writing or the test restore failed
	BackupNoSpace BackupFailed = "no_space" // not enough disk space
)
