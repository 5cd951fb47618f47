package plan

import (
	"fmt"
	"strconv"
	"strings"

	"okienko/office/calendar"
)

// This file validates a plan. The checks of some topics are beside their types, in other files.

// Problem is an error in a plan. Path locates it, as in "services[3].series", so that the file's
// parser can report the line.
type Problem struct {
	Path     string
	Text     string // the error and the allowed values, for the file's author
	Fault    Fault  // the same as a code, for forms
	From, To int    // allowed range for OutOfRange; only To for TooLongText

	Allowed []string // allowed values for Unknown, or for a Missing reference
	First   string   // path of the first occurrence, for Repeated
}

// Fault is a kind of Problem. The catalogue has a sentence with a remedy for each, under the key
// "problem.<fault>".
type Fault string

// The faults of a plan.
const (
	Missing      Fault = "missing"       // a required value is empty
	NotPolish    Fault = "not_polish"    // a name in other languages only
	NotEnglish   Fault = "not_english"   // likewise, in an English office
	NotUkrainian Fault = "not_ukrainian" // likewise, in a Ukrainian office
	Repeated     Fault = "repeated"      // a duplicate
	Unknown      Fault = "unknown"       // refers to something not in the plan
	NoneListed   Fault = "none_listed"   // at least one has to be listed
	TooMany      Fault = "too_many"      // more tiles than fit on a page
	Both         Fault = "both"          // a tile that is a service and a group
	OutOfRange   Fault = "out_of_range"  // a number outside From to To
	BelowOne     Fault = "below_one"     // a number less than 1
	NotLetters   Fault = "not_letters"   // not one to three capital letters
	WrongNumbers Fault = "wrong_numbers" // not a range within 1 to 999
	NotAddress   Fault = "not_address"   // not the address of a web page
	WrongHours   Fault = "wrong_hours"   // hours that end before they start
	NotAnID      Fault = "not_an_id"     // characters other than lower-case letters, digits and hyphens
	NotHeard     Fault = "not_heard"     // helping desks do not call into the right halls
	NobodyRuns   Fault = "nobody_runs"   // nobody may edit people
	TooLongText  Fault = "too_long"      // a text longer than To characters
	WrongDates   Fault = "wrong_dates"   // days that end before they start
	NotAtDesks   Fault = "not_at_desks"  // no desk of an offer serves the service
	TwoBreaks    Fault = "two_breaks"    // a service's break is apart from its building's
	NotACrest    Fault = "not_a_crest"   // not a small PNG
	ManyCrests   Fault = "many_crests"   // the crests together are too large
	NotAPhone    Fault = "not_a_phone"   // not one telephone number
	NotALink     Fault = "not_a_link"    // not a link to a web page
	NotAMailbox  Fault = "not_a_mailbox" // not one mail address
	NobodyStays  Fault = "nobody_stays"  // everybody who may edit people has a last day

	ManyExceptions Fault = "many_exceptions" // a service has more than To exceptions
	OverAYear      Fault = "over_a_year"     // a range of days is too long
	NotForEntry    Fault = "not_for_entry"   // a part of an entry that does not go with what it says
	LongList       Fault = "long_list"       // a list has more than To items
)

// Faults returns all faults, so that tests can check their texts.
func Faults() []Fault {
	return []Fault{
		Missing, NotPolish, NotEnglish, NotUkrainian, Repeated, Unknown, NoneListed, TooMany, Both,
		OutOfRange, BelowOne, NotLetters, WrongNumbers, NotAddress, WrongHours,
		NotAnID, NotHeard, NobodyRuns, TooLongText, WrongDates, NotAtDesks, TwoBreaks, NotACrest, ManyCrests,
		NotAPhone, NotALink, NotAMailbox, ManyExceptions, OverAYear, NotForEntry, LongList, NobodyStays,
	}
}

// Check returns all problems in the plan, in the order of the plan's parts. If there are none, the
// rules can use the plan.
func (p *Plan) Check() []Problem { return p.CheckAt(func(int) bool { return true }) }

