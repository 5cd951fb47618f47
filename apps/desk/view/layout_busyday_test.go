package view_test

import (
	"regexp"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	. "okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/i18n"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/suite"
	"okienko/widgets"
)

// monday is a crowded office that assumes arrival, four minutes into a visit.
func monday() *desktest.Desk {
	d := desktest.New()
	d.Office.Machines.Level = office.Level
	d.AdoptPlan(func(p *plan.Plan) { p.Rules.AssumeArrival = true })

	for i := range 41 {
		class, needs := queue.Ordinary, []queue.Need(nil)
		switch i {
		case 9, 20:
			class = queue.Preferential
		case 4:
			needs = []queue.Need{queue.HearingLoop}
		}
		d.Issue([]plan.ServiceID{"id", "move", "car"}[i%3], 50-i, class, needs...)
		if i == 6 || i == 20 {
			d.Office.Queue.Tickets[i].Lang = "uk"
		}
	}

	d.SignIn("d1")
	d.Press(Next)
	d.Do(queue.CallShown{Call: d.Office.Queue.Calls[0].No, Display: "h", Sounded: true, Spoken: true})
	d.Wait(4 * time.Minute)
	return d
}

func mondayScenes() map[string]func() *desktest.Desk {
	return map[string]func() *desktest.Desk{
		"monday":     monday,
		"more":       func() *desktest.Desk { return pressed(monday(), More) },
		"settings":   func() *desktest.Desk { return inSettings(monday()) },
		"last-clerk": func() *desktest.Desk { return pressed(monday(), Finish, Break) },
		"evacuation": func() *desktest.Desk {
			d := monday()
			d.Evacuate()
			return d
		},
	}
}

func inSettings(d *desktest.Desk) *desktest.Desk {
	d.Press(More)
	d.Send(ChoiceTaken{ID: "settings"})
	return d
}

// A laptop's screen of 1366 by 768 leaves the window about 700 pixels.
func TestALaptopShowsTwelveRows(t *testing.T) {
	w, rows := open(t, 1366, 700), 0
	w.Show(monday().Screen())
	w.picture()
	number := regexp.MustCompile(`^A\d{3}$`)
	for _, line := range seen(w.Content()) {
		if number.MatchString(line.Text) && line.TextSize < 20 {
			rows++
		}
	}
	if rows < 12 {
		t.Errorf("%d rows, want at least 12", rows)
	}
}

// buttons returns the buttons that are shown.
func (w *window) buttons() (all []*widgets.DeskButton) {
	for _, o := range parts(w.View) {
		if b, ok := o.(*widgets.DeskButton); ok && b.Visible() {
			all = append(all, b)
		}
	}
	return all
}

func TestTheMainButtonNeverMoves(t *testing.T) {
	for _, size := range sizes[:suite.Count(1, len(sizes))] {
		w, places := open(t, size.Width, size.Height), make(map[[2]fyne.Vector2]string)
		for name, scene := range scenes() {
			if !suite.OneIn(5, name) {
				continue
			}
			s := scene().Screen()
			w.Show(s)
			for _, b := range w.buttons() {
				if b == w.MainButton() && s.Name == Working {
					places[[2]fyne.Vector2{b.Position(), b.Size()}] = name
				}
			}
		}
		if len(places) != 1 {
			t.Errorf("%v: it is at %v, want one place", size, places)
		}
	}
}

func TestNoButtonMovesDuringAVisit(t *testing.T) {
	for _, scene := range []string{"waiting", "assumed"} {
		l := &live{open(t, 1100, 720), handbookScene(t, scene)}
		places := make(map[string]fyne.Position)
		for _, a := range []Action{ListWaiting, Next, Arrived, Park, ParkBack, Next, Finish, Resume, Finish, Next, Finish, Break, Accept} {
			l.d.Press(a)
			l.show()
			for _, b := range l.buttons() {
				name := b.View().Label
				was, isKnown := places[name]
				isOnStatusLine := b.Position().Y > 670 // there the buttons follow the words
				if b == l.MainButton() || isOnStatusLine {
					continue
				}
				if isKnown && was != b.Position() {
					t.Errorf("%s, after %s: %q has moved from %v to %v", scene, a, name, was, b.Position())
				}
				places[name] = b.Position()
			}
		}
	}
}

// controlsFor names the control that does the job of a key with no button or row of its own.
var controlsFor = map[Action]Action{
	Note: OpenCard, Needs: OpenCard, Break: DeskStatus, PauseTickets: DeskStatus, Continue: Transfer, Resume: Serve,
	ReportGone: Absent, ListMissed: ListCalled, ListDone: ListCalled,
}

// Whatever a key does now, a button, a tab or a row of the menu does too.
func TestEverythingByMouse(t *testing.T) {
	for _, name := range []string{"empty", "waiting", "called", "serving", "monday", "on-break", "closed", "troubles", "next-appointment"} {
		l := start(t, scenes()[name]())
		s := l.d.Screen()
		for _, b := range l.buttons() {
			test.Tap(b)
		}
		for _, o := range parts(l.View) {
			if name, ok := o.(*widgets.Button); ok && name.Visible() { // the clerk's name, which Tab skips
				test.Tap(name)
			}
		}
		reached := Tabs()
		for _, m := range l.sent {
			reached = append(reached, m.(ActionPressed).Action)
		}
		menu := pressed(scenes()[name](), More).Screen().Choices
		for _, c := range append(menu, inSettings(l.d).Screen().Choices...) {
			reached = append(reached, Action(c.ID))
		}
		if s.Current.Number == "" { // a click on a row opens its card
			reached = append(reached, OpenCard)
		} else if slices.Contains(reached, Finish) { // two clicks
			reached = append(reached, Next)
		}
		for _, it := range s.Items {
			a := Action(it.ID)
			isNeedless := a == Arrived && l.d.Office.Queue.Plan.Rules.AssumeArrival
			isReached := slices.Contains(reached, a) || slices.Contains(reached, controlsFor[a])
			if !it.Off && !isNeedless && !isReached {
				t.Errorf("%s: only a key does %q", name, i18n.Localize("en", it.Label))
			}
		}
	}
}

func TestTheKeyOfTheContrast(t *testing.T) {
	l := start(t, scenes()["sign-in"]())
	l.PressKey(fyne.KeyF9, fyne.KeyModifierShift)
	l.deliver()
	if got := l.d.Intents[len(l.d.Intents)-1]; got != (SaveContrast{On: true}) {
		t.Errorf("kept %+v, want the contrast on", got)
	}
	if got := fyne.CurrentApp().Settings().Theme().(*widgets.Theme).Palette(); got != widgets.Contrast {
		t.Error("the colours stay")
	}
}
