// Package plantest generates valid plans for property tests, with names that are awkward to
// serialise.
package plantest

import (
	"fmt"
	"slices"
	"unicode"

	"golang.org/x/text/unicode/norm"
	"pgregory.net/rapid"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// Failing cases are recorded by their sequence of draws, so adding, removing or reordering a draw
// changes what every recorded seed generates. The name passed to a draw only labels it in rapid's
// output.

// Any draws a valid plan.
func Any(t *rapid.T) plan.Plan {
	g := generator{t}
	p := plan.Plan{
		Revision:      g.number("revision", 1, 1000),
		Name:          g.names("name"),
		Zone:          g.oneOf("zone", "Europe/Warsaw", "Europe/London"),
		StatusAddress: g.oneOf("address", "https://queue.example.pl/t/", "http://10.0.0.5/t/?a=b#c:d"),
		Hours:         g.calendar("hours"),
	}
	p.Hours.Week[1] = calendar.Span{From: 480, To: 960} // an office needs some opening hours

	many(&g, "sites", 1, 3, func(id string) {
		p.Sites = append(p.Sites, plan.Site{ID: plan.SiteID(id), Name: g.names(id), Hours: g.maybeCalendar(id)})
	})
	many(&g, "halls", 1, 3, func(id string) {
		p.Halls = append(p.Halls, plan.Hall{ID: plan.HallID(id), Site: g.site(p), Name: g.names(id)})
	})
	many(&g, "kiosks", 0, 2, func(id string) {
		k := plan.Kiosk{ID: plan.KioskID(id), Site: g.site(p), Name: g.maybeNames(id)}
		if g.flip(id + "-also") {
			k.AlsoFor = []plan.SiteID{g.site(p)}
		}
		p.Kiosks = append(p.Kiosks, k)
	})
	many(&g, "units", 0, 2, func(id string) {
		p.Units = append(p.Units, plan.Unit{ID: plan.UnitID(id), Name: g.names(id), Colour: pick(g, id+"-colour", plan.Colours())})
	})
	many(&g, "series", 1, 4, func(id string) {
		letters := string(rune('A'+len(p.Series))) + g.oneOf(id, "", "A", "BC")
		first := g.number(id+"-first", 1, 999)
		p.Series = append(p.Series, plan.Series{Letters: letters, First: first, Last: g.number(id+"-last", first, 999)})
	})

	g.departments(&p)
	if g.flip("front office") {
		p.FrontOffice = p.Departments[0].ID
	}
	g.services(&p)
	g.desks(&p)
	g.helps(&p)

	p.Menu = g.menu(p, 2)
	p.Rules = g.rules()
	g.reasons(&p)
	g.people(&p)
	g.appointments(&p)
	g.addCalendar(&p)
	return p
}

// addCalendar adds the calendar's entries as the office stores them, and the settings of the same feature level.
func (g generator) addCalendar(p *plan.Plan) {
	if !g.flip("dated") {
		return
	}

	p.Priority = g.maybeNames("priority")
	p.Rules.TicketsBefore = g.number("tickets before", 0, plan.MaxTicketsBefore)
	p.Rules.TicketsEndBefore = p.Rules.TicketsBefore / 4 // derived, since a draw would change every recorded seed

	for i := range p.Departments {
		if g.seldom("department hours") {
			p.Departments[i].Hours = g.week("department")
		}
	}
	for i := range p.Services {
		p.Services[i].ByAppointment = g.seldom("by appointment")
	}
	for i, o := range p.Appointments {
		p.Appointments[i].NoticeDays = g.number("notice days", 0, o.Filled().Horizon)
	}

	p.Calendar = AnyEntries(g.t, p, calendar.Date{Year: 2026, Month: 12, Day: 21})
	for i := range p.Calendar {
		p.CalendarVersion++
		p.Calendar[i].Version = p.CalendarVersion
	}
}

func (g generator) departments(p *plan.Plan) {
	many(&g, "departments", 1, 4, func(id string) {
		p.Departments = append(p.Departments, plan.Department{
			ID:                plan.DepartmentID(id),
			Site:              g.site(*p),
			Name:              g.names(id),
			Short:             g.maybeNames(id + "-short"),
			Floor:             g.maybeNames(id + "-floor"),
			Room:              g.maybeText(id + "-room"),
			CallsBeforeMissed: g.number(id+"-calls", plan.None, 5),
		})
	})
}

// helps adds overflow between departments of one building where the helper calls into the other's
// halls.
func (g generator) helps(p *plan.Plan) {
	for i, helped := range p.Departments[1:] {
		helper := &p.Departments[i] // the one before helped, since the range skips the first
		if helper.Site == helped.Site && p.Heard(helper.ID, helped.ID) && g.flip("helps") {
			helper.Helps = []plan.Help{{Department: helped.ID, After: g.number("after", 1, 480)}}
			if g.flip("can help") {
				helper.CanHelp = []plan.DepartmentID{helped.ID}
			}
		}
	}
}

func (g generator) services(p *plan.Plan) {
	many(&g, "services", 1, 6, func(id string) {
		s := plan.Service{
			ID:          plan.ServiceID(id),
			Department:  pick(g, "department", p.Departments).ID,
			Name:        g.names(id),
			Series:      pick(g, "series", p.Series).Letters,
			Minutes:     g.number(id+"-minutes", 1, 240),
			Quota:       g.number(id+"-quota", 0, 50),
			LongestWait: g.number(id+"-longest", 0, 1440),
			Overnight:   g.flip(id + "-overnight"),
		}
		for i := range g.number(id+"-bring", 0, 2) {
			s.Bring = append(s.Bring, g.names(fmt.Sprint(id, "-bring-", i)))
		}
		if g.flip(id + "-hours") {
			s.Hours = g.week(id)
		}
		p.Services = append(p.Services, s)
		// Drop the service's own hours if their break makes the plan invalid.
		if s.Hours.HasBreak() && slices.ContainsFunc(p.Check(), func(p plan.Problem) bool { return p.Fault == plan.TwoBreaks }) {
			p.Services[len(p.Services)-1].Hours = calendar.Week{}
		}
	})
}

func (g generator) desks(p *plan.Plan) {
	many(&g, "desks", 0, 4, func(id string) {
		number := len(p.Desks)*10 + g.number(id+"-number", 1, 9)
		d := plan.Desk{
			ID:         plan.DeskID(g.oneOf(id+"-id", fmt.Sprint("desk-", number), id)),
			Number:     number,
			Department: pick(g, "department", p.Departments).ID,
			Room:       g.maybeText(id + "-room"),
			Floor:      g.maybeNames(id + "-floor"),
			Spoken:     g.maybeNames(id + "-spoken"),
		}

		for _, s := range some(g, id+"-services", p.Services) {
			d.Services = append(d.Services, s.ID)
		}
		for _, h := range some(g, id+"-halls", p.Halls) {
			d.Halls = append(d.Halls, h.ID)
		}
		if g.flip(id + "-weights") {
			d.Weights = []plan.Weight{{Service: d.Services[0], Percent: g.number(id+"-percent", 1, 1000)}}
		}
		p.Desks = append(p.Desks, d)
	})
}

func (g generator) appointments(p *plan.Plan) {
	if len(p.Desks) == 0 {
		return
	}
	many(&g, "offers", 0, 2, func(id string) {
		desks := some(g, id+"-desks", p.Desks)
		o := plan.Offer{
			ID:       plan.OfferID(id),
			Services: some(g, id+"-services", desks[0].Services),
			Hours:    g.week(id),
			Minutes:  g.number(id+"-minutes", 5, 240),
			Places:   g.number(id+"-places", 0, 50),
			Notice:   g.number(id+"-notice", plan.None, 2880),
			Horizon:  g.number(id+"-horizon", 0, plan.MaxHorizon),
			WalkIn:   g.number(id+"-walk-in", plan.None, 90),
			People:   g.number(id+"-people", 0, plan.MaxPeople),
		}
		o.Online = g.number(id+"-online", plan.None, o.Places)
		if g.flip(id + "-named-desks") {
			for _, d := range desks {
				o.Desks = append(o.Desks, d.ID)
			}
		}
		p.Appointments = append(p.Appointments, o)
	})

	many(&g, "absences", 0, 2, func(id string) {
		from := calendar.Date{Year: 2026, Month: 12, Day: 1}.AddDays(g.number(id+"-from", 0, 60))
		p.Absences = append(p.Absences, plan.Absence{Desk: pick(g, "desk", p.Desks).ID, From: from, To: from.AddDays(g.number(id+"-days", 0, 30))})
	})
}

// menu draws a kiosk's menu, with groups nested at most depth deep.
func (g generator) menu(p plan.Plan, depth int) (menu []plan.MenuItem) {
	for i := range g.number("tiles", 1, 4) {
		if depth > 0 && g.flip("group") {
			menu = append(menu, plan.MenuItem{Name: g.names(fmt.Sprint("group-", i)), Items: g.menu(p, depth-1)})
		} else {
			menu = append(menu, plan.MenuItem{Service: pick(g, "tile", p.Services).ID})
		}
	}
	return menu
}

// rules draws rules with the defaults filled in, as in an adopted plan.
func (g generator) rules() plan.Rules {
	// In the rules, 0 asks for the default, and plan.None stands for a real zero.
	maybe := func(name string, from, to int) int {
		if g.flip(name + "-usual") {
			return 0
		}
		n := g.number(name, from, to)
		if n == 0 {
			return plan.None
		}
		return n
	}
	return plan.Rules{
		WeightBooked:       maybe("booked", 100, 1000),
		WeightPreferential: maybe("preferential", 100, 1000),
		LongestWait:        maybe("longest", 1, 1440),
		FavouredInARow:     maybe("row", 0, 100),
		AbsentPause:        maybe("pause", 0, 480),
		AbsentPauseSlow:    maybe("slow", 0, 480),
		CallsBeforeMissed:  maybe("calls", 0, 20),
		UndoSeconds:        maybe("undo", 0, 600),
		GraceMinutes:       maybe("grace", 0, 480),
		EarlyMinutes:       maybe("early", 0, 480),
		LateMinutes:        maybe("late", 0, 480),
		LockMinutes:        maybe("lock", 0, 480),
		Order:              g.oneOf("order", "", plan.ByScore, plan.Strict),
	}.Filled()
}

func (g generator) reasons(p *plan.Plan) {
	many(&g, "pronunciations", 0, 2, func(id string) {
		p.Pronunciations = append(p.Pronunciations, plan.Pronunciation{Written: id, Said: g.names(id)})
	})
	many(&g, "park-reasons", 0, 2, func(id string) {
		p.ParkReasons = append(p.ParkReasons, plan.Reason{ID: plan.ReasonID(id), Name: g.names(id)})
	})
	many(&g, "break-reasons", 0, 2, func(id string) {
		p.BreakReasons = append(p.BreakReasons, plan.BreakReason{ID: plan.ReasonID(id), Name: g.names(id), Work: g.flip(id + "-work")})
	})
}

func (g generator) people(p *plan.Plan) {
	roles := plan.UsualRoles()
	many(&g, "roles", 0, 2, func(id string) {
		r := plan.Role{ID: plan.RoleID(id), Name: g.names(id), Rights: some(g, id+"-rights", plan.Rights())}
		p.Roles = append(p.Roles, r)
		roles = append(roles, r)
	})

	many(&g, "people", 0, 3, func(id string) {
		person := plan.Person{ID: plan.PersonID(id), Name: g.text(id)}
		for _, r := range some(g, id+"-roles", roles) {
			grant := plan.Grant{Role: r.ID}
			if g.flip(id + "-somewhere") {
				grant.Departments = []plan.DepartmentID{pick(g, "department", p.Departments).ID}
			}
			if len(p.Units) > 0 && g.flip(id+"-in-unit") {
				grant.Units = []plan.UnitID{pick(g, "unit", p.UnitIDs())}
			}
			person.Grants = append(person.Grants, grant)
		}
		if g.flip(id + "-serves") {
			s := pick(g, "service", p.Services).ID
			person.Serves = []plan.ServiceID{s}
			person.Weights = []plan.Weight{{Service: s, Percent: g.number(id+"-percent", 1, 1000)}}
		}
		p.People = append(p.People, person)
	})

	if len(p.People) > 0 { // the plan needs a manager
		p.People = append(p.People, plan.Person{ID: "boss", Name: g.text("boss"), Grants: []plan.Grant{{Role: plan.Manager}}})
	}
}

// awkwardTexts lists strings that have a special meaning in many formats.
var awkwardTexts = []string{
	"Podatki", "Drogi, mosty", "Uwaga: ważne", "#1", "- a", "null", "~", "true", "no", "012", "1e3", "0x1F", ".5", "2026-11-23",
	"*a", "&a", "!a", "%a", "@a", "`a`", "a # b", "? a", "...", "---", "{a}", "[a]", "'a'", `"a"`, `a\nb`, "„cytat”", "Сім’я", "|", ">", "a:", "<<", "=",
	"none", "closed", "8:00-16:00", "Б" + "\u0301",
}

// generator draws the parts of a plan.
type generator struct{ t *rapid.T }

func (g generator) number(name string, from, to int) int {
	return rapid.IntRange(from, to).Draw(g.t, name)
}

// flip draws a boolean.
func (g generator) flip(name string) bool { return rapid.Bool().Draw(g.t, name) }
func (g generator) oneOf(name string, all ...string) string {
	return rapid.SampledFrom(all).Draw(g.t, name)
}

// text draws a non-empty text: one of awkwardTexts, or random characters.
func (g generator) text(name string) string {
	if g.flip(name + "-awkward") {
		return rapid.SampledFrom(awkwardTexts).Draw(g.t, name)
	}
	letters := rapid.StringOfN(rapid.RuneFrom(nil, unicode.L, unicode.N, unicode.P, unicode.S, unicode.Zs), 1, 12, -1)
	s := plan.Tidy(norm.NFC.String(letters.Draw(g.t, name))) // normalised as when reading a file
	if s == "" {
		return "x"
	}
	return s
}

func (g generator) maybeText(name string) string {
	if g.flip(name + "-given") {
		return g.text(name)
	}
	return ""
}

func (g generator) names(name string) plan.Names {
	n := plan.Names{PL: g.text(name)}
	if g.flip(name + "-translated") {
		n.EN, n.UK = g.maybeText(name+"-en"), g.maybeText(name+"-uk")
	}
	return n
}

func (g generator) maybeNames(name string) plan.Names {
	if g.flip(name + "-named") {
		return g.names(name)
	}
	return plan.Names{}
}

func (g generator) site(p plan.Plan) plan.SiteID { return pick(g, "site", p.Sites).ID }

func (g generator) span(name string) calendar.Span {
	from := g.number(name+"-from", 0, 24*60-1)
	return calendar.Span{From: calendar.TimeOfDay(from), To: calendar.TimeOfDay(g.number(name+"-to", from+1, 24*60))}
}

// opening returns opening hours, at times with a break.
func (g generator) opening(name string) calendar.Span {
	hours, rest := g.span(name), g.span(name+"-break")
	if broken := hours.Without(calendar.Break{From: rest.From, To: rest.To}); broken.HasBreak() {
		return broken
	}
	return hours
}

// week draws a week with a single open day.
func (g generator) week(name string) (w calendar.Week) {
	w[g.number(name+"-day", 0, 6)] = g.opening(name)
	return w
}

func (g generator) calendar(name string) calendar.Calendar {
	c := calendar.Calendar{Week: g.week(name)}
	day := calendar.Date{Year: 2026, Month: 12, Day: 24}
	for i := range g.number(name+"-closures", 0, 2) {
		c.Closures = append(c.Closures, calendar.Closure{Date: day.AddDays(i), Reason: g.maybeText(name + "-reason")})
	}
	for i := range g.number(name+"-special", 0, 2) {
		c.Special = append(c.Special, calendar.Special{Date: day.AddDays(i), Hours: g.opening(name), Reason: g.maybeText(name + "-reason")})
	}
	return c
}

func (g generator) maybeCalendar(name string) calendar.Calendar {
	if g.flip(name + "-hours") {
		return g.calendar(name)
	}
	return calendar.Calendar{}
}

// many calls add a random number of times, each with a unique identifier.
func many(g *generator, kind string, from, to int, add func(id string)) {
	for i := range g.number(kind, from, to) {
		add(fmt.Sprintf("%s-%d", kind, i))
	}
}

func pick[T any](g generator, name string, all []T) T {
	return all[rapid.IntRange(0, len(all)-1).Draw(g.t, name)]
}

// some draws a non-empty subset of all, in random order.
func some[T any](g generator, name string, all []T) []T {
	mixed := rapid.Permutation(all).Draw(g.t, name)
	return mixed[:rapid.IntRange(1, len(all)).Draw(g.t, name+"-count")]
}
