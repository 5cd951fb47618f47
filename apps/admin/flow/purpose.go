package flow

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// hasOtherPurpose reports whether this computer was added for another program, such as a desk's. The office then refuses
// most of the window's commands, whoever has signed in. An editor's computer offers only what it may do.
func (m Model) hasOtherPurpose() bool {
	return m.cfg.Purpose != "" && m.cfg.Purpose != machines.Admin && !m.cfg.OnlyEdits
}

// forbidsPurpose adds to the check of a person's rights what the members would refuse this computer.
func forbidsPurpose(self machines.ID, purpose machines.Role, person refusal.Check) refusal.Check {
	return func(c interface{ Kind() string }) *queue.Refusal {
		if office.May(self, machines.Admin, c) && !office.May(self, purpose, c) {
			return &queue.Refusal{Code: office.NotAllowed}
		}
		return person(c)
	}
}

// deskEntries are those whose everyday work a desk's computer may do.
var deskEntries = []section.Entry{section.Now, section.Appointments, section.Statistics, section.NextWeek, section.History, section.Attention}

// purposeNote says what this computer may not do, and which ones may, before anything is typed.
func (m Model) purposeNote() []page.Block {
	savesEntries := m.tab == section.Hours && !m.showsSetup() && m.office.level >= plan.StaffLevel
	if !m.hasOtherPurpose() || (savesEntries || slices.Contains(deskEntries, m.tab)) && !m.needsSignIn() && !m.screens.Alerting() {
		return nil
	}
	const maxNames = 3
	var names []string
	for _, one := range m.computers.List() {
		if one.Role == machines.Admin && one.Belongs() && len(names) < maxNames {
			names = append(names, one.Title())
		}
	}
	texts := []phrase.Text{phrase.T("purpose.cannot")}
	if names != nil {
		texts = append(texts, phrase.T("purpose.others", "Names", strings.Join(names, ", ")))
	}
	note := page.Block{Kind: page.Note, ID: "other_purpose", Weight: page.Warning, Glyph: "key", Hint: phrase.T("purpose.change")}
	if m.needsSignIn() && !m.screens.Alerting() && m.cfg.Purpose == machines.Desk && m.office.level >= plan.StaffLevel { // she may have come for what works
		note.Weight, texts = page.Info, []phrase.Text{phrase.T("purpose.can"), texts[0]}
		if names != nil {
			texts[1] = phrase.T("purpose.others_for_rest", "Names", strings.Join(names, ", "))
		}
	}
	note.Text = phrase.Words(i18n.SayAll(m.look.Lang, texts))
	return []page.Block{note}
}
