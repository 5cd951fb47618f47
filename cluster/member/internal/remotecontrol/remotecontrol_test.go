package remotecontrol

import (
	"errors"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/member/internal/service/servicetest"
	"okienko/internal/status/remote"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
)

var (
	manager = service.Asker{Machine: "boss", Role: machines.Admin, Client: "boss"}
	door    = service.Asker{Machine: "door", Role: machines.Kiosk}
	restart = remote.Order{Machine: "door", Program: "kiosk", Action: remote.Restart}
)

// start runs the service in an office with PINs, where the manager is signed in.
func start(t *testing.T) (*servicetest.Host, *Programs) {
	t.Helper()
	script := officetest.NewScript()
	if _, err := script.Run(`people work here
		a secret a is shared for pins
		boss: zofia gets the PIN 735281
		boss: zofia signs in with 735281`); err != nil {
		t.Fatal(err)
	}
	h, programs := servicetest.NewOffice(script.State).Member("boss"), &Programs{}
	h.Folder = t.TempDir()
	h.Run(t, New(h, Config{Programs: programs, Log: slog.New(slog.DiscardHandler)}))
	return h, programs
}

// report returns the order that the kiosk gets for a report, if any.
func report(t *testing.T, h *servicetest.Host) (o remote.Order) {
	t.Helper()
	if err := h.Answer(t.Context(), door, cluster.AboutStatus, remote.Status{Machine: "pc1", Program: "kiosk"}, &o); err != nil {
		t.Error(err)
	}
	return o
}

func TestAnOrderTakesItsResultOnlyFromItsMachine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h, _ := start(t)
		go func() {
			id := report(t, h).ID
			if h.Answer(t.Context(), manager, cluster.AboutResult, remote.Result{ID: id}, nil) == nil {
				t.Error("another machine answers the order")
			}
			if err := h.Answer(t.Context(), door, cluster.AboutResult, remote.Result{ID: id, Done: true}, nil); err != nil {
				t.Error(err)
			}
		}()
		synctest.Wait()
		var result remote.Result
		if err := h.Answer(t.Context(), manager, cluster.AboutOrder, restart, &result); err != nil || !result.Done {
			t.Errorf("got %+v, %v; want Done true", result, err)
		}
	})
}

func TestNoOrderIsPassedWithoutTheRight(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h, _ := start(t)
		taken := make(chan remote.Order)
		go func() { taken <- report(t, h) }()
		synctest.Wait()
		nobody := manager
		nobody.Client = "another window"
		var refused *cluster.RefusedError
		if err := h.Answer(t.Context(), nobody, cluster.AboutOrder, restart, nil); !errors.As(err, &refused) || refused.Code != string(office.NotSignedIn) {
			t.Errorf("got %v", err)
		}
		if o := <-taken; o != (remote.Order{}) {
			t.Errorf("the kiosk gets %+v", o)
		}
	})
}

func TestAProgramRunsAsLongAsItReports(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h, programs := start(t)
		report(t, h)
		if list := programs.List(); len(list) != 1 || list[0].Machine != door.Machine { // whatever machine it names
			t.Errorf("running are %+v", list)
		}
		time.Sleep(cluster.ReportLasts)
		if list := programs.List(); len(list) != 0 {
			t.Errorf("later, running are %+v; want none", list)
		}
		began := time.Now()
		if err := h.Answer(t.Context(), manager, cluster.AboutOrder, restart, nil); !errors.Is(err, errNotRunning) || time.Since(began) > 0 {
			t.Errorf("after %v an order gets %v", time.Since(began), err)
		}
	})
}
