package setup

import (
	"slices"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// omission is something that an item needs in order to be useful, such as a desk for a service. It
// does not make the plan invalid. Forms show all omissions, and the review shows the new ones.
type omission struct {
	path      string // of the item
	key       string // identifies the item and the omission across plans
	what      string // its key in the catalogue, after "setup.lack." and "setup.lack_short."; or the text that it is about
	turnsAway bool   // residents cannot be served because of it
}

// omissionsIn returns the omissions of a plan's buildings, departments, services, halls and offers.
func omissionsIn(p *plan.Plan) (all []omission) {
	const turnsResidentsAway, onlyWarns = true, false
	add := func(path, id, what string, turnsAway bool) {
		all = append(all, omission{path: path, key: id + " " + what, what: what, turnsAway: turnsAway})
	}

	for i, s := range p.Sites {
		inside := func(d plan.Department) bool { return d.Site == s.ID }
		if !slices.ContainsFunc(p.Departments, inside) && edit.Uses(p, s.ID) == 0 {
			add(itemPath("sites", i), string(s.ID), "site", onlyWarns)
		}
	}

	services := serviceCounts(p)
	for i, d := range p.Departments {
		if services[d.ID] == 0 {
			add(itemPath("departments", i), string(d.ID), "services", onlyWarns)
		}
	}

	tiled := edit.Tiles(p.Menu)
	offered := make(map[plan.ServiceID]bool)
	for _, d := range p.Desks {
		for _, id := range d.Services {
			offered[id] = true
		}
	}
	for i, s := range p.Services {
		if !offered[s.ID] {
			add(itemPath("services", i), string(s.ID), "desk", !p.Served(s.ID)) // another department may help
		}
		if len(p.People) > 0 && !slices.ContainsFunc(p.People, func(one plan.Person) bool { return one.MayServe(s.ID) }) {
			add(itemPath("services", i), string(s.ID), "person", onlyWarns) // a person outside the plan might serve it
		}
		if s.ByAppointment && !s.Resting && firstOffer(p, s.ID) < 0 {
			add(itemPath("services", i), string(s.ID), "times", turnsResidentsAway)
		}
		if !tiled[s.ID] && !s.Resting {
			add(itemPath("services", i), string(s.ID), "tile", turnsResidentsAway)
		}
	}

	for i, h := range p.Halls {
		if len(desksCalling(p, h.ID)) == 0 {
			add(itemPath("halls", i), string(h.ID), "calls", onlyWarns)
		}
	}

	return append(all, offerOmissions(p)...)
}

// untranslated returns the texts for residents that lack a translation.
func untranslated(p *plan.Plan) (all []omission) {
	add := func(path, id string, texts ...plan.Names) {
		for _, t := range texts {
			lacksLanguage := t.PL == "" || t.EN == "" || t.UK == ""
			if t.Only(p.Lang()) != "" && lacksLanguage {
				all = append(all, omission{path: path, key: id + " " + t.Main(), what: t.Main()})
			}
		}
	}

	for i, d := range p.Departments {
		add(itemPath("departments", i), string(d.ID), d.Name, d.Short, d.Floor)
	}
	for i, s := range p.Services {
		add(itemPath("services", i), string(s.ID), append([]plan.Names{s.Name}, s.Bring...)...)
	}
	add("priority", "priority", p.Priority)
	for i, item := range p.Menu {
		add(itemPath("menu", i), "menu", item.Name)
	}
	return all
}

// unprintable returns the texts with characters that cannot be shown to residents.
func unprintable(p *plan.Plan) (all []omission) {
	for _, u := range p.Unseen() {
		all = append(all, omission{path: u.Path, key: u.Text, what: u.Text})
	}
	return all
}

// newOmissions returns the omissions that the draft introduces.
func (m Model) newOmissions() []omission { return m.newInDraft(omissionsIn) }

// newInDraft returns what find reports of the draft, but not of the plan in force.
func (m Model) newInDraft(find func(*plan.Plan) []omission) (all []omission) {
	had := make(map[string]bool)
	for _, o := range find(&m.base) {
		had[o.key] = true
	}

	for _, o := range find(&m.draft) {
		if !had[o.key] {
			all = append(all, o)
		}
	}
	return all
}

// omissionNotes adds a warning for each omission of the item at a path.
func (pb *pageBuilder) omissionNotes(path string) {
	for _, o := range pb.validation.omissions {
		if o.path != path {
			continue
		}
		note := pb.Note(page.Warning, phrase.T("setup.lack."+o.what))
		note.ID = "lacks_" + o.what
		switch o.what {
		case "tile":
			pb.askIfByAppointment(note, indexIn(path, "services"))
		case "web":
			note.Items = []screen.Item{pb.onlineButton()}
		}
	}
}

// adviceRow returns a row of the review about something that neither blocks the draft nor turns
// residents away.
func adviceRow(path string, name, why phrase.Text) page.Row {
	return page.Row{ID: path, Glyph: "info", Text: name, Cells: []page.Cell{{Text: why, Tone: page.Strong}, {}, {}}}
}

// omissionRows returns rows of the review that lead to incomplete items.
func (m Model) omissionRows() (rows []page.Row) {
	hasWebRow := false
	for _, o := range m.newOmissions() {
		why := phrase.T("setup.lack_short." + o.what)
		switch {
		case o.turnsAway:
			rows = append(rows, m.warningRow(o.path, why, ""))
		case o.what != "web":
			rows = append(rows, adviceRow(o.path, m.nameAt(o.path), why))
		case !hasWebRow: // one address serves all offers
			hasWebRow = true
			rows = append(rows, adviceRow(o.path, phrase.T("review.online_booking"), phrase.T("review.awaits_address")))
		}
	}

	for _, o := range m.newInDraft(unprintable) {
		rows = append(rows, m.warningRow(o.path, unprintableError(o.what), ""))
	}
	for _, o := range m.newInDraft(untranslated) {
		rows = append(rows, page.Row{
			ID:    o.path,
			Glyph: "globe",
			Text:  m.nameAt(o.path),
			Cells: []page.Cell{
				{Text: phrase.T("language.only", "In", i18n.InLanguage(m.lang, m.draft.Lang()))},
				{},
				textCell(o.what),
			},
		})
	}
	return rows
}
