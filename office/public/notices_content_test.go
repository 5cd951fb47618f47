package public_test

import (
	"reflect"
	"testing"
	"time"

	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/signage"
)

func TestAChartWithoutColumnRolesPublishesNoTextBesideItsLabels(t *testing.T) {
	stored := signage.Grid{
		Header: []string{"Sołectwo", "Uwagi", "Kwota"},
		Rows:   [][]string{{"Lipno", "dłużnik: Jan Kowalski", "12.5"}, {"Dębe", "", ""}},
	}
	drawn := signage.Grid{Header: []string{"Sołectwo", "Kwota"}, Rows: [][]string{{"Lipno", "12.5"}, {"Dębe", ""}}}

	for kind, want := range map[signage.Kind]signage.Grid{signage.Chart: drawn, signage.Table: stored} {
		edition := &signage.Edition{
			Content:  signage.Content{Kind: kind, Data: signage.Data{Table: stored}},
			Audience: signage.Audience{Web: []plan.UnitID{""}},
		}
		s := signage.State{WebUnits: edition.Audience.Web, Items: []signage.Item{{ID: "a", Version: signage.Version{Live: edition}}}}
		all, _ := public.ReadNotices(&s, plan.Days{Plan: &plan.Plan{}}, 1, time.UTC)
		if got := all.Units[0].Items[0].Content.Data.Table; !reflect.DeepEqual(got, want) {
			t.Errorf("a %s publishes %v, want %v", kind, got, want)
		}
	}
}
