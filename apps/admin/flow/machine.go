package flow

import (
	"strconv"
	"strings"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
	"okienko/office/queue"
)

// certificateWarning is how long before a certificate expires a warning is shown. Renewal is due long before
// that, so something is blocking it.
const certificateWarning = 30 * 24 * time.Hour

// startFor is how long a window may take to connect at start-up before it reports a fault.
const startFor = 5 * time.Second

func (m Model) starting() bool {
	return !m.known && m.contact.Since == 0 && m.now.Since(m.begun) < startFor
}

// state returns a machine's status in a few words.
func (m Model) state(one machines.Machine) (t phrase.Text, warn bool) {
	c, known := m.condition(one.ID)
	switch trouble := m.programState(one); {
	case one.Copied > 0:
		return phrase.T("admin.state_copied"), true
	case m.cutOff() && m.awaited() == nameOf(one):
		return phrase.T("admin.state_silent"), true
	case m.cutOff():
		return phrase.T("computers.state_not_known"), false
	case m.mustStayOn(one):
		return phrase.T("computers.state_keep_on"), true
	case m.isBeingReplaced(one.ID):
		return phrase.T("computers.state_replaced"), false
	case one.Role == machines.Web:
		return m.webState(one)
	case !trouble.Empty() && (c.Reachable || !one.Keeps):
		return trouble, true
	case m.isAbsent(one) && !(one.Keeps && one.StaysOn):
		return m.absence(one), false
	case !one.Keeps:
		return phrase.T("admin.state_guest"), false
	case !known:
		return phrase.T("admin.state_unknown"), false
	case !c.Reachable:
		return phrase.T("admin.state_silent"), true
	case c.NeedsUpdate:
		return phrase.T("admin.state_update"), true
	case c.Repairing:
		return phrase.T("admin.state_repairing"), true
	case isAdrift(c):
		return phrase.T("adrift.state"), true
	case c.DiskWarning:
		return phrase.T("admin.state_disk"), true
	case wrongClock(c):
		return phrase.T("admin.state_clock"), true
	case c.Behind > behind:
		return phrase.T("admin.state_catching_up"), false
	}
	return phrase.T("admin.state_current"), false
}

// behind is how many commands a machine may lag and still count as up to date, since they may be
// in flight.
const behind = 100

// isAdrift reports whether a member has looked for the office for longer than finding it takes. It knows
// none of the members that are on, and believes no other.
func isAdrift(c Condition) bool { return c.Adrift > time.Minute }

func wrongClock(c Condition) bool {
	return c.ClockOff.Abs() > feed.MaxClockOff
}

// details returns a machine's facts and action buttons.
func (m Model) details(one machines.Machine) []page.Block {
	stay := page.Button(stayID, phrase.T("admin.do_stays_on"), "")
	if one.StaysOn {
		stay.Label = phrase.T("admin.do_goes_off")
	}
	remove := page.Button(removeID, phrase.T("admin.do_remove"), "")
	rename := page.Button(renameID, phrase.T("admin.do_rename"), "")
	rename, _ = m.allowed(rename, machines.RenameMachine{})
	stay, _ = m.allowed(stay, machines.MarkStaysOn{})
	remove, why := m.allowed(remove, machines.RevokeMachine{})
	actions := []screen.Item{page.Button(inspectID, phrase.T("admin.do_inspect"), ""), rename}
	if one.Role != machines.Web {
		actions = append(actions, stay)
	}
	blocks := []page.Block{
		{Kind: page.Lead, Text: phrase.Words(nameOf(one))},
		{Kind: page.Actions, Items: append(append(actions, m.replaceButton(one)...), remove)},
	}
	if !why.Empty() {
		blocks = append(blocks, page.Block{Kind: page.Quiet, ID: "why", Text: why})
	}
	return append(blocks, page.Block{Kind: page.Facts, Rows: m.facts(one)}) // last, since notes above may push it out of sight
}

