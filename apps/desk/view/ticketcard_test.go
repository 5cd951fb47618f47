package view_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"okienko/apps/desk/desktest"
	"okienko/apps/desk/flow"
	"okienko/apps/desk/flow/action"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/a11y"
	"okienko/internal/ui/a11y/a11ytest"
	"okienko/internal/ui/page"
	"okienko/office/queue"
	"okienko/test/kit/golden"
)

func init() {
	scene := func(number string, before func(*desktest.Desk), inputs ...any) func() *desktest.Desk {
		return func() *desktest.Desk {
			d := desktest.NewWithTicketsToCorrect()
			d.MakesForecasts = true
			d.Wait(time.Minute)
			d.Do(queue.PassTime{})
			if before != nil {
				before(d)
			}
			d.Send(flow.MenuOpened{Ticket: d.TicketByNumber(number).ID})
			for _, input := range inputs {
				d.SendFormInput(input)
			}
			return d
		}
	}

	call := func(d *desktest.Desk) { d.Press(action.Next) }
	rest := func(d *desktest.Desk) {
		d.Wait(time.Minute)
		d.ApplyUnchecked(queue.BeginBreak{Desk: "d3", What: queue.Rest, Until: d.Now.Add(15 * time.Minute)})
	}

	addScenes(map[string]func() *desktest.Desk{
		"ticket-card":         scene("A003", call),
		"ticket-card-foreign": scene("B002", rest),
		"ticket-card-in-hand": scene("A001", call),
		"ticket-card-edited":  scene("A001", call, page.Picked{ID: "service", Row: "=tax"}, page.Typed{ID: "note", Text: "Ma już wypełniony formularz"}),
		"ticket-card-booked": func() *desktest.Desk {
			d := desktest.NewWithTicketsToCorrect()
			d.WorkFor(30 * time.Minute)
			d.Press(action.OpenDiary)
			d.Press(action.Accept)
			return d
		},
	},
		shot{"ticket-card-en", "ticket-card", "en", 1366, 720},
		shot{"ticket-card-uk-small", "ticket-card", "uk", 880, 480},
		shot{"ticket-card-foreign-pl-small", "ticket-card-foreign", "pl", 880, 480},
		shot{"ticket-card-in-hand-pl-small", "ticket-card-in-hand", "pl", 880, 480},
		shot{"ticket-card-edited-en-small", "ticket-card-edited", "en", 880, 480},
		shot{"ticket-card-booked-uk-small", "ticket-card-booked", "uk", 880, 480},
	)
}

