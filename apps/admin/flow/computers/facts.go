package computers

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/status/printerstate"
	"okienko/internal/status/remote"
	"okienko/internal/sys/version"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
	"okienko/office/queue"
)

func fact(label, value string) page.Row {
	return page.Row{Text: phrase.T(label), End: phrase.Words(value)}
}

// factsOf leaves out what is not known.
func factsOf(rows []page.Row) page.Block {
	return page.Block{Kind: page.Facts, ID: "facts", Rows: slices.DeleteFunc(rows, func(r page.Row) bool { return r.End.Empty() })}
}

// healthFacts returns what is known about a machine's health.
func (m Model) healthFacts(one machines.Machine) (rows []page.Row) {
	add := func(label string, value phrase.Text, warn bool) {
		if !value.Empty() {
			rows = append(rows, page.Row{Text: phrase.T(label), End: value, Warn: warn})
		}
	}
	c, _ := m.condition(one.ID)
	s, runs := m.reporter(one)
	if runs {
		c.Started = s.Started
	}
	if !c.Reachable { // only members measure themselves for the leader
		c.DiskFree, c.DiskWarning, c.ClockOff = s.DiskFree, s.DiskFree > 0 && s.DiskFree < DiskWarning, s.ClockOff
	}
	if c.Reachable || runs {
		add("admin.fact_up_since", phrase.Words(m.when(c.Started)), false)
	}
	add("admin.fact_version", phrase.Words(version.Short(m.version(one))), false)
	if c.Reachable || runs {
		rows = append(rows, m.clockAndDisk(c)...)
	}
	if s.Printer != "" {
		add("admin.fact_printer", phrase.T(printerstate.Condition(s.Printer).Key()), !m.printerTrouble(one).Empty())
	}
	if s.Sound != "" {
		add("admin.fact_sound", phrase.T("admin.sound."+string(s.Sound)), s.Sound != remote.SoundOK)
	}
	if dog, _ := m.program(one.ID, remote.Watchdog); dog.Crashes > 0 {
		add("admin.fact_crashes", phrase.Plural("admin.crashes", dog.Crashes), true)
	}
	add("admin.fact_address", phrase.Words(strings.Join(m.addresses(one), ", ")), false)
	add("computers.fact_repaired", phrase.Words(m.when(c.Repaired)), m.repairedLately(c))
	return append(rows, m.placeFact(one)...)
}

// dataFact says what a machine does for the office's data.
func (m Model) dataFact(one machines.Machine) page.Row {
	key := "admin.state_guest"
	if c, _ := m.condition(one.ID); c.Reachable && !c.Votes {
		key = "admin.vote_no"
	} else if one.Keeps {
		key = "admin.vote_yes"
	}
	return page.Row{Text: phrase.T("admin.fact_vote"), End: phrase.T(key)}
}

func (m Model) version(one machines.Machine) string {
	c, _ := m.condition(one.ID)
	return cmp.Or(c.Version, one.Version)
}

// addresses returns where a machine was last heard from, without the ports, which mean nothing to users.
func (m Model) addresses(one machines.Machine) (all []string) {
	if len(one.Addresses) == 0 {
		return []string{m.programs.addresses[one.ID]}
	}
	for _, host := range one.Addresses {
		if i := strings.LastIndex(host, ":"); i > 0 {
			host = host[:i]
		}
		all = append(all, strings.Trim(host, "[]"))
	}
	return all
}

func (m Model) clockAndDisk(c Condition) []page.Row {
	var rows []page.Row
	if wrongClock(c) {
		rows = append(rows, page.Row{Text: phrase.T("admin.fact_clock"), End: phrase.T("admin.clock_off", "By", i18n.Say(m.w.Lang, phrase.Difference(c.ClockOff))), Warn: true})
	}
	if c.DiskFree > 0 {
		rows = append(rows, page.Row{
			Text: phrase.T("admin.fact_disk"), Warn: c.DiskWarning,
			End: phrase.T("admin.disk_free", "Size", size(m.w.Lang, c.DiskFree)),
		})
	}
	return rows
}

func (m Model) until(one machines.Machine) phrase.Text {
	if one.Expires == 0 {
		return phrase.T("admin.certificate_by_hand")
	}
	return phrase.T("admin.certificate_until", "Date", m.date(one.Expires))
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

func (m Model) clock(at queue.Moment) string { return phrase.Clock(at.Time().In(m.w.Zone)) }

func (m Model) date(at queue.Moment) string { return at.Time().In(m.w.Zone).Format(page.DateLayout) }

func (m Model) when(at queue.Moment) string {
	if at == 0 {
		return ""
	}
	return m.date(at) + ", " + m.clock(at)
}
