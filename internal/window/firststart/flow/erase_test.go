package flow

import (
	"slices"
	"testing"

	"okienko/internal/ui/page"
)

func (p *person) reads(key string) bool {
	return slices.ContainsFunc(p.m.Page().Blocks(), func(b page.Block) bool { return b.Text.Key == key })
}

func TestARemovedComputerSaysWhatItHolds(t *testing.T) {
	for wasMember, want := range map[bool]string{true: "erasing.holds_data", false: "erasing.holds_little"} {
		if p := begin(t, Config{Role: "desk", Belongs: true, Removed: true, WasMember: wasMember}); !p.reads(want) {
			t.Errorf("got %+v, want %s", p.m.Page().Left, want)
		}
	}
}

func TestARemovedDisplayClaimsNoDrafts(t *testing.T) {
	if p := begin(t, Config{Role: "hall", Belongs: true, Removed: true}); !p.reads("erasing.holds_public") {
		t.Errorf("got %+v, want what a public computer holds", p.m.Page().Left)
	}
}

func TestErasingIsConfirmed(t *testing.T) {
	p := begin(t, Config{Role: "desk", Belongs: true, Removed: true, WasMember: true})
	p.press(eraseID)
	p.press(eraseID)
	p.press(nextID)
	p.on(stepConfirmErase)
	if !p.reads("erasing.question") || p.reads("erasing.holds_data") {
		t.Errorf("got %+v, want a question, and no claim that the data stay", p.m.Page().Left)
	}
	if _, hasDefault := p.m.Page().DefaultButton(); hasDefault || len(p.sent) > 0 {
		t.Fatalf("a double click or Enter erases: %v", p.sent)
	}

	for _, result := range []Msg{Failed{Reason: "erasing.files_left"}, Erased{}} {
		p.press(eraseNowID)
		if got := p.asked(); got != (Erase{}) {
			t.Fatalf("it asked for %v, want Erase", got)
		}
		p.tell(result)
		if result, failed := result.(Failed); failed {
			if !p.reads("erasing.failed") || !p.reads(result.Reason) {
				t.Errorf("the failure is not told: %+v", p.m.Page().Left)
			}
			p.press(nextID)
		}
	}
	if _, isOffered := p.m.Page().Item(eraseID); isOffered || !p.reads("erasing.done") {
		t.Errorf("after erasing got %+v, want it said and not offered again", p.m.Page())
	}
}

func TestOnlyARemovedComputerOffersErasing(t *testing.T) {
	for name, cfg := range map[string]Config{
		"a new one":              {},
		"one out of contact":     {Lost: true},
		"one that starts over":   {Belongs: true, Removed: true, StartsOver: true},
		"a stopped copy":         {Belongs: true, Stopped: true},
		"one that is erased":     {Belongs: true, Removed: true, Erased: true},
		"a kiosk, for residents": {Role: "kiosk", Belongs: true, Removed: true},
	} {
		p := begin(t, cfg)
		_, isOffered := p.m.Page().Item(eraseID)
		p.press(eraseID)
		p.press(eraseNowID)
		if isOffered || len(p.sent) > 0 {
			t.Errorf("%s offers erasing: %v", name, p.sent)
		}
	}
}
