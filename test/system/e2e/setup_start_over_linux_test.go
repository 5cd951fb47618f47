package e2e

import (
	"os"
	"path/filepath"
	"testing"

	"okienko/office"
	"okienko/office/signage"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

// The handbook's "Start over", where a service under another account holds the data. The power fails halfway.
func TestAnInstalledOfficeStartsOver(t *testing.T) {
	t.Parallel()
	o := emptyComputers(t)
	manager := o.installs("Sekretariat", "admin")
	home := manager.homeOf(serviceUser)
	example, err := os.ReadFile(officeFile(t))
	must(t, err)
	must(t, os.WriteFile(filepath.Join(home, "office.yaml"), example, 0o644))
	must(t, os.WriteFile(filepath.Join(home, "machine.yaml"), []byte("data: data\n"), 0o644))
	founding, err := manager.as(serviceUser, nil, manager.member(), "new", "-anyway", "-name", "Archiwum", "-recovery-file", "paper", "machine.yaml")
	must(t, err)
	<-founding.Ended()
	manager.startsService()
	manager.start()
	manager.putsOffFirstPIN()
	manager.startsOver("Archiwum")

	o.all[manager.name].CutPower()
	manager.seesGone(manager.ctx, label.Of("welcome.way_new"))
	manager.startsService()
	manager.start()
	manager.foundsAnOffice()
	manager.sees(label.Of("setup.preset.county"))
	if kept, _ := filepath.Glob(filepath.Join(home, "data-aside-*", "log.db")); len(kept) != 1 {
		t.Errorf("got the old logs %v, want one", kept)
	}
}

func (n *newcomer) startsOver(computer string) {
	n.t.Helper()
	n.sees(label.Of("computers.fact_seen"), "F6")
	n.opens(label.Of("startover.way"))
	n.sees(label.Start(4, "startover.lead"))
	n.types(computer)
	n.presses("Return")
	n.sees(label.Of("welcome.way_new"))
	n.sees(label.Start(3, "startover.done"))
}

// Nobody is at the manager's computer when the new display joins, and nothing is typed at the display.
func TestADisplayIsReplacedByAnAnswerFile(t *testing.T) {
	t.Parallel()
	o := newTroubled(t, "")
	w := o.witness(o.file)
	old := o.opens("hall", o.adds(o.file, "Biblioteka", "hall", "hall:\n  hall: upstairs\n  layout: mixed\n  diagonal_inch: 43\n", "-keeps-log=false"), 1100, 720)
	w.Until("the display is set up", func(s *office.State) bool {
		return len(s.Machines.Setups) == 1 && len(s.Signage.Screens) == 1 && s.Signage.Screens[0].Settings.Layout == signage.Beside
	})
	old.window.Kill()
	before := w.State().Signage.Screens[0]
	before.Settings.Brightness = 90
	w.Must(signage.SetScreen{Screen: before.ID, Settings: before.Settings})
	w.Must(signage.SaveItem{Ref: signage.Ref{Item: "concert"}, Phase: signage.Published, Edition: signage.Edition{
		Content: signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Koncert"}}, Audience: signage.Audience{Screens: []signage.ScreenID{before.ID}},
	}})

	manager := o.manages(o.file)
	manager.putsOffFirstPIN()
	manager.sees(label.Of("computers.fact_seen"), "F6")
	manager.selects("Biblioteka")
	manager.choosesForComputer("computers.do_replace")
	manager.sees(label.Of("computers.title_replace", "Name", "Biblioteka"))
	manager.pointsBelow("admin.do_save_answers")
	answers := filepath.Join(manager.home, "okienko-answers-hall-biblioteka.yaml")
	must(t, lab.Until(o.ctx, "the answer file", func() bool { text, _ := os.ReadFile(answers); return len(text) > 0 }))
	manager.window.Kill()

	file := o.emptyComputer("new", "hall: {}\n")
	_, err := o.lab.Start("service", nil, o.program, "service", "-answers", answers, file)
	must(t, err)
	o.opens("hall", file, 1100, 720).sees("Koncert")
	s := w.State()
	if all := s.Machines.Present(); len(all) != 2 || all[1].Name != "Biblioteka" || s.Signage.Screens[0].Settings.Brightness != 90 {
		t.Errorf("got the computers %+v and the screens %+v, want the old name and settings", all, s.Signage.Screens)
	}
}
