package screens

import (
	"slices"
	"strings"
	"unicode/utf8"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/signage"
)

// readyAlert is an emergency with its texts in the catalogue.
type readyAlert struct {
	name, glyph string
	level       signage.Level
	minutes     int
	sound       bool
}

const ownWords = "own"

var readyAlerts = []readyAlert{
	{"evacuation", "door", signage.Red, 60, true},
	{"shelter", "building", signage.Red, 60, true},
	{"storm", "warning", signage.Orange, 60, true},
	{"outage", "info", signage.Yellow, 60, false},
	{"closed", "calendar", signage.Advice, restOfDay, false},
	{ownWords, "message", signage.Orange, 60, false},
}

// durations are the minutes on offer.
var durations = []int{5, 15, 60, 4 * 60, restOfDay}

const restOfDay = -1

// The controls for raising an alert.
const (
	readyID    = "ready"
	durationID = "duration"
	soundID    = "sound"
	drillID    = "drill"
	graveID    = "grave"
	raiseID    = "raise"
)

// alertDraft is an alert before it is raised.
type alertDraft struct {
	signage.RaiseAlert
	typed    page.Fields
	faults   faults
	own      bool // it began without a ready text, so the person says how grave it is
	prepared bool // it has reached the page of preparation, to which its words then return
}

// Alerting reports whether the pages for an emergency are open. They cover every tab.
func (m Model) Alerting() bool { return m.over != "" }

// OpenAlert opens the first page for an emergency.
func (m Model) OpenAlert() Model {
	m.over, m.line, m.asked, m.draft = choosing, page.Line{}, "", alertDraft{}
	return m
}

// Choosing reports whether that first page is shown.
func (m Model) Choosing() bool { return m.over == choosing }

// Proving reports whether the page of an alert that has been raised is shown.
func (m Model) Proving() bool { return m.over == proving }

func (m Model) choosePage() page.Page {
	row := func(r readyAlert) page.Row {
		return page.Row{ID: r.name, Glyph: r.glyph, Text: phrase.T("alert.name." + r.name)}
	}
	p := page.Page{
		Title: phrase.T("alert.title"), Focus: readyID,
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("alert.choose_lead")},
			{Kind: page.List, ID: readyID, Rows: each(readyAlerts, row)},
		},
		Right:   []page.Block{{Kind: page.Lead, Text: phrase.T("alert.call_first")}, {Kind: page.Body, Text: phrase.T("alert.choose_how")}},
		Buttons: []screen.Item{back()},
	}
	if open := m.inForce(); len(open) > 0 {
		p.Right = []page.Block{{Kind: page.Lead, Text: phrase.T("alert.in_force_lead")}, {Kind: page.List, ID: alertsID, Rows: each(open, m.alertRow)}}
	}
	return p
}

func (m Model) chooseTakes(msg Msg) (Model, []Intent) {
	picked, _ := msg.(page.Picked)
	i := slices.IndexFunc(readyAlerts, func(r readyAlert) bool { return r.name == picked.Row })
	if picked.ID != readyID || i < 0 {
		return m.alertsTakes(msg)
	}
	r := readyAlerts[i]
	if r.name == ownWords && m.draft.own {
		m.draft.prepared = false
		return m.turn(wording), nil // with what was typed before a step back
	}
	m.draft = alertDraft{RaiseAlert: signage.RaiseAlert{Level: r.level, Sound: r.sound, Minutes: r.minutes, Audience: m.widestAudience()}}
	m.preview = preview{drawing: m.preview.drawing}
	if m.draft.own = r.name == ownWords; m.draft.own {
		return m.turn(wording), nil
	}
	for _, f := range wordFields() {
		text := i18n.Say(string(f.variant), phrase.T("alert.ready."+r.name+"."+f.part))
		m.draft = m.draft.with(page.Typed{ID: f.id(), Text: text})
	}
	return m.turn(preparing), nil
}

// widestAudience returns all the screens on which the person may raise an alert.
func (m Model) widestAudience() signage.Audience {
	may := func(a signage.Audience) bool { return m.win.Forbids(signage.RaiseAlert{Audience: a}) == nil }
	if all := (signage.Audience{Everywhere: true}); may(all) {
		return all
	}
	return signage.Audience{Units: slices.DeleteFunc(m.units(), func(u plan.UnitID) bool { return !may(signage.Audience{Units: []plan.UnitID{u}}) })}
}

// wordField is the title or the text in one language.
type wordField struct {
	part    string
	variant signage.Variant
	most    int
}

func (f wordField) id() string { return f.part + "_" + string(f.variant) }

