package statistics

import (
	"sync/atomic"
	"testing"

	"okienko/cluster"
	"okienko/office/account"
)

func TestATicketIsFoundOnItsOwnDay(t *testing.T) {
	h, cfg, file := sealedMonday(t, "at 9:00\nkiosk issues id-card", new(atomic.Bool))
	ask := func(date string) (a account.Answer) {
		t.Helper()
		if err := h.Answer(t.Context(), manager, cluster.AboutTicket, account.Query{Date: date, Number: "A001"}, &a); err != nil {
			t.Fatal(err)
		}
		return a
	}
	if a := ask("2026-11-23"); !a.Missing || a.Account != nil {
		t.Errorf("without the day's file: got %+v; want Missing true and Account nil", a)
	}
	store(t, cfg, file)
	if monday, today := ask("2026-11-23").Account, ask("2026-11-24").Account; monday.Phase.Live() || !today.Phase.Live() {
		t.Errorf("on Monday it is %s, and today %s", monday.Phase, today.Phase)
	}
}
