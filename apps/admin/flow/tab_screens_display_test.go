package flow

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/signage"
)

// settingUpGate opens the settings of a running display that shows content, and has a layout of its own.
func settingUpGate(t *testing.T, layout, hall string) *guarded {
	t.Helper()
	g := managingScreens(t)
	p := &g.s.Queue.Plan
	p.Halls = append(p.Halls, plan.Hall{ID: "annex", Site: p.Sites[0].ID, Name: plan.Names{PL: "Aneks"}})
	p.People[0].Grants = []plan.Grant{{Role: plan.Clerk}}
	g.s.Machines.Level, g.s.Machines.Setups = office.Level, []machines.Setup{{Machine: "gate", Hall: hall, Layout: layout, Diagonal: 430}}
	g.tell(feed.Update{State: g.s, Now: g.now}, computers.Programs{Running: []remote.Status{{Machine: "gate", Program: "hall", Member: "a"}}})
	g.picks("screens", "gate")
	g.press("screen_settings")
	return g
}

func TestADisplayIsOrderedOnlyWhatItKeepsItself(t *testing.T) {
	pick := func(id, row string) Msg { return page.Picked{ID: id, Row: row} }
	view := func(row string) Msg { return pick("layout", row) }
	for name, c := range map[string]struct {
		layout, hall string
		input        []Msg
		want         machines.Setup
	}{
		"one number":      {"mixed", "annex", []Msg{view("queue/window")}, machines.Setup{Layout: "window", Hall: "annex", Diagonal: 430}},
		"over a desk":     {"hall", "annex", []Msg{view("queue/desk"), pick("desk", "=2")}, machines.Setup{Layout: "desk", Hall: "annex", Desk: 2, Diagonal: 430}},
		"no queue":        {"hall", "annex", []Msg{view("content/information")}, machines.Setup{Layout: "information", Diagonal: 430}},
		"a queue at last": {"information", "", []Msg{view("beside/hall"), pick("hall", "annex")}, machines.Setup{Layout: "mixed", Hall: "annex", Diagonal: 430}},
		"a smaller panel": {"mixed", "annex", []Msg{page.Typed{ID: "inches", Text: "21,5"}}, machines.Setup{Layout: "mixed", Hall: "annex", Diagonal: 215}},

		"nothing":                   {layout: "information"},
		"a hall from its file":      {layout: "information", hall: "annex"},
		"content beside its number": {layout: "window", hall: "annex", input: []Msg{view("beside/window")}},
		"the queue alone":           {layout: "mixed", hall: "annex", input: []Msg{view("queue/hall")}},
	} {
		g := settingUpGate(t, c.layout, c.hall)
		g.tell(c.input...)
		g.does(nextID)
		g.on("screens")
		var got machines.Setup
		for _, o := range g.orders {
			if err := json.Unmarshal([]byte(o.Text), &got); err != nil || o.Via != "a" || o.Machine != "gate" {
				t.Errorf("%s: got the order %+v (%v), want one to the gate through its member", name, o, err)
			}
		}
		got.Machine = ""
		if got != c.want || g.s.Queue.Plan.Revision != 1 {
			t.Errorf("%s: got %+v and revision %d, want %+v and the same plan", name, got, g.s.Queue.Plan.Revision, c.want)
		}
	}
}

func TestOneChoiceTurnsTheQueueIntoInformation(t *testing.T) {
	g := settingUpGate(t, "hall", "annex")
	g.picks("layout", "queue/hall")
	g.does(nextID)
	g.press("screen_settings")
	g.picks("layout", "content/information")
	g.does(nextID)

	screen, _ := g.s.Signage.Screen("gate")
	if len(g.orders) != 1 || !strings.Contains(g.orders[0].Text, `"layout":"information"`) || screen.Settings.Layout != signage.ContentAlone {
		t.Errorf("got the orders %+v and the layout %q, want content without the queue", g.orders, screen.Settings.Layout)
	}
}

func TestADisplayThatIsOffKeepsItsBoard(t *testing.T) {
	g := settingUpGate(t, "window", "annex")
	g.tell(computers.Programs{})

	list, _ := g.m.Page().Block("layout")
	got := builder.Map(list.Rows, func(r page.Row) string { return r.ID })
	if want := []string{"queue/window", "beside/window", "content/window"}; !slices.Equal(got, want) {
		t.Errorf("got the views %v, want %v", got, want)
	}
}

