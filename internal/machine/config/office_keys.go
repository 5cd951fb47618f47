package config

import (
	"go.yaml.in/yaml/v3"

	"okienko/office/plan"
)

// This file lists the keys of each kind of entry in an office file. A row gives the key, the field
// of the plan, its parser and its writer. Keys are written in the order of the rows. To add a key,
// add a row here and describe it in docs/reference/office-file.md.

func departmentKeys(d *plan.Department) []field {
	return []field{
		readWrite("name", &d.Name, value.names, namesNode),
		readWrite("short", &d.Short, value.names, namesNode),
		readWrite("site", &d.Site, parseRef[plan.SiteID], idNode),
		readWrite("floor", &d.Floor, value.names, namesNode),
		readWrite("room", &d.Room, parseRoom, textNode),
		readWrite("hours", &d.Hours, parseOpenWeek, weekNode),
		readWrite("calls_before_missed", &d.CallsBeforeMissed, noneOr(intBetween(1, 20)), numberOrNone),
		readWrite("helps", &d.Helps, parseHelps, helpsNode),
		readWrite("can_help", &d.CanHelp, parseRefs[plan.DepartmentID], textsNode),
	}
}

func serviceKeys(s *plan.Service) []field {
	return []field{
		readWrite("department", &s.Department, parseRef[plan.DepartmentID], idNode),
		readWrite("name", &s.Name, value.names, namesNode),
		readWrite("pictogram", &s.Pictogram, parsePictogram, textNode),
		readWrite("series", &s.Series, parseRef[string], textNode),
		readWrite("minutes", &s.Minutes, value.number, numberNode),
		readWrite("bring", &s.Bring, parseBring, listOf(namesNode)),
		readWrite("quota", &s.Quota, intBetween(1, plan.MaxQuota), numberNode),
		readWrite("longest_wait", &s.LongestWait, intBetween(1, 1440), numberNode),
		readWrite("hours", &s.Hours, parseOpenWeek, weekNode),
		readWrite("exceptions", &s.Exceptions, parseExceptions, listOf(exceptionNode)),
		readWrite("by_appointment", &s.ByAppointment, value.boolean, trueNode),
		readWrite("overnight", &s.Overnight, value.boolean, trueNode),
		readWrite("resting", &s.Resting, value.boolean, trueNode),
		readWrite("keywords", &s.Keywords, parseAnyLanguage, namesNode),
		readWrite("displaces", &s.Displaces, parseRef[plan.ServiceID], idNode),
	}
}

func exceptionKeys(e *plan.Exception) []field {
	return []field{
		readWrite("from", &e.From, parseDate, dateNode),
		readWrite("to", &e.To, parseDate, dateNode),
		readWrite("hours", &e.Hours, parseSpan, spanNode),
	}
}

func deskKeys(d *plan.Desk) []field {
	return []field{
		readWrite("id", &d.ID, parseNewID[plan.DeskID], idNode),
		readWrite("department", &d.Department, parseRef[plan.DepartmentID], idNode),
		readWrite("room", &d.Room, parseRoom, textNode),
		readWrite("floor", &d.Floor, value.names, namesNode),
		readWrite("spoken", &d.Spoken, value.names, namesNode),
		readWrite("services", &d.Services, parseRefs[plan.ServiceID], textsNode),
		readWrite("halls", &d.Halls, parseRefs[plan.HallID], textsNode),
		readWrite("weights", &d.Weights, parseWeights, weightsNode),
	}
}

func offerKeys(o *plan.Offer) []field {
	return []field{
		readWrite("services", &o.Services, parseRefs[plan.ServiceID], textsNode),
		readWrite("desks", &o.Desks, parseNonEmptyRefs[plan.DeskID], deskListNode),
		readWrite("hours", &o.Hours, parseOpenWeek, weekNode),
		readWrite("minutes", &o.Minutes, value.number, numberNode),
		readWrite("places", &o.Places, intBetween(1, 50), numberNode),
		readWrite("online", &o.Online, noneOr(intBetween(1, 50)), numberOrNone),
		readWrite("notice", &o.Notice, noneOr(intBetween(1, 14*24*60)), numberOrNone),
		readWrite("notice_days", &o.NoticeDays, value.number, numberNode),
		readWrite("horizon", &o.Horizon, intBetween(1, plan.MaxHorizon), numberNode),
		readWrite("walk_in", &o.WalkIn, noneOr(intBetween(1, 90)), numberOrNone),
		readWrite("people", &o.People, intBetween(1, plan.MaxPeople), numberNode),
		readWrite("from", &o.From, parseDate, optionalDateNode),
		readWrite("before", &o.Before, parseOfferTimes, offerTimesNode),
	}
}