func wordFields() (all []wordField) {
	for _, v := range []signage.Variant{signage.Polish, signage.English, signage.Ukrainian} {
		all = append(all, wordField{"title", v, signage.MaxTitle}, wordField{"text", v, signage.MaxText})
	}
	return all
}

func (d alertDraft) with(t page.Typed) alertDraft {
	d.typed, d.faults = d.typed.With(t), d.faults.without(t.ID)
	words := func(part string) signage.Words {
		return signage.Words{PL: plan.Tidy(d.typed[part+"_pl"]), EN: plan.Tidy(d.typed[part+"_en"]), UK: plan.Tidy(d.typed[part+"_uk"])}
	}
	d.Title, d.Text = words("title"), words("text")
	return d
}

func (m Model) wordsPage() page.Page {
	p := page.Page{
		Title: phrase.T("alert.title_words"), Right: append(m.previewBlocks(), quiet(phrase.T("alert.words_how"))),
		Buttons: []screen.Item{back(), next()},
	}
	for _, f := range wordFields() {
		p.Left = append(p.Left, page.Block{
			Kind: page.Field, ID: f.id(), Text: phrase.T("alert.field." + f.id()), Value: m.draft.typed[f.id()], Fault: m.draft.faults[f.id()],
			Half: f.variant != signage.Polish, Long: f.id() == "text_pl",
		})
	}
	return p
}

func (m Model) wordsTakes(msg Msg) (Model, []Intent) {
	if typed, ok := msg.(page.Typed); ok {
		m.draft = m.draft.with(typed)
		return m, nil
	}
	return m.takeWords(), nil
}

func (m Model) takeWords() Model {
	d := &m.draft
	d.faults = faults{}
	for _, f := range wordFields() {
		if utf8.RuneCountInString(plan.Tidy(d.typed[f.id()])) > f.most {
			d.faults[f.id()] = tooLong(f.most)
		}
	}
	if d.Title.PL == "" {
		d.faults[wordFields()[0].id()] = phrase.T("alert.no_title")
	}
	if len(d.faults) > 0 {
		return m
	}
	return m.turn(preparing)
}

// command returns the draft as it would be sent now.
func (m Model) command() signage.RaiseAlert {
	c := m.draft.RaiseAlert
	if c.Minutes == restOfDay {
		c.Minutes = m.minutesToMidnight()
	}
	return c
}

func durationName(minutes int) phrase.Text {
	switch {
	case minutes == restOfDay:
		return phrase.T("alert.rest_of_day")
	case minutes%60 == 0:
		return phrase.Plural("common.hours", minutes/60)
	}
	return phrase.Plural("common.minutes", minutes)
}

// audienceText says which screens an audience is.
func (m Model) audienceText(a signage.Audience) string {
	if m.withoutScreens(a) {
		return m.say(phrase.T("noscreens.where"))
	}
	reached := m.state.Reached(a)
	count := m.say(phrase.Plural("audience.screens", len(reached)))
	if len(reached) == len(m.state.Screens) {
		return m.say(phrase.T("audience.everywhere")) + " (" + count + ")"
	}
	names := each(reached, func(s signage.Screen) string { return m.win.Device(s.ID).Name })
	if len(a.Screens)+len(a.Tags) == 0 {
		names = each(a.Units, func(u plan.UnitID) string { return m.unitName(u).Words })
	}
	return strings.TrimSuffix(count+": "+strings.Join(names, ", "), ": ")
}

// withoutScreens reports whether an audience is the whole of an office that has only desks and kiosks.
func (m Model) withoutScreens(a signage.Audience) bool {
	return len(m.state.Screens) == 0 && a.Everywhere && len(a.Tags) == 0
}

// obstacle returns why the draft cannot be raised, or nothing.
func (m Model) obstacle() phrase.Text {
	if a := m.draft.Audience; len(m.state.Reached(a)) == 0 && !m.withoutScreens(a) {
		return phrase.T("alert.no_screens")
	}
	return m.forbidden(m.command())
}

