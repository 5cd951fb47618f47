package guide

import (
	"cmp"
	"strconv"
	"strings"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/newdepartment"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// Facts is what the guide's pages need to know.
type Facts struct {
	Lang      string // of the window
	KnownName string // the office's name, if it was typed when the program was first started
	TypingIn  string // the ID of the field that the user is typing in, which shows no error yet
}

// Exits is how the guide reports what the user has done.
type Exits struct {
	Finish        func(plan.Plan) // the answers are complete, and this is the first plan
	Refuse        func(why phrase.Text)
	AddDepartment func() // opens the form whose result goes to [Answers.AddDepartment]
	Leave         func()
}

// Build draws the current step on p. Its controls change only a, and report everything else to exits.
func (a *Answers) Build(b *builder.Builder, p *page.Page, facts Facts, exits Exits) {
	step := "1"
	if a.AtSecondStep {
		step = "2"
		a.departmentsStep(b, p, facts, exits)
	} else {
		a.officeStep(b, p, facts, exits)
	}

	p.Name = "guide-" + step
	p.Help = "settings"
	p.Subtitle = phrase.T("setup.guide_step", "Step", step, "Steps", "2")
}

// officeStep is the first step: the office's name, kind, language and hours.
func (a *Answers) officeStep(b *builder.Builder, p *page.Page, facts Facts, exits Exits) {
	if errText := a.nameError(); a.Name != "" && a.Name == facts.KnownName && errText.Empty() {
		b.Heading(phrase.Literal(a.Name))
		p.Focus = "kind"
	} else {
		name := b.Field("name", phrase.T("setup.field.guide_name"), a.Name, builder.Setter(&a.Name))
		name.Form = true
		name.Error = errText
		p.Focus = name.ID
	}

	var kinds []builder.Option
	for i, kind := range presets {
		kinds = append(kinds, builder.Option{
			Label:  phrase.T("setup.preset." + kind.id),
			On:     i == a.kind(),
			Choose: func() { a.Kind = kind.id },
		})
	}
	b.Choice("kind", "setup.field.guide_kind", kinds)
	a.languageAndZone(b, facts.Lang)

	b.Heading(phrase.T("setup.part.week"))
	for _, d := range forms.Weekdays {
		a.hoursField(b, d.Name, facts.TypingIn)
	}
	controls.WeekFooter(b, a.copyMonday)

	next := controls.Next(b, "setup.do_next", func() { a.finishOfficeStep(exits) })
	p.Bar = phrase.T("setup.guide_later")
	p.Buttons = []screen.Item{controls.Back(b, exits.Leave), next}
}

// nameError returns what is wrong with the office's name, or empty text.
func (a Answers) nameError() phrase.Text {
	if long := a.tooLong(); len(long) > 0 {
		return forms.ProblemText(long[0])
	}
	return forms.UnprintableError(a.Name)
}

// languageAndZone asks for the office's language, and for its time zone unless the language is Polish.
func (a *Answers) languageAndZone(b *builder.Builder, lang string) {
	language := controls.DropDown{
		ID:      "office_language",
		Label:   phrase.T("setup.field.language"),
		Options: forms.LanguageOptions(),
		Chosen:  []string{a.lang()},
		Choose:  builder.Setter(&a.Lang),
	}
	language.Add(b, lang).HalfWidth = true
	if a.lang() == "pl" {
		return
	}

	zone := controls.DropDown{
		ID:      "zone",
		Label:   phrase.T("setup.field.zone"),
		Options: forms.ZoneOptions(a.zone()),
		Chosen:  []string{a.zone()},
		Choose:  builder.Setter(&a.Zone),
	}
	zone.Add(b, lang).HalfWidth = true
}

// hoursField adds the field for the hours of a weekday. Its error appears once the focus has left.
func (a *Answers) hoursField(b *builder.Builder, day, typingIn string) {
	field := b.Field(day, phrase.T("setup.field."+day), a.hoursOn(day), func(text string) { a.setHours(day, text) })
	field.HalfWidth = true
	field.Form = true
	field.Empty = phrase.T("setup.closed")
	if _, ok := calendartext.ParseHours(field.Value); !ok && typingIn != day {
		field.Error = phrase.T("problem.wrong_hours")
	}
}

func (a *Answers) finishOfficeStep(exits Exits) {
	if why := a.incompleteReason(); !why.Empty() {
		exits.Refuse(why)
		return
	}

	a.AtSecondStep = true
	if len(a.preset())+len(a.AddedDepartments) == 0 { // the second step would be empty
		exits.AddDepartment()
	}
}

// departmentsStep is the second step: how many desks each department has, beside a preview of the kiosk.
func (a *Answers) departmentsStep(b *builder.Builder, p *page.Page, facts Facts, exits Exits) {
	lang := facts.Lang
	composed := a.Compose()
	p.Focus = controls.NextID
	b.HeaderButton(controls.Button(b, controls.AddID+"departments", "setup.add.department", "", exits.AddDepartment), controls.AddKey)

	b.Heading(phrase.T("setup.guide_desks_how"))
	for _, d := range a.preset() {
		services := builder.Map(d.services, func(one presetService) string { return one.name.In(lang) })
		a.deskCount(b, d.id, cmp.Or(d.short, d.name).In(lang), a.desksOf(d.id, 1)).Hint = phrase.Literal(strings.Join(services, " · "))
	}
	for _, d := range a.added() {
		a.deskCount(b, d.id, d.Name.In(lang), d.Desks).Hint = phrase.Literal(d.FirstService.In(lang))
	}
	if len(a.preset()) > 0 {
		b.SmallPrint(phrase.T("setup.guide_departments_how"))
	} else {
		b.SmallPrint(phrase.T("places.guide_add"))
	}

	if front := a.frontOffice(&composed); front != "" && len(composed.Departments) > 1 {
		controls.DropDown{
			ID:      "front_office",
			Label:   phrase.T("setup.field.front_office"),
			Options: forms.DepartmentOptions(&composed),
			Chosen:  []string{string(front)},
			Choose:  builder.Setter(&a.FrontOffice),
		}.Add(b, lang)
	}

	b.UseRightColumn()
	b.Heading(phrase.T("setup.looks_kiosk"))
	b.Add(preview.Previewer{Plan: &composed, Lang: lang}.Tiles(composed.Menu))

	p.Bar = phrase.Literal(strings.Join([]string{
		i18n.Localize(lang, phrase.Plural("setup.departments", len(composed.Departments))),
		i18n.Localize(lang, phrase.Plural("setup.services", len(composed.Services))),
		i18n.Localize(lang, phrase.Plural("setup.desks", len(composed.Desks))),
	}, ", "))
	p.Buttons = []screen.Item{
		controls.Back(b, func() { a.AtSecondStep = false }),
		controls.Next(b, "setup.do_open", func() { a.finishDepartmentsStep(exits) }),
	}
}

// deskCount adds the drop-down for a department's number of desks. Choosing zero leaves it out.
func (a *Answers) deskCount(b *builder.Builder, id, name string, desks int) *page.Block {
	var options []builder.Option
	for n := range newdepartment.MaxDesks + 1 {
		options = append(options, builder.Option{
			ID:     strconv.Itoa(n),
			Label:  phrase.Plural("setup.desks", n),
			On:     n == desks,
			Choose: func() { a.Desks = a.Desks.With(page.Typed{ID: id, Text: strconv.Itoa(n)}) },
		})
	}
	options[0].Label = phrase.T("setup.guide_without")

	block := b.Select(id, "", options)
	block.Text = phrase.Literal(name)
	block.Form = true
	block.HalfWidth = true
	return block
}

func (a *Answers) finishDepartmentsStep(exits Exits) {
	if why := a.incompleteReason(); !why.Empty() {
		exits.Refuse(why)
		return
	}

	p := a.Compose()
	p.FrontOffice = a.frontOffice(&p)
	exits.Finish(p)
}
