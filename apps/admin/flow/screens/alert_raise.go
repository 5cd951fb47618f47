package screens

import (
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"okienko/apps/admin/flow/screenform"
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
// An alert's [signage.Audience] selects its screens: all of them (Everywhere), or those of some
// Units, plus single Screens. A unit is an institution with its own screens, such as a library, and
// the unit "" is the office itself. Tags then narrow the selection to the screens with all those tags.
//
// Desks and kiosks are not screens. Both get an alert that stops the calling of tickets in their
// building. Desks also get other alerts that reach a screen of the office itself or a screen with
// the queue, in any building. The alert's Sites name the building if the user has chosen one of the
// office's own (see alert_building.go). Otherwise the buildings follow from the audience.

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

// durations returns the durations, in minutes, that are offered for an alert of the given level.
func durations(l signage.Level) []int {
	if l == signage.Red {
		return []int{5, 15, 60, untilEnded}
	}
	return []int{5, 15, 60, 4 * 60, restOfDay}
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

// textField is the title or the text in one language.
type textField struct {
	part      string // "title" or "text"
	variant   signage.Variant
	maxLength int
}

func (f textField) id() string { return f.part + "_" + string(f.variant) }

// textFields returns the title and the text for each language, the office's language first.
func (m *Model) textFields() (all []textField) {
	for _, lang := range plan.Languages(m.plan.Language) {
		v := signage.Variant(lang)
		all = append(all, textField{"title", v, signage.MaxTitle}, textField{"text", v, signage.MaxText})
	}
	return all
}

// alertTextsPage edits the alert's texts. It shows all languages at once, so that no stale
// translation goes unseen.
func (pb *pageBuilder) alertTextsPage() {
	for i, f := range pb.textFields() {
		b := pb.field(&pb.draft.form, f.id(), "alert.field."+f.id())
		b.Multiline = f.part == "text"
		if i == 1 { // the text in the office's language
			b.Text = phrase.T("alert.what_to_do", "In", i18n.InLanguage(pb.env.Lang, pb.plan.Lang()))
		}
	}

	pb.SmallPrint(phrase.T("alert.words_how", "In", i18n.InLanguage(pb.env.Lang, pb.plan.Lang())))
	pb.previewColumn()

	back := pb.back
	if pb.emergency.Contains(atAlertOptions) { // Going back leads on to sending, so the texts are checked then too.
		back = pb.acceptTexts
	}
	pb.Page.Bar = phrase.T("alert.not_sent_yet")
	pb.FooterButton(pb.Back(back), page.BackKey)
	pb.PrimaryButton(pb.Button(nextID, phrase.T("screens.do_next"), pb.acceptTexts), page.ForwardKey)
}

// acceptTexts validates the typed texts and, if they are valid, goes on to the options. Only the
// title in the office's language is required.
func (m *Model) acceptTexts() {
	d := &m.draft
	d.errors = fieldErrors{}
	for _, f := range m.textFields() {
		if utf8.RuneCountInString(plan.Tidy(d.typed[f.id()])) > f.maxLength {
			d.errors[f.id()] = tooLongText(f.maxLength)
		}
	}

	if m.raiseCommand().Title.Own(signage.Variant(m.plan.Lang())) == "" {
		d.errors[m.textFields()[0].id()] = phrase.T("alert.no_title")
	}
	if len(d.errors) == 0 {
		m.emergency.Replace(atAlertOptions)
	}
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

func durationName(minutes int) phrase.Text {
	switch {
	case minutes == untilEnded:
		return phrase.T("alert.until_ended")
	case minutes == restOfDay:
		return phrase.T("alert.rest_of_day")
	case minutes%60 == 0:
		return phrase.Plural("common.hours", minutes/60)
	}
	return phrase.Plural("common.minutes", minutes)
}

// audienceText describes the screens that an alert reaches, by their number and their names or
// units.
func (m *Model) audienceText(alert signage.Alert) string {
	a := alert.Audience
	if m.hasNoScreens(alert) {
		return m.localize(phrase.T("noscreens.where"))
	}

	reached := m.state.Reached(a)
	count := m.localize(phrase.Plural("audience.screens", len(reached)))
	if len(reached) == len(m.state.Screens) {
		return m.localize(phrase.T("audience.everywhere")) + " (" + strconv.Itoa(len(reached)) + ")"
	}

	// The screens are named, unless the audience consists of whole units.
	names := builder.Map(reached, func(s signage.Screen) string { return m.display(s.ID).Name })
	if len(a.Screens)+len(a.Tags) == 0 {
		names = builder.Map(a.Units, func(u plan.UnitID) string { return m.unitName(u).Literal })
	}
	return strings.TrimSuffix(count+": "+strings.Join(names, ", "), ": ") // no colon without names
}

// hasNoScreens reports whether an alert reaches no screen and may be raised nevertheless. That is so
// if it is for a whole office or building that has only desks and kiosks, since they get the alert.
// It is false for any other alert that reaches no screen, which is a mistake.
func (m *Model) hasNoScreens(a signage.Alert) bool {
	to := a.Audience
	stopsOfficesCalls := a.StopsCalls() && slices.Contains(to.Units, "") // the unit "" is the office itself
	isForWholePlace := len(a.Sites) > 0 || to.Everywhere || stopsOfficesCalls
	return isForWholePlace && len(to.Tags) == 0 && len(m.state.Reached(to)) == 0
}

// raiseError returns why the draft cannot be raised, or an empty text if it can.
func (m *Model) raiseError() phrase.Text {
	if a := m.draft.Audience; len(m.state.Reached(a)) == 0 && !m.hasNoScreens(m.draftAlert()) {
		return phrase.T("alert.no_screens")
	}
	return m.refusalText(m.raiseCommand())
}

// alertOptionsPage asks on which screens the alert appears, for how long, and with what sound.
func (pb *pageBuilder) alertOptionsPage() {
	draft := &pb.draft
	whyNot := pb.raiseError()
	chooser := screenform.AudienceChooser{
		Plan:    pb.plan,
		Lang:    pb.env.Lang,
		Screens: pb.state.Screens,
		Reached: pb.state.Reached,
		Describe: func(v signage.Screen) (string, phrase.Text) {
			return pb.screenName(v.ID).Literal, pb.unitName(v.Settings.Unit)
		},
	}

	pb.Page.Focus = nextID
	pb.Page.Bar = phrase.T("alert.not_sent_yet")
	pb.Page.Subtitle = pb.buildingsText(pb.draftAlert())
	pb.Heading(pb.titleOf(pb.draftAlert()))

	// Ticking screens by hand drops the building that was chosen on the page before.
	where := pb.Select("audience", "alert.field_where", chooser.Options(&draft.Audience, func() { draft.Sites = nil }))
	where.MultiSelect = true
	where.Value = pb.audienceText(pb.draftAlert())
	pb.Choice("duration", "alert.field_duration", builder.OneOf(draft.Minutes, builder.Setter(&draft.Minutes), durationName, durations(draft.Level)...))
	pb.Checkbox("sound", "alert.with_sound", draft.Sound, builder.Setter(&draft.Sound))
	pb.Checkbox("drill", "alert.do_drill", draft.Drill, builder.Setter(&draft.Drill))
	if draft.isCustom {
		pb.Checkbox("grave", "alert.do_grave", draft.Level == signage.Red, func(grave bool) {
			draft.Level = signage.Orange
			draft.Minutes = 60
			if grave {
				draft.Level = signage.Red
				draft.Minutes = untilEnded
			}
		})
	}

	pb.Warning(whyNot)
	pb.previewColumn()

	pb.FooterButton(pb.Back(pb.back), page.BackKey)
	pb.FooterButton(pb.Button(string(atAlertTexts), phrase.T("alert.do_words"), func() { pb.emergency.Open(atAlertTexts) }), firstKey)
	pb.PrimaryButton(pb.buttonUnless(whyNot, nextID, "screens.do_next", func() {
		draft.Alert = signage.AlertID(pb.newID()) // kept through retries, so that the alert is raised once
		pb.emergency.Open(atAlertConfirm)
	}), page.ForwardKey)
}

// alertConfirmPage summarizes the alert and sends it. Its button has another position and another
// key than the previous page's, so that neither a double click nor a held Enter raises an alert.
func (pb *pageBuilder) alertConfirmPage() {
	a := pb.draftAlert()
	whyNot := pb.raiseError()
	lead := "alert.sure"
	label := "alert.do_raise"
	if a.Drill {
		lead = "alert.sure_drill"
		label = "alert.do_raise_drill"
	}

	pb.Heading(phrase.T(lead))
	pb.LabelValue("alert.fact_what", pb.titleOf(a))
	pb.LabelValue("alert.field_where", pb.buildingsText(a))
	pb.LabelValue("alert.head_lit", phrase.Literal(pb.audienceText(a)))
	if a.UntilEnded() {
		pb.LabelValue("alert.field_duration", phrase.T("screens.alert_at_most", "Time", pb.momentText(a.Until)))
	} else {
		pb.LabelValue("alert.fact_until", phrase.Literal(pb.momentText(a.Until)))
	}
	pb.LabelValue("alert.fact_sound", soundText(a))

	// Whether desks stop calling tickets matters only if the alert concerns a building with a queue.
	// The site "" stands for any of those. A unit's separate building, such as a school, has none.
	if pb.state.Concerns(a, pb.plan, "") {
		pb.LabelValue("alert.fact_calls", callsText(a))
	}
	pb.Warning(whyNot)

	back := pb.Back(pb.back)
	back.Off = pb.emergency.Busy() // The user must learn whether the alert was raised.
	raise := builder.WithKey(builder.Danger(pb.buttonUnless(whyNot, "raise", label, pb.raise)), secondKey)
	raise.Primary = !raise.Off
	pb.Actions("confirm", raise, back)

	// The result appears beside the button, where the user is looking, and cannot be dismissed.
	if line := pb.emergency.StatusLine(); !line.Text.Empty() {
		pb.Add(page.Block{Kind: page.Note, ID: "outcome", Severity: line.Severity, Text: line.Text})
	} else {
		pb.SmallPrint(phrase.T("alert.not_sent_yet"))
	}
	pb.previewColumn()
}

func callsText(a signage.Alert) phrase.Text {
	if a.StopsCalls() {
		return phrase.T("alert.calls_stop")
	}
	return phrase.T("alert.calls_go_on")
}

func soundText(a signage.Alert) phrase.Text {
	if a.Sound {
		return phrase.T("alert.with_sound")
	}
	return phrase.T("screens.volume.0")
}

// raise sends the draft, unless the window is offline or is already sending it.
func (m *Model) raise() {
	if !m.env.IsConnected {
		m.emergency.SetNotice(page.StatusLine{Severity: page.Alarm, Text: phrase.T("alert.line_offline")})
	} else if !m.emergency.Busy() { // only this very alert can be on its way
		m.request(m.emergency.Send(job{notice: phrase.T("sending.running")}, m.raiseCommand())...)
	}
}

// checkRaised runs after every message. It leaves the confirmation page once the office has the
// alert, even if the command's result was lost.
//
// If the result is overdue, which the stack of pages shows by a warning while it is still busy,
// checkRaised stops waiting and reports that the alert may be lost. The user can then try again at
// once. The draft keeps its ID, so a second attempt cannot raise the alert twice.
func (m *Model) checkRaised() {
	if !m.isAlerting || m.emergency.Current() != atAlertConfirm {
		return
	}
	if _, raised := m.state.Alert(m.draft.Alert); raised {
		m.showAlertStatus(m.draft.Alert)
	} else if m.emergency.Busy() && m.emergency.StatusLine().Severity == page.Warning {
		m.restartEmergency(atAlertOptions, atAlertConfirm)
		m.emergency.SetNotice(page.StatusLine{Severity: page.Alarm, Text: phrase.T("alert.line_lost")})
	}
}
