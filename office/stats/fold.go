package stats

import "strings"

// Fold accumulates daily summaries, oldest first, to answer a [Query]. Each visit, desk hour and
// appointment is added to one row, which Query.By selects. Create a Fold with [NewFold].
type Fold struct {
	query     Query
	ungrouped Tally             // data that belongs to no row
	people    int               // residents served, across all rows
	groups    map[string]*group // the rows, by Row.Key
	queue     queueLength
	fairness  fairness
	week      week
	days      int // days added
	needs     map[monthNeedKey]int
}

// group accumulates one row of the report.
type group struct {
	name  string
	tally Tally
}

// NewFold returns an empty fold for q.
func NewFold(q Query) *Fold {
	return &Fold{
		query:    q,
		groups:   make(map[string]*group),
		fairness: newFairness(),
		needs:    make(map[monthNeedKey]int),
	}
}

// Add adds a day, unless the query does not cover it. The caller may reuse s afterwards.
func (f *Fold) Add(s *Summary) {
	if !f.query.Covers(s.Date) {
		return
	}

	f.days++
	f.addNeeds(s)
	if f.query.Until > 0 && s.Date == f.query.To {
		s = s.until(60 * f.query.Until)
	}

	d := f.beginDay(s)
	d.addVisits()

	for _, o := range s.Overs {
		if v := &s.Visits[o.Visit]; d.isRequested(v.Department) && !v.Flag {
			d.orUngrouped(d.rowOfVisit(v)).Over(o)
			f.fairness.addOvertaking(s, v, o)
		}
	}

	for _, p := range s.Presence {
		if d.isRequested(p.Department) {
			d.orUngrouped(d.rowOfPresence(p)).Presence(p)
		}
	}

	for _, done := range s.Done {
		if d.isRequested(done.Department) {
			d.orUngrouped(d.rowOfDone(&s.Visits[done.Visit], done)).Did(done)
		}
	}

	for _, a := range s.Appointments {
		if d.isRequested(a.Department) {
			d.orUngrouped(d.rowOfAppointment(a)).Appointment(a)
		}
	}

	f.queue.add(&d.queueChanges)
}

// dayFold adds one day to a Fold. It caches the rows by the day's own word indexes, which saves a
// map lookup for each visit.
type dayFold struct {
	fold         *Fold
	summary      *Summary
	department   int             // word index of the requested department; -1 for all
	byWord       []*Tally        // rows by word index
	wholeDayRow  *Tally          // set if the whole day belongs to one row
	hours        [24]*Tally      // rows by hour
	queueChanges queueChanges    // changes of the queue length
	served       []countedPeople // the served visits of the current ticket so far
}

// countedPeople records how many people of one ticket a row has counted.
type countedPeople struct {
	row    *Tally
	people int
}

func (f *Fold) beginDay(s *Summary) *dayFold {
	d := &dayFold{fold: f, summary: s, department: -1, byWord: make([]*Tally, len(s.Words))}
	if f.query.Department != "" {
		d.department = len(s.Words) // matches no word
		for i, w := range s.Words {
			if w == string(f.query.Department) {
				d.department = i
			}
		}
	}

	switch f.query.By {
	case ByDay:
		d.wholeDayRow = f.groupTally(s.Date, "")
	case ByMonth:
		d.wholeDayRow = f.groupTally(monthOf(s.Date), "")
	}
	return d
}

// addVisits adds the day's visits to their rows, and to the parts of the report that have no rows.
func (d *dayFold) addVisits() {
	f, s := d.fold, d.summary
	weekday := f.week.countDay(s.Date)
	for i := range s.Visits {
		v := &s.Visits[i]
		if v.First { // a ticket's visits are consecutive
			d.served = d.served[:0]
		}
		if !d.isRequested(v.Department) {
			continue
		}

		row := d.orUngrouped(d.rowOfVisit(v))
		row.Visit(v)
		if v.lacksTimes() && f.query.By == ByClerk {
			// The report must not show who forgets to finish visits, so these go under no name.
			row.counts.Flagged--
			f.groupTally("", "").counts.Flagged++
		}

		d.countPeople(v, row)
		d.queueChanges.add(v)
		weekday.add(v)
		f.fairness.addVisit(s.Words[v.Class], v)
	}
}

