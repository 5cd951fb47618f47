package view_test

import (
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/computers"
	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
)

// restoredScenes returns the pages after a restore.
func restoredScenes() map[string]flow.Model {
	followed, alone := health(), health()
	alone.Failures = 0
	for i := 1; i < 3; i++ {
		followed.Machines[i].Replaced = computers.Replaced{
			Backup: morning.Add(-12 * time.Hour), Until: morning.Add(-time.Hour), At: morning, Folder: "damaged-2026-11-30-1", Bookings: 12,
		}
		alone.Machines[i].Reachable = false
	}
	fromKiosk := health()
	fromKiosk.Machines[1].Replaced = followed.Machines[1].Replaced
	fromKiosk.Machines[1].Replaced.Bookings = 0
	return map[string]flow.Model{
		"restored-bare": window(town(), fromKiosk, page.Pressed{ID: "tab_now"}, computers.BookingsReturned{}),
		"restored-over": window(town(), followed),
		"restored-now":  window(town(), followed, page.Pressed{ID: "tab_now"}),
		"restored-copy": window(town(), alone, feed.Contact{Current: true, Trouble: feed.Apart}),
	}
}
