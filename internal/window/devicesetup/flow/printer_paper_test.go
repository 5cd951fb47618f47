package flow_test

import (
	"slices"
	"testing"

	"okienko/internal/ui/page"
	"okienko/internal/window/devicesetup/flow"
)

// kioskAfter returns a kiosk of the town after some messages.
func kioskAfter(t *testing.T, cfg flow.Config, msgs ...flow.Msg) *device {
	cfg.Role = "kiosk"
	a := begin(t, cfg)
	a.receivePlan(town())
	a.tell(msgs...)
	return a
}

func (a *device) offers(id string) bool { _, has := a.m.Page().Item(id); return has }

func TestABadTestTicketLeadsThroughTheModels(t *testing.T) {
	a := kioskAfter(t, flow.Config{}, pick("tcp:one"), press("test"))
	for _, want := range []string{"clone", "custom-presenter", "custom-vkp80iii", "tear-off", "epson", "clone"} {
		a.tell(flow.Tested{Condition: "ok"}, press("model"), press("model")) // the second touch comes while it prints
		if got := a.wish[len(a.wish)-1].(flow.TestTicket).Model; got != want {
			t.Fatalf("it tries %s, want %s", got, want)
		}
	}
	var models []string
	for _, printer := range []string{"tcp:one", "tcp:two", "none"} {
		a.tell(press("next"), press("next"), press("next"), flow.Change{}, pick(printer))
		models = append(models, a.record().PrinterModel)
	}
	if !slices.Equal(models, []string{"clone", "clone", ""}) {
		t.Errorf("it keeps %q, want clone for as long as the printer is the same", models)
	}
}

func TestAnotherModelIsOfferedOnlyIfItMayHelp(t *testing.T) {
	for result, want := range map[flow.Tested]bool{
		{}: false, {Condition: "ok"}: true, {Condition: "busy"}: true, {Condition: "paper-out"}: false, {Condition: "cover-open"}: false,
		{Condition: "no-answer"}: false, {Condition: "no-answer", IsSilent: true}: true,
	} {
		for _, inFile := range []string{"", "ours.toml"} {
			a := kioskAfter(t, flow.Config{FromFile: flow.Settings{PrinterModel: inFile}}, pick("tcp:one"), press("test"), result)
			if got := a.offers("model"); got != (want && inFile == "") {
				t.Errorf("after %+v, with the model %q in the file, offered: %t, want the opposite", result, inFile, got)
			}
		}
	}
}

func TestAKiosksMeasuresByTouch(t *testing.T) {
	a := kioskAfter(t, flow.Config{}, pick("none"), flow.Change{}, pick("none"), press("key_1"), press("key_5"), press("key_,"), press("key_6"), press("next"), press("back"))
	a.on("diagonal")
	a.tell(press("next"), press("key_9"), press("key_5"), press("key_0"), press("next"))
	a.on("height") // millimetres are refused
	a.tell(press("key_erase"), press("next"))
	a.wantAnswers(flow.Settings{Kiosk: "entrance", Printer: "none", Layout: "hall", Paper: 80, Inches: 43, KioskInches: 15.6, Mount: 950})
}

func TestMeasuresThatLeaveTooLittleAreWarnedOf(t *testing.T) {
	a := kioskAfter(t, flow.Config{}, pick("none"), flow.Change{}, pick("none"))
	for _, c := range []struct{ field, typed, want string }{
		{"inches", "1", ""}, {"inches", "13.3", "settings.reach.small"}, {"inches", "15", ""}, {"inches", "32", ""}, {"inches", "38", "settings.reach.large"},
		{"height", "8", ""}, {"height", "80", ""}, {"height", "90", ""}, {"height", "91", "settings.reach.high"}, {"height", "30", "settings.reach.low"},
	} {
		if _, has := a.m.Page().Block(c.field); !has {
			a.tell(press("next"))
		}
		a.tell(page.Typed{ID: c.field, Text: c.typed})
		if note, _ := a.m.Page().Block("reach"); note.Text.Key != c.want {
			t.Errorf("%s %s: it says %q, want %q", c.field, c.typed, note.Text.Key, c.want)
		}
	}
}

func TestAKioskThatIsSetUpIsAskedNothingAnew(t *testing.T) {
	saved := flow.Settings{Kiosk: "entrance", Printer: "tcp:one", Paper: 80, Layout: "hall", Inches: 43}
	a := kioskAfter(t, flow.Config{Saved: saved, OwnsOutputs: true})
	a.on("")
	a.wantAnswers(saved)
	for _, found := range [][]flow.Printer{nil, {{Config: "tcp:one"}}} {
		a.tell(flow.Change{}, flow.Printers{Found: found})
		if list, _ := a.m.Page().Block("printers"); len(list.Rows) != 2 || !list.Rows[0].On {
			t.Errorf("it lists %+v, want its own printer, chosen, and none", list.Rows)
		}
	}
}

func TestOnlyMeasuresThatTheFileOmitsAreAsked(t *testing.T) {
	for want, file := range map[string]flow.Settings{"diagonal": {}, "height": {KioskInches: 17}, "by-file": {KioskInches: 17, Mount: 1000}} {
		file.Printer = "tcp:one"
		a := kioskAfter(t, flow.Config{FromFile: file}, flow.Change{})
		a.on(want)
		if _, warns := a.m.Page().Block("reach"); warns != (file.Mount > 0) {
			t.Errorf("%+v: warned: %t, want the opposite", file, warns)
		}
		a.tell(press("back"))
		a.on("")
	}
}

func TestPictureAndSoundWhereThereIsNoDesktop(t *testing.T) {
	if kioskAfter(t, flow.Config{}).offers("outputs") {
		t.Error("they are offered on a desktop")
	}
	a := begin(t, flow.Config{Role: "hall", OwnsOutputs: true})
	a.receivePlan(town())
	a.tell(flow.Change{}, press("outputs"))
	for n := range 3 {
		a.tell(flow.Outputs{Loudspeakers: []flow.Loudspeaker{{ID: "socket"}, {ID: "hdmi"}}[:n]})
		if _, asks := a.m.Page().Block("loudspeakers"); asks != (n > 0) {
			t.Errorf("%d loudspeakers, asked: %t, want the opposite", n, asks)
		}
	}
	a.tell(press("turn"), pick("hdmi"), flow.Outputs{Failed: true})
	want := []flow.Intent{flow.SetOutputs{}, flow.SetOutputs{Rotation: "right"}, flow.SetOutputs{Loudspeaker: "hdmi"}}
	if line := a.m.Page().Line.Text.Key; !slices.Equal(a.wish, want) || line != "settings.line_outputs" {
		t.Errorf("it asks for %+v and says %q, want %+v and the failure", a.wish, line, want)
	}
	a.tell(press("back"))
	a.on("showing")
}
