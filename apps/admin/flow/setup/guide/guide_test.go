package guide

import (
	"testing"

	"okienko/internal/brand/pictogram"
	"okienko/internal/ui/page"
	"okienko/office/plan/edit"
)

// Whatever is chosen in the guide is an office.
func TestEveryGuideIsAnOffice(t *testing.T) {
	for _, kind := range presets {
		g := Answers{Name: "Urząd", Kind: kind.id}
		for i := range kind.departments {
			p := g.Compose()
			if problems := p.Check(); len(problems) > 0 {
				t.Errorf("%s without %v: got the problems %+v, want none", kind.id, g.Desks, problems)
			}
			for _, s := range p.Services {
				if !edit.OnMenu(p.Menu, s.ID) || !p.Served(s.ID) {
					t.Errorf("%s: %s has no tile or no desk", kind.id, s.ID)
				}
			}
			g.Desks = g.Desks.With(page.Typed{ID: kind.departments[i].id, Text: "0"})
		}
	}
}

func TestNoGroupOfTilesIsNamedLikeItsPage(t *testing.T) {
	p := Answers{AddedDepartments: []page.Fields{{"name.pl": "Kasa", "first_service.pl": "Wpłata", "letters": "K", "desks": "1"}}}.Compose()
	groups, _ := edit.TilePlace(p.Menu, p.Services[len(p.Services)-1].ID)
	if len(groups) != 2 || groups[0] == groups[1] {
		t.Errorf("the tile is under %v, want two groups of different names", groups)
	}
}

func TestEachServiceOfAPresetHasItsOwnPictogram(t *testing.T) {
	for _, p := range presets {
		taken := make(map[string]bool)
		for _, d := range p.departments {
			for _, s := range d.services {
				if pictogram.Path(s.pictogram) == "" || taken[s.pictogram] {
					t.Errorf("%s of %s has %q, want a drawing that no other has", s.id, p.id, s.pictogram)
				}
				taken[s.pictogram] = true
			}
		}
	}
}
