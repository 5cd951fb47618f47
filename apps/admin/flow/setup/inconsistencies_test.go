package setup

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/internal/machine/config"
	"okienko/internal/text/i18n"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/signage"
)

// spell types into the field at a path, letter by letter.
func (w *manager) spell(path, text string) {
	w.m.goTo(path)
	w.entry = w.m.NavItem()
	for end := range text + " " {
		w.write(path, text[:end])
	}
}

// rowsSaying opens the review, and returns the path and new value of each row whose message has a
// key.
func (w *manager) rowsSaying(key string) (rows []string) {
	w.press(changesID)
	for _, r := range w.block(changesTableID).Rows {
		if r.Cells[0].Text.Key == key {
			rows = append(rows, strings.TrimSpace(strings.Fields(r.ID)[0]+" "+r.Cells[2].Text.Literal))
		}
	}
	return rows
}

func TestARoomIsSaidOnce(t *testing.T) {
	for _, c := range []struct{ name, before, field, text, after string }{ // the rooms of the department and its two desks
		{"copies follow", "8,8,8", "departments[0].room", "12", "12,12,12"},
		{"a desk elsewhere stays", "8,,1", "departments[0].room", "12", "12,12,1"},
		{"one desk leaves", "8,,", "desks[1].room", "15", "8,8,15"},
		{"the last desk leaves", "8,,15", "desks[0].room", "15", "15,15,15"},
		{"the desks part", "8,,1", "desks[0].room", "15", ",15,1"},
		{"a desk returns", "8,,15", "desks[1].room", "", "8,8,8"},
		{"the department was wrong", "12,8,8", "departments[0].room", "8", "8,8,8"},
		{"a desk was wrong", "12,8,8", "desks[0].room", "12", "12,12,8"},
		{"a room without desks", ",2,3", "departments[0].room", "4", "4,2,3"},
	} {
		p, rooms := town(), strings.Split(c.before, ",")
		p.Departments[0].Room, p.Desks[0].Room, p.Desks[1].Room = rooms[0], rooms[1], rooms[2]
		w := newManager(t, p)
		w.spell(c.field, c.text)
		w.press(changesID)
		if _, warns := w.page().Block("difference 0"); warns != (c.after == "4,2,3") {
			t.Errorf("%s: the review warns of two rooms: %t", c.name, warns)
		}
		w.apply()
		p = w.office.Queue.Plan
		got := p.DepartmentLocation(p.Departments[0]).Room + "," + p.DeskLocation(p.Desks[0]).Room + "," + p.DeskLocation(p.Desks[1]).Room
		if got != c.after {
			t.Errorf("%s: got the rooms %s, want %s", c.name, got, c.after)
		}
	}
}

func TestAServiceMovesWithItsOnlyDesk(t *testing.T) {
	p := town()
	p.Departments[0].Room, p.Desks[0].Services = "12", []plan.ServiceID{"id-card"}
	w := newManager(t, p)
	w.spell("desks[1].room", "15")
	w.apply()
	o := public.OfficeOf(w.office)
	day := o.Days.On(w.office.Queue.Planned().Date)
	if cards, passports := day.Place(o.Services[0].ID).Room, day.Place(o.Services[1].ID).Room; cards != "12" || passports != "15" {
		t.Errorf("the web has identity cards in room %q and passports in %q, want 12 and 15", cards, passports)
	}
}

func TestOnlyACopyOfTheOpeningHoursFollowsThem(t *testing.T) {
	p := offering()
	p.Appointments[0].Hours[time.Monday] = calendar.Span{From: 8 * 60, To: 17 * 60}
	p.Appointments = append(p.Appointments, plan.Offer{ID: "copy", Services: []plan.ServiceID{"tax"}, Hours: p.Hours.Week, Minutes: 20})
	w := newManager(t, p)
	w.open("week")
	for _, text := range []string{"", "8-17", "8-17:30"} {
		w.write("office.hours.mon", text)
	}
	if got := w.rowsSaying("facts.keeps_hours"); !slices.Equal(got, []string{"appointments[0]"}) {
		t.Errorf("%q keep their hours, want the first offer", got)
	}
	w.apply()
	p = w.office.Queue.Plan
	if o := p.Appointments[1]; p.BookableHours(o, "tax", nextMonday).String() != "08:00-17:30" || !o.WhenOpen {
		t.Errorf("got %+v, want the new hours", o)
	}
	w.write("office.hours.mon", "7-17:30")
	w.write("office.hours.mon", "9-17:30")
	if got := w.rowsSaying("facts.keeps_hours"); got != nil {
		t.Errorf("a shorter day names %q, want none", got)
	}
}

