package setup

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/internal/text/i18n"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// townWithSharedTimes has one offer and one kiosk group for both services of the civil department.
func townWithSharedTimes() plan.Plan {
	p := town()
	p.Appointments = []plan.Offer{{
		ID: "civil", Services: []plan.ServiceID{"id-card", "passport"}, Minutes: 20,
		Hours: calendar.Week{time.Tuesday: {From: 9 * 60, To: 12 * 60}},
	}}
	p.Menu = []plan.MenuItem{
		{Service: "tax"}, {Service: "pay"},
		{Name: plan.Names{PL: "Dokumenty"}, Items: []plan.MenuItem{{Service: "id-card"}, {Service: "passport"}}},
	}
	return p
}

func TestANewServicesFormNamesWhatItInherits(t *testing.T) {
	w := newManager(t, townWithSharedTimes())
	w.open("services")
	if _, noted := w.page().Block("inherited_times 0"); noted || !w.block("services[0].offered").Hint.Empty() {
		t.Error("a service that inherits nothing has a note or a hint")
	}

	w.press(controls.AddID + "services")
	if note := i18n.Localize("en", w.block("inherited_times 0").Text); !strings.Contains(note, "9:00–12:00") || !strings.Contains(note, "and 1 other") {
		t.Errorf("got the note %q, want the shared hours and their services", note)
	}
	if hint := i18n.Localize("en", w.block("services[4].offered").Hint); !strings.Contains(hint, "Dokumenty") {
		t.Errorf("got the hint %q, want the kiosk's group", hint)
	}

	w.pick("services[4].access", string(plan.TicketsOnly))
	w.pick("services[4].offered", onFirstPage)
	if _, noted := w.page().Block("inherited_times 0"); noted || !w.block("services[4].offered").Hint.Empty() {
		t.Error("the note or the hint stays, although nothing is inherited any more")
	}
}
