package flow_test

import (
	"strings"
	"testing"

	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/window/devicesetup/flow"
)

func TestALongWaitForTheOfficeNamesThePort(t *testing.T) {
	a := begin(t, flow.Config{Role: "hall"})
	says := func(when, want, unwanted string) {
		t.Helper()
		var text string
		for _, block := range a.m.Page().Left {
			text += i18n.Localize("en", block.Text) + " "
		}
		if !strings.Contains(text, want) || strings.Contains(text, unwanted) {
			t.Errorf("%s: got %q, want %q without %q", when, text, want, unwanted)
		}
	}

	a.tell(flow.Waited{})
	says("at first", "a few seconds", "7411")
	a.tell(flow.Waited{}, flow.Waited{})
	says("after half a minute", "TCP port 7411", "a few seconds")
	a.tell(feed.Contact{Trouble: "disk_full"})
	says("with a known cause", "The disk is full", "7411")
}
