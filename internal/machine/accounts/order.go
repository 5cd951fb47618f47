package accounts

import (
	"strings"

	"okienko/internal/machine/config"
)

// The actions that a window can order. The first four are subcommands of the member program.
const (
	Join    = "join"
	Found   = "new"
	Admit   = "admit"
	Restore = "restore"

	Resume = "resume" // return the name of an unfinished office, and a new recovery key for it
	Finish = "finish" // finish that office: its recovery key has been written down
	Rejoin = "rejoin" // join under new keys, and only then leave the office that does not answer
	Renew  = "renew"  // fetch new credentials for a machine that is not a member
	Move   = "move"   // take over the account's machine
	Settle = "settle" // reply once no Move whose sender has gone can still succeed

	Erase = "erase" // erase the data of a machine that its office has removed

	ListBackups = "list-backups" // return the paths of the machine's own backups
	ReadBackup  = "read-backup"  // send one of those backups

	StopCopy = "stop-copy" // stop the member of a restored copy that stands apart
	Start    = "start"     // run it again, because a window has opened
)

// Order asks the service to change its machine. For safety, it cannot name any file of the service
// except a listed backup.
type Order struct {
	Action     string   `json:"do"`
	Code       string   `json:"code,omitempty"`      // a short code, or an invitation
	At         []string `json:"at,omitempty"`        // addresses of the office's members
	Name       string   `json:"name,omitempty"`      // of the machine
	Office     string   `json:"office,omitempty"`    // the name of a new office
	Key        string   `json:"key,omitempty"`       // the recovery key
	Backup     string   `json:"backup,omitempty"`    // a path from ListBackups, instead of a file that is sent
	Quarantine bool     `json:"set_aside,omitempty"` // move another office's data out of the way
	Empty      bool     `json:"empty,omitempty"`     // found without an office file
	Force      bool     `json:"anyway,omitempty"`    // restore or rescue in spite of the remains; rejoin any office

	Settings Settings `json:"settings,omitzero"`
}

// Settings holds the settings in an account's machine file that concern the member.
type Settings struct {
	Listen       string `json:"listen,omitempty"`
	Backup       string `json:"backup,omitempty"`
	Metrics      string `json:"metrics,omitempty"`
	LocalSources bool   `json:"local_sources,omitempty"`
}

// SettingsOf returns the member's settings from m. It omits the default listening address.
func SettingsOf(m config.Machine) Settings {
	s := Settings{Backup: m.Backup, Metrics: m.Metrics, LocalSources: m.LocalSources}
	if m.Listen != config.DefaultListen {
		s.Listen = m.Listen
	}
	return s
}

// BackupFile is the name of the backup among the files of a Restore.
const BackupFile = "backup"

// IsInvitation reports whether Code is a full invitation rather than a short code.
func (o Order) IsInvitation() bool { return strings.Contains(o.Code, ":") }

// Args returns the subcommand that carries out the order, without the machine file, or nil if there is none.
// Key goes to its standard input, because other programs can see arguments.
func (o Order) Args(backup string) []string {
	args := []string{o.Action}
	addIf := func(name string, isSet bool) {
		if isSet {
			args = append(args, name)
		}
	}

	at := strings.Join(o.At, ",")
	switch o.Action {
	case Join:
		addIf("-invitation="+o.Code, o.IsInvitation())
		addIf("-code="+o.Code, !o.IsInvitation())
		addIf("-at="+at, at != "")
	case Found:
		args = append(args, "-anyway", "-name", o.Name, "-unproven", o.Office)
		addIf("-empty", o.Empty)
	case Admit:
		args = append(args, "-key", "-", "-name", o.Name, "-at", at)
		addIf("-rescue", o.Force)
	case Restore:
		args = append(args, "-from", backup, "-key", "-", "-name", o.Name)
		addIf("-anyway", o.Force)
		addIf("-stage", o.Quarantine)
		return args
	default:
		return nil
	}

	addIf("-set-aside", o.Quarantine)
	return args
}
