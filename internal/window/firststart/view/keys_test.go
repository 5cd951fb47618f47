package view_test

import (
	"slices"
	"strings"
	"testing"

	"okienko/internal/window/firststart/flow"
	"okienko/internal/window/pagetest"
	"okienko/widgets"
)

// typist works a first start through its view, by keys alone.
type typist struct {
	w       *pagetest.Window
	m       flow.Model
	intents []flow.Intent
}

func sitAt(t *testing.T, cfg flow.Config) *typist {
	p := &typist{w: pagetest.Open(t, widgets.Day, 1100, 720), m: window(cfg)}
	p.tell()
	return p
}

func (p *typist) tell(msgs ...flow.Msg) {
	msgs, p.w.Sent = append(p.w.Sent, msgs...), nil
	for _, msg := range msgs {
		m, intents := flow.Update(p.m, msg)
		p.m, p.intents = m, append(p.intents, intents...)
	}
	p.w.Show(p.m.Page())
}

func (p *typist) press(keys ...string) {
	for _, key := range keys {
		p.w.Press(key)
		p.tell()
	}
}

func (p *typist) write(text string) {
	p.w.Type(text)
	p.tell()
}

func (p *typist) last() flow.Intent {
	if len(p.intents) == 0 {
		return nil
	}
	return p.intents[len(p.intents)-1]
}

func TestKeysAloneCreateAnOffice(t *testing.T) {
	p := sitAt(t, flow.Config{Machine: "Sekretariat"})
	p.press("Down", "Enter")
	p.write("Gmina")
	p.press("Tab", "Tab", "Right", "Tab")
	p.write("Zofia Maj")
	p.press("Enter")
	p.write("735281")
	p.press("Enter")
	p.write("735281")
	p.press("Enter")
	if want := (flow.CreateOffice{Office: "Gmina", Machine: "Sekretariat"}); p.last() != want {
		t.Errorf("got %+v, want %+v", p.last(), want)
	}
}

func TestKeysAloneJoinADesk(t *testing.T) {
	p := sitAt(t, flow.Config{Role: "desk"})
	p.press("F9", "F8", "Ctrl++")
	if got := p.m.Page(); got.Lang != "en" || !got.Contrast || got.Frame.Zoom <= 100 {
		t.Errorf("got %s, contrast %v and %d%%, want English, with contrast and enlarged", got.Lang, got.Contrast, got.Frame.Zoom)
	}
	p.write("7KF2MQX4D")
	p.press("Tab")
	p.write("10.0.0.7")
	p.press("Enter")
	if j, _ := p.last().(flow.Join); j.Code != "7KF2MQX4D" || !slices.Equal(j.Addresses, []string{"10.0.0.7:7411"}) {
		t.Errorf("got %+v, want the code at the typed address", p.last())
	}
}

func TestKeysAloneManageWithTheRecoveryKey(t *testing.T) {
	p := sitAt(t, flow.Config{Machine: "Sekretariat"})
	p.press("Down", "Down", "Down", "Enter")
	p.write(key)
	p.press("Tab", "Tab")
	p.write("10.0.0.7")
	p.press("Enter")
	if a, _ := p.last().(flow.Admit); a.Key != key || !slices.Equal(a.Addresses, []string{"10.0.0.7:7411"}) {
		t.Errorf("got %+v, want the key at the typed address", p.last())
	}
}

func TestEnterBeginsTheKeysNextLineAndEndsTheLast(t *testing.T) {
	p := sitAt(t, flow.Config{})
	p.press("Down", "Down", "Enter")
	p.tell(backups)
	p.press("Enter")
	groups := strings.Fields(key)
	for _, line := range [][]string{groups[:1], groups[1:6], groups[6:11], groups[11:]} {
		p.write(strings.Join(line, " "))
		p.press("Enter")
	}
	want := flow.OpenBackup{Path: backups.Files[0].Path, Key: key}
	if p.last() != want {
		t.Fatalf("got %+v, want %+v", p.last(), want)
	}
	p.press("Esc", "Enter")
	if p.last() != want {
		t.Errorf("after going back: got %+v, want %+v", p.last(), want)
	}
}
