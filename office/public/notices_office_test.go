package public_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/signage"
)

func TestOnlyTheLongestPagesGiveWayToTheLimitOfTheOffice(t *testing.T) {
	for longPages, wantCut := range map[int]bool{2: false, 8: true} {
		var p plan.Plan
		var s signage.State
		addUnit := func(id plan.UnitID, items int) {
			p.Units = append(p.Units, plan.Unit{ID: id})
			s.WebUnits = append(s.WebUnits, id)
			edition := &signage.Edition{
				Content:  signage.Content{Kind: signage.Notice, Text: signage.Text{PL: strings.Repeat("a", 2000)}},
				Audience: signage.Audience{Web: []plan.UnitID{id}},
			}
			for n := range items {
				s.Items = append(s.Items, signage.Item{ID: signage.ItemID(fmt.Sprint(id, "-", n)), Unit: id, Version: signage.Version{Live: edition}})
			}
		}
		addUnit("short", 20)
		for n := range longPages {
			addUnit(plan.UnitID(fmt.Sprint("long", n)), public.MaxNotices)
		}
		all, _ := public.ReadNotices(&s, plan.Days{Plan: &p}, 1, time.UTC)
		short, long := all.Units[0], all.Units[1]
		if len(short.Items) != 20 || (long.LeftOut > 0) != wantCut {
			t.Errorf("with %d long pages, the short one has %d items, and a long one leaves out %d", longPages, len(short.Items), long.LeftOut)
		}
	}
}
