package setup

import (
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/plan"
)

// address adds the fields for the address and telephone of building i.
func (f *form) address(i int) {
	f.text("address", func(p *plan.Plan) *string { return &p.Sites[i].Address }).emptyKey = "setup.like_address"
	f.text("phone", func(p *plan.Plan) *string { return &p.Sites[i].Phone })
}

// link adds a field for a link, which people often copy without its "https://".
func (f *form) link(name string, at func(*plan.Plan) *string) *field {
	added := f.text(name, at)
	added.set = func(p *plan.Plan, text string, _ calendar.Date) bool {
		text = strings.TrimSpace(text)
		if text != "" && !strings.Contains(text, "://") {
			text = "https://" + text
		}
		*at(p) = text
		return true
	}
	return added
}

// surnames adds the tick box that lets staff store surnames and remarks with appointments.
func (f *form) surnames() {
	f.check("surnames", func(p *plan.Plan) *bool { return &p.Privacy.Surnames })
	f.last().hintKey = "setup.surnames_hint"
}

// surnamesWarning returns the question whether surnames may be stored, for an office that takes
// appointments and has not allowed that. Only users who may allow it are asked, since acknowledging
// the question ends it for everybody.
func (m *Model) surnamesWarning(env section.Env) []section.Warning {
	if m.base.Privacy.Surnames || len(m.base.Appointments) == 0 {
		return nil
	}

	next := m.base
	next.Privacy.Surnames = true
	agree := section.Remedy{Label: phrase.T("setup.do_surnames"), Command: m.adoptCommand(next)}
	if env.Forbids(agree.Command) != nil {
		return nil
	}

	warning := section.NewNotice(machines.Notice{Kind: machines.NoSurnames}, phrase.T("setup.surnames_question"), agree)
	warning.Detail = phrase.T("setup.surnames_hint")
	warning.IsLongTerm = true
	return []section.Warning{warning}
}

// privacyList returns the list whose only form has the office's details for the privacy notice that
// residents read.
func privacyList() list {
	l := topLevelList("privacy", nil)
	l.form = func(p *plan.Plan, _ int) []field {
		f := &form{path: "privacy"}
		f.text("controller", func(p *plan.Plan) *string { return &p.Privacy.Controller }).emptyKey = "setup.like_controller"
		address := f.text("address", func(p *plan.Plan) *string { return &p.Privacy.Address })
		address.emptyKey = "setup.address_of_building"
		f.text("email", func(p *plan.Plan) *string { return &p.Privacy.Email })
		f.text("officer_email", func(p *plan.Plan) *string { return &p.Privacy.OfficerEmail })
		f.text("officer", func(p *plan.Plan) *string { return &p.Privacy.Officer })
		f.link("link", func(p *plan.Plan) *string { return &p.Privacy.Link })
		authority := func(p *plan.Plan) *string { return &p.Privacy.Authority }
		if p.Abroad() { // only Poland has a default authority, so abroad the field is not folded away
			f.text("authority", authority)
		}
		f.surnames()

		f.rare = true // the fields from here on are folded away
		f.names("basis", func(p *plan.Plan) *plan.Names { return &p.Privacy.Basis })
		f.names("recipients", func(p *plan.Plan) *plan.Names { return &p.Privacy.Recipients })
		f.names("transfers", func(p *plan.Plan) *plan.Names { return &p.Privacy.Transfers })
		if !p.Abroad() {
			f.text("authority", authority).emptyKey = "setup.authority_of_poland"
		}
		return f.fields
	}

	l.notes = func(pb *pageBuilder, _ int) {
		pb.Body(phrase.T("setup.privacy_how"))
		pb.SmallPrint(phrase.T("setup.privacy_review"))
	}
	return l
}