// CheckAt is like [Plan.Check], but applies only the rules of the feature levels for which atLevel
// returns true. This lets an old log replay with the result that it had.
func (p *Plan) CheckAt(atLevel func(level int) bool) []Problem {
	c := p.newChecker(atLevel)

	c.checkOffice()
	c.checkHours("hours", p.Hours)
	c.checkHolidays()
	c.checkPlaces()
	c.checkBrand("", p.Colour, p.Crest)
	c.checkUnits()
	c.checkSeries()
	c.checkServices()
	c.checkDesks()
	c.checkAppointments()
	c.checkMenu("menu", p.Menu)
	c.checkRules()
	c.checkSound()
	c.checkReasons()
	c.checkRoles()
	c.checkPeople()
	c.checkPrivacy()
	c.checkCalendar()

	return c.problems
}

// checker collects the problems of a plan. Most of its methods check one part of the plan, and are
// given that part's path. Their kind parameter is the noun for the problem's text, such as "desk".
type checker struct {
	plan       *Plan
	seen       map[uniqueKey]string // path of the first occurrence
	atLevel    func(level int) bool // whether the rules of a feature level apply
	problems   []Problem
	crestBytes int // the total length of the crests checked so far

	// The IDs that the plan defines, against which references are checked.
	siteIDs, departmentIDs, serviceIDs, unitIDs, deskIDs idSet
}

func (p *Plan) newChecker(atLevel func(level int) bool) *checker {
	return &checker{
		plan:          p,
		atLevel:       atLevel,
		seen:          make(map[uniqueKey]string, len(p.Services)+2*len(p.Desks)+len(p.People)),
		siteIDs:       idSetOf(p.Sites, func(s Site) string { return string(s.ID) }),
		departmentIDs: idSetOf(p.Departments, func(d Department) string { return string(d.ID) }),
		unitIDs:       idSetOf(p.Units, func(u Unit) string { return string(u.ID) }),
		serviceIDs:    idSetOf(p.Services, func(s Service) string { return string(s.ID) }),
		deskIDs:       idSetOf(p.Desks, func(d Desk) string { return string(d.ID) }),
	}
}

// uniqueKey is the key by which duplicates are found: an ID must be unique for its kind within a
// part of the plan. An empty part stands for the whole plan.
type uniqueKey struct{ part, kind, id string }

// idSet is a set of valid identifiers, in plan order.
type idSet struct {
	all []string
	has map[string]bool // large offices have thousands of references
}

func idSetOf[T any](list []T, id func(T) string) idSet {
	set := idSet{all: ids(list, id), has: make(map[string]bool, len(list))}
	for _, value := range set.all {
		set.has[value] = true
	}
	return set
}

// itemPath returns the path of a list's item, such as "desks[2]". Forms check the plan on every
// keystroke, and this takes a third of the time of fmt.Sprintf.
func itemPath(list string, i int) string { return list + "[" + strconv.Itoa(i) + "]" }

// report records a problem and returns it, so that the caller can add details.
func (c *checker) report(path string, f Fault, format string, args ...any) *Problem {
	c.problems = append(c.problems, Problem{Path: path, Text: fmt.Sprintf(format, args...), Fault: f})
	return &c.problems[len(c.problems)-1]
}

// checkRange reports a value outside the range from..to.
func (c *checker) checkRange(path string, value, from, to int, format string, args ...any) {
	if value < from || value > to {
		p := c.report(path, OutOfRange, format, args...)
		p.From = from
		p.To = to
	}
}

// checkUnique reports a missing or repeated identifier of a kind.
func (c *checker) checkUnique(path, kind, id string) { c.checkUniqueIn("", path, kind, id) }

// checkUniqueIn is like checkUnique, within one part of the plan.
func (c *checker) checkUniqueIn(part, path, kind, id string) {
	if id == "" {
		c.report(path, Missing, "this %s has no id: give it a short name of its own", kind)
		return
	}

	key := uniqueKey{part, kind, id}
	if first, ok := c.seen[key]; ok {
		c.report(path, Repeated, "the %s %q is already defined at %s: use another id", kind, id, first).First = first
		return
	}
	c.seen[key] = path
}

// checkDefined reports a reference whose id is missing, or is not among the allowed IDs.
func (c *checker) checkDefined(path, kind, id string, allowed idSet) {
	switch {
	case allowed.has[id]: // the reference is valid
	case id == "":
		c.report(path, Missing, "the %s is missing: allowed are %s", kind, joinAllowed(allowed.all)).Allowed = allowed.all
	default:
		c.report(path, Unknown, "unknown %s %q: allowed are %s", kind, id, joinAllowed(allowed.all)).Allowed = allowed.all
	}
}