func (m Model) preparePage() page.Page {
	d, why := m.draft, m.obstacle()
	onward := next()
	onward.Off = !why.Empty()
	ticks := []screen.Item{tick(soundID, phrase.T("alert.with_sound"), d.Sound), tick(drillID, phrase.T("alert.do_drill"), d.Drill)}
	if d.own {
		ticks = append(ticks, tick(graveID, phrase.T("alert.do_grave"), d.Level == signage.Red))
	}
	return page.Page{
		Title: phrase.T("alert.title"), Focus: nextID, Share: 0.56,
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.Words(d.Title.In(signage.Variant(m.win.Lang)))},
			{Kind: page.Opener, ID: string(aiming), Text: phrase.T("alert.field_where"), Value: m.audienceText(d.Audience)},
			choice(durationID, "alert.field_duration", slices.Index(durations, d.Minutes), each(durations, durationName)...),
			{Kind: page.Actions, Items: ticks},
		},
		Right:   m.previewBlocks(),
		Line:    page.Line{Weight: page.Warning, Text: why},
		Buttons: []screen.Item{back(), keyed(page.Button(string(wording), phrase.T("alert.do_words"), "message"), firstKey), onward},
	}
}

func (m Model) prepareTakes(msg Msg) (Model, []Intent) {
	d := &m.draft
	switch msg := msg.(type) {
	case page.Chose:
		d.Minutes = option(durations, msg)
	case page.Pressed:
		switch msg.ID {
		case soundID:
			d.Sound = !d.Sound
		case drillID:
			d.Drill = !d.Drill
		case graveID:
			if d.Level == signage.Red {
				d.Level = signage.Orange
			} else {
				d.Level = signage.Red
			}
		case string(aiming), string(wording):
			d.prepared = true
			return m.turn(place(msg.ID)), nil
		case nextID:
			m, id := m.newID() // kept through retries, so that the alert is raised once
			m.draft.Alert = signage.AlertID(id)
			return m.turn(confirming), nil
		}
	}
	return m, nil
}

func (m Model) audiencePage() page.Page {
	chooser := screenform.Chooser{
		Plan: m.plan, Lang: m.win.Lang, Screens: m.state.Screens, Reached: m.state.Reached,
		Describe: func(s signage.Screen) (string, phrase.Text) {
			return m.win.Device(s.ID).Name, m.unitName(s.Settings.Unit)
		},
	}
	return page.Page{
		Title: phrase.T("alert.field_where"),
		Left: []page.Block{
			{Kind: page.Body, Text: phrase.Words(m.audienceText(m.draft.Audience))},
			{Kind: page.List, ID: "audience", Ticks: true, Rows: chooser.Rows(m.draft.Audience)},
		},
		Line:    page.Line{Weight: page.Warning, Text: m.obstacle()},
		Buttons: []screen.Item{back(), next()},
	}
}

func (m Model) audienceTakes(msg Msg) (Model, []Intent) {
	if picked, ok := msg.(page.Picked); ok {
		m.draft.Audience = screenform.Toggle(m.draft.Audience, picked.Row)
		return m, nil
	}
	return m.turn(preparing), nil
}

// confirmPage has its button away from the last page's and on another key, so that neither a double
// click nor a held Enter raises an alert.
func (m Model) confirmPage() page.Page {
	a, why := m.drafted(), m.obstacle()
	lead, label := "alert.sure", "alert.do_raise"
	if a.Drill {
		lead, label = "alert.sure_drill", "alert.do_raise_drill"
	}
	raise := keyed(page.Button(raiseID, phrase.T(label), "warning"), secondKey)
	raise.Off = !why.Empty()
	return page.Page{
		Title: phrase.T("alert.title"), Line: page.Line{Weight: page.Warning, Text: why},
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T(lead)},
			{Kind: page.Facts, Rows: []page.Row{
				fact("alert.fact_what", m.titleOf(a)), fact("alert.field_where", phrase.Words(m.audienceText(a.Audience))),
				fact("alert.fact_until", phrase.Words(m.when(a.Until))), fact("admin.fact_sound", soundText(a)),
				fact("alert.fact_calls", callsText(a)),
			}},
			{Kind: page.Actions, Items: []screen.Item{raise}},
		},
		Right:   m.previewBlocks(),
		Buttons: []screen.Item{back()},
	}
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
	return phrase.T("screens.volume_none")
}

func (m Model) confirmTakes(msg Msg) (Model, []Intent) {
	switch {
	case msg != page.Pressed{ID: raiseID} || !m.obstacle().Empty():
		return m, nil
	case !m.win.Current:
		m.line = page.Line{Weight: page.Alarm, Text: phrase.T("alert.line_offline")}
		return m, nil
	}
	return m.send(confirming, phrase.T("admin.line_running"), m.command())
}

// followRaised shows the proof once the office has the alert, even if the answer was lost.
func (m Model) followRaised() Model {
	if _, raised := m.state.Alert(m.draft.Alert); raised && m.over == confirming {
		m.alert, m.pending = m.draft.Alert, request{}
		return m.turn(proving)
	}
	return m
}
