package content_test

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

func TestAFailingSourceWarnsThoseWhomItConcerns(t *testing.T) {
	for name, c := range map[string]struct {
		who         plan.PersonID
		owner, user plan.UnitID
		alerts      signage.Level
		want        bool
	}{
		"another unit's":          {contenttest.Editor, "cs", "cs", signage.Advice, false},
		"her own":                 {contenttest.Editor, "gok", "cs", signage.Advice, true},
		"one that her item shows": {contenttest.Editor, "cs", "gok", signage.Advice, true},
		"one that raises alerts":  {contenttest.Editor, "cs", "cs", signage.Red, true},
		"any, for the manager":    {"zofia", "cs", "cs", signage.Advice, true},
	} {
		w := as(t, c.who)
		edition := signage.Edition{Content: signage.Content{Kind: signage.Warnings, Source: "s"}}
		w.State.Signage.Sources = []signage.Source{{Origin: signage.Origin{ID: "s", Name: "Wichury", Format: signage.IMGWWarnings, Unit: c.owner, AlertFrom: c.alerts}, Failing: w.Now}}
		w.State.Signage.Items = []signage.Item{{ID: "i", Unit: c.user, Version: signage.Version{Phase: signage.Published, Live: &edition}}}
		w.Send(feed.Update{State: w.State, Now: w.Now}, page.Pressed{ID: string(section.Attention)})
		equal(t, name, strings.Contains(w.Text(), "Wichury"), c.want)
	}
}
