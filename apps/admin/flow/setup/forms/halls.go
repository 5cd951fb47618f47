package forms

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// hallsList returns the list of halls. A hall is a waiting area whose displays and loudspeakers
// announce the calls of some desks.
func hallsList() List {
	at := func(p *plan.Plan, i int) *plan.Hall { return &p.Halls[i] }
	l := listOf(List{
		Path:    "halls",
		Kind:    HallKind,
		Glyph:   "screen",
		Columns: []string{"item", "details"},
		Key:     func(p *plan.Plan, i int) string { return string(p.Halls[i].ID) },
		Row: func(p *plan.Plan, i int, lang string) page.Row {
			h := p.Halls[i]
			return page.Row{
				Text:   NameOrPlaceholder("hall", h.Name.In(lang)),
				Detail: phrase.Plural("setup.desks", len(DesksCalling(p, h.ID))),
			}
		},
		Form: func(p *plan.Plan, i int) []Field {
			f := &form{path: ItemPath("halls", i)}
			f.name(func(p *plan.Plan) *plan.Names { return &at(p, i).Name })
			f.site(p, func(p *plan.Plan) *plan.SiteID { return &at(p, i).Site })
			callsHere := func(p *plan.Plan, d *plan.Desk) bool { return d.CallsInto(at(p, i).ID) }
			f.selectDesks("called_from", callsHere, func(p *plan.Plan, desk int, _ bool) {
				toggleHall(p, desk, at(p, i).ID)
			})
			f.sound(func(p *plan.Plan) *plan.Hall { return at(p, i) })
			return f.fields
		},
		neededBy: func(p *plan.Plan, i int) phrase.Text {
			only := 0 // desks that call into this hall alone
			for _, d := range p.Desks {
				if len(d.Halls) == 1 && d.Halls[0] == p.Halls[i].ID {
					only++
				}
			}
			return countReason("setup.stays_hall", only)
		},
		Remove: func(p *plan.Plan, i int) { edit.RemoveHall(p, p.Halls[i].ID) },
	}, func(p *plan.Plan) *[]plan.Hall { return &p.Halls }, func(p *plan.Plan, id string, beside plan.Hall) plan.Hall {
		return plan.Hall{ID: plan.HallID(id), Site: siteFor(p, beside.Site)}
	})

	// After adding a hall, desks of its building that call into no hall there get all the halls there.
	add := l.Add
	l.Add = func(p *plan.Plan, beside int) {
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

// DesksCalling returns the desks whose calls are announced in a hall.
func DesksCalling(p *plan.Plan, id plan.HallID) (all []plan.Desk) {
	for _, d := range p.Desks {
		if d.CallsInto(id) {
			all = append(all, d)
		}
	}
	return all
}

func hallOptions(p *plan.Plan) (all []Option) {
	for _, h := range p.Halls {
		all = append(all, Option{ID: string(h.ID), Name: h.Name})
	}
	return all
}

// kiosksList returns the places at which kiosks stand. The kiosks themselves are computers.
func kiosksList() List {
	at := func(p *plan.Plan, i int) *plan.Kiosk { return &p.Kiosks[i] }
	return listOf(List{
		Path:  "kiosks",
		Kind:  KioskPlaceKind,
		Glyph: "ticket",
		Key:   func(p *plan.Plan, i int) string { return string(p.Kiosks[i].ID) },
		Row: func(p *plan.Plan, i int, lang string) page.Row {
			return page.Row{Text: NameOrPlaceholder("kiosk_place", kioskName(p.Kiosks[i], lang))}
		},
		Form: func(p *plan.Plan, i int) []Field {
			f := &form{path: ItemPath("kiosks", i)}
			f.name(func(p *plan.Plan) *plan.Names { return &at(p, i).Name })
			f.site(p, func(p *plan.Plan) *plan.SiteID { return &at(p, i).Site })
			if len(p.Sites) > 1 {
				f.selectMany("also_for", SiteOptions, func(p *plan.Plan) *[]plan.SiteID { return &at(p, i).AlsoFor })
			}
			return f.fields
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
