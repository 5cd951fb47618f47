package setup

import (
	"testing"
	"time"

	"okienko/office/calendar"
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

func TestTheReviewNamesTheDesksOfAnExtraDay(t *testing.T) {
	for days, want := range map[string]bool{"10.01": true, "11.01": false, "4-15.01": false} {
		w := sit(t, threeBuildings())
		w.enterHours(days, "9-13")
		w.wantWarning(days, "facts.desks_opened", want)
	}
	w := sit(t, threeBuildings()).withLevel(plan.ExceptionLevel)
	w.enterHours("10.01", "9-13")
	for desk := 1; desk < len(w.m.draft.Desks); desk++ {
		w.addAbsence(desk, "10.01")
	}
	w.wantWarning("the others are away", "facts.desks_opened", false)
}

func TestTheReviewWarnsOfTicketsOutsideASurgery(t *testing.T) {
	monday := calendar.Week{time.Monday: between(14, 16)}
	for name, c := range map[string]struct {
		offer plan.Offer
		own   calendar.Week
		want  bool
	}{
		"only staff book":    {offer: plan.Offer{Hours: monday, Online: plan.None}, want: true},
		"no walk-ins":        {offer: plan.Offer{Hours: monday, WalkIn: plan.None}, want: true},
		"the same own hours": {offer: plan.Offer{Hours: monday, Online: plan.None}, own: monday},
		"an ordinary offer":  {offer: plan.Offer{Hours: monday}},
		"all week":           {offer: plan.Offer{Hours: town().Hours.Week, Online: plan.None}},
	} {
		w := sit(t, town())
		w.open("appointments")
		w.edit(func(p *plan.Plan) {
			c.offer.ID, c.offer.Minutes, c.offer.Services = "surgery", 20, []plan.ServiceID{p.Services[0].ID}
			p.Appointments, p.Services[0].Hours = []plan.Offer{c.offer}, c.own
		})
		w.wantWarning(name, "facts.tickets_outside", c.want)
	}
}

func TestTheReviewNamesContentWithTheOldTelephone(t *testing.T) {
	saying := func(text string) *signage.Post {
		return &signage.Post{Content: signage.Content{Text: signage.Words{PL: text}}}
	}
	notice, ended := saying("Zadzwoń: (22) 100-20-30."), saying("22 100 20 30")
	ended.Schedule.Until = morning
	for name, c := range map[string]struct {
		live  *signage.Post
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
		w := sit(t, p)
		w.office.Signage.Items = []signage.Item{{Version: signage.Version{Live: c.live}}}
		w.hear()
		w.open("office")
		w.edit(func(p *plan.Plan) { p.Sites[0].Phone = c.phone })
		w.wantWarning(name, "facts.old_phone", c.want)
	}
}
