package flow_test

import (
	"strings"
	"testing"

	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/text/phrase"
)

func TestOneTicketIsSaidToBeEnoughBeforeItIsTaken(t *testing.T) {
	k := listening()
	k.Focus("tile:0")
	k.Heard()
	k.Choose("tile:0")
	if !offers(k, "one-ticket") {
		t.Errorf("got %s, want that one ticket is enough", screenText(k))
	}

	heard, hint := k.Heard(), aloud("pl", phrase.T("kiosk.one_ticket"))
	_, afterHint, _ := strings.Cut(heard, hint)
	if strings.Count(heard, hint) != 1 || !strings.Contains(afterHint, aloud("pl", phrase.T("kiosk.take"))) {
		t.Errorf("heard %q, want %q once, before the button", heard, hint)
	}
}

func TestAnOfficeWithOneServiceSaysNothingOfSeveral(t *testing.T) {
	office := kiosktest.EmptyOffice()
	office.Queue.Plan.Services = office.Queue.Plan.Services[:1]
	office.Queue.Index()
	k := kiosktest.NewKiosk(panel, office)
	k.Touch("tile:0")
	if !offers(k, "take") || offers(k, "one-ticket") {
		t.Errorf("got %s, want the service's page without the hint", screenText(k))
	}
}
