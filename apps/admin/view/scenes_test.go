package view_test

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/backups"
	"okienko/apps/admin/flow/computers"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/internal/sys/version"
	"okienko/internal/ui/keycopy"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

var warsaw = time.FixedZone("CET", 3600)

var build = version.Build{Number: "0.3.540", Commit: "9beb424", Date: time.Date(2026, 11, 20, 0, 0, 0, 0, time.UTC)}

// morning is Monday, 23 November 2026, 10:42.
var morning = queue.At(time.Date(2026, 11, 23, 10, 42, 0, 0, warsaw))

// machine returns a registered computer. If keeps is true, it stores the office's data and stays
// on.
func machine(id machines.ID, name string, role machines.Role, keeps bool) machines.Machine {
	return machines.Machine{
		ID: id, Name: name, Role: role, Keeps: keeps, StaysOn: keeps, Version: "0.3.0", Joined: morning,
		Addresses: []string{"192.168.10." + fmt.Sprint(20+len(name)) + ":7411"}, Expires: morning.Add(300 * 24 * time.Hour),
	}
}

// town is an office with five computers, three of which keep its data.
func town() *office.State {
	s := office.New()
	s.Queue.Plan = plan.Plan{Revision: 1, Name: plan.Names{PL: "Urząd Gminy Lesznowola", EN: "Lesznowola Commune Office", UK: "Управління ґміни Лешноволя"}}
	s.Machines = machines.State{
		Office: "0123456789abcdef0123456789abcdef", Level: office.Level,
		Machines: []machines.Machine{
			machine("m-1", "Sekretariat", machines.Admin, true),
			machine("m-2", "Biletomat przy wejściu", machines.Kiosk, true),
			machine("m-3", "Ekran na parterze", machines.Hall, true),
			machine("m-4", "Pokój 12, Anna Kowalska", machines.Desk, false),
			machine("m-5", "Pokój 14", machines.Desk, false),
		},
	}
	s.Machines.Machines[2].Place = machines.StaffRoom
	return s
}

// health returns the status of three reachable voters, of which m-1 leads.
func health() computers.Health {
	h := computers.Health{Known: true, TolerableFailures: 1, LastBackup: morning.Add(-9 * time.Hour)}
	for i, id := range []machines.ID{"m-1", "m-2", "m-3"} {
		h.Machines = append(h.Machines, computers.MachineStatus{
			ID: id, Reachable: true, IsVoter: true, IsLeader: i == 0, DiskFree: uint64(112+31*i) * 1_000_000_000, Version: "0.3.0",
		})
	}
	return h
}

// window returns a window that has received the office's state.
func window(s *office.State, h computers.Health, msgs ...flow.Msg) flow.Model {
	m := flow.New(flow.Config{Languages: []string{"pl", "en", "uk"}, Zone: warsaw, Self: "m-1", CanRescue: true, Build: build, HasHandbook: true})
	for _, msg := range append([]flow.Msg{
		feed.Tick{Now: morning}, feed.Update{State: s, Now: morning}, feed.Contact{Current: true}, h, press("tab_machines"),
	}, msgs...) {
		m, _ = flow.Update(m, msg)
	}
	return m
}

// These functions abbreviate the messages that scenes send. press presses a button, write types
// into a field, choose selects an option, and pick selects a computer.
func press(id string) flow.Msg                   { return page.Pressed{ID: id} }
func write(id, text string) flow.Msg             { return page.Typed{ID: id, Text: text} }
func choose(id string, n int) flow.Msg           { return page.Chose{ID: id, Option: n} }
func pick(id machines.ID) flow.Msg               { return page.Picked{ID: "machines", Row: string(id)} }
func contact(c feed.Contact) flow.Msg            { return c }
func trouble(t feed.Trouble) flow.Msg            { return feed.Contact{Current: true, Trouble: t} }
func invited(m computers.Invited) flow.Msg       { return m }
func arrived(a computers.JoinRequested) flow.Msg { return a }
func surveyed(s computers.Surveyed) flow.Msg     { return s }

var code = computers.Invited{
	Invitation: "00112233445566778899aabbccddeeff", Code: "7KF-2MQ-X4D", Expires: morning.Add(9*time.Minute + 20*time.Second),
	Text: "OKIENKO:04AB…", Address: "192.168.10.31:7411", QR: "OKIENKO:0G5T1S3B0C6DJ4H5M7R2Q9WX8ZK0V4E6F1N3P5A7B9C2D4E6F8G0H1J3K5M7N9P1Q3R5S7T9V2W4X6Y8Z0A2B4C6D8E1F3G5H7J9K2M4N6P8Q1R3S5T7V9W2X4Y6Z8",
}

// atJoinCode returns a window that has reached the join code.
func atJoinCode(more ...flow.Msg) flow.Model {
	return window(town(), health(), append([]flow.Msg{
		press("add"), write("name", "Biletomat na piętrze"), choose("role", 0), press("next"), invited(code),
	}, more...)...)
}