// checkID reports an identifier that is missing, repeated or malformed.
func (c *checker) checkID(path, kind, id string) {
	c.checkUnique(path, kind, id)
	if !isID(id) {
		c.report(path, NotAnID, "%q is not an id: use small letters a to z, digits and hyphens, at most 40", id)
	}
}

// isID reports whether a text is empty or has the form of an identifier.
func isID(id string) bool {
	const maxIDLength = 40
	isIDCharacter := func(r rune) bool { return 'a' <= r && r <= 'z' || '0' <= r && r <= '9' || r == '-' }
	return strings.TrimFunc(id, isIDCharacter) == "" && !strings.HasPrefix(id, "-") && len(id) <= maxIDLength
}

func (c *checker) checkOffice() {
	p := c.plan
	if p.Revision < 1 {
		c.report("revision", BelowOne, "the revision must be 1 or more, and higher with every change")
	}

	c.checkLanguage()
	c.requireName("name", p.Name)
	c.checkOptionalName("priority", p.Priority)

	switch {
	case p.StatusAddress == "":
		c.report("status_address", Missing, "the address for ticket codes is missing, such as https://queue.example.pl/t/")
	case !isWebAddress(p.StatusAddress):
		c.report("status_address", NotAddress, "%q is not the address of a web page: write it as https://queue.example.pl/t/", p.StatusAddress)
	}

	if p.FrontOffice != "" {
		c.checkDefined("front_office", "department", string(p.FrontOffice), c.departmentIDs)
	}
}

// dayKeys holds the weekday keys used in files, by time.Weekday.
var dayKeys = [7]string{"sun", "mon", "tue", "wed", "thu", "fri", "sat"}

func (c *checker) checkHours(path string, hours calendar.Calendar) {
	c.checkWeek(path, hours.Week)

	for i, closure := range hours.Closures {
		at := itemPath(path+".closures", i)
		c.requireDate(at, closure.Date)
		c.checkUniqueIn(path, at, "closure", closure.Date.String())
	}

	for i, special := range hours.Special {
		at := itemPath(path+".special", i)
		c.requireDate(at, special.Date)
		c.checkUniqueIn(path, at, "special day", special.Date.String())
		c.checkSpan(at+".hours", special.Hours)
	}
}

func (c *checker) checkHolidays() {
	const path = "holidays"
	days := c.plan.Hours.Holidays.Days
	c.checkRange(path, len(days), 0, calendar.MaxHolidays, "%d holidays are too many: list at most %d", len(days), calendar.MaxHolidays)
	for i, h := range days {
		c.requireDate(itemPath(path, i), h.Date)
		c.checkUnique(itemPath(path, i), "holiday", h.Date.String())
	}
}

// checkDateRange checks the first and the last day of a range, and reports whether they are valid.
func (c *checker) checkDateRange(path string, from, to calendar.Date) bool {
	switch {
	case from.IsZero():
		c.report(path+".from", Missing, "the first day is missing, such as 2026-12-24")
	case to.Before(from):
		c.report(path+".to", WrongDates, "the last day must be given, and not lie before the first")
	default:
		return true
	}
	return false
}

// requireDate reports a missing date.
func (c *checker) requireDate(path string, d calendar.Date) {
	if d.IsZero() {
		c.report(path+".date", Missing, "the date is missing, such as 2026-12-24")
	}
}

func (c *checker) checkWeek(path string, w calendar.Week) {
	for day, hours := range w {
		if hours != (calendar.Span{}) {
			c.checkSpan(path+"."+dayKeys[day], hours)
		}
	}
}

func (c *checker) checkSpan(path string, hours calendar.Span) {
	switch {
	case !hours.Valid():
		c.report(path, WrongHours, "%s are no hours: they begin before they end, within one day", hours)
	case hours.Later != "":
		c.report(path, WrongHours, "%s have several breaks: keep one, and close the other times in the calendar", hours)
	}
}

