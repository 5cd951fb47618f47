package cluster

import "okienko/office/queue"

// Replaced describes data that a member had beyond the backup from which its office was restored.
type Replaced struct {
	Backup queue.Moment `json:"backup"` // when the backup was made
	Until  queue.Moment `json:"until"`  // of the member's last command
	At     queue.Moment `json:"at"`     // when the data was set aside
	Folder string       `json:"folder"` // which holds it, within the data folder
}
