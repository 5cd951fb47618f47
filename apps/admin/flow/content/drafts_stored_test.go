package content_test

import (
	"encoding/json"
	"fmt"
	"testing"

	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/queue"
	"okienko/test/kit/stored"
)

// Release 0.3.3167 (b07cc4c96) wrote the sample, with every field filled. Never regenerate it.
func TestTheDraftsOfRelease3167OpenWhole(t *testing.T) {
	stored.CheckOpensWhole[content.Drafts](t, "testdata/0.3.3167", "manager-content")
}

// Each draft is as release 0.3.4172 stores it, for an outage on 25 November that is then moved by a day.
func TestAStoredDraftKeepsWhatWasSaidAboutItsEnd(t *testing.T) {
	const draft = `{"editor": [{"item": "old", "Unit": "gok", "Part": "where", %s, "Post": {%s "audience": {"units": ["gok"]},
		"content": {"kind": "outage", "title": {"pl": "Brak wody"}, "at": %d}}}]}`
	until := func(end queue.Moment) string { return fmt.Sprintf(`"schedule": {"until": %d},`, end) }

	for _, c := range []struct {
		flags, edition string
		wantEnd        queue.Moment
	}{
		{`"EndFollows": true`, until(onNovember(26, 0)), onNovember(27, 0)},
		{`"EndFollows": false`, until(onNovember(30, 0)), onNovember(30, 0)},
		{`"Endless": true`, "", 0},
	} {
		w := contenttest.Open(t, true)
		if err := json.Unmarshal(fmt.Appendf(nil, draft, c.flags, c.edition, onNovember(25, 8)), &w.Saved); err != nil {
			t.Fatal(err)
		}
		w.Restart()
		w.SignIn(contenttest.Editor)
		w.Edit("Brak wody")
		equal(t, "opened at the tab that has replaced its own", w.HasControl("audience"), true)

		w.EndAnswer = ""
		w.Type("at", "26.11")
		w.Press("publish")
		e := w.Item("Brak wody").Live
		equal(t, c.flags, []any{e.Schedule.Until, e.ForEver}, []any{c.wantEnd, c.wantEnd == 0})
	}
}
