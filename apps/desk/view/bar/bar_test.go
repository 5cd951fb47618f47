package bar

import (
	"image"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/software"

	"okienko/apps/desk/desktest"
	"okienko/apps/desk/flow"
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/globalkeys"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/i18n"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/golden"
	"okienko/widgets"
)

func morning() *desktest.Desk {
	d := desktest.New()
	d.AdoptPlan(func(p *plan.Plan) { p.Rules.AssumeArrival = true })
	for ago := range 13 {
		d.Issue("id", 40-ago, queue.Ordinary)
	}
	d.SignIn("d1")
	d.Send(globalkeys.KeysGrabbed{globalkeys.KeyGrabbed, globalkeys.KeyGrabbed, globalkeys.KeyGrabbed})
	d.Press(action.Bar)
	return d
}

var scenes = map[string]func(*desktest.Desk){
	"idle":   func(*desktest.Desk) {},
	"called": func(d *desktest.Desk) { d.Press(action.Step) },
	"needs": func(d *desktest.Desk) {
		d.Issue("move", 50, queue.Preferential, queue.FetchMe)
		d.Press(action.Step)
	},
	"tray": func(d *desktest.Desk) {
		d.Press(action.Step)
		d.Send(flow.TrayToggled{})
	},
	"absent": func(d *desktest.Desk) {
		d.Press(action.Step)
		d.Press(action.Absent)
	},
	"expired": func(d *desktest.Desk) {
		d.Press(action.Step)
		d.Wait(25 * time.Second)
		d.Send(flow.TrayToggled{})
		d.Wait(8 * time.Second)
	},
	"unshown": func(d *desktest.Desk) {
		d.Press(action.Step)
		d.Wait(10 * time.Second)
	},
	"end-alarm": func(d *desktest.Desk) {
		d.Press(action.CallForHelp)
		d.Press(action.CallForHelp)
	},
	"break": func(d *desktest.Desk) { d.Do(queue.BeginBreak{Desk: "d1", What: queue.Rest}) },
	"help": func(d *desktest.Desk) {
		d.Press(action.Step)
		d.Do(queue.TakeDesk{Desk: "d2", Clerk: "Jan Nowak"})
		d.Do(queue.CallForHelp{Desk: "d2"})
	},
	"request": func(d *desktest.Desk) {
		d.Do(queue.BeginBreak{Desk: "d1", What: queue.BackOffice})
		d.Do(queue.AskDesk{Desk: "d1"})
	},
	"signal": func(d *desktest.Desk) {
		d.Press(action.Step)
		d.WaitInTicks(30 * time.Minute)
	},
	"away": func(d *desktest.Desk) {
		d.Office.Machines.Level = feature.AwayDesks
		d.Do(queue.PassTime{})
		d.WaitInTicks(13 * time.Minute)
	},
	"unnoticed": func(d *desktest.Desk) {
		d.AdoptPlan(func(p *plan.Plan) { p.FrontOffice = "people" })
		for range 5 {
			d.Issue("tax", 12, queue.Ordinary)
		}
		d.Wait(0)
	},
	"overdue": func(d *desktest.Desk) {
		d.OfferAppointments().AdoptPlan(func(p *plan.Plan) {
			p.Desks = slices.Clone(p.Desks)
			p.Desks[0].Services, p.Desks[1].Services = []plan.ServiceID{"move"}, []plan.ServiceID{"id", "car"}
		})
		d.Book("move", desktest.At(0, 11, 0))
		d.WaitInTicks(21 * time.Minute)
	},
	"cut-off":   func(d *desktest.Desk) { d.Disconnect(5 * time.Minute) },
	"key-taken": func(d *desktest.Desk) { d.Send(globalkeys.KeysGrabbed{globalkeys.KeyTaken}) },
	"freed":     func(d *desktest.Desk) { d.Do(queue.LeaveDesk{Desk: "d1"}) },
}

