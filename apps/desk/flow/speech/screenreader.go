package speech

import (
	"slices"
	"strings"
	"time"

	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/station"
	"okienko/apps/desk/flow/viewmodel"
)

// ReaderChanged reports that a screen reader has come or gone.
type ReaderChanged struct{ Present bool }

// announcementLifetime is how long an announcement stays in the window, so that a slow reader still
// finds it.
const announcementLifetime = 10 * time.Second

// announcementList contains the sentences that a screen reader says in place of the voice.
type announcementList struct {
	items   []viewmodel.Announcement
	lastSeq int
	screen  string // the name of the screen on which they were made
	onBar   bool
	access  station.Access // under which they were made
}

// OnReaderChanged records whether there is a screen reader. A new one is told the whole screen.
func (m *Model) OnReaderChanged(r ReaderChanged) {
	m.hasReader = r.Present
	if !m.voice.On {
		m.heard = nil
		m.announcements.items = nil
	}
}

// usesReader reports whether a screen reader speaks for the desk. The clerk's choice of the desk's own voice
// wins, since only that is surely heard from other programs.
func (m *Model) usesReader() bool { return m.hasReader && !m.voice.On }

// Announcements returns what a screen reader is to say.
func (m *Model) Announcements() []viewmodel.Announcement { return m.announcements.items }

// dropOldAnnouncements removes the expired announcements. It removes all of them when the screen
// changes, so that they are not read on a locked window, after a sign-out, or again on the bar.
func (m *Model) dropOldAnnouncements(w part.Env, s *viewmodel.Screen) {
	list := &m.announcements
	for len(list.items) > 0 && w.Now.Since(list.items[0].At).Abs() >= announcementLifetime {
		list.items = list.items[1:]
	}

	if !m.usesReader() || list.screen != s.Name || list.onBar != s.AsBar || list.access != w.Access() {
		list.access = w.Access()
		list.items = nil
		list.screen = s.Name
		list.onBar = s.AsBar
	}
}

// deliver gives sentences to either the voice or the screen reader.
func (s *script) deliver(said []string, waitsItsTurn bool) []part.Intent {
	if !s.m.usesReader() {
		return []part.Intent{s.speak(said, waitsItsTurn)}
	}

	list := &s.m.announcements
	if len(said) > 0 {
		list.lastSeq++
		list.items = append(slices.Clip(list.items), viewmodel.Announcement{Seq: list.lastSeq, At: s.w.Now, Text: strings.Join(said, " ")})
	}
	return nil
}
