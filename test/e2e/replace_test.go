package e2e

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/internal/printer/fakeprinter"
	"okienko/office"
	"okienko/office/queue"
	"okienko/test/lab"
)

// TestADeadKioskIsReplaced follows the handbook's "Replace a computer". Afterwards the manager removes both
// other members, which are healthy, without waiting in between.
func TestADeadKioskIsReplaced(t *testing.T) {
	t.Parallel()
	program, l := filepath.Join(programs(t), "okienko-member"), newLab(t)
	defer l.Close()
	l.Hurry()
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	paper, err := fakeprinter.Start(l.Dir)
	must(t, err)
	defer paper.Close()
	run := func(name, file string) *lab.Process {
		p, err := l.Start(name, nil, program, "run", file)
		must(t, err)
		return p
	}
	window := func(name, file string) *newcomer {
		n := &newcomer{t: t, ctx: ctx, lab: l, name: name, file: file}
		n.Display, err = l.Display(name, 1100, 720)
		must(t, err)
		n.start()
		return n
	}
	first, door, store := emptyComputer(t, l, "first"), emptyComputer(t, l, "door"), emptyComputer(t, l, "store")
	foundsOffice(t, ctx, l, program, first)
	run("first", first)
	for _, c := range [][3]string{{"Parter", "kiosk", door}, {"Magazyn", "desk", store}} {
		_, err := l.Start("invite-"+c[1], nil, program, "invite", "-name", c[0], "-role", c[1], first)
		must(t, err)
		does(t, ctx, program, "join", "-invitation", said(t, ctx, l.Log("invite-"+c[1]), "(OKIENKO:[0-9A-Z-]+)"), c[2])
	}
	settings, err := os.ReadFile(door)
	must(t, err)
	must(t, os.WriteFile(door, append(settings, "kiosk:\n  printer: "+paper.Config()+"\n"...), 0o600))
	run("store", store)
	member := run("door", door)
	identity, papers, err := cluster.LoadJoined(joining.FolderIn(filepath.Join(filepath.Dir(first), "data")))
	must(t, err)
	w := clustertest.Watch(t, cluster.ClientConfig{Identity: identity, Members: cluster.MembersOf(papers)})
	current(t, ctx, program, door)
	old, manager := window("kiosk", door), window("admin", first)
	old.sees(ownKiosk)
	w.Until("the office knows the printer", func(s *office.State) bool { return len(s.Machines.Setups) == 1 })
	must(t, lab.UntilSettled(ctx, program, first, 3))
	old.window.Kill()
	member.Kill()

	kiosk := sitAt(t, ctx, l, "kiosk", "kiosk: {}\n")
	manager.sees("Nie odpowiada", "F6")
	manager.sees(words("admin.do_add"))
	manager.presses("Down", "Return", "Tab", "Tab", "Tab", "Tab", "Return") // the warning has the words of the row and the button too
	manager.sees("Wymiana: Parter")
	manager.presses("Return")
	manager.sees("wpisz ten kod")
	code := manager.copies(9, codeAlphabet, isCode)
	kiosk.sees("Dodaj ten komputer")
	kiosk.presses("Return")
	kiosk.typesCode(code, papers.Members[0].Address)
	manager.compares(kiosk)
	kiosk.sees("Nazywa się: Parter")
	kiosk.presses("Return")
	kiosk.sees("rolkę papieru")
	kiosk.presses("Tab", "Return")
	_, err = paper.Wait(ctx, 1)
	must(t, err)
	kiosk.sees("Bilet wyszed")
	kiosk.presses("Return")
	for _, asks := range []string{"Wybierz PIN", "Powtórz"} {
		kiosk.sees(asks)
		kiosk.types("481527")
		kiosk.presses("Return")
	}
	kiosk.sees(ownKiosk)
	w.Until("the old one is removed", func(s *office.State) bool { return len(s.Machines.Present()) == 3 })
	must(t, lab.UntilSettled(ctx, program, first, 3))
	manager.presses("Return")

	manager.removes("Magazyn", "Up")
	manager.removes("Parter", "Down")
	w.Until("one is left", func(s *office.State) bool { return len(s.Machines.Present()) == 1 })
	must(t, lab.UntilSettled(ctx, program, first, 1))
	observer := lab.Observe(identity, cluster.MembersOf(papers))
	defer observer.Close()
	must(t, (&lab.Office{Observer: observer}).OpenDay(ctx))
	desk, issue := w.State().Queue.Plan.Desks[0], clustertest.Issue()
	issue.Service = desk.Services[0]
	for _, c := range []office.Command{queue.TakeDesk{Desk: desk.ID, Clerk: "Anna"}, issue, queue.CallNext{Desk: desk.ID}, queue.StartServing{Desk: desk.ID}} {
		w.Must(c)
	}
}

// removes removes the computer that is one arrow key from the selected one in the manager's list.
func (n *newcomer) removes(name, arrow string) {
	n.t.Helper()
	n.sees(words("admin.do_add"))
	n.presses(arrow, "Return", "Tab", "Tab", "Tab", "Tab", "Tab", "Return")
	n.sees("Usunięcie: " + name)
	n.types(name)
	n.presses("Return")
}
