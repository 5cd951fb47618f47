package setup

import (
	"cmp"
	"slices"
	"sync"

	"okienko/internal/brand/pictogram"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// pictogramOptions returns an option for each pictogram that a kiosk's tile can have, after one for
// no pictogram.
var pictogramOptions = sync.OnceValue(func() (all []option) {
	for _, name := range append([]string{""}, pictogram.Names()...) {
		all = append(all, option{id: name, glyph: cmp.Or(pictogram.Glyph(name), "dash"), text: pictogram.Label(name)})
	}
	return all
})

// pictogram adds the field that picks a pictogram from a grid.
func (f *form) pictogram(at func(*plan.Plan) *string) *field {
	added := f.selectOne("pictogram", func(*plan.Plan) []option { return pictogramOptions() }, at)
	added.isGrid = true
	return added
}

// compareGroupPictograms adds a change for each group of tiles that stays on its kiosk page, but
// gets another pictogram. old and new are the tiles of the page at path.
func (c *comparison) compareGroupPictograms(path string, old, new []plan.MenuItem) {
	for i, group := range new {
		k := slices.IndexFunc(old, func(item plan.MenuItem) bool { return isSameGroup(item, group) })
		if k < 0 {
			continue
		}
		if old[k].Pictogram != group.Pictogram {
			c.add(Change{
				Path:   itemPath(path, i) + ".pictogram",
				Item:   phrase.Literal(group.Name.In(c.lang)),
				Detail: phrase.T("setup.field.pictogram"),
				Before: localize(c.lang, pictogram.Label(old[k].Pictogram)),
				After:  localize(c.lang, pictogram.Label(group.Pictogram)),
			})
		}
		c.compareGroupPictograms(itemPath(path, i)+".entries", old[k].Items, group.Items)
	}
}

// isSameGroup reports whether a and b have the same name and share a service. Groups have no ID,
// and their names may repeat.
func isSameGroup(a, b plan.MenuItem) bool {
	return a.Name == b.Name && slices.ContainsFunc(plan.ServicesOf(a.Items), func(id plan.ServiceID) bool { return edit.OnMenu(b.Items, id) })
}
