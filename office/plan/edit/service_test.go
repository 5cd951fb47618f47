package edit_test

import (
	"fmt"
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/test/kit/plantest"
	"okienko/test/kit/property"
)

// add puts a new service of a department into a plan.
func add(p *plan.Plan, id plan.ServiceID, department plan.DepartmentID) {
	p.Services = append(p.Services, plan.Service{
		ID: id, Department: department, Name: plan.Names{PL: "Nowa"}, Series: p.Series[0].Letters, Minutes: 10,
	})
	edit.PlaceService(p, id)
}

// Any plan stays valid when a service is added. The service gets a tile, and a desk if its
// department has one. Nothing is removed.
func TestANewServiceFitsAnywhere(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		p := plantest.Any(t)
		before, desks := edit.Clone(p), 0
		for range rapid.IntRange(1, 60).Draw(t, "services") {
			add(&p, plan.ServiceID(edit.NewID(&p)), p.Departments[0].ID)
		}
		if problems := p.Check(); len(problems) > 0 {
			t.Fatalf("got %+v, want none", problems)
		}
		for _, d := range p.Desks {
			if d.Department == p.Departments[0].ID {
				desks++
			}
		}
		for _, s := range p.Services[len(before.Services):] {
			if !edit.OnMenu(p.Menu, s.ID) || desks > 0 && !p.Served(s.ID) {
				t.Fatalf("%s has no tile or no desk", s.ID)
			}
		}
		for _, s := range before.Services {
			if edit.OnMenu(before.Menu, s.ID) != edit.OnMenu(p.Menu, s.ID) || before.Served(s.ID) && !p.Served(s.ID) {
				t.Fatalf("%s has lost its tile or its desk", s.ID)
			}
		}
	})
}

