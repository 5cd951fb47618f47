package flow

import (
	"strings"
	"testing"
)

func TestANewOfficeIsCreatedOnlyWithItsManager(t *testing.T) {
	p := begin(t, Config{Role: "admin", Machine: "office-1"})
	p.pick(newRowID)
	p.write(officeID, "Town Hall")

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
	p.on(stepFounding)
}
