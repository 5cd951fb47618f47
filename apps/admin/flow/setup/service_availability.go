package setup

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// One field says where residents find a service on the kiosk: on the first page, inside a group, or
// nowhere for now. In the last case the service is "resting": it stays in the plan with its tile,
// but kiosks hide it.

// The name of the field, and the IDs of its options.
const (
	offeredField = "offered"
	onFirstPage  = "first"
	amongOthers  = "other"
	notOffered   = "resting"
)

var offeredOptions = []option{
	{id: onFirstPage, text: phrase.T("offered.first")},
	{id: amongOthers, text: phrase.T("offered.among_others")},
	{id: notOffered, text: phrase.T("offered.resting")},
}

// offered adds the field for service i. The review reports its changes through compareTiles and
// compareResting.
func (f *form) offered(p *plan.Plan, i int) {
	added := f.selectFixed(offeredField, offeredOptions,
		func(p *plan.Plan) string { return whereOffered(p, i) },
		func(p *plan.Plan, where string) { setOffered(p, i, where) },
	)
	added.emptyKey = "setup.change_no_tile"
	added.isMirror = true
	added.changesOthers = true
	if p.Services[i].Resting {
		added.hintKey = "offered.hint"
	}
}

// whereOffered returns the ID of the option that describes service i, or "" if the service has no
// tile.
func whereOffered(p *plan.Plan, i int) string {
	switch s := p.Services[i]; {
	case s.Resting:
		return notOffered
	case edit.OnFirstPage(p.Menu, s.ID):
		return onFirstPage
	case edit.OnMenu(p.Menu, s.ID):
		return amongOthers
	}
	return ""
}

func setOffered(p *plan.Plan, i int, where string) {
	p.Services[i].Resting = where == notOffered
	switch where {
	case onFirstPage:
		edit.PutOnFirstPage(p, p.Services[i].ID)
	case amongOthers:
		edit.PutAmongOthers(p, p.Services[i].ID)
	}
}

// madeRoomNotes adds a note for each tile that has just left the kiosk's first page to make room
// for service i.
func (pb *pageBuilder) madeRoomNotes(i int) {
	for n, item := range pb.draft.WithoutResting(pb.beforeEdit.draft.Menu) {
		stays := slices.ContainsFunc(pb.draft.Menu, func(o plan.MenuItem) bool { return o.Service == item.Service && o.Name == item.Name })
		isOwnTile := slices.Equal(plan.ServicesOf([]plan.MenuItem{item}), []plan.ServiceID{pb.draft.Services[i].ID})
		if stays || isOwnTile {
			continue
		}
		name := serviceName(&pb.draft, item.Service, pb.lang) + item.Name.In(pb.lang) // a tile has one or the other
		pb.Note(page.Info, phrase.T("offered.made_room", "Name", name)).ID = "made_room " + itoa(n)
	}
}

// compareResting adds a change for each service that starts or stops resting.
func (c *comparison) compareResting() {
	rested := make(map[plan.ServiceID]bool)
	for _, s := range c.old.Services {
		if s.Resting {
			rested[s.ID] = true
		}
	}

	for i, s := range c.new.Services {
		if s.Resting == rested[s.ID] {
			continue
		}
		change := Change{
			Path:   itemPath("services", i) + "." + offeredField,
			Item:   servicesList().fullName(c.new, i, c.lang),
			Detail: phrase.T("offered.again"),
		}
		if s.Resting {
			change.Detail = phrase.T("offered.resting")
		}
		c.add(change)
	}
}
