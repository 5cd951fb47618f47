package setup

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow/setup/changes"
	"okienko/apps/admin/flow/setup/live"
	"okienko/office/plan"
)

func TestTheReviewNamesTheRightToPublishOutages(t *testing.T) {
	with := func(outages bool) *plan.Plan {
		return &plan.Plan{
			Units:  []plan.Unit{{ID: "water", Name: plan.Names{PL: "Wodociągi"}}},
			People: []plan.Person{{ID: "e", Name: "Redakcja", Grants: []plan.Grant{{Role: plan.Editor, Units: []plan.UnitID{"water"}, Outages: outages}}}},
		}
	}
	got := changes.Between(with(false), with(true), live.Activity{}, "en")
	if len(got) != 1 || strings.Contains(got[0].Before, "outages") || !strings.Contains(got[0].After, "outages") {
		t.Errorf("got %+v, want one change that adds outages", got)
	}
}
