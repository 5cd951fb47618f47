package setup

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// hallsList returns the list of halls. A hall is a waiting area whose displays and loudspeakers
// announce the calls of some desks.
func hallsList() list {
	at := func(p *plan.Plan, i int) *plan.Hall { return &p.Halls[i] }
	l := listOf(list{
		path:    "halls",
		kind:    "hall",
		glyph:   "screen",
		columns: []string{"item", "details"},
		sound:   hallSound,
		key:     func(p *plan.Plan, i int) string { return string(p.Halls[i].ID) },
		row: func(p *plan.Plan, i int, lang string) page.Row {
			h := p.Halls[i]
			return page.Row{
				Text:   nameOrPlaceholder("hall", h.Name.In(lang)),
				Detail: phrase.Plural("setup.desks", len(desksCalling(p, h.ID))),
			}
		},
		form: func(p *plan.Plan, i int) []field {
			f := &form{path: itemPath("halls", i)}
			f.names("name", func(p *plan.Plan) *plan.Names { return &at(p, i).Name })
			f.site(p, func(p *plan.Plan) *plan.SiteID { return &at(p, i).Site })
			callsHere := func(p *plan.Plan, d *plan.Desk) bool { return d.CallsInto(at(p, i).ID) }
			f.selectDesks("called_from", callsHere, func(p *plan.Plan, desk int, _ bool) {
				toggleHall(p, desk, at(p, i).ID)
			})
			f.sound(func(p *plan.Plan) *plan.Hall { return at(p, i) })
			return f.fields
		},
		inUse: func(p *plan.Plan, _ Activity, i int) phrase.Text {
			only := 0 // desks that call into this hall alone
			for _, d := range p.Desks {
				if len(d.Halls) == 1 && d.Halls[0] == p.Halls[i].ID {
					only++
				}
			}
			return countReason("setup.stays_hall", only)
		},
		remove: func(p *plan.Plan, i int) { edit.RemoveHall(p, p.Halls[i].ID) },
		preview: func(v previewer, i int) []page.Block {
			if desks := desksCalling(v.plan, v.plan.Halls[i].ID); len(desks) > 0 {
				d := desks[0]
				d.Halls = []plan.HallID{v.plan.Halls[i].ID} // call previews a desk's first hall
				return v.call(d)
			}
			return nil
		},
	}, func(p *plan.Plan) *[]plan.Hall { return &p.Halls }, func(p *plan.Plan, id string, beside plan.Hall) plan.Hall {
		return plan.Hall{ID: plan.HallID(id), Site: siteFor(p, beside.Site)}
	})

	// After adding a hall, desks of its building that call into no hall there get all the halls there.
	add := l.add
	l.add = func(p *plan.Plan, beside int) {
		add(p, beside)
		edit.CallNear(p, p.Halls[len(p.Halls)-1].Site)
	}
	return l
}

// toggleHall adds a hall to a desk's halls, or removes it. A desk's first hall is the place where
// residents are told to wait. The halls are kept in the plan's order, except that a hall which
// somebody has put first stays first.
func toggleHall(p *plan.Plan, desk int, id plan.HallID) {
	d := &p.Desks[desk]
	options := hallOptions(p)
	before := d.Halls
	inPlanOrder := toggled(before, "", options) // toggling nothing only sorts
	d.Halls = toggled(before, id, options)
	wasReordered := !slices.Equal(before, inPlanOrder)

	// toggled has sorted the halls. If the former first hall is still among them, toggling it once
	// more leaves the others, and it is put in front of them.
	if wasReordered && d.CallsInto(before[0]) {
		others := toggled(d.Halls, before[0], options)
		d.Halls = slices.Concat(before[:1], others)
	}
}

// desksCalling returns the desks whose calls are announced in a hall.
func desksCalling(p *plan.Plan, id plan.HallID) (all []plan.Desk) {
	for _, d := range p.Desks {
		if d.CallsInto(id) {
			all = append(all, d)
		}
	}
	return all
}

func hallOptions(p *plan.Plan) (all []option) {
	for _, h := range p.Halls {
		all = append(all, option{id: string(h.ID), name: h.Name})
	}
	return all
}

// withoutOnlyKioskPlace hides the list of kiosks' places in an office with one building and one such place, unless it is
// selected. A single place would be mistaken for a second name of the kiosk.
func (m Model) withoutOnlyKioskPlace(lists []list) []list {
	selected, _, _ := m.selectedItem()
	if len(m.draft.Kiosks) > 1 || len(m.draft.Sites) > 1 || selected.path == "kiosks" {
		return lists
	}
	return slices.DeleteFunc(slices.Clone(lists), func(l list) bool { return l.path == "kiosks" })
}

// computersNote returns a note that leads to Computers, where the kiosks and displays themselves
// are.
func (pb *pageBuilder) computersNote() page.Block {
	open := pb.button("show_computers", "frame.computers", "", func() { pb.request(section.Open{NavItem: section.Computers}) })
	return page.Block{Kind: page.Note, ID: "computers", Text: phrase.T("places.computers_elsewhere"), Items: []screen.Item{open}}
}

// kiosksList returns the places at which kiosks stand. The kiosks themselves are computers.
func kiosksList() list {
	at := func(p *plan.Plan, i int) *plan.Kiosk { return &p.Kiosks[i] }
	return listOf(list{
		path:  "kiosks",
		kind:  "kiosk_place",
		glyph: "ticket",
		key:   func(p *plan.Plan, i int) string { return string(p.Kiosks[i].ID) },
		row: func(p *plan.Plan, i int, lang string) page.Row {
			return page.Row{Text: nameOrPlaceholder("kiosk_place", kioskName(p.Kiosks[i], lang))}
		},
		form: func(p *plan.Plan, i int) []field {
			f := &form{path: itemPath("kiosks", i)}
			f.names("name", func(p *plan.Plan) *plan.Names { return &at(p, i).Name })
			f.site(p, func(p *plan.Plan) *plan.SiteID { return &at(p, i).Site })
			if len(p.Sites) > 1 {
				f.selectMany("also_for", siteOptions, func(p *plan.Plan) *[]plan.SiteID { return &at(p, i).AlsoFor })
			}
			return f.fields
		},
		preview: func(v previewer, i int) []page.Block {
			return []page.Block{v.tiles(v.plan.MenuAt(v.plan.Kiosks[i].ID))}
		},
	}, func(p *plan.Plan) *[]plan.Kiosk { return &p.Kiosks }, func(p *plan.Plan, id string, beside plan.Kiosk) plan.Kiosk {
		return plan.Kiosk{ID: plan.KioskID(id), Site: siteFor(p, beside.Site)}
	})
}

// kioskName returns a kiosk's name or, failing that, its ID, which also appears in the machine
// file.
func kioskName(k plan.Kiosk, lang string) string {
	if name := k.Name.In(lang); name != "" || edit.IsNew(string(k.ID)) {
		return name
	}
	return string(k.ID)
}
