package flow

import (
	"testing"

	"okienko/internal/ui/page"
)

// waitingKiosk has proved its code, and been told its printer.
func waitingKiosk(t *testing.T) *person {
	p := begin(t, Config{Role: "kiosk", NeedsPrinter: true})
	p.showsDigits()
	p.press(nextID)
	p.pick("tcp:printer")
	p.press(nextID)
	p.on("staff-pin")
	p.sent = nil
	return p
}

func (p *person) showsDigits() {
	p.pick(joinRow)
	p.write(codeID, "7kf2mqx4d")
	p.press(nextID)
	p.tell(Compare{Digits: "482913"})
	p.sent = nil
}

func (p *person) choosesPIN() {
	for range 2 {
		p.write("pin", "481527")
		p.press(nextID)
	}
}

func TestAKioskStartsWithWhatItWasToldWhileItWaited(t *testing.T) {
	for _, admittedFirst := range []bool{false, true} {
		p := waitingKiosk(t)
		if admittedFirst {
			p.tell(Joined{Role: "kiosk"}, MembershipChecked{Belongs: true})
		}
		if p.choosesPIN(); !admittedFirst {
			p.press(nextID) // a passer-by
			p.on(comparing)
			p.tell(Joined{Role: "kiosk"})
		}
		if s := p.asked().(Start); !s.Alone || s.PIN != "481527" || s.Device.Printer != "tcp:printer" {
			t.Errorf("admitted first: %t; it starts with %+v", admittedFirst, s)
		}
	}
}

func TestARefusedKioskForgetsItsAnswers(t *testing.T) {
	p := waitingKiosk(t)
	p.choosesPIN()
	p.tell(Failed{Why: "joining.said_no"})
	p.press(nextID)
	p.showsDigits()
	p.tell(Joined{Role: "kiosk"})
	if s := p.asked(); s != (Start{Alone: true}) {
		t.Errorf("it starts with %+v", s)
	}
}

func TestAbandonedQuestionsAreNotLeftToResidents(t *testing.T) {
	p := waitingKiosk(t)
	for range idleChecks {
		p.tell(MembershipChecked{})
	}
	p.press(nextID)
	p.on(comparing)
}

func TestABackupIsChosenInADialog(t *testing.T) {
	p := begin(t, Config{Role: "admin"})
	p.pick(oldRow)
	p.sent = nil
	p.press(browseID)
	p.tell(page.FileChosen{ID: p.asked().(page.ChooseFile).ID, Path: "/stick/a.backup"})
	p.tell(BackupsFound{In: p.asked().(FindBackups).In, File: true, Files: []Backup{{Path: "/stick/a.backup"}}})
	p.on(unlocking)
}
