package player

import (
	"cmp"
	"reflect"
	"slices"
	"time"

	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Snapshot is the part of the office's state that one screen needs in order to play on without
// contact. It is stored on the disk, so it also survives a restart.
type Snapshot struct {
	plan.Days                    // its Plan is nil before the first contact
	Signage   signage.State      `json:"signage"`
	Chosen    *InstallerSettings `json:"chosen,omitempty"` // what the office was last told of the installer's choice
}

// snapshotOf returns this screen's part of the state, without the fields that change often and are
// never shown. The rules replace the lists that they change, so the snapshot may share lists with
// s.
func (m Model) snapshotOf(s *office.State) *Snapshot {
	snapshot := &Snapshot{Days: s.Signage.Days(&s.Queue, m.config.Zone)}
	snapshot.Plan.People, snapshot.Plan.Roles = nil, nil
	// An unchanged plan keeps its pointer, which withClosures compares.
	if reflect.DeepEqual(snapshot.Plan, m.snapshot.Plan) {
		snapshot.Plan = m.snapshot.Plan
	}

	screen, known := s.Signage.Screen(m.config.Machine)
	if known {
		snapshot.Signage.Screens = []signage.Screen{screen}
	} else {
		screen = m.unlistedScreen()
	}
	if s.Signage.HasWeb(screen.Settings.Unit) {
		snapshot.Signage.WebUnits = []plan.UnitID{screen.Settings.Unit}
	}

	snapshot.Signage.Items = itemsOn(screen, s.Signage.Items)
	snapshot.Signage.Sources = sourcesOf(snapshot.Signage.Items, s.Signage.Sources)
	snapshot.Signage.Alerts = alertsOn(screen, s.Signage.Alerts)
	snapshot.Signage.Index()
	return snapshot
}

// itemsOn returns the items that are published on a screen (PublishedOn). It includes the items whose
// previous revision (Before) was, because the playlist's rotation began anew when they left.
func itemsOn(screen signage.Screen, all []signage.Item) (items []signage.Item) {
	for _, i := range all {
		if i.PublishedOn(screen) || i.Before != nil && i.Before.PublishedOn(screen) {
			items = append(items, i.On(screen))
		}
	}
	return items
}

// sourcesOf returns the sources that feed the items, without their addresses and histories.
func sourcesOf(items []signage.Item, all []signage.Source) (sources []signage.Source) {
	for _, s := range all {
		if slices.ContainsFunc(items, func(i signage.Item) bool { return i.Live != nil && i.Live.Content.Source == s.ID }) {
			s.Tries = nil
			s.Address = ""
			s.Link = signage.Link{} // it may be secret, and the snapshot is on the disk of a public screen
			sources = append(sources, s)
		}
	}
	return sources
}

// alertsOn returns the alerts that are addressed to a screen.
func alertsOn(screen signage.Screen, all []signage.Alert) (alerts []signage.Alert) {
	for _, a := range all {
		if !a.Audience.Includes(screen) {
			continue
		}
		// Lit lists the screens that have shown the alert. Only this screen's own entry is kept.
		lit := a.HasLit(screen.ID)
		a.Lit = nil
		if lit {
			a.Lit = []signage.Lit{{Screen: screen.ID}}
		}
		alerts = append(alerts, a)
	}
	return alerts
}

// adoptPendingSnapshot switches to the newest state that was received. The state comes from a
// member, a computer that stores the office's data. A member that is catching up after a power cut
// may know less than the screen has stored. So the state waits until there is contact, unless the
// screen has no snapshot yet.
func (m Model) adoptPendingSnapshot() (Model, []Intent) {
	keepsOwn := !m.inContact && m.snapshot.Plan != nil
	if m.pendingSnapshot == nil || keepsOwn {
		return m, nil
	}

	snapshot := *m.pendingSnapshot
	snapshot.Chosen = m.snapshot.Chosen
	m.pendingSnapshot = nil
	return m.setSnapshot(snapshot)
}

// setSnapshot replaces the snapshot, and asks to save it if it has changed.
func (m Model) setSnapshot(snapshot Snapshot) (Model, []Intent) {
	if reflect.DeepEqual(snapshot, m.snapshot) {
		return m, nil
	}
	m.snapshot = snapshot
	m.last.files = 0 // so that wantFiles looks again at once
	return m, []Intent{SaveSnapshot{snapshot}}
}

// expireOffline runs the content's timers while the office cannot be reached. It thus erases what the office would have
// erased, such as works whose consent has ended.
func (m Model) expireOffline() (Model, []Intent) {
	if due, hasTimer := m.snapshot.Signage.NextTimer(); m.inContact || !hasTimer || m.clock.now < due {
		return m, nil
	}
	snapshot := m.snapshot
	snapshot.Signage.FireTimers(m.clock.now)
	return m.setSnapshot(snapshot)
}

// eraseContent empties a screen that the office has removed. Such a screen would never learn that a
// consent has been withdrawn.
func (m Model) eraseContent() (Model, []Intent) {
	snapshot := m.snapshot
	snapshot.Signage = signage.State{Screens: snapshot.Signage.Screens}
	m.pendingSnapshot = nil
	return m.setSnapshot(snapshot)
}

// wantFiles asks for the files of the coming week whenever that list changes. It looks once a minute.
func (m Model) wantFiles() (Model, []Intent) {
	if m.snapshot.Plan == nil || !m.hasElapsed(time.Minute, m.last.files) {
		return m, nil
	}

	files := m.snapshot.Signage.FilesFor(m.screen(), m.clock.now)
	m.last.files = m.clock.now
	if m.wantedFiles != nil && slices.Equal(files, m.wantedFiles) {
		return m, nil
	}
	m.wantedFiles = append([]signage.File{}, files...) // never nil, which means "not asked yet"
	return m, []Intent{FetchFiles{files}}
}

// failure records an edition that could not be shown. The edition is tried again later, since the
// disk may only have been busy.
type failure struct {
	edition signage.EditionID
	picture signage.File // if set, only this picture is skipped, and not the whole item
	at      queue.Moment
}

// suspends reports whether the failure takes the whole item with that ID off the screen.
func (f failure) suspends(id signage.ItemID) bool {
	return f.edition.Item == id && f.picture == signage.File{}
}

const brokenRetryDelay = time.Hour

func (m Model) onFailed(f SlideFailed) Model {
	m.failures = append(m.activeFailures(), failure{f.Edition, f.Picture, m.clock.now})
	return m
}

// activeFailures returns the failures that are recent, and whose edition is still the published
// one.
func (m Model) activeFailures() []failure {
	return slices.DeleteFunc(slices.Clone(m.failures), func(f failure) bool {
		item, _ := m.snapshot.Signage.Item(f.edition.Item)

		// Switched is when the item was last published or cancelled, so it identifies the edition.
		return item.Switched != f.edition.Switched || m.hasElapsed(brokenRetryDelay, f.at)
	})
}

// canRead reports whether a file is on the disk, and has not failed lately.
func (m Model) canRead(file signage.File) bool {
	return m.filesOnDisk[file] && !slices.ContainsFunc(m.activeFailures(), func(f failure) bool { return f.picture == file })
}

// playable returns the snapshot's content and the closure notices, without the items that have
// failed. If the clock is wrong, it also omits everything that depends on the time.
func (m Model) playable() signage.State {
	s := m.snapshot.Signage
	failures := m.activeFailures()
	if !m.clock.isWrong {
		s.Items = append(slices.Clip(s.Items), m.closures.items...)
	}

	if len(failures) == 0 && !m.clock.isWrong {
		return s
	}

	s.Items = slices.DeleteFunc(slices.Clone(s.Items), func(i signage.Item) bool {
		lacksClock := m.clock.isWrong && i.Live != nil && needsClock(i.Live)
		isBroken := slices.ContainsFunc(failures, func(f failure) bool { return f.suspends(i.ID) })
		return lacksClock || isBroken
	})
	if m.clock.isWrong {
		s.Alerts = nil
	}
	return s
}

// receipt tells the office which published content the screen has. An item that lacks a file or has
// failed does not count as received.
func (m Model) receipt() signage.Receipt {
	failures := m.activeFailures()
	isAwaited := func(one signage.Media) bool {
		return !m.filesOnDisk[one.File] && slices.Contains(m.wantedFiles, one.File)
	}
	return m.snapshot.Signage.Receipt(func(i signage.Item) bool {
		lacksFile := slices.ContainsFunc(i.Live.Content.Media, isAwaited)
		hasFailed := slices.ContainsFunc(failures, func(f failure) bool { return f.edition.Item == i.ID })
		return lacksFile || hasFailed
	})
}

// reportStatus returns the [Status] if it has changed.
func (m Model) reportStatus() (Model, []Intent) {
	status := Status{Reason: m.frame.Reason, Receipt: m.receipt()}
	if m.frame.Main.Kind == SlidePicture {
		status.Showing = m.frame.Main.Slide.Edition.Label
	}
	for _, f := range m.wantedFiles {
		if !m.filesOnDisk[f] {
			status.FilesMissing++
		}
	}

	if failures := m.activeFailures(); len(failures) > 0 {
		status.Broken = cmp.Or(failures[0].edition.Label, "?") // a child's work has no label, to hide its title
	}

	if status == m.last.status {
		return m, nil
	}
	m.last.status = status
	return m, []Intent{status}
}
