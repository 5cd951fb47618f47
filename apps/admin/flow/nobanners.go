package flow

import "okienko/internal/ui/page"

// The overview asks for these banners. What they told is in the list of what needs attention.

func (Model) mailAlarm() []page.Block    { return nil }
func (Model) bookingNotes() []page.Block { return nil }
func (Model) visitorNotes() []page.Block { return nil }
func (Model) holidaysNote() []page.Block { return nil }
