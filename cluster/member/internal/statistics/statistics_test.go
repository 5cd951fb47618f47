package statistics

import (
	"log/slog"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"okienko/cluster"
	"okienko/cluster/internal/blob"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/member/internal/service/servicetest"
	"okienko/cluster/member/internal/summary"
	"okienko/office/audittrail"
	"okienko/office/history"
	"okienko/office/machines"
	"okienko/office/manifest"
	"okienko/office/officetest"
	"okienko/office/queue"
	"okienko/office/stats"
)

var (
	manager = service.Asker{Machine: "boss", Role: machines.Admin, Client: "boss"}
	desk    = service.Asker{Machine: "pc1", Role: machines.Desk, Client: "pc1"}
	week    = stats.Query{From: "2026-11-23", To: "2026-11-29"}
)

// sealedMonday runs the service in an office that has issued one ticket on a sealed day. The lines
// are played afterwards. The day's file is returned, and not yet stored.
func sealedMonday(t *testing.T, lines string, scarce *atomic.Bool) (*servicetest.Host, Config, []byte) {
	t.Helper()
	script := officetest.NewScript()
	if _, err := script.Run("people work here\nkiosk issues id-card needing sign_language\nclose the day\nopen 2026-11-24"); err != nil {
		t.Fatal(err)
	}
	seal, file, _ := history.File(&script.State.Queue)
	if r := script.Do(history.SealDay(seal)).Answer.Refusal; r != nil {
		t.Fatal(r)
	}
	if _, err := script.Run(lines); err != nil {
		t.Fatal(err)
	}

	cfg := Config{Interval: time.Second, IsDiskLow: scarce.Load, Log: slog.New(slog.DiscardHandler)}
	var err error
	cfg.Days, err = blob.Open(t.TempDir(), func(string) (uint64, error) { return 100 << 30, nil })
	if err != nil {
		t.Fatal(err)
	}
	cfg.Summaries, err = summary.Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cfg.Summaries.Close() })

	h := servicetest.NewOffice(script.State).Member("boss")
	h.Run(t, New(h, cfg))
	return h, cfg, file
}

func store(t *testing.T, cfg Config, file []byte) manifest.Sum {
	t.Helper()
	address, err := cfg.Days.Put(file)
	if err != nil {
		t.Fatal(err)
	}
	return address
}

func TestADayIsMissingUntilItsFileArrives(t *testing.T) {
	h, cfg, file := sealedMonday(t, "", new(atomic.Bool))
	var before, after stats.Report
	if err := h.Answer(t.Context(), desk, cluster.AboutFigures, week, &before); err != nil || before.Missing != 1 {
		t.Errorf("figures without the file: got %+v, %v; want Missing 1", before, err)
	}
	var found cluster.Traces
	if err := h.Answer(t.Context(), manager, cluster.AboutTrace, audittrail.Query{}, &found); err != nil || found.Missing != 1 {
		t.Errorf("the audit trail without the file: got %+v, %v; want Missing 1", found, err)
	}
	store(t, cfg, file)
	if err := h.Answer(t.Context(), desk, cluster.AboutFigures, week, &after); err != nil || after.Missing != 0 || after.Days != before.Days+1 {
		t.Errorf("figures with the file: got %+v, %v; want Missing 0 and Days %v", after, err, before.Days+1)
	}
}

func TestASealedDaysRequestsAreToldOnceItsMonthIsOver(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h, cfg, file := sealedMonday(t, "", new(atomic.Bool))
		store(t, cfg, file)
		for now, want := range map[string][]stats.Requests{"2026-11-30": nil, "2026-12-01": {{Need: queue.SignLanguage}}} {
			at, _ := time.Parse(time.DateOnly, now)
			a := &archive{host: hostAt{h, at}, Config: cfg}
			answer, err := a.answerFigures(t.Context(), manager, []byte(`{"from": "2026-01-01", "to": "2026-12-31"}`))
			if r, _ := answer.(stats.Report); err != nil || !slices.Equal(r.Support.Requests, want) {
				t.Errorf("on %s: got %+v, %v; want %+v", now, r.Support, err, want)
			}
		}
	})
}

// hostAt is a member whose clock stands.
type hostAt struct {
	service.Host
	now time.Time
}

func (h hostAt) Now() time.Time { return h.now }

func TestDaysAreSummarizedUnaskedWhileTheDiskHasRoom(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var scarce atomic.Bool
		scarce.Store(true)
		_, cfg, file := sealedMonday(t, "", &scarce)
		day := store(t, cfg, file)
		time.Sleep(2 * cfg.Interval)
		if cfg.Summaries.Has(day) {
			t.Error("a summary is written to a full disk")
		}
		scarce.Store(false)
		time.Sleep(2 * cfg.Interval)
		if !cfg.Summaries.Has(day) {
			t.Error("the day has no summary")
		}
	})
}

func TestWhatIsAboutPeopleTakesAManager(t *testing.T) {
	h, cfg, file := sealedMonday(t, `a secret a is shared for pins
		boss: zofia gets the PIN 735281
		boss: zofia signs in with 735281
		pc1: zofia signs in with 735281`, new(atomic.Bool))
	store(t, cfg, file)
	nobody := manager
	nobody.Client = "another window"
	byClerk := week
	byClerk.By = stats.ByClerk
	for from, allowed := range map[service.Asker]bool{manager: true, nobody: false, desk: false} {
		for about, asked := range map[string]any{cluster.AboutFigures: byClerk, cluster.AboutTrace: audittrail.Query{}, cluster.AboutTicket: struct{}{}} {
			if err := h.Answer(t.Context(), from, about, asked, nil); (err == nil) != allowed {
				t.Errorf("%+v asks about %s: %v", from, about, err)
			}
		}
	}
}