func TestADisplaysDeskIsAskedAndItsRefusalTold(t *testing.T) {
	g := settingUpGate(t, "hall", "annex")
	g.picks("layout", "queue/desk")
	g.does(nextID)
	g.reads("Choose one from the list.")
	g.picks("desk", "=1")
	g.does(nextID)
	for why, want := range map[string]string{"": "Settings saved.", "refusal.failed": "The screen refused", "refusal.not_running": "did not answer"} {
		g.tell(computers.Ordered{Machine: "gate", Action: remote.SetUpDisplay, Reason: why, IsRefused: why == "refusal.failed"})
		g.reads(want)
	}
}

func TestTheSoundOfCallsIsSetAtTheDisplay(t *testing.T) {
	g := settingUpGate(t, "hall", "annex")
	g.write("call_volume", "140")
	g.does(nextID)
	g.reads("Enter 1 to 100.")
	g.write("call_volume", "40%")
	g.write("quiet_hours", "8-9")
	g.picks("announce", "="+string(plan.SpokenTwice))
	g.does(nextID)
	g.reads("Settings saved.")
	if h, _ := g.s.Queue.Plan.Hall("annex"); h.Volume != 40 || h.Announce != plan.SpokenTwice || h.QuietHours.From != 8*60 {
		t.Errorf("got the hall %+v, want calls twice, at 40%%, and quiet from 8:00", h)
	}
}

func TestTheSoundIsTriedBesideItsVolume(t *testing.T) {
	g := settingUpGate(t, "hall", "annex")
	g.write("call_volume", "140")
	g.does("try_sound")
	g.reads("Enter 1 to 100.")
	g.write("call_volume", "40")
	g.does("try_sound")
	if h, _ := g.s.Queue.Plan.Hall("annex"); h.Volume != 40 || len(g.orders) != 1 || g.orders[0].Action != remote.Test {
		t.Fatalf("got the volume %d and %+v, want 40 and one trial", h.Volume, g.orders)
	}
	g.tell(computers.Ordered{Machine: "gate", Action: remote.Test})
	g.reads("Go and listen.")
	g.does("try_sound")
	if len(g.orders) != 2 || g.s.Queue.Plan.Revision != 2 {
		t.Errorf("got %+v and revision %d, want a second trial without a second save", g.orders, g.s.Queue.Plan.Revision)
	}
}

func TestAScreenTechnicianTriesADisplayButNoKiosk(t *testing.T) {
	g := withScreens(t, plan.Grant{Role: plan.Technician})
	g.s.Machines.Machines = append(g.s.Machines.Machines, machines.Machine{ID: "door", Role: machines.Kiosk})
	g.s.Machines.Level = office.Level
	g.s.Machines.Setups = []machines.Setup{{Machine: "gate", Hall: string(g.s.Queue.Plan.Halls[0].ID), Layout: "hall"}}
	running := []remote.Status{{Machine: "gate", Program: "hall"}, {Machine: "door", Program: "kiosk"}}
	g.signInAs("anna", pins["anna"])
	g.tell(feed.Update{State: g.s, Now: g.now}, computers.Programs{Running: running})
	g.press(string(section.Screens))
	g.picks("screens", "gate")
	g.press("screen_settings")
	g.does("try_sound")
	g.press(string(section.Computers))
	g.tell(section.Open{NavItem: section.Computers, Item: "check:gate"})
	g.does("test")
	if len(g.orders) != 2 {
		t.Errorf("got %+v, want a trial from the settings and one from the check", g.orders)
	}
	g.tell(section.Open{NavItem: section.Computers, Item: "check:door"})
	if test, _ := g.m.Page().Item("test"); !test.Off {
		t.Error("the kiosk's printer may be tried")
	}
	g.reads("Ask the manager.")
}

func TestThePlaceToWaitIsSaidAtTheDisplay(t *testing.T) {
	g := settingUpGate(t, "hall", "annex")
	if _, asked := g.m.Page().Block("wait_here"); asked {
		t.Error("it is asked although no desk calls in two halls")
	}
	p := &g.s.Queue.Plan
	desk, usual := p.Desks[0].ID, p.Halls[0].ID
	p.Revision, p.Desks[0].Halls = p.Revision+1, []plan.HallID{usual, "annex"}
	g.tell(feed.Update{State: g.s, Now: g.now})
	for _, want := range []plan.HallID{"annex", usual} {
		g.picks("wait_here", string(desk))
		g.does(nextID)
		if got := g.s.Queue.Plan.Desks[0].Halls; len(got) != 2 || got[0] != want {
			t.Fatalf("got the halls %v, want both, and %s first", got, want)
		}
		g.press("screen_settings")
	}
	p.Revision, p.Desks[1].Halls = p.Revision+1, []plan.HallID{"annex"}
	g.tell(feed.Update{State: g.s, Now: g.now})
	g.picks("wait_here", string(p.Desks[1].ID))
	g.reads("This desk calls in no other hall.")
}
