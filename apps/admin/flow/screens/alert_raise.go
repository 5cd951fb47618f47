package screens

import (
	"slices"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

// Raising an alert takes these pages, in order:
//
//   - atAlertChoice: choose a template, or a custom alert.
//   - atAlertTexts for a custom alert, or atAlertBuilding for an evacuation if there are several
//     buildings.
//   - atAlertOptions: choose the screens, the duration and the sound. The texts can be edited from
//     here.
//   - atAlertConfirm: send the alert.
//   - atAlertStatus (in alert_status.go): see which screens show it, and end it.
//
// This file has the first page, and the draft that the later pages complete. A unit is an institution
// with its own screens, such as a library.

// alertTemplate is a kind of emergency, with its default settings. Its texts are in the catalogue,
// under "alert.ready" and its name.
type alertTemplate struct {
	name, glyph string
	level       signage.Level
	minutes     int
	sound       bool
}

// The names of the templates that get special treatment.
const (
	evacuation  = "evacuation"
	customAlert = "own" // has no prepared texts
)

var alertTemplates = []alertTemplate{
	{name: evacuation, glyph: "door", level: signage.Red, minutes: untilEnded, sound: true},
	{name: "shelter", glyph: "building", level: signage.Red, minutes: untilEnded, sound: true},
	{name: "storm", glyph: "warning", level: signage.Orange, minutes: 60, sound: true},
	{name: "outage", glyph: "info", level: signage.Yellow, minutes: 60, sound: false},
	{name: "closed", glyph: "calendar", level: signage.Advice, minutes: restOfDay, sound: false},
	{name: customAlert, glyph: "message", level: signage.Orange, minutes: 60, sound: false},
}

// Special values of a duration in minutes.
const (
	restOfDay  = -1 // raiseCommand turns it into the minutes until midnight
	untilEnded = int(signage.MaxAlertTime / time.Minute)
)

// alertDraft is an alert before it is raised.
type alertDraft struct {
	signage.RaiseAlert
	form          // the titles and texts
	isCustom bool // it began without a template's texts, so the user chooses how serious it is
}

// ShowsEmergencyPages reports whether the pages for an emergency are open. They cover every section.
func (m Model) ShowsEmergencyPages() bool { return m.isAlerting }

// SignInText says why the user should sign in while the emergency pages are open. The window may
// lock long after an alert was sent.
func (m Model) SignInText() phrase.Text {
	if m.ShowsRaisedAlert() {
		return phrase.T("alert.sign_in_sent")
	}
	return phrase.T("alert.sign_in")
}

// OpenAlert opens the first page for an emergency.
func (m Model) OpenAlert() Model {
	m.isAlerting = true
	m.confirming = ""
	m.draft = alertDraft{}
	m.restartEmergency()
	return m
}

// ShowsAlertChoice reports whether the first page for an emergency is shown.
func (m Model) ShowsAlertChoice() bool { return m.isAlerting && m.emergency.AtHome() }

// ShowsRaisedAlert reports whether the page of an alert that has been raised is shown.
func (m Model) ShowsRaisedAlert() bool { return m.isAlerting && m.emergency.Current() == atAlertStatus }

// restartEmergency resets the emergency pages and opens the pages of trail, one above the other. It
// also stops waiting for the result of a command, so that the next command is sent at once.
func (m *Model) restartEmergency(trail ...pageID) {
	m.emergency.Reset()
	for _, p := range trail {
		m.emergency.Open(p)
	}
}

// alertChoicePage lists the templates, beside the alerts that are in force.
func (pb *pageBuilder) alertChoicePage() {
	pb.Page.Focus = "ready"
	pb.Page.Bar = phrase.T("alert.choose_how")
	pb.Page.Top = []page.Block{{
		Kind:     page.Note,
		Severity: page.Warning,
		Glyph:    "phone",
		Text:     phrase.T("alert.call_first"),
	}}

	pb.Heading(phrase.T("alert.choose_lead"))
	rows := builder.Map(alertTemplates, func(t alertTemplate) page.Row {
		return page.Row{
			ID:     t.name,
			Glyph:  t.glyph,
			Text:   phrase.T("alert.name." + t.name),
			Detail: phrase.T("alert.ready." + t.name + ".text"),
		}
	})
	pb.Rows(page.Block{Kind: page.List, ID: "ready", Rows: rows}, func(i int) { pb.beginAlert(alertTemplates[i]) })

	if open := pb.alertsInForce(); len(open) > 0 {
		pb.UseRightColumn()
		pb.Heading(phrase.T("alert.in_force_lead"))
		pb.alertTable(open, pb.showAlertStatus)
	}

	pb.FooterButton(pb.Back(func() { pb.isAlerting = false }), page.BackKey)
}

// beginAlert starts a draft from a template, and opens the next page.
func (m *Model) beginAlert(template alertTemplate) {
	isCustom := template.name == customAlert
	resumesCustom := isCustom && m.draft.isCustom // Texts that were typed before a step back are kept.
	if !resumesCustom {
		m.draft = alertDraft{
			isCustom:   isCustom,
			RaiseAlert: signage.RaiseAlert{Level: template.level, Sound: template.sound, Minutes: template.minutes, Audience: m.widestAudience()},
		}
		m.preview = preview{isDrawing: m.preview.isDrawing}
	}

	if isCustom {
		m.emergency.Open(atAlertTexts)
		return
	}

	for _, f := range m.textFields() {
		m.draft.write(f.id(), i18n.Localize(string(f.variant), phrase.T("alert.ready."+template.name+"."+f.part)))
	}
	if template.name == evacuation && len(m.ownBuildings()) > 1 {
		m.emergency.Open(atAlertBuilding)
		return
	}
	m.emergency.Open(atAlertOptions)
}

// widestAudience returns all the screens on which the person may raise an alert.
func (m *Model) widestAudience() signage.Audience {
	may := func(a signage.Audience) bool { return m.env.Forbids(signage.RaiseAlert{Audience: a}) == nil }
	if all := (signage.Audience{Everywhere: true}); may(all) {
		return all
	}
	isForbidden := func(u plan.UnitID) bool { return !may(signage.Audience{Units: []plan.UnitID{u}}) }
	return signage.Audience{Units: slices.DeleteFunc(m.units(), isForbidden)}
}

// raiseCommand returns the draft as it would be sent now.
func (m *Model) raiseCommand() signage.RaiseAlert {
	c := m.draft.RaiseAlert
	typed := m.draft.typed
	words := func(part string) signage.Text {
		return signage.Text{
			PL: plan.Tidy(typed[part+"_pl"]),
			EN: plan.Tidy(typed[part+"_en"]),
			UK: plan.Tidy(typed[part+"_uk"]),
		}
	}
	c.Title = words("title")
	c.Text = words("text")
	if c.Minutes == restOfDay {
		c.Minutes = m.minutesToMidnight()
	}
	return c
}