func TestTheManagerIsShownBothValues(t *testing.T) {
	litUntil := func(to calendar.TimeOfDay) func(*manager, *plan.Plan) {
		return func(w *manager, _ *plan.Plan) {
			lit := signage.Schedule{Parts: []signage.DayPart{{From: 7 * 60, To: to * 60}}}
			w.office.Signage.Screens = []signage.Screen{{ID: "hall", Settings: signage.Settings{Lit: lit}}}
		}
	}
	bookUntil := func(to calendar.TimeOfDay) func(*manager, *plan.Plan) {
		return func(_ *manager, p *plan.Plan) {
			p.Appointments[0].Hours[time.Monday] = calendar.Span{From: 8 * 60, To: to * 60}
		}
	}

	example, err := config.ReadOffice("../../../../examples/lesznowola/office.yaml")
	if err != nil {
		t.Fatal(err)
	}

	for name, c := range map[string]struct {
		change func(*manager, *plan.Plan)
		want   string
	}{
		"two rooms":     {func(_ *manager, p *plan.Plan) { p.Departments[0].Room = "8" }, "“room 8”, but tickets say “room 12”"},
		"one room":      {func(_ *manager, p *plan.Plan) { p.Departments[0].Room = "12" }, ""},
		"an old copy":   {bookUntil(15), "open 8:00–16:00, bookable hours: 8:00–15:00"},
		"a true copy":   {bookUntil(16), ""},
		"mornings only": {bookUntil(12), ""},
		"dark too soon": {litUntil(15), "7:00–15:00). Opening hours that day are 8:00–16:00"},
		"dark on time":  {litUntil(16), ""},
		"the example":   {func(_ *manager, p *plan.Plan) { *p = example }, ""},
	} {
		w := newManager(t, offering())
		got := ""
		w.office.Queue.Plan.Appointments[0].People = 1
		c.change(w, &w.office.Queue.Plan)
		w.office.Queue.Plan.Revision++
		w.office.Queue.Plan.Privacy.Surnames = true
		w.sync()

		for _, warning := range w.m.Warnings(w.env()) {
			got += strings.Join(strings.Fields(i18n.Localize("en", warning.Detail)), " ")
		}
		if !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s: the manager reads %q, want %q", name, got, c.want)
		}
	}
}

func TestANewServiceIsBookableLikeItsDepartment(t *testing.T) {
	for department, want := range map[string]bool{"tax": true, "civil": false, "cash": false} {
		p := offering()
		p.Appointments[0].Desks, p.Appointments[0].Services = nil, []plan.ServiceID{"id-card", "tax"}
		w := newManager(t, p)
		w.open("services")
		w.press(controls.AddID + "services")
		w.write("services[4].name.pl", "Psy")
		w.pick("services[4].department", "tax")
		w.pick("services[4].department", department)
		told := w.rowsSaying("facts.unbookable") != nil
		w.apply()
		if (w.office.Queue.Plan.OffersOf("psy") != nil) != want || told == want {
			t.Errorf("in %s: got %+v, and told that it cannot be booked: %t; want bookable %t", department, w.office.Queue.Plan.Appointments, told, want)
		}
	}
}

func TestRetiringAServiceWarnsOnlyIfItIsBooked(t *testing.T) {
	for _, hours := range [][]calendar.TimeOfDay{nil, {10}} {
		w := newManager(t, offering())
		w.book(hours...)
		w.open("services")
		w.press(removeID, changesID)
		if _, warns := w.page().Block("retired id-card"); warns != (hours != nil) {
			t.Errorf("with %d appointments the review warns: %t", len(hours), warns)
		}
	}
}

