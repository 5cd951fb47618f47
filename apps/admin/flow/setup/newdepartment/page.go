package newdepartment

import (
	"slices"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// Facts is what the page needs to know.
type Facts struct {
	Office   Office
	Lang     string // of the window
	TypingIn string // the ID of the field that the user is typing in, which shows no error yet
}

// Exits is how the page reports what the user has done.
type Exits struct {
	Add    func(Department) // the form is complete
	Cancel func()
	Focus  func(id string) // moves the keyboard focus to a control
}

// textField is a text field of the form.
type textField struct {
	id      string      // of its control; a name's control adds its language, as in "name.pl"
	label   string      // its key in the catalogue of texts
	mistake phrase.Text // empty if it is right

	// One of these points to what was typed.
	names *plan.Names
	text  *string
}

// fields returns the text fields in the order of the page.
func (a *answers) fields(m mistakes) []textField {
	return []textField{
		{id: "name", label: "setup.field.name", names: &a.name, mistake: m.name},
		{id: "first_service", label: "setup.field.first_service", names: &a.firstService, mistake: m.firstService},
		{id: "minutes", label: "setup.field.minutes", text: &a.minutes, mistake: m.minutes},
		{id: "letters", label: "setup.field.letters", text: &a.letters, mistake: m.letters},
		{id: "desks", label: "setup.field.desk_count", text: &a.desks, mistake: m.desks},
		{id: "room", label: "setup.field.room", text: &a.room, mistake: m.room},
	}
}

// in returns the ID of the field's control and its text, while the names show a language.
func (t textField) in(lang string) (id string, text *string) {
	if t.names != nil {
		return t.id + "." + lang, t.names.At(lang)
	}
	return t.id, t.text
}

// Control is a text field, as the window's search finds it. Label is a key in the catalogue of texts.
type Control struct{ ID, Label string }

// Controls returns the text fields of a new form, in an office that has a language.
func Controls(officeLang string) []Control {
	return builder.Map(new(answers).fields(mistakes{}), func(t textField) Control {
		id, _ := t.in(officeLang)
		return Control{ID: id, Label: t.label}
	})
}

// Build draws the form on p. Its controls change only f, and report everything else to exits.
func (f *Form) Build(b *builder.Builder, p *page.Page, facts Facts, exits Exits) {
	officeLang := facts.Office.Plan.Lang()
	department := f.typed.department()
	fields := f.typed.fields(check(department, facts.Office))

	p.Focus = "name." + officeLang
	for _, field := range fields {
		f.addField(b, field, facts, exits)
	}
	if sites := forms.SiteOptions(facts.Office.Plan); len(sites) > 1 {
		controls.DropDown{
			ID:      "site",
			Label:   phrase.T("setup.field.site"),
			Options: sites,
			Chosen:  []string{string(f.typed.site)},
			Choose:  func(id string) { f.typed.site = plan.SiteID(id) },
		}.Add(b, facts.Lang)
	}

	alone := department.alone(officeLang)
	b.SmallPrint(phrase.T("setup.looks"))
	b.Add(preview.Previewer{Plan: alone, Lang: facts.Lang}.Tiles([]plan.MenuItem{{Service: alone.Services[0].ID}}))

	finish := func() { f.finish(fields, officeLang, exits) }
	b.FooterButton(controls.Button(b, builder.BackID, "setup.do_cancel", "", exits.Cancel), page.BackKey)
	b.FooterButton(controls.Next(b, "setup.do_add", finish), page.ForwardKey)
}

// addField adds the control of a text field. Its mistake appears once the focus has left it.
func (f *Form) addField(b *builder.Builder, field textField, facts Facts, exits Exits) {
	officeLang := facts.Office.Plan.Lang()
	id, text := field.in(controls.TabLang(officeLang, f.langTab))

	control := b.Field(id, phrase.T(field.label), *text, builder.Setter(text))
	control.Form = true
	control.Error = forms.UnprintableError(*text)
	if !field.mistake.Empty() && id != facts.TypingIn && slices.Contains(f.visited, id) {
		control.Error = field.mistake
	}
	if field.names == nil {
		control.HalfWidth = true
		return
	}

	control.Required = f.langTab == 0
	showTab := func(tab int) {
		f.langTab = tab
		shownID, _ := field.in(controls.TabLang(officeLang, tab))
		exits.Focus(shownID)
	}
	controls.LanguageTabs{OfficeLang: officeLang, Tab: f.langTab, Main: *field.names.At(officeLang), Choose: showTab}.AddTo(b, control)
}

// finish reports the department, or leads to the first field with a mistake.
func (f *Form) finish(fields []textField, officeLang string, exits Exits) {
	k := slices.IndexFunc(fields, func(field textField) bool { return !field.mistake.Empty() })
	if k < 0 {
		exits.Add(f.typed.department())
		return
	}

	if fields[k].names != nil {
		f.langTab = 0 // the office's language
	}
	id, _ := fields[k].in(officeLang)
	*f = f.Left(id) // only a visited field shows its mistake
	exits.Focus(id)
}