func screenOf(scene, lang string) viewmodel.BarScreen {
	d := morning()
	d.Send(flow.LanguageChosen{Lang: lang})
	scenes[scene](d)
	return d.Model.BarScreen(d.Screen())
}

func open(width, scale float32, send func(flow.Msg)) (*Bar, fyne.Canvas) {
	golden.UseApp(widgets.NewTheme(widgets.Day))
	b, c := New(send, nil), software.NewCanvas()
	c.SetPadded(false)
	c.SetScale(scale)
	c.SetContent(b.Content())
	c.Resize(fyne.NewSize(width, Height))
	return b, c
}

func TestPictures(t *testing.T) {
	for _, look := range []struct {
		name, lang   string
		width, scale float32
		only         []string
	}{
		{"pl", "pl", Width, 1, nil},
		{"en", "en", Width, 1, []string{"called", "tray", "help", "cut-off", "signal", "away", "overdue"}},
		{"uk", "uk", Width, 1, []string{"called", "tray", "help", "cut-off", "signal", "away", "overdue"}},
		{"contrast", "pl", Width, 1, []string{"called", "tray", "help", "break", "end-alarm", "signal"}},
		{"uk-200-percent", "uk", 683, 2, []string{"needs", "tray", "help", "absent", "end-alarm", "request"}},
	} {
		for scene := range scenes {
			if look.only != nil && !slices.Contains(look.only, scene) {
				continue
			}
			t.Run(scene+"-"+look.name, func(t *testing.T) {
				s := screenOf(scene, look.lang)
				s.Contrast = look.name == "contrast"
				b, c := open(look.width, look.scale, func(flow.Msg) {})
				b.Show(screenOf("help", "en")) // nothing of an earlier screen may stay
				b.Show(s)
				golden.Screen(t, "bar-"+scene+"-"+look.name, c, func() *image.NRGBA { return golden.Paint(c) })
			})
		}
	}
}

func TestTheButtonsStayPutAndAct(t *testing.T) {
	var sent flow.Msg
	b, _ := open(Width, 1, func(m flow.Msg) { sent = m })
	b.Show(screenOf("idle", "pl"))
	step, help := b.step.Position(), b.help.Position()
	for scene := range scenes {
		for _, lang := range i18n.Codes() {
			s := screenOf(scene, lang)
			b.Show(s)
			if b.step.Position() != step || b.help.Position() != help {
				t.Errorf("%s in %s moves a button", scene, lang)
			}
			b.step.Tapped(nil)
			if !s.Step.Off && sent != (flow.ActionPressed{Action: action.Action(s.Step.ID), Clicked: true, OnBar: true}) {
				t.Errorf("%s: the button sends %+v, want a click on its step", scene, sent)
			}
		}
	}
}

func TestARequestChangesTheWholeBar(t *testing.T) {
	if paletteFor(screenOf("request", "pl"))[widgets.Background] == paletteFor(screenOf("break", "pl"))[widgets.Background] {
		t.Error("a request looks like the break that it interrupts")
	}
}

func TestAnExpiredActionMovesNoOther(t *testing.T) {
	b, _ := open(Width, 1, func(flow.Msg) {})
	b.Show(screenOf("tray", "pl"))
	first := b.tray[0].Position()
	b.Show(screenOf("expired", "pl"))
	if b.tray[0].Position() != first {
		t.Errorf("the first has moved from %v to %v", first, b.tray[0].Position())
	}
}

func TestTheNumberOfAnOpenCallIsAlwaysShown(t *testing.T) {
	for _, lang := range []string{"pl", "en", "uk"} {
		for _, width := range []float32{MinWidth, Width} {
			b, _ := open(width, 1, func(flow.Msg) {})
			b.Show(screenOf("needs", lang))
			if absent := b.tray[0].Visible(); !b.number.Visible() || absent != (width == Width) {
				t.Errorf("%s, %v wide: the number is shown %v, and the absence %v", lang, width, b.number.Visible(), absent)
			}
		}
	}
}