// countPeople counts each served resident once per row and once in the total, even if the ticket had
// several visits.
func (d *dayFold) countPeople(v *Visit, row *Tally) {
	if v.End != Served {
		return
	}

	people := 1 + v.Companions
	inRow, inAll := 0, 0 // the ticket's people who are counted already
	for _, c := range d.served {
		inAll = max(inAll, c.people)
		if c.row == row {
			inRow = max(inRow, c.people)
		}
	}

	d.fold.people += max(0, people-inAll)
	row.counts.People += max(0, people-inRow)
	d.served = append(d.served, countedPeople{row: row, people: people})
}

// isRequested reports whether the query covers the department with the given word index.
func (d *dayFold) isRequested(department int) bool {
	return d.department < 0 || d.department == department
}

// orUngrouped returns row, or the catch-all tally if row is nil. Everything is counted in exactly one
// tally, and Report merges them into the total.
func (d *dayFold) orUngrouped(row *Tally) *Tally {
	if row == nil {
		return &d.fold.ungrouped
	}
	return row
}

// rowOfVisit returns the row for a visit, or nil if the query has no grouping.
func (d *dayFold) rowOfVisit(v *Visit) *Tally {
	switch d.fold.query.By {
	case ByDepartment:
		return d.rowOfWord(v.Department)
	case ByService:
		return d.rowOfWord(v.Service)
	case ByDesk:
		return d.rowOfWord(v.Desk)
	case ByClerk:
		return d.rowOfWord(v.Clerk)
	case ByClass:
		return d.rowOfWord(v.Class)
	case BySource:
		return d.rowOfWord(v.Source)
	case ByHour:
		return d.rowOfHour(v.Began / 3600)
	}
	return d.wholeDayRow
}

// rowOfDone returns the row for a service done during v: the row of that service or its department if
// grouped by those, otherwise the row of v.
func (d *dayFold) rowOfDone(v *Visit, done Done) *Tally {
	switch d.fold.query.By {
	case ByDepartment:
		return d.rowOfWord(done.Department)
	case ByService:
		return d.rowOfWord(done.Service)
	}
	return d.rowOfVisit(v)
}

// rowOfPresence returns the row for a clerk's presence, or nil if there is none.
func (d *dayFold) rowOfPresence(p Presence) *Tally {
	switch d.fold.query.By {
	case ByDepartment:
		return d.rowOfWord(p.Department)
	case ByDesk:
		return d.rowOfWord(p.Desk)
	case ByClerk:
		return d.rowOfWord(p.Clerk)
	case ByHour:
		return d.rowOfHour(p.Hour)
	}
	return d.wholeDayRow
}

func (d *dayFold) rowOfHour(h int) *Tally {
	h = max(0, min(h, 23)) // overnight tickets started before the day
	if d.hours[h] == nil {
		d.hours[h] = d.fold.groupTally(twoDigits(h), "")
	}
	return d.hours[h]
}

func monthOf(date string) string { return date[:min(len(date), len("2026-11"))] }

func twoDigits(n int) string { return string([]byte{'0' + byte(n/10), '0' + byte(n%10)}) }

// rowOfWord returns the row whose key is the word with index w.
func (d *dayFold) rowOfWord(w int) *Tally {
	if d.byWord[w] == nil {
		d.byWord[w] = d.fold.groupTally(d.summary.Words[w], d.displayName(w))
	}
	return d.byWord[w]
}

// displayName returns the name that the department, service or desk with word index w had on this
// day.
func (d *dayFold) displayName(w int) string {
	var names []Name
	switch d.fold.query.By {
	case ByDepartment:
		names = d.summary.Departments
	case ByService:
		names = d.summary.Services
	case ByDesk:
		names = d.summary.Desks
	}
	for _, n := range names {
		if n.ID == w {
			return d.summary.Words[n.Name]
		}
	}
	return ""
}

// groupTally returns the row for key, creating it if necessary. The latest name wins.
func (f *Fold) groupTally(key, name string) *Tally {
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