func offerTimesKeys(t *plan.OfferTimes) []field {
	return []field{
		readWrite("hours", &t.Hours, parseOpenWeek, weekNode),
		readWrite("minutes", &t.Minutes, value.number, numberNode),
	}
}

func absenceKeys(a *plan.Absence) []field {
	return []field{
		readWrite("desk", &a.Desk, parseRef[plan.DeskID], deskNode),
		readWrite("from", &a.From, parseDate, dateNode),
		readWrite("to", &a.To, parseDate, dateNode),
	}
}

func siteKeys(s *plan.Site) []field {
	return []field{
		readWrite("name", &s.Name, value.names, namesNode),
		readWrite("address", &s.Address, value.displayText, textNode),
		readWrite("phone", &s.Phone, value.displayText, textNode),
		readWrite("map", &s.Map, value.text, textNode),
		readWrite("hours", &s.Hours, parseHours, hoursNode),
	}
}

func unitKeys(u *plan.Unit) []field {
	return []field{
		readWrite("name", &u.Name, value.names, namesNode),
		readWrite("colour", &u.Colour, parseColour, idNode),
		readWrite("site", &u.Site, parseRef[plan.SiteID], idNode),
		readWrite("hours", &u.Hours, parseHours, hoursNode),
		readWrite("crest", &u.Crest, parseCrest, crestNode),
	}
}

func hallKeys(h *plan.Hall) []field {
	return []field{
		readWrite("name", &h.Name, value.names, namesNode),
		readWrite("site", &h.Site, parseRef[plan.SiteID], idNode),
		readWrite("announce", &h.Announce, parseAnnouncement, idNode),
		readWrite("volume", &h.Volume, intBetween(1, plan.FullVolume), numberNode),
		quietHoursKey(h),
	}
}

func pronunciationKeys(p *plan.Pronunciation) []field {
	return []field{
		readWrite("written", &p.Written, value.displayText, textNode),
		readWrite("said", &p.Said, value.names, namesNode),
	}
}

func kioskKeys(k *plan.Kiosk) []field {
	return []field{
		readWrite("name", &k.Name, value.names, namesNode),
		readWrite("site", &k.Site, parseRef[plan.SiteID], idNode),
		readWrite("also_for", &k.AlsoFor, parseRefs[plan.SiteID], textsNode),
	}
}

func parkReasonKeys(r *plan.Reason) []field {
	return []field{readWrite("name", &r.Name, value.names, namesNode)}
}

func breakReasonKeys(r *plan.BreakReason) []field {
	return []field{
		readWrite("name", &r.Name, value.names, namesNode),
		readWrite("work", &r.Work, value.boolean, trueNode),
	}
}

func roleKeys(r *plan.Role) []field {
	return []field{
		readWrite("name", &r.Name, value.names, namesNode),
		readWrite("rights", &r.Rights, parseRights, textsNode),
	}
}

func personKeys(p *plan.Person) []field {
	return []field{
		readWrite("name", &p.Name, value.displayText, textNode),
		readWrite("last_day", &p.LastDay, parseDate, optionalDateNode),
		readWrite("grants", &p.Grants, parseGrants, listOf(grantNode)),
		readWrite("serves", &p.Serves, parseNonEmptyRefs[plan.ServiceID], textsNode),
		readWrite("weights", &p.Weights, parseWeights, weightsNode),
	}
}

func grantKeys(g *plan.Grant) []field {
	return []field{
		readWrite("role", &g.Role, parseRef[plan.RoleID], idNode),
		readWrite("departments", &g.Departments, parseNonEmptyRefs[plan.DepartmentID], textsNode),
		readWrite("units", &g.Units, parseGrantUnits, grantUnitsNode),
		readWrite("outages_everywhere", &g.Outages, value.boolean, trueNode),
		readWrite("books_everywhere", &g.Books, value.boolean, trueNode),
	}
}