// A new service goes to the desks that serve its whole department, or to all of the department's
// desks if each is specialized.
func TestWhoServesANewService(t *testing.T) {
	for name, c := range map[string]struct {
		department plan.DepartmentID
		change     func(*plan.Plan)
		want       []plan.DeskID
	}{
		"all alike":       {"civil", func(*plan.Plan) {}, []plan.DeskID{"d1", "d2"}},
		"one serves less": {"civil", func(p *plan.Plan) { p.Desks[0].Services = []plan.ServiceID{"passport"} }, []plan.DeskID{"d2"}},
		"each has its own": {"civil", func(p *plan.Plan) {
			p.Desks[0].Services, p.Desks[1].Services = []plan.ServiceID{"passport"}, []plan.ServiceID{"id-card"}
		}, []plan.DeskID{"d1", "d2"}},
		"served elsewhere":  {"cash", func(p *plan.Plan) { p.Desks = p.Desks[:3] }, []plan.DeskID{"d3"}},
		"the first of all":  {"new", func(p *plan.Plan) { p.Desks[3].Department = "new" }, []plan.DeskID{"d4"}},
		"nobody serves yet": {"new", func(*plan.Plan) {}, nil},
	} {
		p := officetest.Plan(func(p *plan.Plan) {
			p.Departments = append(p.Departments, plan.Department{ID: "new", Site: "house", Name: plan.Names{PL: "Nowy"}})
		}, c.change)
		add(&p, "x", c.department)
		var got []plan.DeskID
		for _, d := range p.Desks {
			if d.Offers("x") {
				got = append(got, d.ID)
			}
		}
		if !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

// The tile goes on the page with most of its department's tiles, before the groups.
func TestPlacementOfANewTile(t *testing.T) {
	p := officetest.Plan()
	add(&p, "x", "civil")
	if got := p.Menu[0].Items; len(got) != 3 || got[2].Service != "x" {
		t.Errorf("beside the others of its department: %+v", p.Menu)
	}
	p.Menu = append(p.Menu[1:], p.Menu[0])
	add(&p, "y", "cash")
	if p.Menu[2].Service != "y" || p.Menu[3].Name.PL != "Dokumenty" {
		t.Errorf("before the groups: %+v", p.Menu)
	}
}

// If all pages are full, a new service joins the rest of its department in a group named after it.
// The first page is unchanged, and no other service moves a page deeper.
func TestANewServiceIsGroupedWithItsDepartment(t *testing.T) {
	p := officetest.Plan()
	p.Menu = nil
	var rest []plan.MenuItem
	for i, department := range []plan.DepartmentID{"civil", "tax", "cash", "civil", "tax", "cash", "civil", "tax", "tax", "cash", "cash", "tax", "cash"} {
		id := plan.ServiceID(string(rune('a' + i)))
		p.Services = append(p.Services, plan.Service{ID: id, Department: department, Name: plan.Names{PL: "Nowa"}, Series: "A", Minutes: 10})
		if tile := (plan.MenuItem{Service: id}); i < plan.MaxTiles-1 {
			p.Menu = append(p.Menu, tile)
		} else {
			rest = append(rest, tile)
		}
	}
	p.Menu = append(p.Menu, plan.MenuItem{Name: edit.Others, Items: rest})
	first := edit.Clone(p).Menu[:plan.MaxTiles-1]
	civil := plan.Names{PL: "Sprawy obywatelskie"}
	for _, id := range []plan.ServiceID{"x", "y", "z"} {
		add(&p, id, "civil")
		if got, _ := edit.TilePlace(p.Menu, id); !reflect.DeepEqual(got, []plan.Names{edit.Others, civil}) {
			t.Errorf("%s stands in %v", id, got)
		}
	}
	add(&p, "t", "tax")
	if got, _ := edit.TilePlace(p.Menu, "t"); !reflect.DeepEqual(got, []plan.Names{edit.Others, {PL: "Podatki"}}) {
		t.Errorf("of another department, it stands in %v", got)
	}
	if got, _ := edit.TilePlace(p.Menu, "m"); !reflect.DeepEqual(got, []plan.Names{edit.Others}) {
		t.Errorf("another matter has gone to %v", got)
	}
	if !reflect.DeepEqual(p.Menu[:plan.MaxTiles-1], first) {
		t.Errorf("the first page is %+v", p.Menu)
	}
}

// A service moved to another department is served there. It also stays at any desk that has no
// other service.
func TestAServiceGoesToAnotherDepartment(t *testing.T) {
	p := officetest.Plan()
	edit.MoveService(&p, "passport", "tax")
	edit.MoveService(&p, "pay", "civil")
	want := [][]plan.ServiceID{{"id-card", "pay"}, {"id-card", "pay"}, {"passport", "tax", "pay"}, {"pay"}}
	for i, d := range p.Desks {
		if !reflect.DeepEqual(d.Services, want[i]) {
			t.Errorf("%s serves %v, want %v", d.ID, d.Services, want[i])
		}
	}
	if problems := p.Check(); len(problems) > 0 {
		t.Error(problems)
	}
}

// A new service uses its department's series, whatever its position in the list.
func TestANewServiceTakesTheNumbersOfItsDepartment(t *testing.T) {
	p := officetest.Plan()
	p.Departments = append(p.Departments, plan.Department{ID: "empty", Site: p.Sites[0].ID, Name: plan.Names{PL: "Nowy"}})
	p.Series = append(p.Series, plan.Series{Letters: "Z", First: 1, Last: 99})
	passport, _ := p.Service("passport")
	tax, _ := p.Service("tax")
	id := plan.ServiceID(edit.NewID(&p))
	p.Services = append([]plan.Service{{ID: id, Department: passport.Department, Name: plan.Names{PL: "Nowa"}, Series: passport.Series}}, p.Services...)
	for _, to := range []struct {
		department plan.DepartmentID
		series     string
	}{{tax.Department, tax.Series}, {"empty", "Z"}, {passport.Department, passport.Series}} {
		edit.MoveService(&p, id, to.department)
		if s, _ := p.Service(id); s.Series != to.series {
			t.Errorf("in %s it has the numbers %s, want %s", to.department, s.Series, to.series)
		}
	}
}

// A desk whose only services were removed serves the rest of its department.
func TestNoDeskIsLeftWithNothing(t *testing.T) {
	p := officetest.Plan(func(p *plan.Plan) { p.Desks[0].Services = []plan.ServiceID{"passport"} })
	edit.RemoveService(&p, "passport")
	if got := p.Desks[0].Services; !reflect.DeepEqual(got, []plan.ServiceID{"id-card"}) {
		t.Errorf("it serves %v", got)
	}
}

// When a building gets its own hall, its desks call into that hall.
func TestDesksCallIntoTheirOwnBuilding(t *testing.T) {
	p := officetest.Plan(func(p *plan.Plan) {
		p.Sites = append(p.Sites, plan.Site{ID: "annex", Name: plan.Names{PL: "Oficyna"}})
		p.Departments[1].Site = "annex"
	})
	edit.CallNear(&p, "annex")
	if !p.Desks[2].CallsInto("ground") {
		t.Error("the desk lost its hall, want it kept while its building has none")
	}
	p.Halls = append(p.Halls, plan.Hall{ID: "there", Site: "annex", Name: plan.Names{PL: "Tam"}})
	edit.CallNear(&p, "annex")
	for i, want := range []plan.HallID{"ground", "ground", "there", "ground"} {
		if d := p.Desks[i]; len(d.Halls) != 1 || !d.CallsInto(want) {
			t.Errorf("%s calls into %v", d.ID, d.Halls)
		}
	}
}

// A clerk restricted to certain services gets a new one if they already serve its department.
func TestWhoMayServeANewService(t *testing.T) {
	for name, c := range map[string]struct {
		serves [2][]plan.ServiceID // of Anna and of Jan
		want   [2]bool
	}{
		"everybody anything":    {[2][]plan.ServiceID{}, [2]bool{true, true}},
		"one the whole":         {[2][]plan.ServiceID{{"id-card", "passport"}, {"tax"}}, [2]bool{true, false}},
		"one anything":          {[2][]plan.ServiceID{nil, {"id-card"}}, [2]bool{true, false}},
		"each a part":           {[2][]plan.ServiceID{{"id-card"}, {"passport", "tax"}}, [2]bool{true, true}},
		"nobody knows anything": {[2][]plan.ServiceID{{"tax"}, {"pay"}}, [2]bool{false, false}},
	} {
		p := officetest.Plan()
		p.People = []plan.Person{{ID: "anna", Name: "Anna", Serves: c.serves[0]}, {ID: "jan", Name: "Jan", Serves: c.serves[1]}}
		add(&p, "x", "civil")
		if got := [2]bool{p.People[0].MayServe("x"), p.People[1].MayServe("x")}; got != c.want {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

func TestTilesAddedTogetherLieAsIfAddedOneByOne(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		together := plantest.Any(t)
		var ids []plan.ServiceID
		for range rapid.IntRange(1, 12).Draw(t, "runs") {
			department := rapid.SampledFrom(together.Departments).Draw(t, "department").ID
			for range rapid.IntRange(1, 10).Draw(t, "services") {
				id := plan.ServiceID(fmt.Sprint("added-", len(ids)))
				together.Services = append(together.Services, plan.Service{ID: id, Department: department})
				ids = append(ids, id)
			}
		}

		oneByOne := edit.Clone(together)
		for _, id := range ids {
			edit.AddTiles(&oneByOne, id)
		}
		edit.AddTiles(&together, ids...)
		if !reflect.DeepEqual(together.Menu, oneByOne.Menu) {
			t.Fatalf("got the menu %v, want %v", together.Menu, oneByOne.Menu)
		}
	})
}
