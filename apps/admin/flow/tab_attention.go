package flow

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"okienko/apps/admin/flow/attention"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
	"okienko/office/plan"
)

// The window has one list of what needs attention. This file collects the sections' warnings, keeps
// the ones that concern the user, and sums them up in the status line. Package attention orders the
// warnings and draws the list.

const attentionKey = "Ctrl+I"

func attentionTab() tab {
	return tab{
		entries: []section.NavItem{section.Attention},
		update: func(m Model, msg Msg) (_ Model, intents []Intent) {
			m.attention, intents = attention.Update(m.attention, msg, m.env())
			return m, intents
		},
		page:        func(m Model) (page.Page, bool) { return m.attention.Page(m.env()), false },
		worksAtDesk: true,
	}
}

// warnings returns the warnings for the user, the most pressing first. Equally severe warnings keep
// the order of their sources' priorities, so a queue that no desk serves comes before any
// equipment.
func (m Model) warnings() (all []section.Warning) {
	w := m.env()
	add := func(id section.NavItem, warnings []section.Warning) {
		for _, warning := range warnings {
			warning.NavItem = id
			warning.Remedies = m.remediesOf(warning, w)
			if m.shouldSee(warning) {
				all = append(all, warning)
			}
		}
	}

	switch {
	case m.isSignedOut(): // anybody may be at the window, so it shows only the queues' warnings and broken equipment
		if !m.awaitsUpgrade() {
			add(section.Now, m.overview.Warnings(w))
		}
		stillWorks := func(c section.Warning) bool { return c.Severity != section.Broken }
		add(section.Computers, slices.DeleteFunc(m.computers.Warnings(w), stillWorks))
	case m.awaitsUpgrade() && !m.contact.RunsTwice():
		add(section.Attention, []section.Warning{m.upgradeWarning()})
		add(section.Screens, m.screens.SourceAlertWarnings(w))
		if m.runsOffice() {
			add(section.Computers, m.computers.Warnings(w))
			add(section.Backups, m.backups.Warnings(w))
		} else {
			add(section.Computers, m.computers.OutageWarning(w))
		}
	case !m.runsOffice(): // the person is here only for what the screens show
		add(section.Computers, m.computers.OutageWarning(w))
		add(section.Screens, slices.Concat(m.forContent().DeadScreenWarnings(w), m.screenWarnings()))
		add(section.Content, m.content.Warnings(w))
		add(section.Hours, m.dates.Warnings(w))
	case m.contact.RunsTwice(): // the office runs as two copies, and any other warning might be about the other copy
		add(section.Computers, m.computers.Warnings(w))
	default:
		add(section.People, m.firstPINWarnings()) // residents' data are open to everybody, which comes before any other risk
		for _, source := range warningSources() {
			add(source.entry, source.list(m, w))
		}
	}
	return m.attention.Pending(all)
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
	// the screens, and for the warnings about screens, [Model.warnings] has already collected only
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

// syncWarnings keeps the list of warnings up to date while it is shown, and empties it otherwise.
func (m Model) syncWarnings() Model {
	if m.tab == section.Attention && !m.isSignedOut() {
		awaitsHealth := m.runsOffice() && !m.computers.KnowsHealth()
		isKnown := m.contact.Current && !m.contact.RunsTwice() && !awaitsHealth
		m.attention = m.attention.WithPending(m.warnings(), isKnown, m.runsOffice())
	} else {
		m.attention = m.attention.Closed()
	}
	return m
}

// status returns the status line. Its text is the first of these that applies: the calls for help
// and the alerts, the most pressing warning, or "all is well". The last is shown only to a user who
// sees every warning that affects residents. While the list of warnings is open, the line does not
// repeat it. Risks that the office has accepted are not counted.
func (m Model) status(warnings []section.Warning) *page.Status {
	warnings = slices.DeleteFunc(slices.Clone(warnings), func(w section.Warning) bool { return w.IsAccepted })
	isForScreens := !m.isSignedOut() && !m.runsOffice()
	s := &page.Status{Count: len(warnings), IsTransient: isForScreens || m.showsFirstSetup()}

	label := phrase.T("attention.do_show")
	number := strconv.Itoa(len(warnings))
	if len(warnings) > 1 {
		label = phrase.T("attention.do_show_all", "Number", number)
	}

	hasList := m.offers(section.Attention) && !m.screens.ShowsEmergencyPages()
	isListOpen := hasList && m.tab == section.Attention
	calls, answer := m.helpTexts()
	emergencies := append(calls, m.screens.AlertTexts(m.env())...)
	seesFaults := !m.isSignedOut() && m.runsOffice()
	switch {
	case len(emergencies) > 0:
		for _, w := range m.computers.OutageWarning(m.env()) { // during an outage, the calls and alerts shown may be out of date
			emergencies = append(emergencies, w.Text)
		}
		s.Severity = page.Alarm
		s.Text = phrase.Literal(i18n.LocalizeAll(m.prefs.Lang, emergencies))
		s.IsEmergency, s.Action = true, answer
		if answer.ID == "" && m.offersEndOfAlert() {
			s.Action = frameButton(endAlertID, "alert.do_end", "", "")
		}
		label = phrase.T("attention.do_show_others", "Number", number)
	case isListOpen: // no text, since the list says it all
	case len(warnings) > 0:
		headline := attention.Headline(warnings)
		s.Severity, s.Text = headline.Severity.Weight(), headline.Text
	case m.showsFirstSetup(): // the risks are hidden then, so the line must not say that there are none
		return s
	case seesFaults && m.hasState() && m.computers.KnowsHealth():
		s.Text = phrase.T("attention.nothing")
	default:
		return s
	}

	if hasList {
		s.Open = page.Button(string(section.Attention), label, "")
		s.Open.Value, s.Open.On = attentionKey, isListOpen
	}
	return s
}