// Anna has a PIN, and a clerk's rights in her own department only. A step in quotes is typed, and one with a plus waits.
func TestEverydayMistakesByMouseAndByKeys(t *testing.T) {
	hasJoined := func(d *desktest.Desk) bool {
		return d.TicketByNumber("A003").IsJoined() && d.Screen().Next.Number == "A003" && len(d.Office.Queue.Tickets) == 5
	}
	for _, story := range []struct {
		name, keys, mouse string
		endsWell          func(*desktest.Desk) bool
	}{
		{"how much longer", `Ctrl+F|"b2"|Enter|Enter`, `Szukaj|"b2"|B002`, func(d *desktest.Desk) bool {
			told, _ := d.Screen().Card.Block("told")
			return d.TicketByNumber("B002").Steps == 0 && strings.Contains(i18n.Localize("pl", told.Text), "osoba.")
		}},
		{"booked, from the ticket", `+30m|3|Ctrl+W|Tab|Tab|Tab|Tab|Down|Down|Enter|Enter`, `+30m|A003|Wizyta|11:00|Zapisz`, hasJoined},
		{"booked, from the appointment", `+30m|Ctrl+6|Enter|Enter|3|Enter|Enter`, `+30m|Wizyty|11:00|Bilet już pobrany|A003|Zapisz`, hasJoined},
		{"the wrong person", `F2|+2m|Ctrl+W|Tab|Down|Down|Enter|Enter`, `Wezwij A001|+2m|Popraw|Kto podszedł|A002|Zapisz`, func(d *desktest.Desk) bool {
			return d.Screen().Current.Number == "A002" && d.Screen().Next.Number == "A001"
		}},
		{"a lost paper", `Down|Up|Right|4`, `A001|Drukuj kopię`, func(d *desktest.Desk) bool {
			return slices.ContainsFunc(d.TicketByNumber("A001").Moves, func(m queue.Move) bool { return m.What == queue.CopyRequested{}.Kind() })
		}},
		{"next at a colleague's desk", `3|Ctrl+W|Tab|Tab|Down|"jan"|Enter|Tab|Left|Enter`, `A003|Stanowisko|Stanowisko 2|Na początku|Zapisz`, func(d *desktest.Desk) bool {
			next, _ := d.Office.Queue.Next("d2", d.Now)
			return next.Number() == "A003" && next.ForDesk == "d2"
		}},
		{"two needs", `Ctrl+E|2|"duż"|Enter|Enter`, `A001|Wsparcie|język migowy|duży druk|Wsparcie|Zapisz`, func(d *desktest.Desk) bool {
			return slices.Equal(d.TicketByNumber("A001").Needs, []queue.Need{queue.SignLanguage, queue.LargePrint})
		}},
	} {
		for way, steps := range map[string]string{"keys": story.keys, "mouse": story.mouse} {
			t.Run(story.name+" by "+way, func(t *testing.T) {
				c := &keyedDesk{t: t, live: &live{open(t, 1100, 720), desktest.NewWithTicketsToCorrect()}}
				c.Now = func() time.Time { return c.d.Now.Time() }
				c.keys.Canvas = c.canvas
				c.Attach(keyedCanvas{Canvas: c.canvas, keys: &c.keys})
				c.show()
				for step := range strings.SplitSeq(steps, "|") {
					switch pause, _ := time.ParseDuration(step); {
					case pause > 0:
						c.d.WorkFor(pause)
					case way == "keys" || step[0] == '"':
						c.SendKey(step)
					default:
						c.clickNamed(step)
					}
					c.settle()
				}
				if !story.endsWell(c.d) || len(c.d.Refusals) > 0 {
					t.Errorf("the mistake stands, with the refusals %v, in\n%s", c.d.Refusals, a11ytest.Text(c.tree()))
				}
			})
		}
	}
}

// clickNamed clicks the middle of the last control whose name begins with a text, a second after the last input.
func (c *keyedDesk) clickNamed(name string) {
	c.t.Helper()
	c.d.Wait(time.Second)

	var r a11y.Rect
	for _, n := range c.tree().Nodes() {
		if (n.Press != nil || n.Role == a11y.ComboBox) && strings.HasPrefix(strings.ReplaceAll(n.Name, "\u00a0", " "), name) {
			r = n.Bounds
		}
	}
	if r.W == 0 {
		c.t.Fatalf("no control begins with %q in\n%s", name, a11ytest.Text(c.tree()))
	}

	at := fyne.NewPos(r.X+r.W/2, r.Y+r.H/2)
	o, inside := underPointer(c.canvas.Content(), at)
	e := &desktop.MouseEvent{PointEvent: fyne.PointEvent{AbsolutePosition: at, Position: inside}, Button: desktop.MouseButtonPrimary}
	if m, is := o.(desktop.Mouseable); is {
		m.MouseDown(e)
		m.MouseUp(e)
	}
	if tappable, is := o.(fyne.Tappable); is {
		tappable.Tapped(&e.PointEvent)
	}
}

// underPointer returns the topmost object that takes a click, and the point within it.
func underPointer(o fyne.CanvasObject, at fyne.Position) (fyne.CanvasObject, fyne.Position) {
	at = at.Subtract(o.Position())
	if !o.Visible() || at.X < 0 || at.Y < 0 || at.X >= o.Size().Width || at.Y >= o.Size().Height {
		return nil, at
	}
	for _, child := range slices.Backward(golden.Children(o)) {
		if found, inside := underPointer(child, at); found != nil {
			return found, inside
		}
	}
	switch o.(type) {
	case fyne.Tappable, desktop.Mouseable:
		return o, at
	}
	return nil, at
}
