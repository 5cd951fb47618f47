package plan_test

import (
	"slices"
	"testing"

	"okienko/office/officetest"
	"okienko/office/plan"
)

// offered returns the services in a menu.
func offered(menu []plan.MenuItem) (all []plan.ServiceID) {
	for _, item := range menu {
		if item.Service != "" {
			all = append(all, item.Service)
		}
		all = append(all, offered(item.Items)...)
	}
	return all
}

func TestAKioskOffersWhatIsGivenInItsBuilding(t *testing.T) {
	all := []plan.ServiceID{"id-card", "passport", "tax", "pay"}
	annex := func(p *plan.Plan) {
		p.Sites = append(p.Sites, plan.Site{ID: "annex"}, plan.Site{ID: "garage"})
		p.Departments[2].Site = "annex" // the cash desk; desk 3 takes payments, too
		p.Kiosks = append(p.Kiosks, plan.Kiosk{ID: "cash", Site: "annex"}, plan.Kiosk{ID: "gate", Site: "garage"})
	}
	also := func(p *plan.Plan) { p.Kiosks[1].AlsoFor = []plan.SiteID{"house"} }
	alone := func(p *plan.Plan) { p.Desks[2].Services = []plan.ServiceID{"tax"} }
	for _, c := range []struct {
		kiosk   plan.KioskID
		changes []func(*plan.Plan)
		want    []plan.ServiceID
	}{
		{"kiosk", nil, all},
		{"kiosk", []func(*plan.Plan){annex}, all},
		{"kiosk", []func(*plan.Plan){annex, alone}, all[:3]},
		{"cash", []func(*plan.Plan){annex}, all[3:]},
		{"cash", []func(*plan.Plan){annex, also}, all},
		{"gate", []func(*plan.Plan){annex}, all},
		{"unknown", []func(*plan.Plan){annex}, all},
	} {
		p := officetest.Plan(c.changes...)
		if got := offered(p.MenuAt(c.kiosk)); !slices.Equal(got, c.want) {
			t.Errorf("%s offers %v, want %v", c.kiosk, got, c.want)
		}
	}
}

func TestAKioskServesOnlyExistingBuildings(t *testing.T) {
	p := officetest.Plan(func(p *plan.Plan) { p.Kiosks[0].AlsoFor = []plan.SiteID{"moon"} })
	if found := p.Check(); len(found) != 1 || found[0].Path != "kiosks[0].also_for[0]" || found[0].Fault != plan.Unknown {
		t.Errorf("%+v", found)
	}
}
