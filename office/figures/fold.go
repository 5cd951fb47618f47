package figures

import (
	"slices"
	"strings"
)

// Fold accumulates daily summaries, oldest first, to answer a Question.
type Fold struct {
	question Question
	rest     Tally // data that belongs to no row
	people   int   // residents served, across all rows
	groups   map[string]*group
	queue    queueLength
	fair     fairness
	week     week
	days     int
}

// group accumulates one row of the report.
type group struct {
	name  string
	tally Tally
}

// NewFold returns an empty fold for q.
func NewFold(q Question) *Fold {
	return &Fold{question: q, groups: make(map[string]*group), fair: newFairness()}
}

// Add adds a day, unless the question does not cover it. The caller may reuse s afterwards.
func (f *Fold) Add(s *Summary) {
	if !f.question.Covers(s.Date) {
		return
	}
	f.days++
	if f.question.Until > 0 && s.Date == f.question.To {
		s = s.until(60 * f.question.Until)
	}
	d, weekday := f.begin(s), f.week.begin(s.Date)
	for i := range s.Visits {
		v := &s.Visits[i]
		if v.First {
			d.served = d.served[:0]
		}
		if d.asked(v.Department) {
			line := d.orRest(d.of(v))
			line.Visit(v)
			d.person(v, line)
			d.length.add(v)
			weekday.add(v)
			f.fair.visit(s.Words[v.Class], v)
		}
	}
	for _, o := range s.Overs {
		if v := &s.Visits[o.Visit]; d.asked(v.Department) && !v.Flag {
			d.orRest(d.of(v)).Over(o)
			f.fair.over(s, v, o)
		}
	}
	for _, p := range s.Presence {
		if d.asked(p.Department) {
			d.orRest(d.ofPresence(p)).Presence(p)
		}
	}
	for _, one := range s.Done {
		if d.asked(one.Department) {
			d.orRest(d.ofDone(&s.Visits[one.Visit], one)).Did(one)
		}
	}
	for _, a := range s.Appointments {
		if d.asked(a.Department) {
			d.orRest(d.ofAppointment(a)).Appointment(a)
		}
	}
	f.queue.add(&d.length)
}

// dayFold is the fold of one day.
type dayFold struct {
	fold       *Fold
	sum        *Summary
	department int      // word index of the requested department; -1 for all
	byWord     []*Tally // rows by word index
	single     *Tally   // set if the whole day belongs to one row
	hours      [24]*Tally
	length     minutes
	served     []*Tally // rows in which the current ticket was served
}

func (f *Fold) begin(s *Summary) *dayFold {
	d := &dayFold{fold: f, sum: s, department: -1, byWord: make([]*Tally, len(s.Words))}
	if f.question.Department != "" {
		d.department = len(s.Words) // matches no word
		for i, w := range s.Words {
			if w == string(f.question.Department) {
				d.department = i
			}
		}
	}
	switch f.question.By {
	case ByDay:
		d.single = f.group(s.Date, "")
	case ByMonth:
		d.single = f.group(s.Date[:min(len(s.Date), len("2026-11"))], "")
	}
	return d
}

// person counts a served resident once per row and once in the total.
func (d *dayFold) person(v *Visit, line *Tally) {
	if v.End != Served || slices.Contains(d.served, line) {
		return
	}
	if len(d.served) == 0 {
		d.fold.people++
	}
	d.served = append(d.served, line)
	line.counts.People++
}

func (d *dayFold) asked(department int) bool { return d.department < 0 || d.department == department }

// orRest returns line, or the catch-all tally if line is nil. Everything is counted in exactly one
// tally, and Report merges them into the total.
func (d *dayFold) orRest(line *Tally) *Tally {
	if line == nil {
		return &d.fold.rest
	}
	return line
}

// of returns the row for a visit, or nil if the question has no grouping.
func (d *dayFold) of(v *Visit) *Tally {
	switch d.fold.question.By {
	case ByDepartment:
		return d.word(v.Department)
	case ByService:
		return d.word(v.Service)
	case ByDesk:
		return d.word(v.Desk)
	case ByClerk:
		return d.word(v.Clerk)
	case ByClass:
		return d.word(v.Class)
	case BySource:
		return d.word(v.Source)
	case ByHour:
		return d.hour(v.Began / 3600)
	}
	return d.single
}

// ofDone returns the row for a service done during v: the row of that service or its department if
// grouped by those, otherwise the row of v.
func (d *dayFold) ofDone(v *Visit, one Done) *Tally {
	switch d.fold.question.By {
	case ByDepartment:
		return d.word(one.Department)
	case ByService:
		return d.word(one.Service)
	}
	return d.of(v)
}

// ofPresence returns the row for a clerk's presence, or nil if there is none.
func (d *dayFold) ofPresence(p Presence) *Tally {
	switch d.fold.question.By {
	case ByDepartment:
		return d.word(p.Department)
	case ByDesk:
		return d.word(p.Desk)
	case ByClerk:
		return d.word(p.Clerk)
	case ByHour:
		return d.hour(p.Hour)
	}
	return d.single
}

func (d *dayFold) hour(h int) *Tally {
	h = max(0, min(h, 23)) // overnight tickets started before the day
	if d.hours[h] == nil {
		d.hours[h] = d.fold.group(twoDigits(h), "")
	}
	return d.hours[h]
}

func twoDigits(n int) string { return string([]byte{'0' + byte(n/10), '0' + byte(n%10)}) }

func (d *dayFold) word(w int) *Tally {
	if d.byWord[w] == nil {
		d.byWord[w] = d.fold.group(d.sum.Words[w], d.displayName(w))
	}
	return d.byWord[w]
}

// displayName returns the name that department, service or desk w had on this day.
func (d *dayFold) displayName(w int) string {
	var names []Name
	switch d.fold.question.By {
	case ByDepartment:
		names = d.sum.Departments
	case ByService:
		names = d.sum.Services
	case ByDesk:
		names = d.sum.Desks
	}
	for _, n := range names {
		if n.ID == w {
			return d.sum.Words[n.Name]
		}
	}
	return ""
}

// group returns the row for key, creating it if necessary. The latest name wins.
func (f *Fold) group(key, name string) *Tally {
	g := f.groups[key]
	if g == nil {
		g = &group{}
		f.groups[strings.Clone(key)] = g
	}
	if name != "" && g.name != name {
		g.name = strings.Clone(name)
	}
	return &g.tally
}
