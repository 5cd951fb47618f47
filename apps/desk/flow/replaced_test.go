package flow

import (
	"strings"
	"testing"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
)

func TestTheDeskSaysWhichOfTwoNamesakesToSwitchOn(t *testing.T) {
	m := Model{cfg: Config{Zone: time.UTC}, contact: feed.Contact{Awaits: "Kiosk", AwaitsOld: true}}
	if got := i18n.Say("en", m.noContact()); !strings.Contains(got, "Kiosk (old)") {
		t.Errorf("it says %q", got)
	}
}