func TestTheReviewShowsWhatARewordingLeftBehind(t *testing.T) {
	for _, c := range []struct {
		change func(*plan.Plan)
		want   string
	}{
		{func(p *plan.Plan) { p.Services[0].Name.PL = "Meldunek" }, "services[0].name.en Identity card"},
		{func(p *plan.Plan) { p.Services[0].Name = plan.Names{PL: "Meldunek", EN: "Residence"} }, ""},
		{func(p *plan.Plan) { p.Services[0].Name.EN = "Card" }, ""},
		{func(p *plan.Plan) { p.Services[0].Bring[1].PL = "wypis" }, "services[0].bring.en a form"},
		{func(p *plan.Plan) { slices.Reverse(p.Services[0].Bring) }, ""},
		{func(p *plan.Plan) { p.Menu[0].Name.PL = "Podróże" }, "menu[0].name.en Documents"},
		{func(p *plan.Plan) { p.Departments[1].Name.PL = "Finanse" }, "departments[1].short.pl POD"},
		{func(p *plan.Plan) { p.Name.PL = "Urząd Miasta" }, "sites[0].name.pl Urząd Gminy Próbna"},
	} {
		p := town()
		p.Services[0].Name.EN, p.Menu[0].Name.EN, p.Departments[1].Short.PL, p.Sites[0].Name = "Identity card", "Documents", "POD", p.Name
		p.Services[0].Bring = []plan.Names{{PL: "zdjęcie", EN: "a photo"}, {PL: "wniosek", EN: "a form"}}
		w := newManager(t, p)
		w.edit(c.change)
		if got := strings.Join(w.rowsSaying("facts.unchanged"), ", "); got != c.want {
			t.Errorf("got %q as unchanged, want %q", got, c.want)
		}
	}
}

func TestARowOfAnUnchangedTranslationOpensIt(t *testing.T) {
	p := town()
	p.Name.EN = "Commune Office"
	w := newManager(t, p)
	w.edit(func(p *plan.Plan) { p.Name.PL = "Urząd Miasta" })
	w.press(changesID)
	w.pickChange("office.name.en")
	if w.page().Focus != "office.name.en" {
		t.Errorf("the focus is on %q, want the English name", w.page().Focus)
	}
}

func TestAnUnchangedTranslationComesAfterTheChanges(t *testing.T) {
	p := town()
	p.Services[0].Name.EN = "Identity card"
	w := newManager(t, p)
	w.edit(func(p *plan.Plan) { p.Services[0].Name.PL = "Meldunek" })
	w.press(changesID)
	table, _ := w.page().Block(changesTableID)
	if last := table.Rows[len(table.Rows)-2:]; last[1].Cells[0].Text.Key != "facts.unchanged" || last[0].Cells[2].Text.Literal != "Meldunek" {
		t.Errorf("the review ends with %+v, want the new name and then the unchanged translation", last)
	}
}

func TestAnotherFloorDoesNotKeepTheOldTranslations(t *testing.T) {
	ground, first := plan.Names{PL: "parter", EN: "ground floor"}, plan.Names{PL: "I piętro", EN: "first floor"}
	for _, c := range []struct {
		field, text string
		want        plan.Names
	}{
		{"departments[0].floor.pl", "poddasze", plan.Names{PL: "poddasze"}},
		{"departments[0].floor.pl", "I piętro", first},
		{"desks[0].floor.pl", "I piętro", first},
		{"departments[0].floor.pl", "", plan.Names{}},
		{"departments[0].floor.pl", "Parter", plan.Names{PL: "Parter", EN: ground.EN}},
		{"departments[0].floor.en", "level 0", plan.Names{PL: ground.PL, EN: "level 0"}},
		{"departments[0].room", "21", ground},
	} {
		p := town()
		p.Departments[0].Floor, p.Departments[1].Floor = ground, first
		w := newManager(t, p)
		w.spell(c.field, c.text)
		if got := w.draft().DeskLocation(w.draft().Desks[0]).Floor; got != c.want {
			t.Errorf("after %q in %s the floor is %+v, want %+v", c.text, c.field, got, c.want)
		}
	}
}