// checkPlaces checks the buildings, departments, halls and kiosks.
func (c *checker) checkPlaces() {
	p := c.plan
	for i, s := range p.Sites {
		path := itemPath("sites", i)
		c.checkID(path+".id", "site", string(s.ID))
		c.requireName(path+".name", s.Name)
		c.checkHours(path+".hours", s.Hours)
	}

	for i, d := range p.Departments {
		path := itemPath("departments", i)
		c.checkID(path+".id", "department", string(d.ID))
		c.requireName(path+".name", d.Name)
		c.checkOptionalName(path+".short", d.Short)
		c.checkOptionalName(path+".floor", d.Floor)
		c.checkDefined(path+".site", "site", string(d.Site), c.siteIDs)
		if n := d.CallsBeforeMissed; n != None {
			c.checkRange(path+".calls_before_missed", n, 0, 20, "%d is not allowed: use 1 to 20, -1 for none at all, or leave it out for the rule", n)
		}
		c.checkHelp(path, d)
		c.checkWeek(path+".hours", d.Hours)
	}

	for i, h := range p.Halls {
		path := itemPath("halls", i)
		c.checkID(path+".id", "hall", string(h.ID))
		c.requireName(path+".name", h.Name)
		c.checkDefined(path+".site", "site", string(h.Site), c.siteIDs)
	}

	for i, k := range p.Kiosks {
		path := itemPath("kiosks", i)
		c.checkID(path+".id", "kiosk", string(k.ID))
		c.checkOptionalName(path+".name", k.Name)
		c.checkDefined(path+".site", "site", string(k.Site), c.siteIDs)
		for j, s := range k.AlsoFor {
			c.checkDefined(itemPath(path+".also_for", j), "site", string(s), c.siteIDs)
		}
	}
}

func (c *checker) checkSeries() {
	for i, s := range c.plan.Series {
		path := itemPath("series", i)
		c.checkUnique(path+".letters", "series", s.Letters)
		if !isSeriesLetters(s.Letters) {
			c.report(path+".letters", NotLetters, "%q is not a series: use one to three capital letters A to Z", s.Letters)
		}
		if s.First < 1 || s.Last > 999 || s.Last < s.First {
			c.report(path, WrongNumbers, "the numbers of a series go from 1 or more to 999 or less")
		}
	}
}

func (c *checker) checkServices() {
	p := c.plan
	series := idSetOf(p.Series, func(s Series) string { return s.Letters })
	for i, service := range p.Services {
		path := itemPath("services", i)
		c.checkID(path+".id", "service", string(service.ID))
		c.requireName(path+".name", service.Name)
		for j, item := range service.Bring {
			c.requireName(itemPath(path+".bring", j), item)
		}

		c.checkDefined(path+".department", "department", string(service.Department), c.departmentIDs)
		c.checkDefined(path+".series", "series", service.Series, series)
		if service.Displaces != "" {
			c.checkDefined(path+".displaces", "service", string(service.Displaces), c.serviceIDs)
		}

		c.checkWeek(path+".hours", service.Hours)
		c.checkOneBreak(path+".hours", service)
		c.checkExceptions(path+".exceptions", service)

		c.checkPictogram(path, service.Pictogram)
		c.checkRange(path+".minutes", service.Minutes, 1, 240, "the expected length of a visit must be 1 to 240 minutes")
		c.checkRange(path+".quota", service.Quota, 0, MaxQuota, "the quota must be a number of tickets a day, or left out")
		c.checkRange(path+".longest_wait", service.LongestWait, 0, 1440, "the longest acceptable wait must be 1 to 1440 minutes, or left out")
	}
}

func (c *checker) checkDesks() {
	p := c.plan
	halls := idSetOf(p.Halls, func(hall Hall) string { return string(hall.ID) })
	for i, desk := range p.Desks {
		path := itemPath("desks", i)
		c.checkID(path+".id", "desk", string(desk.ID))
		c.checkUnique(path+".number", "desk number", strconv.Itoa(desk.Number))
		c.checkRange(path+".number", desk.Number, 1, 999, "%d is not the number of a desk: use 1 to 999", desk.Number)
		c.checkOptionalName(path+".floor", desk.Floor)
		c.checkOptionalName(path+".spoken", desk.Spoken)
		c.checkDefined(path+".department", "department", string(desk.Department), c.departmentIDs)

		if len(desk.Services) == 0 {
			c.report(path+".services", NoneListed, "this desk serves nothing: list at least one service")
		}
		for j, service := range desk.Services {
			c.checkDefined(itemPath(path+".services", j), "service", string(service), c.serviceIDs)
		}

		if len(desk.Halls) == 0 {
			c.report(path+".halls", NoneListed, "this desk calls into no hall: list at least one hall")
		}
		for j, hall := range desk.Halls {
			c.checkDefined(itemPath(path+".halls", j), "hall", string(hall), halls)
		}

		c.checkWeights(path, desk.Weights, idSetOf(desk.Services, func(service ServiceID) string { return string(service) }))
	}
}

