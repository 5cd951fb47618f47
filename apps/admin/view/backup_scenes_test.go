package view_test

import (
	"strconv"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/backups"
)

// backupScenes returns the pages about backups that work, that fail, and that are tried out.
func backupScenes() map[string]flow.Model {
	night := today(-3, 14)
	listed := backups.Listed{List: backups.List{Machine: "m-1", At: morning}}
	for day := range 23 {
		made := night.Add(time.Duration(-24*day) * time.Hour)
		listed.Files = append(listed.Files, backups.File{Name: strconv.Itoa(day), Made: made, Size: int64(41_300_000 - 130_000*day), Update: day == 4})
	}

	local := backups.MemberStatus{Reachable: true, Folder: "/var/lib/okienko/data/backups", IsLocal: true, Newest: night}
	well := backups.Status{"m-1": {Reachable: true, Folder: "/mnt/kopie/okienko", Newest: night}, "m-2": local, "m-3": local}
	full := backups.Status{"m-1": local, "m-2": {Reachable: true, IsLocal: true, LastFailed: true, NoSpace: true}}

	shown := func(s backups.Status, msgs ...flow.Msg) flow.Model {
		o := town()
		o.Machines.Recovery, o.Machines.Confirmed = "age1", 1
		return window(o, health(), append([]flow.Msg{s, press("tab_backups"), listed}, msgs...)...)
	}

	holds := backups.Contents{Office: example().Name, Services: 26, People: 14, Tickets: 187, Appointments: 42, Items: 31, Days: 231, Media: 18}
	silent := backups.Listed{List: backups.List{Machine: "m-2", At: morning}, Reason: backups.ReasonKey("not_running")}

	return map[string]flow.Model{
		"backups":         shown(well),
		"backups-failing": shown(full, pickIn("backup_makers", "m-2"), silent),
		"backups-trial":   shown(well, press("try"), backups.Tried{Try: backups.Try{Machine: "m-1", File: listed.Files[0]}, Contents: holds}),
	}
}
