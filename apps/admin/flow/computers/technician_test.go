package computers

import (
	"testing"
	"time"

	"okienko/apps/admin/flow/backups"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/machines"
)

func officeAt(t *testing.T, level int, others ...machines.Machine) *manager {
	w, n := open(t), news(machines.State{Level: level, Machines: append(others, keeper("a", "Office"))})
	n.State.Queue.Day.Open = true
	w.tell(n)
	return w
}

func TestOnlyARealAddressIsSavedForTheTechnician(t *testing.T) {
	w := officeAt(t, office.Level)
	w.tell(section.Open{Item: string(mailingOutages)})
	for _, typed := range []string{"jan", " it@town.example "} {
		w.write(technicianID, typed)
		w.press(nextID)
	}
	if len(w.sent) != 1 || w.last().(feed.Send).Command != (machines.SetTechnician{Mail: "it@town.example"}) {
		t.Errorf("got the intents %+v, want one SetTechnician", w.sent)
	}
}

func TestOnlyAnOfficeOfOneComputerStartsOver(t *testing.T) {
	byHand := officeAt(t, office.Level)
	byHand.m.cfg.NamedInFile = true
	for _, w := range []*manager{byHand, officeAt(t, office.Level, entrance), officeAt(t, feature.StartingOver-1)} {
		w.tell(section.Open{Item: string(startingOver)})
		w.on(overview)
	}
	w := officeAt(t, office.Level)
	w.tell(section.Open{Item: string(startingOver)})
	w.press(nextID)
	if len(w.sent) > 0 {
		t.Fatalf("got the intents %+v, want none before the name is typed", w.sent)
	}
	w.write(nameID, "Office")
	w.press(nextID)
	w.press(nextID)
	if len(w.sent) != 1 || w.last() != backUp {
		t.Fatalf("got the intents %+v, want one backup first", w.sent)
	}
	w.tell(backups.Made{Make: backUp})
	if w.last().(feed.Send).Command != (machines.StartOver{Machine: "a"}) {
		t.Errorf("got the intents %+v, want StartOver", w.sent)
	}
}

var backUp = backups.Make{Machine: "a"}

func awaitingLastBackup(t *testing.T) *manager {
	w := officeAt(t, office.Level)
	w.tell(section.Open{Item: string(startingOver)})
	w.write(nameID, "Office")
	w.press(nextID)
	return w
}

func TestStartingOverAsksAgainIfTheLastBackupFails(t *testing.T) {
	for reason, made := range map[string]backups.Made{
		"the disk is full": {Make: backUp, Problem: "the disk is full"},
		"recovery key":     {Make: backUp, Reason: "refusal.backup_needs_key"},
	} {
		w := awaitingLastBackup(t)
		w.tell(made)
		w.says("The last backup failed", reason)
		w.press(nextID)
		if len(w.sent) != 1 {
			t.Fatalf("got the intents %+v, want nothing more before the name is typed again", w.sent)
		}
		w.write(nameID, "Office")
		w.press(nextID)
		if len(w.sent) != 2 || w.last() != backUp {
			t.Fatalf("got the intents %+v, want another try, since the cause may be gone", w.sent)
		}
		w.tell(made)
		if w.last().(feed.Send).Command != (machines.StartOver{Machine: "a"}) {
			t.Errorf("got the intents %+v, want StartOver", w.sent)
		}
	}
}

func TestLeavingThePageDuringTheLastBackupKeepsTheOffice(t *testing.T) {
	for _, returns := range []bool{false, true} {
		w := awaitingLastBackup(t)
		w.press(backID)
		if returns {
			w.tell(section.Open{Item: string(startingOver)})
		}
		w.tell(backups.Made{Make: backUp})
		if len(w.sent) != 1 {
			t.Errorf("got the intents %+v, want only the backup", w.sent)
		}
	}
}

func TestStartingOverSaysWhatIsLost(t *testing.T) {
	for _, c := range []struct {
		phase booking.Phase
		in    time.Duration
		warns bool
	}{{booking.Booked, time.Hour, true}, {booking.Booked, -time.Hour, false}, {booking.Cancelled, time.Hour, false}} {
		w, n := open(t), news(machines.State{Level: office.Level, Machines: []machines.Machine{keeper("a", "Office")}})
		n.State.Bookings.Bookings = []booking.Booking{{Phase: c.phase, At: noon.Add(c.in)}} // made at a desk, with no contact
		w.tell(n, Health{Known: true}, section.Open{Item: string(startingOver)})
		w.says("Backup: none yet", "passwords")
		if _, warns := w.page().Block("booked"); warns != c.warns {
			t.Errorf("%+v: warned of appointments: %t, want the opposite", c, warns)
		}
	}
}

func TestBackupsOnADiskThatIsAwayAreNotDenied(t *testing.T) {
	w := officeAt(t, office.Level)
	w.tell(Health{Known: true, BackupFails: true}, section.Open{Item: string(startingOver)})
	w.says("Backup: not known")
	w.tell(Health{Known: true, BackupFails: true, LastBackup: noon})
	w.says("Last backup:")
}

func TestAnUpgradedOfficeReplacesByAFile(t *testing.T) {
	for level, want := range map[int]int{feature.ReplacingByAnswerFile - 1: 0, feature.ReplacingByAnswerFile: 2} {
		w := officeAt(t, level, entrance)
		w.m.beginReplacing(entrance)
		w.press(saveAnswersID)
		w.tell(FileSaved{Failure: NoAnswer()})
		w.press(saveAnswersID)
		if len(w.sent) != want || want > 0 && w.last().(SaveAnswerFile).Replaces != entrance.ID {
			t.Errorf("level %d: got the intents %+v, want %d for the kiosk", level, w.sent, want)
		}
	}
}

func TestAnAnswerFileNamesTheComputerThatItReplaces(t *testing.T) {
	for replaces, want := range map[machines.ID]string{"": "okienko-answers-hall.yaml", "h": "okienko-answers-hall-filia-lazy.yaml"} {
		if got := (SaveAnswerFile{Invite: Invite{Name: "Filia / Łazy", Role: machines.Hall, Replaces: replaces}, IsForOne: replaces != ""}).FileName(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestADeadDisplayThatJoinedAsADeskIsAnAlarm(t *testing.T) {
	for besides, want := range map[string]bool{"member": true, "desk-1": false} {
		one := entrance
		one.Role, one.Processes = machines.Desk, []machines.Process{{Place: "hall-1"}, {Place: besides}}
		w := officeAt(t, office.Level, one)
		w.tell(running(remote.Status{Program: "hall"}), feed.Tick{Now: noon.Add(time.Minute)}, Programs{Running: []remote.Status{{Machine: "a", Program: "admin"}}})
		if said := w.told("fault/k"); (said != "") != want {
			t.Errorf("beside %s: got %q, want an alarm: %t", besides, said, want)
		}
	}
}
