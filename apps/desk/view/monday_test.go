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
	d.Adopt(func(p *plan.Plan) { p.Rules.AssumeArrival = true })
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
		"last-clerk": func() *desktest.Desk { return pressed(monday(), Finish, Break) },
		"evacuation": func() *desktest.Desk {
			d := monday()
			d.Evacuate()
			return d
		},
	}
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

// Whatever a key does now, a button, a tab or a row of the menu does too.
func TestEverythingByMouse(t *testing.T) {
	for _, name := range []string{"empty", "waiting", "called", "serving", "monday", "on-break", "closed", "troubles", "next-appointment"} {
		l := start(t, scenes()[name]())
		s := l.d.Screen()
		for _, b := range l.buttons() {
			test.Tap(b)
		}
		var reached []string
		for _, m := range l.sent {
			reached = append(reached, string(m.(Acted).Action))
		}
		for _, c := range pressed(l.d, More).Screen().Choices {
			reached = append(reached, c.ID)
		}
		for _, it := range s.Items {
			twoClicks := it.ID == string(Next) && s.Hand.Number != "" && slices.Contains(reached, string(Finish))
			followsAbsence := it.ID == string(HasGone) && slices.Contains(reached, string(Absent))
			if !it.Off && !twoClicks && !followsAbsence && !slices.Contains(reached, it.ID) {
				t.Errorf("%s: only a key does %q", name, i18n.Say("en", it.Label))
			}
		}
	}
}

func TestTheKeyOfTheContrast(t *testing.T) {
	l := start(t, scenes()["sign-in"]())
	l.Key(fyne.KeyF9, fyne.KeyModifierShift)
	l.deliver()
	if got := l.d.Intents[len(l.d.Intents)-1]; got != (RememberContrast{On: true}) {
		t.Errorf("kept %+v, want the contrast on", got)
	}
	if got := fyne.CurrentApp().Settings().Theme().(*widgets.Theme).Palette(); got != widgets.Contrast {
		t.Error("the colours stay")
	}
}