// ruleKeys lists the keys of the section "rules". A number that equals its default is not written.
func ruleKeys(r *plan.Rules) []field {
	defaults := plan.Rules{}.Filled()
	percent := intBetween(100, 1000)
	unwrittenEarly := defaults.EarlyMinutes
	if r.LimitEarly { // a limit is written with its minutes
		unwrittenEarly = 0
	}

	return []field{
		readWrite("weight_booked", &r.WeightBooked, percent, numberNode), // its default depends on the offers; see rulesNode
		readWrite("weight_preferential", &r.WeightPreferential, percent, numberUnless(defaults.WeightPreferential)),
		readWrite("longest_wait", &r.LongestWait, intBetween(1, 1440), numberUnless(defaults.LongestWait)),
		readWrite("favoured_in_a_row", &r.FavouredInARow, noneOr(intBetween(1, 100)), numberUnless(defaults.FavouredInARow)),
		readWrite("absent_pause", &r.AbsentPause, noneOr(intBetween(1, 480)), numberUnless(defaults.AbsentPause)),
		readWrite("absent_pause_slow", &r.AbsentPauseSlow, noneOr(intBetween(1, 480)), numberUnless(defaults.AbsentPauseSlow)),
		readWrite("calls_before_missed", &r.CallsBeforeMissed, noneOr(intBetween(1, 20)), numberUnless(defaults.CallsBeforeMissed)),
		readWrite("undo_seconds", &r.UndoSeconds, noneOr(intBetween(1, 600)), numberUnless(defaults.UndoSeconds)),
		readWrite("grace_minutes", &r.GraceMinutes, noneOr(intBetween(1, 480)), numberUnless(defaults.GraceMinutes)),
		readWrite("order", &r.Order, func(v value) string { return v.oneOf(plan.ByScore, plan.Strict) }, textNode),
		readWrite("early_minutes", &r.EarlyMinutes, noneOr(intBetween(1, 480)), numberUnless(unwrittenEarly)),
		readWrite("limit_early", &r.LimitEarly, value.boolean, trueNode),
		readWrite("late_minutes", &r.LateMinutes, noneOr(intBetween(1, 480)), numberUnless(defaults.LateMinutes)),
		readWrite("lock_minutes", &r.LockMinutes, noneOr(intBetween(1, 480)), numberUnless(defaults.LockMinutes)),
		readWrite("assume_arrival", &r.AssumeArrival, value.boolean, trueNode),
		readWrite("phone_tickets", &r.PhoneTickets, value.boolean, trueNode),
		readWrite("tickets_before", &r.TicketsBefore, intBetween(0, plan.MaxTicketsBefore), numberNode),
		readWrite("tickets_end_before", &r.TicketsEndBefore, intBetween(0, plan.MaxTicketsEndBefore), numberNode),
		readWrite("no_come_back", &r.NoComeBack, value.boolean, trueNode),
		readWrite("keep_names_months", &r.KeepNamesMonths, intBetween(1, plan.MaxKeepNames), numberUnless(0)),
	}
}

// readWrite is like readInto, for a field that is also written. If write returns nil, the key is omitted.
func readWrite[T any](name string, dst *T, read func(value) T, write func(T) *yaml.Node) field {
	f := readInto(name, dst, read)
	f.node = func() *yaml.Node { return write(*dst) }
	return f
}

// mappingOf builds a mapping from fields created by readWrite.
func mappingOf(fields []field) *mappingBuilder {
	b := newMapping()
	for _, f := range fields {
		b.put(f.name, f.node())
	}
	return b
}

func idNode[ID ~string](id ID) *yaml.Node { return textNode(string(id)) }

// listOf turns a writer of one item into a writer of a list.
func listOf[T any](itemNode func(T) *yaml.Node) func([]T) *yaml.Node {
	return func(all []T) *yaml.Node { return listNode(all, itemNode) }
}

// flowListOf is like listOf, but writes the list in brackets.
func flowListOf[T any](itemNode func(T) *yaml.Node) func([]T) *yaml.Node {
	return func(all []T) *yaml.Node {
		n := listNode(all, itemNode)
		if n != nil {
			n.Style = yaml.FlowStyle
		}
		return n
	}
}

// numberUnless returns a writer that omits a number equal to the default.
func numberUnless(defaultValue int) func(int) *yaml.Node {
	return func(n int) *yaml.Node {
		if n == defaultValue {
			return nil
		}
		return numberOrNone(n)
	}
}
