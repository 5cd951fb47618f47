package flow

import (
	"cmp"
	"slices"
	"strconv"

	"okienko/internal/status/remote"
	"okienko/internal/sys/version"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/machines"
)

// The page of an upgrade proposes the order in which to install the new packages, and follows the
// progress. It installs nothing: no computer of the office can run a program on another.

// newestVersion returns the version that the office is being upgraded to.
func (m Model) newestVersion() string {
	newest := m.cfg.Build.Number
	for _, one := range m.list() {
		if v := m.version(one).Words; version.Compare(v, newest) > 0 {
			newest = v
		}
	}
	return newest
}

// oldestVersion returns the oldest version that still runs on a machine. The watchdog does not count:
// it takes no part in the office, and is renewed at the next boot.
func (m Model) oldestVersion(one machines.Machine) string {
	oldest := m.version(one).Words
	for _, s := range m.programs.running {
		if s.Machine == one.ID && s.Program != remote.Watchdog && version.Compare(s.Version, oldest) < 0 {
			oldest = s.Version
		}
	}
	return oldest
}

// upgradeOrder splits the machines into those that are upgraded and the rest. Those whose absence
// costs the least come first, and the leader last, so that it changes only once.
func (m Model) upgradeOrder() (done, due []machines.Machine) {
	newest := m.newestVersion()
	for _, one := range m.list() {
		switch {
		case !one.RunsProgram():
		case version.Compare(m.oldestVersion(one), newest) >= 0:
			done = append(done, one)
		default:
			due = append(due, one)
		}
	}
	slices.SortStableFunc(due, func(a, b machines.Machine) int { return cmp.Compare(m.importance(a), m.importance(b)) })
	return done, due
}

func (m Model) importance(one machines.Machine) int {
	switch c, _ := m.condition(one.ID); {
	case c.Leads:
		return 3
	case c.Votes:
		return 2
	case one.Keeps:
		return 1
	}
	return 0
}

// unready returns a voter that is away or has not caught up.
func (m Model) unready() (machines.Machine, bool) {
	for _, one := range m.list() {
		if c, _ := m.condition(one.ID); c.Votes && (!c.Reachable || c.Behind > behind || c.Repairing) {
			return one, true
		}
	}
	return machines.Machine{}, false
}

// upgradeAdvice says what to do now.
func (m Model) upgradeAdvice(due []machines.Machine) page.Block {
	b := page.Block{Kind: page.Note, ID: "advice", Glyph: "arrow-right"}
	number := version.Short(m.newestVersion())
	if len(due) == 0 {
		b.Glyph, b.Text = "check", phrase.T("admin.upgrade_done", "Version", number)
		return b
	}
	one := due[max(0, slices.IndexFunc(due, func(one machines.Machine) bool { return !m.isSilent(one) }))]
	c, _ := m.condition(one.ID)
	stops := c.Votes && c.Reachable && m.health.Failures == 0
	switch away, some := m.unready(); {
	case !m.health.Known || !m.contact.Current:
		b.Glyph, b.Text = "clock", phrase.T("admin.protection_unknown")
	case stops && some && away.ID != one.ID:
		b.Weight, b.Glyph, b.Text = page.Warning, "pause", phrase.T("admin.upgrade_wait", "Name", nameOf(away))
	case stops:
		b.Weight, b.Glyph, b.Text = page.Warning, "warning", phrase.T("admin.upgrade_pauses", "Name", nameOf(one), "Version", number)
	default:
		b.Text = phrase.T("admin.upgrade_next", "Name", nameOf(one), "Version", number)
	}
	return b
}

// upgradeState speaks of a machine's program, unless its state bears on the upgrade: here "up to
// date" would be read as its version.
func (m Model) upgradeState(one machines.Machine, due bool) (_ phrase.Text, warn bool) {
	switch state, warn := m.state(one); {
	case state.Key != "admin.state_current" && state.Key != "admin.state_guest":
		return state, warn
	case due:
		return phrase.T("admin.upgrade_due"), false
	}
	return phrase.T("admin.upgrade_installed"), false
}

func (m Model) upgrading() page.Page {
	done, due := m.upgradeOrder()
	var rows []page.Row
	for i, one := range append(due, done...) {
		state, warn := m.upgradeState(one, i < len(due))
		row := page.Row{
			ID: string(one.ID), Glyph: "check", Text: phrase.Words(nameOf(one)), Detail: state, Warn: warn,
			End: phrase.Words(version.Short(m.oldestVersion(one))),
		}
		if i < len(due) {
			row.Glyph, row.Letter = "", strconv.Itoa(i+1)
		}
		rows = append(rows, row)
	}
	goingBack := phrase.T("admin.upgrade_back_closed")
	if m.office.level < office.Level {
		goingBack = phrase.T("admin.upgrade_back_open")
	}
	return page.Page{
		Title: phrase.T("admin.way_upgrade"), Share: 0.58,
		Top:  []page.Block{m.upgradeAdvice(due)},
		Left: []page.Block{{Kind: page.List, ID: "order", Rows: rows}},
		Right: []page.Block{
			{Kind: page.Body, Text: phrase.T("admin.upgrade_how")},
			{Kind: page.Body, ID: "going_back", Text: goingBack},
			{Kind: page.Quiet, Text: m.backup()},
		},
		Buttons: []screen.Item{back()},
	}
}