// checkMenu checks one page of the kiosk's menu, and the groups below it.
func (c *checker) checkMenu(path string, items []MenuItem) {
	if len(items) == 0 {
		c.report(path, NoneListed, "the kiosk's menu is empty: list services or groups of services")
	}
	if len(items) > MaxTiles {
		c.report(path, TooMany, "%d tiles on one page are too many to take in: at most %d, put the rest into a group", len(items), MaxTiles)
	}

	for i, item := range items {
		at := itemPath(path, i)
		c.checkPictogram(at, item.Pictogram)
		if item.Service != "" && len(item.Items) > 0 {
			c.report(at, Both, "a tile is either a service or a group: leave out \"service\" or \"entries\"")
		}
		if item.Service != "" {
			c.checkDefined(at+".service", "service", string(item.Service), c.serviceIDs)
			continue
		}

		c.requireName(at+".name", item.Name)
		c.checkMenu(at+".entries", item.Items)
	}
}

func (c *checker) checkRules() {
	r := c.plan.Rules
	if r.Order != "" && r.Order != ByScore && r.Order != Strict {
		c.report("rules.order", Unknown, "unknown order %q: allowed are %s, %s", r.Order, ByScore, Strict).Allowed = []string{ByScore, Strict}
	}

	for _, rule := range []struct {
		name     string
		value    int
		from, to int
		hint     string
	}{
		{"weight_booked", r.WeightBooked, 100, 1000, ""},
		{"weight_preferential", r.WeightPreferential, 100, 1000, ""},
		{"longest_wait", r.LongestWait, 1, 1440, ""},
		{"favoured_in_a_row", r.FavouredInARow, None, 100, orNoneHint},
		{"absent_pause", r.AbsentPause, None, 480, orNoneHint},
		{"absent_pause_slow", r.AbsentPauseSlow, None, 480, orNoneHint},
		{"calls_before_missed", r.CallsBeforeMissed, None, 20, orNoneHint},
		{"undo_seconds", r.UndoSeconds, None, 600, orNoneHint},
		{"grace_minutes", r.GraceMinutes, None, 480, orNoneHint},
		{"early_minutes", r.EarlyMinutes, None, 480, orNoneHint},
		{"late_minutes", r.LateMinutes, None, 480, orNoneHint},
		{"lock_minutes", r.LockMinutes, None, 480, orNoneHint},
		{"keep_names_months", r.KeepNamesMonths, 0, MaxKeepNames, ""},
		{"tickets_before", r.TicketsBefore, 0, MaxTicketsBefore, ""},
		{"tickets_end_before", r.TicketsEndBefore, 0, MaxTicketsEndBefore, ""},
	} {
		// Zero means the default, and from may be None. Any other value must be at least 1.
		if rule.value == 0 || rule.value == rule.from {
			continue
		}
		lowest := max(rule.from, 1)
		c.checkRange("rules."+rule.name, rule.value, lowest, rule.to,
			"%d is not allowed: use %d to %d%s, or leave it out for the default",
			rule.value, lowest, rule.to, rule.hint)
	}
}

// orNoneHint ends the range of a rule that also accepts None.
const orNoneHint = ", -1 for none at all"

// isWebAddress reports whether s is a plausible HTTP or HTTPS URL.
func isWebAddress(s string) bool {
	_, rest, found := strings.Cut(s, "://")
	host, _, _ := strings.Cut(rest, "/")
	hasWebScheme := strings.HasPrefix(s, "https://") || strings.HasPrefix(s, "http://")
	return found && hasWebScheme && host != "" && !strings.ContainsAny(s, " \"<>")
}

func isSeriesLetters(s string) bool {
	if len(s) < 1 || len(s) > 3 {
		return false
	}
	for _, r := range s {
		if r < 'A' || r > 'Z' {
			return false
		}
	}
	return true
}

func ids[T any](list []T, id func(T) string) []string {
	out := make([]string, len(list))
	for i, v := range list {
		out[i] = id(v)
	}
	return out
}

// joinAllowed lists the allowed values for a problem's text.
func joinAllowed(list []string) string {
	if len(list) == 0 {
		return "none, because none is defined"
	}
	return strings.Join(list, ", ")
}