func (m Model) facts(one machines.Machine) []page.Row {
	state, warn := m.state(one)
	rows := []page.Row{
		{Text: phrase.T("admin.fact_state"), End: state, Warn: warn},
	}
	if when := m.lastSeen(one); warn && when != "" && m.isAbsent(one) { // otherwise the state says it
		rows = append(rows, page.Row{Text: phrase.T("computers.fact_seen"), End: phrase.Words(when)})
	}
	if one.Keeps {
		rows = append(rows, m.keeperFacts(one)...)
	}
	if one.Role != machines.Web {
		rows = append(rows, page.Row{Text: phrase.T("admin.fact_power"), End: power(one)})
	}
	return append(rows,
		page.Row{Text: phrase.T("admin.fact_certificate"), End: m.until(one), Warn: one.Expires > 0 && one.Expires < m.now.Add(certificateWarning)},
	)
}

// keeperFacts returns the extra facts about a machine that stores the office's data.
func (m Model) keeperFacts(one machines.Machine) []page.Row {
	c, known := m.condition(one.ID)
	if !known || !c.Reachable {
		return nil
	}
	vote := phrase.T("admin.vote_no")
	if c.Votes {
		vote = phrase.T("admin.vote_yes")
	}
	return append([]page.Row{{Text: phrase.T("admin.fact_vote"), End: vote}}, m.clockAndDisk(c)...)
}

func (m Model) clockAndDisk(c Condition) []page.Row {
	clock := phrase.T("admin.clock_right")
	if wrongClock(c) {
		clock = phrase.T("admin.clock_off", "By", i18n.Say(m.look.Lang, phrase.Difference(c.ClockOff)))
	}
	rows := []page.Row{{Text: phrase.T("admin.fact_clock"), End: clock, Warn: wrongClock(c)}}
	if c.DiskFree > 0 {
		rows = append(rows, page.Row{
			Text: phrase.T("admin.fact_disk"), Warn: c.DiskWarning,
			End: phrase.T("admin.disk_free", "Size", size(m.look.Lang, c.DiskFree)),
		})
	}
	return rows
}

func power(one machines.Machine) phrase.Text {
	if one.StaysOn {
		return phrase.T("admin.power_on")
	}
	return phrase.T("admin.power_off")
}

func (m Model) until(one machines.Machine) phrase.Text {
	if one.Expires == 0 {
		return phrase.T("admin.certificate_by_hand")
	}
	return phrase.T("admin.certificate_until", "Date", m.date(one.Expires))
}

func (m Model) version(one machines.Machine) phrase.Text {
	if c, ok := m.condition(one.ID); ok && c.Version != "" {
		return phrase.Words(c.Version)
	}
	if one.Version != "" {
		return phrase.Words(one.Version)
	}
	return phrase.T("admin.version_unknown")
}

// hosts joins addresses without their ports, which mean nothing to users.
func hosts(addresses []string) string {
	var list []string
	for _, a := range addresses {
		if i := strings.LastIndex(a, ":"); i > 0 {
			a = a[:i]
		}
		list = append(list, a)
	}
	return strings.Join(list, ", ")
}

// size formats a byte count in decimal MB or GB.
func size(lang string, bytes uint64) string {
	const mega, giga = 1_000_000, 1_000_000_000
	switch {
	case bytes < giga:
		return strconv.FormatUint(bytes/mega, 10) + " MB"
	case bytes < 10*giga:
		text := strconv.FormatFloat(float64(bytes)/giga, 'f', 1, 64)
		if lang != "en" {
			text = strings.Replace(text, ".", ",", 1)
		}
		return text + " GB"
	}
	return strconv.FormatUint(bytes/giga, 10) + " GB"
}

func (m Model) clock(at queue.Moment) string { return phrase.Clock(at.Time().In(m.cfg.Zone)) }

// dateLayout is numerical, day first, as in all supported languages.
const dateLayout = "2.01.2006"

func (m Model) date(at queue.Moment) string { return at.Time().In(m.cfg.Zone).Format(dateLayout) }
