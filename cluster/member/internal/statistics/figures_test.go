package statistics

import (
	"sync/atomic"
	"testing"

	"okienko/cluster"
	"okienko/office/account"
	"okienko/office/stats"
)

func TestADayBeforeTheBeginningIsNotCountedAndKeepsItsTickets(t *testing.T) {
	for begins, want := range map[string]int{"2026-11-23": 1, "2026-11-24": 0} {
		h, cfg, file := sealedMonday(t, "boss: zofia signs in\nboss: statistics begin on "+begins, new(atomic.Bool))
		store(t, cfg, file)

		var report stats.Report
		if err := h.Answer(t.Context(), manager, cluster.AboutFigures, week, &report); err != nil || report.All.Issued != want || report.Missing != 0 {
			t.Errorf("from %s: got %d tickets, %d missing days and %v, want %d tickets", begins, report.All.Issued, report.Missing, err, want)
		}

		var day cluster.WorkingDay
		if err := h.Answer(t.Context(), manager, cluster.AboutWorkingDay, cluster.WorkingDayAsked{}, &day); err != nil || (day.Date != "") != (want > 0) {
			t.Errorf("from %s: got the working day %q and %v, want %d days", begins, day.Date, err, want)
		}

		var answer account.Answer
		if err := h.Answer(t.Context(), manager, cluster.AboutTicket, account.Query{Date: "2026-11-23", Number: "A001"}, &answer); err != nil || answer.Account == nil {
			t.Errorf("from %s: got %+v and %v, want the ticket's history", begins, answer, err)
		}
	}
}
