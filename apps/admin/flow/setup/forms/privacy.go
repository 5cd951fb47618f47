package forms

import "okienko/office/plan"

// surnames adds the tick box that lets staff store surnames and remarks with appointments.
func (f *form) surnames() {
	f.check("surnames", func(p *plan.Plan) *bool { return &p.Privacy.Surnames })
	f.last().HintKey = "setup.surnames_hint"
}

// privacyList returns the list whose only form has the office's details for the privacy notice that
// residents read.
func privacyList() List {
	l := topLevelList(PrivacyKind, nil)
	l.Form = func(p *plan.Plan, _ int) []Field {
		f := &form{path: "privacy"}
		f.text("controller", func(p *plan.Plan) *string { return &p.Privacy.Controller }).EmptyKey = "setup.like_controller"
		address := f.text("address", func(p *plan.Plan) *string { return &p.Privacy.Address })
		address.EmptyKey = "setup.address_of_building"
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
			f.text("authority", authority).EmptyKey = "setup.authority_of_poland"
		}
		return f.fields
	}

	return l
}
