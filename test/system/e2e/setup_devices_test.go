package e2e

import (
	"context"
	"net"
	"slices"
	"strconv"
	"testing"
	"time"

	"okienko/internal/devices/printer/discovery"
	"okienko/internal/devices/printer/fakeprinter"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

// TestAKioskAndADisplayAskOnTheirScreens starts with machine files that hold only the role, as the
// programs write them. The display starts before the office is set up, waits, and continues
// automatically. No question is asked twice.
func TestAKioskAndADisplayAskOnTheirScreens(t *testing.T) {
	t.Parallel()
	programs(t)
	l := newLab(t)
	defer l.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 8*time.Minute)
	defer cancel()
	manager := sitAt(t, ctx, l, "admin", "")
	manager.foundsAnOffice()
	manager.sees(label.Of("setup.preset.county"))
	manager.presses("Escape") // later

	hall := sitAt(t, ctx, l, "hall", "hall: {}\n")
	manager.letsIn(hall, manager.address)
	hall.sees(label.End(3, "settings.forming"))
	manager.sees(label.End(2, "setup.begin_lead"), "F5")
	manager.presses("Return") // step by step
	manager.sees(label.Of("setup.preset.county"))
	manager.presses("Return")
	manager.sees(label.Start(3, "setup.guide_desks_how"))
	manager.presses("Return") // with a second computer there, no next step is proposed
	hall.seesOwnHall()        // the only one, so there is no choice

	kiosk := sitAt(t, ctx, l, "kiosk", "kiosk: {}\n")
	manager.letsIn(kiosk, manager.address, func() {
		kiosk.sees(label.Start(3, "settings.which_printer"))
		kiosk.findsAPrinter()
		kiosk.sees(label.Start(2, "settings.pin_choose"))
		kiosk.types("481527")
		kiosk.presses("Return")
		kiosk.sees(label.Of("welcome.compare_lead"))
	})
	kiosk.sees(ownKiosk)
	kiosk.opensStaffMenu("481527")

	hall.presses("F10")
	hall.sees(label.Start(3, "settings.which_layout"))
	hall.presses("Return") // accept the defaults
	hall.seesOwnHall()

	for _, n := range []*newcomer{hall, kiosk} {
		n.window.Stop()
		n.start()
	}
	hall.seesOwnHall()
	kiosk.sees(ownKiosk)
}

// findsAPrinter discovers a printer on the machine's network and tests it.
func (n *newcomer) findsAPrinter() {
	n.t.Helper()
	host, _, err := net.SplitHostPort(n.address)
	must(n.t, err)
	paper, err := fakeprinter.Listen(net.JoinHostPort(host, strconv.Itoa(discovery.Port)), "")
	must(n.t, err)
	n.t.Cleanup(func() { paper.Close() })
	n.presses("F5")
	n.sees(host)
	n.points(label.Of("settings.do_test")) // the search has chosen the printer
	_, err = paper.Wait(n.ctx, 1)
	must(n.t, err)
	n.sees(label.Start(3, "settings.test_whole"))
	n.presses("Return")
}

// opensStaffMenu opens a kiosk's staff menu with its PIN.
func (n *newcomer) opensStaffMenu(pin string) {
	n.t.Helper()
	n.presses("F12")
	n.sees(label.End(1, "service.pin"))
	for _, digit := range pin {
		n.presses(string(digit))
		time.Sleep(300 * time.Millisecond) // faster digits are taken for a scanner's
	}
	n.sees(label.Of("service.do.paper"))
}

// ownKiosk is on the kiosk's main screen at any time of day.
var ownKiosk = label.Of("kiosk.large")

// seesOwnHall waits for the display's board, which lists either the queues or the next days.
func (n *newcomer) seesOwnHall() {
	n.t.Helper()
	ctx, cancel := context.WithTimeout(n.ctx, 2*timeout)
	defer cancel()
	must(n.t, lab.Until(ctx, n.name+" to show its board", func() bool {
		return slices.ContainsFunc([]string{"hall.nobody_waits", "hall.waiting", "hall.hours"}, func(key string) bool {
			found, err := n.HasText(ctx, n.name, label.Of(key))
			return err == nil && found
		})
	}))
}
