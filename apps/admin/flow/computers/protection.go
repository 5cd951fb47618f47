package computers

import (
	"slices"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
)

// protection returns a note on how many failures the office tolerates. If none, it advises
// switching on silent machines before adding new ones. Other risks wait until those are back.
// Without contact it says how to get the office back.
func (m Model) protection() page.Block {
	b := page.Block{Kind: page.Note, ID: "protection", Glyph: "check"}
	risks := m.risks()
	withRisks := func(t phrase.Text) phrase.Text {
		return phrase.Words(i18n.SayAll(m.w.Lang, append([]phrase.Text{t}, risks...)))
	}
	switch off := m.silent(); {
	case m.cutOff():
		b.Weight, b.Glyph, b.Text = page.Alarm, "warning", m.outage()
		b.Items = m.RescueButton()
		return b
	case !m.health.Known:
		b.Glyph, b.Text = "clock", phrase.T("admin.protection_unknown")
		return b
	case m.health.Failures > 0 && len(risks) > 0:
		b.Text = withRisks(phrase.T("risk.queue_survives"))
		b.Glyph = "info"
		return b
	case m.health.Failures > 0:
		b.Text = phrase.Plural("admin.protected", m.health.Failures)
		return b
	case len(off) == 1:
		b.Text = phrase.T("admin.protected_off", "Names", off[0])
	case len(off) > 1:
		b.Text = phrase.T("admin.protected_off_many", "Names", strings.Join(off, ", "))
	case m.steady() < minAlwaysOn:
		b.Text = withRisks(phrase.Plural("admin.protected_none", minAlwaysOn-m.steady()))
	default: // catching up, or an alarm below gives the cause
		b.Text = phrase.T("admin.protected_soon")
	}
	b.Weight, b.Glyph = page.Warning, "warning"
	return b
}

// silent returns the names of unreachable machines that should always be on.
func (m Model) silent() (names []string) {
	for _, one := range m.list {
		if m.isSilent(one) {
			names = append(names, one.Title())
		}
	}
	return names
}

func (m Model) isSilent(one machines.Machine) bool {
	c, known := m.condition(one.ID)
	return known && !c.Reachable && one.Keeps && one.StaysOn && !m.isNewcomer(one)
}

// minAlwaysOn is the number of always-on machines needed to tolerate one failure.
const minAlwaysOn = 3

// steady counts the machines that keep the office's data and stay on.
func (m Model) steady() int {
	n := 0
	for _, one := range m.list {
		if one.Keeps && one.StaysOn {
			n++
		}
	}
	return n
}

// risks returns what one loss would cost although the queue went on, each with its remedy.
func (m Model) risks() (all []phrase.Text) {
	if len(m.managers()) == 1 {
		all = append(all, phrase.T("risk.one_manager"))
	}
	if m.health.BackupsLocal {
		all = append(all, phrase.T("risk.local_backups"))
	}
	return all
}

// managers returns the machines from which the office can be managed.
func (m Model) managers() []machines.Machine {
	return slices.DeleteFunc(slices.Clone(m.list), func(one machines.Machine) bool {
		return one.Role != machines.Admin || one.Copied > 0 || !one.RunsProgram()
	})
}
