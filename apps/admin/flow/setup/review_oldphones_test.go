package setup

import (
	"testing"

	"okienko/office/plan"
	"okienko/office/signage"
)

func (w *manager) wantWarning(name, key string, want bool) {
	w.t.Helper()
	w.press(changesID)
	if note, _ := w.page().Block("difference 0"); (note.Text.Key == key) != want {
		w.t.Fatalf("%s: got the warning %q, want %s: %t", name, note.Text.Key, key, want)
	}
}

func TestTheReviewNamesContentWithTheOldTelephone(t *testing.T) {
	saying := func(text string) *signage.Edition {
		return &signage.Edition{Content: signage.Content{Text: signage.Text{PL: text}}}
	}
	notice, ended := saying("Zadzwoń: (22) 100-20-30."), saying("22 100 20 30")
	ended.Schedule.Until = morning
	for name, c := range map[string]struct {
		live  *signage.Edition
		phone string
		want  bool
	}{
		"a new number":    {notice, "22 700 80 90", true},
		"only regrouped":  {notice, "221002030", false},
		"another number":  {saying("22 100 20 31"), "22 700 80 90", false},
		"an ended notice": {ended, "22 700 80 90", false},
		"not published":   {nil, "22 700 80 90", false},
	} {
		p := town()
		p.Sites[0].Phone = "+48 22 100 20 30"
		w := newManager(t, p)
		w.office.Signage.Items = []signage.Item{{Version: signage.Version{Live: c.live}}}
		w.sync()
		w.open("office")
		w.edit(func(p *plan.Plan) { p.Sites[0].Phone = c.phone })
		w.wantWarning(name, "facts.old_phone", c.want)
	}
}
