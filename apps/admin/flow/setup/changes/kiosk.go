package changes

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/brand/pictogram"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// The kiosk's menu is a tree of tiles. A tile is a service, or a group that opens another page of
// tiles. Tiles have no IDs, so this file compares menus by the services on them.

// movedTiles returns a change for each service whose tile was added, moved or removed.
func (c comparison) movedTiles() (all []Change) {
	oldPlaces, newPlaces := edit.TilePlaces(c.old.Menu), edit.TilePlaces(c.new.Menu)
	for i, s := range c.new.Services {
		oldGroups, had := oldPlaces[s.ID]
		newGroups, has := newPlaces[s.ID]
		if had == has && slices.Equal(oldGroups, newGroups) {
			continue
		}

		change := Change{Path: "menu", Item: forms.Services.FullName(c.new, i, c.lang), Detail: phrase.T("setup.change_no_tile")}
		if has {
			top := slices.IndexFunc(c.new.Menu, func(item plan.MenuItem) bool { return edit.OnMenu([]plan.MenuItem{item}, s.ID) })
			change.Path = forms.ItemPath("menu", top)
			change.Detail = phrase.T("setup.change_tile_first")
		}
		if len(newGroups) > 0 { // the tile lies within groups, not on the first page
			var groups []string
			for _, name := range newGroups {
				groups = append(groups, name.In(c.lang))
			}
			change.Detail = phrase.T("setup.change_tile", "Place", strings.Join(groups, " › "))
		}
		all = append(all, change)
	}
	return all
}

// restingServices returns a change for each service that starts or stops resting, which hides
// its tile.
func (c comparison) restingServices() (all []Change) {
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
			Path:   forms.ItemPath("services", i) + ".offered",
			Item:   forms.Services.FullName(c.new, i, c.lang),
			Detail: phrase.T("offered.again"),
		}
		if s.Resting {
			change.Detail = phrase.T("offered.resting")
		}
		all = append(all, change)
	}
	return all
}

// groupPictograms returns a change for each group of tiles that stays on its kiosk page, but
// gets another pictogram. old and new are the tiles of the page at path.
func (c comparison) groupPictograms(path string, old, new []plan.MenuItem) (all []Change) {
	for i, group := range new {
		k := slices.IndexFunc(old, func(item plan.MenuItem) bool { return isSameGroup(item, group) })
		if k < 0 {
			continue
		}
		if old[k].Pictogram != group.Pictogram {
			all = append(all, Change{
				Path:   forms.ItemPath(path, i) + ".pictogram",
				Item:   phrase.Literal(group.Name.In(c.lang)),
				Detail: phrase.T("setup.field.pictogram"),
				Before: i18n.Localize(c.lang, pictogram.Label(old[k].Pictogram)),
				After:  i18n.Localize(c.lang, pictogram.Label(group.Pictogram)),
			})
		}
		all = append(all, c.groupPictograms(forms.ItemPath(path, i)+".entries", old[k].Items, group.Items)...)
	}
	return all
}

// isSameGroup reports whether a and b have the same name and share a service. Groups have no ID,
// and their names may repeat.
func isSameGroup(a, b plan.MenuItem) bool {
	return a.Name == b.Name && slices.ContainsFunc(plan.ServicesOf(a.Items), func(id plan.ServiceID) bool { return edit.OnMenu(b.Items, id) })
}
