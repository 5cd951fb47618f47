package setup

import (
	"strconv"
	"strings"
	"testing"

	"okienko/apps/admin/flow/setup/live"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/internal/text/i18n"
	"okienko/office/plan"
)

func TestThePreviewOfACallNamesAFloorOnlyIfTheHallDoes(t *testing.T) {
	for others, want := range map[string]bool{"poddasze": false, "parter": true} {
		p := town()
		for i := range p.Desks {
			p.Desks[i].Room, p.Desks[i].Floor = strconv.Itoa(i+1), plan.Names{PL: others}
		}
		p.Desks[0].Floor.PL = "poddasze"
		v := preview.Previewer{Plan: &p, Lang: "pl", Office: live.Office{Now: morning, Zone: warsaw}}
		got := i18n.Localize("pl", v.Call(p.Desks[0])[0].Rows[0].Detail)
		if strings.Contains(got, "poddasze") != want {
			t.Errorf("other desks on %q: got %q, want the floor named: %t", others, got, want)
		}
	}
}
