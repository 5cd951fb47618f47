package flow

import (
	"slices"

	"okienko/apps/admin/flow/computers"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
	"okienko/internal/ui/keycopy"
	"okienko/internal/ui/page"
	"okienko/office/machines"
	"okienko/office/plan"
)

// Whoever has the office's recovery key can set a PIN without signing in. This file draws the four
// steps: the key, the person, the new PIN and the PIN again. signin_forgotpin.go holds their state,
// and decides where each answer leads.

// forgotPage builds the page of the current step.
func (pb *pageBuilder) forgotPage() {
	f := &pb.auth.forgot
	pb.Page = page.Page{Name: string(f.step), Title: phrase.T("bykey.pin_title")}
	switch f.step {
	case forgotKey:
		pb.askForKey(f)
	case forgotWho:
		pb.askForPerson(f)
	case forgotNew:
		pb.askForPIN(f, "pin.field_new", forgotWho, f.choosePIN)
	case forgotAgain:
		pb.askForPIN(f, "pin.field_again", forgotNew, pb.sendKeyPIN)
	}

	switch {
	case f.pendingTag != "":
		pb.Page.Line = page.StatusLine{Text: phrase.T("admin.line_running")}
	case !f.warning.Empty():
		pb.Page.Line = page.StatusLine{Severity: page.Warning, Text: f.warning}
	}
}

func (pb *pageBuilder) askForKey(f *forgotState) {
	entry := keycopy.Input(f.typed)
	next := func() {
		f.key = entry.Key()
		pb.intents = []Intent{computers.ReadKey{Text: f.key}}
	}

	pb.Heading(phrase.T("rescue.key_lead"))
	pb.Body(phrase.T("welcome.key_where"))
	field := pb.Add(entry.Field("recovery_key"))
	field.Error = f.inputError
	pb.On(field.ID, func(t page.Typed) {
		if entry.IsEndedBy(t.Text) { // Enter was pressed after a key of full length
			next()
		} else {
			f.setTyped(t.Text)
		}
	})

	pb.SmallPrint(phrase.T("bykey.pin_loud"))
	pb.addBack("admin.do_back", f.reset)
	pb.addNext(next)
}

func (pb *pageBuilder) askForPerson(f *forgotState) {
	rows := pb.candidates()
	pb.Heading(phrase.T("bykey.pin_who"))
	pb.Field(whoID, phrase.T("bykey.pin_name"), f.typed, f.setTyped)
	pb.Rows(page.Block{Kind: page.List, ID: namesID, Rows: rows}, func(i int) { f.choosePerson(&pb.office.plan, rows[i].ID) })
	pb.addBack("admin.do_back", f.reset)
	pb.addNext(func() {
		if len(rows) > 0 {
			f.choosePerson(&pb.office.plan, rows[0].ID)
		}
	})
}

func (pb *pageBuilder) askForPIN(f *forgotState, label string, previous forgotStep, next func()) {
	pb.Heading(phrase.Literal(f.person.Name))
	field := pb.Field(pinID, phrase.T(label), f.typed, f.setTyped)
	field.Secret, field.Error = true, f.inputError
	pb.Body(phrase.T("pin.rule"))
	pb.addBack("admin.do_back", func() { f.goTo(previous) })
	pb.addNext(next)
}

// successorRow is the ID of the row for a person who is not in the plan.
const successorRow = "+"

// candidates lists the people who match the typed name, the managers first. If nobody has exactly
// that name, a last row offers it for a new person.
func (m Model) candidates() []page.Row {
	p, typed := &m.office.plan, m.auth.forgot.name()
	var managers, others []page.Row
	for _, person := range p.People {
		row := page.Row{ID: string(person.ID), Glyph: "people", Text: phrase.Literal(person.Name), Detail: phrase.T("bykey.is_manager")}
		switch {
		case !textmatch.MatchesPrefixes(person.Name, typed): // not listed
		case p.MayEverywhere(person.ID, plan.EditPeople):
			managers = append(managers, row)
		default:
			row.Detail = phrase.T("bykey.becomes_manager")
			others = append(others, row)
		}
	}

	rows := append(managers, others...)
	hasTypedName := func(person plan.Person) bool { return machines.SameName(typed, person.Name) }
	if typed != "" && !slices.ContainsFunc(p.People, hasTypedName) {
		rows = append(rows, page.Row{
			ID:     successorRow,
			Glyph:  "plus",
			Text:   phrase.Literal(typed),
			Detail: phrase.T("bykey.new_manager"),
		})
	}

	if len(rows) > 0 {
		rows[0].On = true // what Enter takes
	}
	return rows
}
