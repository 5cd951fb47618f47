package flow

import (
	"cmp"
	"slices"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/office/machines"
	"okienko/office/plan"
)

// The window has one list of what needs attention. This file collects the sections' warnings, and
// keeps the ones that concern the user. Package attention orders them, and statusline.go sums them
// up. A warning's remedies are the buttons that deal with it.

// warningScope says which sections are asked for their warnings.
type warningScope int

const (
	scopeAll       warningScope = iota
	scopeLocked                 // anybody may be at the window, so it shows only the queues and broken equipment
	scopeOldOffice              // the office awaits its upgrade, and most pages are hidden
	scopeScreens                // the person is here only for what the screens show
	scopeSplit                  // the office runs as two copies, and most warnings might be about the other copy
)

func (m Model) warningScope() warningScope {
	isSplit := m.contact.RunsTwice()
	switch {
	case m.isSignedOut():
		return scopeLocked
	case m.awaitsUpgrade() && !isSplit:
		return scopeOldOffice
	case !m.runsOffice():
		return scopeScreens
	case isSplit:
		return scopeSplit
	}
	return scopeAll
}

// warnings returns the warnings for the user, the most pressing first.
func (m Model) warnings() []section.Warning {
	w := m.env()
	var seen []section.Warning
	for _, warning := range m.warningsInScope(w) {
		warning.Remedies = m.remediesOf(warning, w)
		if m.shouldSee(warning) {
			seen = append(seen, warning)
		}
	}
	return m.attention.Pending(seen)
}

// warningsInScope collects the sections' warnings, each marked with its sidebar entry. Equally
// severe warnings will keep this order.
func (m Model) warningsInScope(w section.Env) (all []section.Warning) {
	add := func(entry section.NavItem, warnings ...section.Warning) {
		for _, warning := range warnings {
			warning.NavItem = entry
			all = append(all, warning)
		}
	}

	switch m.warningScope() {
	case scopeAll:
		add(section.People, m.firstPINWarnings()...) // residents' data are open to everybody, which comes before any other risk
		for _, source := range warningSources() {
			add(source.entry, source.list(m, w)...)
		}
	case scopeLocked:
		if !m.awaitsUpgrade() {
			add(section.Now, m.overview.Warnings(w)...)
		}
		stillWorks := func(c section.Warning) bool { return c.Severity != section.Broken }
		add(section.Computers, slices.DeleteFunc(m.computers.Warnings(w), stillWorks)...)
	case scopeOldOffice:
		add(section.Attention, m.upgradeWarning())
		add(section.Screens, m.screens.SourceAlertWarnings(w)...)
		if m.runsOffice() {
			add(section.Computers, m.computers.Warnings(w)...)
			add(section.Backups, m.backups.Warnings(w)...)
		} else {
			add(section.Computers, m.computers.OutageWarning(w)...)
		}
	case scopeScreens:
		add(section.Computers, m.computers.OutageWarning(w)...)
		add(section.Screens, m.forContent().DeadScreenWarnings(w)...)
		add(section.Screens, m.screenWarnings()...)
		add(section.Content, m.content.Warnings(w)...)
		add(section.Hours, m.dates.Warnings(w)...)
	case scopeSplit:
		add(section.Computers, m.computers.Warnings(w)...)
	}
	return all
}

// warningSources returns the sections' sources of warnings, the highest priority first.
func warningSources() []warningSource {
	var sources []warningSource
	for _, t := range tabs() {
		if t.warnings.list != nil {
			sources = append(sources, t.warnings)
		}
	}
	slices.SortStableFunc(sources, func(a, b warningSource) int { return cmp.Compare(b.priority, a.priority) })
	return sources
}

// remediesOf returns a warning's remedies, except for links to pages that the user may not open. If
// the user may not open the warning's own page, forbidden commands are left out too.
func (m Model) remediesOf(warning section.Warning, w section.Env) []section.Remedy {
	return slices.DeleteFunc(warning.Remedies, func(r section.Remedy) bool {
		if r.Command == nil {
			return !m.offers(r.Open.NavItem)
		}
		return m.isKnownByPIN() && !m.offers(warning.NavItem) && w.Forbids(r.Command) != nil
	})
}

// shouldSee reports whether the user should see a warning. Its remedies (the buttons that deal with
// it) must already have been filtered by remediesOf. Unless a case below applies, the user sees a
// warning if they have its page or can use one of its remedies.
func (m Model) shouldSee(w section.Warning) bool {
	switch {
	case m.showsFirstSetup(): // the risks of an office that does not exist yet can wait
		return w.Severity == section.Broken
	// No rights are checked without a person who is known by PIN. For a user who only works with
	// the screens, and for the warnings about screens, warningsInScope has already collected only
	// what suits the user.
	case !m.isKnownByPIN(), !m.runsOffice(), w.NavItem == section.Screens:
		return true
	case m.concernsAllStaff(w):
		return true
	case w.NavItem == section.Computers, w.NavItem == section.Backups: // seeing the page is not enough to fix these
		canFixSound := w.Notice.Kind == machines.SoundMissing && m.usesAny(plan.EditDisplays)
		return m.managesComputers() || canFixSound
	}
	return m.offers(w.NavItem) || len(w.Remedies) > 0
}

// concernsAllStaff reports whether a warning is about a failure that residents notice, or one that
// whoever is nearby can prevent without any right, such as a printer running out of paper.
func (m Model) concernsAllStaff(w section.Warning) bool {
	if w.Severity == section.Broken {
		return w.NavItem != section.Backups
	}

	// A cause is a kind of warning, perhaps followed by "/" and a computer's ID. "keep_on" asks
	// that the computer not be switched off, which concerns whoever sits at it.
	kind, _, _ := strings.Cut(w.Cause, "/")
	mustStayOn := w.Cause == "keep_on/"+string(m.cfg.Self)
	return mustStayOn || slices.Contains([]string{"fault", "paper", "lost_tickets"}, kind)
}