// lostQuorum is the survey of an office that has lost its quorum.
var lostQuorum = computers.Surveyed{
	Best: "m-1", Expected: 3,
	Machines: []computers.Survivor{
		{ID: "m-1", Name: "Sekretariat", Responds: true, IsSelf: true, Newest: morning.Add(-40 * time.Minute)},
		{ID: "m-2", Name: "Biletomat przy wejściu"},
		{ID: "m-3", Name: "Ekran na parterze"},
	},
}

// intactOffice returns the survey of an office that needs no recovery after all.
func intactOffice() computers.Surveyed {
	s := lostQuorum
	s.HasLeader = true
	s.Machines = []computers.Survivor{lostQuorum.Machines[0], {ID: "m-2", Name: "Biletomat przy wejściu", Responds: true, Newest: morning.Add(-40 * time.Minute)}, lostQuorum.Machines[2]}
	return s
}

// rescue returns the page for lost computers once its survey has found the quorum lost.
func rescue(more ...flow.Msg) flow.Model {
	return window(town(), health(), append([]flow.Msg{press("lost"), press("next"), surveyed(lostQuorum)}, more...)...)
}

// lostData is the survey of an office whose only voter has lost its data.
var lostData = computers.Surveyed{
	Best: "m-2", Expected: 3,
	Machines: []computers.Survivor{
		{ID: "m-1", Name: "Sekretariat", Responds: true, IsSelf: true, Empty: true},
		{ID: "m-2", Name: "Biletomat przy wejściu", Responds: true, Newest: morning.Add(-40 * time.Minute)},
		{ID: "m-3", Name: "Ekran na parterze", Responds: true, Newest: morning.Add(-40 * time.Minute)},
	},
}

// damaged is the window on that voter.
func damaged(more ...flow.Msg) flow.Model {
	return window(town(), computers.Health{}, append([]flow.Msg{contact(feed.Contact{Trouble: feed.BeingRepaired}), feed.Tick{Now: morning.Add(20 * time.Second)}}, more...)...)
}

// singleMachine is an office on one computer.
func singleMachine() flow.Model {
	s := town()
	s.Machines.Machines = s.Machines.Machines[:1]
	h := health()
	h.TolerableFailures, h.Machines, h.LastBackup = 0, h.Machines[:1], 0
	return window(s, h)
}

// keyed returns an office whose recovery key has not been verified.
func keyed(msgs ...flow.Msg) flow.Model {
	s := town()
	s.Machines.Recovery = "age1town"
	return window(s, health(), msgs...)
}

// keyless is an office that was set up from files and has no recovery key.
func keyless(sealed string, msgs ...flow.Msg) flow.Model {
	s, h := town(), health()
	s.Machines.Authorities, h.LastBackup = []machines.Authority{{Sealed: []byte(sealed)}}, 0
	return window(s, h, msgs...)
}

var newKey flow.Msg = computers.KeyResult{
	Printed: "AGE-SECRET-KEY-1 7K2F MQ4D 9XWB 3TRA P5NC 8GZH 1VEJ 6YSM 0Q4R 7T2W 9B5K 3DXF 8N1A 2C4E 5F", Recipient: "age1new",
}

// replaced is an office that has taken a new recovery key.
func replaced() flow.Model {
	m := keyed(press("new_key"), press("next"), newKey, press("next"))
	for _, b := range m.Page().Left {
		if b.Kind == page.Field {
			line, _ := strconv.Atoi(b.Text.With["Line"])
			place, _ := strconv.Atoi(b.Text.With["Place"])
			_, lines := keycopy.Lines(newKey.(computers.KeyResult).Printed)
			m, _ = flow.Update(m, write(b.ID, strings.Fields(lines[line-1])[place-1]))
		}
	}
	m, sent := flow.Update(m, press("next"))
	m, _ = flow.Update(m, feed.Answered{Tag: sent[0].(feed.Send).Tag})
	return m
}

// switchingOff returns the page for switching off the computer while two people are in the hall.
func switchingOff() flow.Model {
	s := town()
	s.Machines.Machines = s.Machines.Machines[:1]
	s.Queue.Tickets = []queue.Ticket{{ID: "1", Phase: queue.Waiting}, {ID: "2", Phase: queue.Waiting}}
	s.Queue.Index()
	h := health()
	h.TolerableFailures, h.Machines = 0, h.Machines[:1]
	return window(s, h, press("switch_off"))
}

// troubled is an office with something wrong on every computer.
func troubled() flow.Model {
	s, h := town(), health()
	h.Machines[0].DiskWarning, h.Machines[0].DiskFree = true, 780_000_000
	h.Machines[1].ClockOffset = 95 * time.Second
	h.Machines[2].Reachable = false
	h.TolerableFailures = 0
	return window(s, h, contact(feed.Contact{Since: morning.Add(-3 * time.Minute)}))
}

// repairing is an office in which one computer is reloading its data and another is outdated.
func repairing() flow.Model {
	s, h := town(), health()
	h.Machines[1].Repairing, h.Machines[2].NeedsUpdate = true, true
	h.TolerableFailures = 0
	return window(s, h, trouble(feed.NoTrouble), pick("m-2"))
}

// copied has a kiosk whose disk was copied.
func copied() flow.Model {
	s := town()
	s.Machines.Machines[1].Copied = morning.Add(-time.Minute)
	return window(s, health(), pick("m-2"))
}

