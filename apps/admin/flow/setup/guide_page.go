package setup

import (
	"cmp"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// guidePage builds the page for the current step of the guide; see [Guide].
func (pb *pageBuilder) guidePage() {
	step := "1"
	if pb.guide.AtSecondStep {
		step = "2"
		pb.guideDepartments()
	} else {
		pb.guideOffice()
	}

	pb.Page.Name = "guide-" + step
	pb.Page.Help = "settings"
	pb.Page.Subtitle = phrase.T("setup.guide_step", "Step", step, "Steps", "2")
}

// guideOffice is the first step: the office's name, kind, language and hours.
func (pb *pageBuilder) guideOffice() {
	g := &pb.guide
	pb.guideName()
	pb.Choice("kind", "setup.field.guide_kind", builder.Map(presets, func(p preset) builder.Option {
		return builder.Option{
			Label:  phrase.T("setup.preset." + p.id),
			On:     p.id == presets[g.kind()].id,
			Choose: func() { g.Kind = p.id },
		}
	}))

	language := pb.dropDown("office_language", phrase.T("setup.field.language"),
		languageOptions(), []string{g.lang()}, builder.Setter(&g.Lang))
	language.HalfWidth = true
	if g.lang() != "pl" {
		zone := pb.dropDown("zone", phrase.T("setup.field.zone"),
			zoneOptions(g.zone()), []string{g.zone()}, builder.Setter(&g.Zone))
		zone.HalfWidth = true
	}

	pb.Heading(phrase.T("setup.part.week"))
	for _, d := range weekdays {
		pb.guideHours(d.name)
	}
	pb.weekFooter(g.copyMonday)

	pb.Page.Bar = phrase.T("setup.guide_later")
	pb.Page.Buttons = []screen.Item{pb.backButton(pb.goBack), pb.nextButton("setup.do_next", pb.finishGuideStep)}
}

// guideName asks for the office's name, unless a usable one was typed when the program was first started.
func (pb *pageBuilder) guideName() {
	g := &pb.guide
	errText := unprintableError(g.Name)
	if long := g.tooLong(); len(long) > 0 {
		errText = problemText(long[0])
	}
	if g.Name != "" && g.Name == pb.cfg.Office && errText.Empty() {
		pb.Heading(phrase.Literal(g.Name))
		pb.Page.Focus = "kind"
		return
	}

	name := pb.Field("name", phrase.T("setup.field.guide_name"), g.Name, builder.Setter(&g.Name))
	name.Form = true
	name.Error = errText
	pb.Page.Focus = name.ID
}

// guideHours adds the field for the hours of a weekday. Its error appears once the focus has left.
func (pb *pageBuilder) guideHours(day string) {
	b := pb.Field(day, phrase.T("setup.field."+day), pb.guide.hoursOn(day), func(text string) { pb.guide.setHours(day, text) })
	b.HalfWidth = true
	b.Form = true
	b.Empty = phrase.T("setup.closed")
	if _, ok := calendartext.ParseHours(b.Value); !ok && pb.editedField != day {
		b.Error = phrase.T("problem.wrong_hours")
	}
}

// guideDepartments is the second step: how many desks each department has.
func (pb *pageBuilder) guideDepartments() {
	g := &pb.guide
	composed := g.compose()
	pb.Page.Focus = nextID
	pb.HeaderButton(pb.button(addID+"departments", "setup.add.department", "", pb.beginDepartment), addKey)

	pb.Heading(phrase.T("setup.guide_desks_how"))
	for _, d := range g.preset() {
		services := builder.Map(d.services, func(one presetService) string { return one.name.In(pb.lang) })
		pb.deskCount(d.id, cmp.Or(d.short, d.name).In(pb.lang), g.desksOf(d.id, 1), services...)
	}
	for i, form := range g.AddedDepartments { // the departments that the user has added
		desks := g.desksOf(addedDepartmentID(i), numberIn(form, "desks"))
		pb.deskCount(addedDepartmentID(i), namesIn(form, "name").In(pb.lang), desks, namesIn(form, "first_service").In(pb.lang))
	}
	if len(g.preset()) > 0 {
		pb.SmallPrint(phrase.T("setup.guide_departments_how"))
	} else {
		pb.SmallPrint(phrase.T("places.guide_add"))
	}

	if front := g.frontOffice(&composed); front != "" && len(composed.Departments) > 1 {
		pb.dropDown("front_office", phrase.T("setup.field.front_office"),
			departmentOptions(&composed), []string{string(front)}, builder.Setter(&g.FrontOffice))
	}

	pb.UseRightColumn()
	pb.Heading(phrase.T("setup.looks_kiosk"))
	pb.Add(previewer{plan: &composed, lang: pb.lang}.tiles(composed.Menu))

	count := func(key string, n int) string { return localize(pb.lang, phrase.Plural(key, n)) }
	pb.Page.Bar = phrase.Literal(strings.Join([]string{
		count("setup.departments", len(composed.Departments)),
		count("setup.services", len(composed.Services)),
		count("setup.desks", len(composed.Desks)),
	}, ", "))
	pb.Page.Buttons = []screen.Item{
		pb.backButton(func() { g.AtSecondStep = false }),
		pb.nextButton("setup.do_open", pb.finishGuideStep),
	}
}

// deskCount adds the drop-down for a department's number of desks, with the names of its services
// as a hint. Choosing zero leaves the department out.
func (pb *pageBuilder) deskCount(id, name string, desks int, services ...string) {
	var options []option
	for n := range maxDesks + 1 {
		options = append(options, option{id: itoa(n), text: phrase.Plural("setup.desks", n)})
	}
	options[0].text = phrase.T("setup.guide_without")

	b := pb.dropDown(id, phrase.Literal(name), options, []string{itoa(desks)}, func(n string) {
		pb.guide.Desks = pb.guide.Desks.With(page.Typed{ID: id, Text: n})
	})
	b.HalfWidth = true
	b.Hint = phrase.Literal(strings.Join(services, " · "))
}

// finishGuideStep goes on to the second step, or after that sends the first plan. If the current
// step is incomplete, it shows the reason instead.
func (m *Model) finishGuideStep() {
	switch why := m.guide.incompleteReason(); {
	case why != "":
		m.nav.Warn(phrase.T(why))
	case m.guide.AtSecondStep:
		p := m.guide.compose()
		p.FrontOffice = m.guide.frontOffice(&p)
		m.adoptFirst(p)
	default:
		m.guide.AtSecondStep = true
		if len(m.guide.preset())+len(m.guide.AddedDepartments) == 0 { // the second step would be empty
			m.beginDepartment()
		}
	}
}

// InGuide reports whether a step of the guide is shown.
func (m Model) InGuide() bool { return m.nav.Current() == guidePageID }
