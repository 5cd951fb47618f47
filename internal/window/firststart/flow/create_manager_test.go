package flow

import (
	"strings"
	"testing"

	"okienko/internal/ui/page"
)

func TestANewOfficeStartsOnlyWithItsManager(t *testing.T) {
	p := atRecoveryKey(t, 3)
	p.m.cfg.CheckPIN = func(digits string) string { return map[string]string{"": "pin.short", "111111": "pin.easy"}[digits] }
	p.press(nextID)
	p.typeBack(printed)
	p.press(nextID)
	p.asked()
	p.tell(Finished{}, MembershipChecked{Belongs: true}, page.Pressed{ID: backID})
	p.on(stepManager)

	for _, c := range []struct{ id, text, wrong, want string }{
		{managerID, " ", managerID, "welcome.line_no_manager"},
		{managerID, strings.Repeat("Ż", 51), managerID, "welcome.line_long_manager"},
		{managerID, " Zofia Maj ", pinID, "pin.short"},
		{pinID, "111111", pinID, "pin.easy"},
		{pinID, "735281", pinAgainID, "pin.differ"},
	} {
		before := p.m.Page()
		p.write(c.id, c.text)
		if typing := p.m.Page(); typing.Name != before.Name || typing.Focus != before.Focus {
			t.Errorf("typing %q moves the focus to %s", c.text, typing.Focus)
		}

		p.press(nextID)
		if refused := p.m.Page(); refused.Name == before.Name || refused.Focus != c.wrong {
			t.Errorf("after %q the page %s focuses %s, want a new name and %s", c.text, refused.Name, refused.Focus, c.wrong)
		}
		wrong, _ := p.m.Page().Block(c.wrong)
		if typed, _ := p.m.Page().Block(c.id); wrong.Error.Key != c.want || typed.Value != c.text || len(p.sent) > 0 {
			t.Fatalf("after %q got the error %q, the text %q and %v, want %s and the text kept", c.text, wrong.Error.Key, typed.Value, p.sent, c.want)
		}
	}

	p.write(pinAgainID, "735281")
	p.press(nextID)
	if got, want := p.asked(), (Start{Manager: Manager{Name: "Zofia Maj", PIN: "735281"}}); got != want {
		t.Errorf("it asked for %+v, want %+v", got, want)
	}
}