const key = "OKIENKO-KLUCZ 7K2F MQ4D 9XWB 3TRA P5NC 8GZH 1VEJ 6YSM 0Q4R 7T2W 9B5K 3DXF 8N1A"

// scenes returns the states of the manager's window for the golden tests.
func scenes() map[string]flow.Model {
	return map[string]flow.Model{
		"machines":       window(town(), health(), computers.Programs{Running: []remote.Status{{Machine: "m-4", Program: "desk"}}, Gone: map[machines.ID]time.Duration{"m-5": time.Hour}}),
		"guest":          window(town(), health(), pick("m-4")),
		"weak":           singleMachine(),
		"off":            off(),
		"no-paper":       keyed(),
		"key-check":      keyed(press("check_key"), write("recovery_key", "AGE-SECRET-KEY-1"+strings.Repeat(" 7K2F MQ4D", 7)+" 7K"), press("next"), computers.KeyResult{Recipient: "age1other"}),
		"key-none":       keyless("key"),
		"key-no-file":    keyless("", press("new_key")),
		"key-first":      keyless("key", press("new_key")),
		"key-new":        keyed(press("new_key")),
		"key-shown":      keyed(press("new_key"), press("next"), newKey),
		"key-prove":      keyed(press("new_key"), press("next"), newKey, press("next")),
		"key-kept":       replaced(),
		"switch-off":     switchingOff(),
		"ailing":         troubled(),
		"mending":        repairing(),
		"copied":         copied(),
		"connecting":     noPeers(),
		"rename":         window(town(), health(), pick("m-2"), write("name:m-2", "Pokój 14")),
		"remove":         window(town(), health(), pick("m-2"), press("remove"), write("name", "Biletomat"), press("next")),
		"add":            window(town(), health(), press("add"), write("name", "Biletomat na piętrze"), choose("role", 0)),
		"code":           atJoinCode(),
		"compare":        atJoinCode(arrived(computers.JoinRequested{Machine: "m-6", Digits: "482913", Address: "192.168.10.31"})),
		"welcomed":       welcomed(),
		"add-desk":       after(soleHolder(), press("add"), choose("role", 1)),
		"finish":         after(welcomed(), localBackups, backups.FolderFound{Folder: "/mnt/kopie"}, press("next")),
		"lost":           window(town(), health(), press("lost")),
		"damaged":        damaged(),
		"damaged-lost":   damaged(press("lost")),
		"no-leader":      window(town(), computers.Health{}, contact(feed.Contact{}), press("lost"), press("next"), surveyed(lostData)),
		"damaged-survey": damaged(press("lost"), press("next"), surveyed(lostData)),
		"survey":         rescue(),
		"spared":         rescue(surveyed(intactOffice())),
		"unrescued":      rescue(press("next"), write("recovery_key", key), press("next"), write("name", "urząd gminy lesznowola"), press("next"), computers.Rescued{Reason: "rescue.why_key"}),
		"key":            rescue(press("next"), write("recovery_key", "OKIENKO-KLUCZ 7K2F"), press("next")),
		"agree":          rescue(press("next"), write("recovery_key", key), press("next")),
		"rescuing":       rescue(press("next"), write("recovery_key", key), press("next"), write("name", "urząd gminy lesznowola"), press("next")),
		"rescued":        rescue(press("next"), write("recovery_key", key), press("next"), write("name", "urząd gminy lesznowola"), press("next"), computers.Rescued{}),
	}
}

// off has three computers, one of which does not answer.
func off() flow.Model {
	h := health()
	h.TolerableFailures, h.Machines[1] = 0, computers.MachineStatus{ID: "m-2"}
	return window(town(), h, pick("m-2"))
}

// noPeers is a window that has found no other computer.
func noPeers() flow.Model {
	m := flow.New(flow.Config{Languages: []string{"pl", "en", "uk"}, Zone: warsaw, CanRescue: true})
	m, _ = flow.Update(m, feed.Tick{Now: morning})
	m, _ = flow.Update(m, feed.Contact{})
	m, _ = flow.Update(m, feed.Tick{Now: morning.Add(7 * time.Second)})
	return m
}

// welcomed is a window that has just admitted a machine.
func welcomed() flow.Model {
	s := town()
	s.Machines.Machines = append(s.Machines.Machines, machine("m-6", "Biletomat na piętrze", machines.Kiosk, true))
	s.Machines.Invitations = []machines.Invitation{{ID: code.Invitation, Machine: "m-6"}}
	m := atJoinCode(arrived(computers.JoinRequested{Machine: "m-6", Digits: "482913", Address: "192.168.10.31"}), press("next"))
	m, _ = flow.Update(m, feed.Update{State: s, Now: morning})
	return m
}

var localBackups = backups.Status{"m-1": {Reachable: true, Folder: "/var/lib/okienko/data/backups", IsLocal: true}}

// soleHolder is a window whose computer is the only one so far.
func soleHolder() flow.Model {
	s := town()
	s.Machines.Machines = s.Machines.Machines[:1]
	return window(s, health())
}
