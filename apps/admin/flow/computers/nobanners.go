package computers

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
)

// The overviews ask for these banners. What they told is in the list of what needs attention.

const warnings = overview

func (f fleet) firstAlarms() (shown []page.Block, hidden int) {
	if f.isKnown {
		return nil, 0
	}
	return f.connectionNotes(), 0
}

func (fleet) notices() []page.Block { return nil }

// OfflineAlarm returns no banner.
func (Model) OfflineAlarm(section.Window) []page.Block { return nil }

// WebAlarm returns no banner.
func (Model) WebAlarm(section.Window) []page.Block { return nil }

// NoDisplayAlarm returns no banner.
func (Model) NoDisplayAlarm(section.Window) []page.Block { return nil }
