package e2e

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/test/lab"
	"okienko/test/loopback"
)

// TestAnOfficeIsRestoredByScreenAlone follows the handbook. A restore beside the running office only
// checks the backup. Then the manager's computer is lost, and the office is restored at another address.
// The old kiosk and display follow, and so does a desk that the backup does not know.
func TestAnOfficeIsRestoredByScreenAlone(t *testing.T) {
	t.Parallel()
	program := filepath.Join(programs(t), "okienko-member")
	l := newLab(t)
	defer l.Close()
	l.Hurry()
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	defer cancel()
	burns, stick := emptyComputer(t, l, "first"), t.TempDir()
	paper := foundsOffice(t, ctx, l, program, burns)
	voter, err := l.Start("voter", nil, program, "run", burns)
	must(t, err)
	current(t, ctx, program, burns)
	does(t, ctx, program, "open-day", burns)
	kiosk := invited(t, ctx, l, burns, "kiosk", kioskSettings, kioskWidth, kioskHeight)
	hall := invited(t, ctx, l, burns, "hall", "hall:\n  hall: main\n", hallWidth, hallHeight)
	must(t, lab.UntilSettled(ctx, program, burns, 3))
	backsUp(t, ctx, program, "-to", stick, burns)
	desk := invited(t, ctx, l, burns, "desk", "", deskWidth, deskHeight, "-keeps-log=false")

	manager := sitAt(t, ctx, l, "admin", "")
	manager.points(words("welcome.way_restore"))
	manager.sees("Plik kopii albo folder")
	backups, err := filepath.Glob(filepath.Join(stick, "*.backup"))
	if err != nil || len(backups) != 1 {
		t.Fatal(backups, err)
	}
	manager.types(backups[0])
	manager.presses("Return")
	manager.typesKey(paper)
	manager.sees("Ten urząd teraz działa")
	manager.sees("Kopia jest cała")
	manager.sees(words("restore.do_manage"))
	if out := does(t, ctx, program, "status", burns); !strings.Contains(out, "current: true") {
		t.Fatalf("after the check the office says %s", out)
	}

	voter.Kill()
	must(t, os.RemoveAll(filepath.Dir(burns)))
	for _, n := range []*newcomer{kiosk, hall, desk} {
		n.window.Stop()
	}
	manager.presses("Escape")
	manager.sees("Wpisz klucz odzyskiwania")
	manager.presses("Return")
	manager.sees("Te komputery nie odpowiadają")
	manager.points("Przywróć bez nich")
	manager.sees(words("restore.question"))
	manager.sees("Archiwum")
	if left, err := filepath.Glob(filepath.Join(filepath.Dir(manager.file), "data", "*")); err != nil || len(left) != 0 {
		t.Errorf("before the yes there is %v, %v", left, err)
	}
	manager.points(words("welcome.do_restore"))
	manager.sees("Włącz pozostałe komputery")
	manager.presses("Return")
	current(t, ctx, program, manager.file)

	for _, n := range []*newcomer{kiosk, hall, desk} {
		n.start()
	}
	must(t, lab.UntilSettled(ctx, program, manager.file, 3))
	manager.sees("ma aktualne dane", "F6")
	manager.sees("kopia zastąpiła nowsze dane")
	must(t, lab.Until(ctx, "the desk to be listed by its name", func() bool {
		return strings.Contains(does(t, ctx, program, "machines", manager.file), "Stary-desk")
	}))
	desk.takesDesk("Jan Maj", "Kancelaria")
	number := kiosk.takesTicket("Złożyć pismo")
	desk.sees("wzywa nast")
	desk.sees(come.shown, "F2")
	must(t, lab.Until(ctx, "the hall to show "+number, func() bool { return hall.readsNumber() == number }))
	desk.sees(words("desk.hand_serving"), "F4")
	desk.sees(words("desk.hand_empty"), "F8")
}

// TestAnAbandonedKioskJoinsAgain loses an office for good. Its kiosk offers to join again, gives its own
// screen back, and then joins a new office.
func TestAnAbandonedKioskJoinsAgain(t *testing.T) {
	t.Parallel()
	program := filepath.Join(programs(t), "okienko-member")
	l := newLab(t)
	defer l.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 6*time.Minute)
	defer cancel()
	found := func(name string) (string, *lab.Process) {
		file := emptyComputer(t, l, name)
		must(t, os.Remove(foundsOffice(t, ctx, l, program, file)))
		member, err := l.Start(name, nil, program, "run", file)
		must(t, err)
		current(t, ctx, program, file)
		does(t, ctx, program, "open-day", file)
		return file, member
	}
	lost, voter := found("first")
	kiosk := invited(t, ctx, l, lost, "kiosk", kioskSettings, kioskWidth, kioskHeight)
	kiosk.sees("Złożyć pismo")
	voter.Kill()
	data, then := filepath.Join(filepath.Dir(kiosk.file), "data"), time.Now().AddDate(0, -1, 0)
	kiosk.window.Stop()
	worked, err := json.Marshal(cluster.Spell{From: then.Add(-time.Hour), Until: then})
	must(t, err)
	must(t, os.WriteFile(filepath.Join(data, "worked.json"), worked, 0o600))
	kiosk.start()

	other, _ := found("second")
	kiosk.points("dodaj komputer od nowa")
	kiosk.sees("Ta strona jest dla")
	kiosk.presses("Escape")
	kiosk.sees(words("kiosk.question"))
	kiosk.sees("Wpisz kod z drugiego", "ctrl+g")
	_, err = l.Start("invite-anew", nil, program, "invite", "-name", "Nowy", "-role", "kiosk", other)
	must(t, err)
	kiosk.types(said(t, ctx, l.Log("invite-anew"), "(OKIENKO:[0-9A-Z-]+)"))
	kiosk.presses("Return")
	current(t, ctx, program, kiosk.file)
	kiosk.takesTicket("Złożyć pismo")
	if old, err := filepath.Glob(filepath.Join(data+"-aside-*", "log.db")); err != nil || len(old) != 1 {
		t.Errorf("the old data was not kept: %v, %v", old, err)
	}
}

// invited joins a computer to the office of another, and starts its window.
func invited(t *testing.T, ctx context.Context, l *lab.Lab, by, role, settings string, width, height int, flags ...string) *newcomer {
	t.Helper()
	program := filepath.Join(programs(t), "okienko-member")
	n := &newcomer{t: t, ctx: ctx, lab: l, name: role, file: emptyComputer(t, l, role)}
	must(t, os.WriteFile(n.file, []byte("listen: "+loopback.Address()+"\n"+settings), 0o600))
	args := append([]string{"invite", "-name", "Stary-" + role, "-role", role}, flags...)
	_, err := l.Start("invite-"+role, nil, program, append(args, by)...)
	must(t, err)
	does(t, ctx, program, "join", "-invitation", said(t, ctx, l.Log("invite-"+role), "(OKIENKO:[0-9A-Z-]+)"), n.file)
	n.Display, err = l.Display(role, width, height)
	must(t, err)
	n.start()
	return n
}
