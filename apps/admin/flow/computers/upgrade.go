package computers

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
	for _, one := range m.list {
		if v := m.version(one); version.Compare(v, newest) > 0 {
			newest = v
		}
	}
	return newest
}

// oldestVersion returns the oldest version that still runs on a machine. The watchdog does not count:
// it takes no part in the office, and is renewed at the next boot.
func (m Model) oldestVersion(one machines.Machine) string {
	oldest := m.version(one)
	for _, s := range m.programs.running[one.ID] {
		if s.Program != remote.Watchdog && version.Compare(s.Version, oldest) < 0 {
			oldest = s.Version
		}
	}
	return oldest
}

// upgradeOrder splits the machines into those that are upgraded and the rest. Those whose absence
// costs the least come first, and the leader last, so that it changes only once.
func (m Model) upgradeOrder() (done, due []machines.Machine) {
	newest := m.newestVersion()
	for _, one := range m.list {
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
	for _, one := range m.list {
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
		b.Glyph, b.Text = "info", phrase.T("admin.upgrade_done", "Version", number)
		return b
	}
	one := due[max(0, slices.IndexFunc(due, func(one machines.Machine) bool { return !m.isSilent(one) }))]
	c, _ := m.condition(one.ID)
	stops := c.Votes && c.Reachable && m.health.Failures == 0
	switch away, some := m.unready(); {
	case !m.health.Known || !m.contact.Current:
		b.Glyph, b.Text = "clock", phrase.T("admin.protection_unknown")
	case stops && some && away.ID != one.ID:
		b.Weight, b.Glyph, b.Text = page.Warning, "pause", phrase.T("admin.upgrade_wait", "Name", away.Title())
	case stops:
		b.Weight, b.Glyph, b.Text = page.Warning, "warning", phrase.T("admin.upgrade_pauses", "Name", one.Title(), "Version", number)
	default:
		b.Text = phrase.T("admin.upgrade_next", "Name", one.Title(), "Version", number)
	}
	return b
}

func (m Model) upgrading() page.Page {
	done, due := m.upgradeOrder()
	p := page.Page{
		Title: phrase.T("admin.way_upgrade"), Top: []page.Block{m.upgradeAdvice(due)}, Buttons: []screen.Item{back()},
		Left: []page.Block{factsOf(m.versionFacts()), {Kind: page.Body, Text: phrase.T("computers.upgrade_ask")}, {Kind: page.Quiet, Text: m.backup()}},
	}
	if len(due) == 0 {
		return p
	}
	order := page.Block{Kind: page.Table, ID: "order", Text: p.Title, Columns: []page.Column{
		{Head: phrase.T("computers.computer")}, {Head: phrase.T("admin.fact_version")}, {Head: p.Title}, {Head: phrase.T("admin.fact_state")},
	}}
	for i, one := range append(due, done...) {
		row, step := page.Row{ID: string(one.ID), Glyph: "check", Text: phrase.Words(one.Title())}, "admin.upgrade_installed"
		if i < len(due) {
			row.Glyph, row.Letter, step = "", strconv.Itoa(i+1), "admin.upgrade_due"
		}
		row.Cells = []page.Cell{numbered(version.Short(m.oldestVersion(one))), {Text: phrase.T(step), Order: int64(i)}, m.stateCell(one)}
		order.Rows = append(order.Rows, row)
	}
	goingBack := phrase.T("admin.upgrade_back_closed")
	if m.office.level < office.Level {
		goingBack = phrase.T("admin.upgrade_back_open")
	}
	p.Share, p.Left, p.Right = 0.62, []page.Block{order}, slices.Replace(p.Left, 1, 2,
		page.Block{Kind: page.Body, Text: phrase.T("admin.upgrade_how")}, page.Block{Kind: page.Body, ID: "going_back", Text: goingBack},
	)
	return p
}

// backup describes when the last backup was made.
func (m Model) backup() phrase.Text {
	switch {
	case !m.health.Known:
		return phrase.T("admin.backup_unknown")
	case m.health.Backup == 0:
		return phrase.T("admin.backup_none")
	}
	return phrase.T("admin.backup_at", "Date", m.date(m.health.Backup), "Time", m.clock(m.health.Backup))
}
