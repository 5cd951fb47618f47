package office_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"reflect"
	"slices"
	"sort"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office"
	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/stats"
	"okienko/test/kit/property"
)

// TestFiguresMatchNaiveCounts computes the figures of a random walk twice, for every grouping: with
// package stats via encoded summaries, and with a naive implementation that lists every duration
// and inspects every minute. One of the two reads the day's file.
func TestFiguresMatchNaiveCounts(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		s := run(walkWith(t, false), nil) // the naive figures know no appointments or corrections
		for _, day := range daysOf(t, s) {
			sum := stats.Summarize(day, time.UTC, s.Queue.Now)
			if file, kept := stats.Summarize(day, time.UTC, s.Queue.Now), sum.Encode(); !bytes.Equal(file.Encode(), kept) {
				t.Fatal("the same day has two summaries")
			}
			for i, by := range stats.Bys() {
				department := []plan.DepartmentID{"", "civil", "tax"}[rapid.IntRange(0, 2).Draw(t, fmt.Sprint("department ", i))]
				q := stats.Query{From: day.Date, To: day.Date, By: by, Department: department}
				fold := stats.NewFold(q)
				var read stats.Summary
				if err := read.Decode(sum.Encode()); err != nil {
					t.Fatal(err)
				}
				fold.Add(&read)
				want := naiveFigures{day: day, now: s.Queue.Now, department: department}.report(q)
				if got := fold.Report(); !reflect.DeepEqual(got, want) {
					t.Fatalf("by %s in %q on %s: counted, and plainly\n%s", by, department, day.Date, differences(t, got, want))
				}
			}
		}
	})
}

// differences returns the lines in which two reports differ.
func differences(t *rapid.T, got, want stats.Report) string {
	lines := func(r stats.Report) []string {
		b, err := json.MarshalIndent(r, "", " ")
		if err != nil {
			t.Fatal(err)
		}
		return strings.Split(string(b), "\n")
	}
	var said strings.Builder
	a, b := lines(got), lines(want)
	for i := range max(len(a), len(b)) {
		if i >= len(a) || i >= len(b) || a[i] != b[i] {
			fmt.Fprintf(&said, "%s\n%s\n", strings.Join(a[min(i, len(a)):min(i+3, len(a))], ""), strings.Join(b[min(i, len(b)):min(i+3, len(b))], ""))
			break
		}
	}
	return said.String()
}

// daysOf returns a state's days as their files would hold them.
func daysOf(t *rapid.T, s *office.State) []history.Day {
	var days []history.Day
	for _, p := range append(s.Queue.Past[:len(s.Queue.Past):len(s.Queue.Past)], s.Queue.Today()) {
		file, err := history.Of(p).Encode()
		if err != nil {
			t.Fatal(err)
		}
		d, err := history.Decode(file)
		if err != nil {
			t.Fatal(err)
		}
		days = append(days, d)
	}
	return days
}

// naiveFigures is the naive reference implementation of a day's figures.
type naiveFigures struct {
	day        history.Day
	now        queue.Moment
	department plan.DepartmentID
}

// timeline records which queues and desks a ticket was at.
type timeline struct {
	leg   int
	phase queue.Phase
	since queue.Moment
	what  string
	desk  plan.DeskID
	hands []held
	waits []held
	home  []held // while it had ended
	night []held // waits that were kept for the next day
	calls []call

	longCall []int // legs with a call that was left open
	fromCall []int // legs with a visit whose start nobody marked
}

// call is a move that calls a ticket.
type call struct {
	queue.Move
	leg int
}

// held is an interval at a desk or in a service's queue.
type held struct {
	leg      int
	desk     plan.DeskID
	service  plan.ServiceID
	from, to queue.Moment
}

// timelineOf replays a ticket's history move by move. An undo restores the earlier state, as if it
// had continued without interruption.
func timelineOf(t history.Ticket, until queue.Moment) timeline {
	if t.EndedAt != 0 {
		until = t.EndedAt
	}

	var before []timeline
	now := timeline{}
	for _, m := range t.Moves {
		before = append(before, now)
		switch {
		case m.Undoes > 0:
			now = before[m.Undoes-1]
			continue
		case m.Remark, m.What == "ticket_noted", m.What == "finish_corrected", m.What == "ticket_favoured", m.What == "favour_ended":
			continue
		}

		now = now.leave(t, m.At)
		if m.What == "ticket_kept" && now.what != m.What {
			now.night = append(slices.Clip(now.night), held{from: now.since, to: m.At})
		}
		if now.phase == queue.Called && !m.FromCall && m.At.Since(now.since) >= 20*time.Minute {
			now.longCall = append(slices.Clip(now.longCall), now.leg)
		}
		if m.Phase == queue.Called {
			now.calls = append(slices.Clip(now.calls), call{m, now.leg})
		}
		if m.FromCall {
			now.fromCall = append(slices.Clip(now.fromCall), now.leg)
		}

		freed := now.phase == queue.Called && !m.FromCall // a desk whose clerk has gone: the ticket stays in its leg
		if !freed && (m.What == "ticket_transferred" || m.What == "ticket_sent_back" || m.What == "visit_continued") {
			now.leg++
		}
		now.phase = m.Phase
		now.since = m.At
		now.what = m.What
		now.desk = m.Desk
	}
	return now.leave(t, until)
}

func (l timeline) leave(t history.Ticket, at queue.Moment) timeline {
	l.hands, l.waits = l.hands[:len(l.hands):len(l.hands)], l.waits[:len(l.waits):len(l.waits)]
	if l.what == "ticket_kept" {
		l.night = append(slices.Clip(l.night), held{from: l.since, to: at})
	}
	switch {
	case l.phase != "" && !l.phase.Live():
		l.home = append(slices.Clip(l.home), held{from: l.since, to: at})
	case l.phase == queue.Called || l.phase == queue.Serving:
		l.hands = append(l.hands, held{leg: l.leg, desk: l.desk, from: l.since, to: at})
	case l.phase == queue.Waiting && l.what != "ticket_absent" && l.leg < len(t.Legs):
		l.waits = append(l.waits, held{service: t.Legs[l.leg].Service, from: l.since, to: at})
	}
	return l
}

// naiveVisit is one leg, as recorded by the rules.
type naiveVisit struct {
	queue.Leg
	ticket      *history.Ticket
	first, last bool
	fromCall    bool
	untimed     bool
	allTimed    bool // this leg and those before it
	offline     bool
	silent      string // why no display announced its first call
	home        []held
}

// atHome returns how much of a period the resident spent at home.
func (v naiveVisit) atHome(from, to queue.Moment) (sum queue.Moment) {
	for _, h := range v.home {
		sum += max(0, min(to, h.to)-max(from, h.from))
	}
	return sum
}

// inOffice returns the other seconds of the period.
func (v naiveVisit) inOffice(from, to queue.Moment) int {
	return max(0, int(to-from-v.atHome(from, to))/1000)
}

func (v naiveVisit) called() bool { return v.Calls > 0 && v.silent != queue.CameWithoutTicket }
func (v naiveVisit) served() bool { return v.StartedAt != 0 }
func (v naiveVisit) open() bool   { return v.Ended == 0 }

// from returns the start of the wait: the start of the leg, or the booked time.
func (v naiveVisit) from() queue.Moment {
	if v.first {
		return max(v.Began, v.ticket.Booked)
	}
	return v.Began
}

// wait returns the time until the first call.
func (v naiveVisit) wait() int { return v.inOffice(v.from(), v.FirstCalled) }

// everything is the key of the total row.
const everything = "*"

// keyOf returns a visit's row key.
func (p naiveFigures) keyOf(by stats.By, v naiveVisit) string {
	switch by {
	case stats.ByDepartment:
		return string(p.departmentOf(v.Service))
	case stats.ByService:
		return string(v.Service)
	case stats.ByDesk:
		return string(v.Desk)
	case stats.ByClerk:
		return v.Clerk
	case stats.ByClass:
		return string(v.ticket.Class)
	case stats.BySource:
		return string(v.ticket.Source)
	case stats.ByHour:
		return p.hourOf(v.from())
	}
	return p.dateOf(by)
}

// dateOf returns the day's row key in groupings by date.
func (p naiveFigures) dateOf(by stats.By) string {
	switch by {
	case stats.ByDay:
		return p.day.Date
	case stats.ByMonth:
		return p.day.Date[:len("2026-11")]
	}
	return everything
}

// hourOf returns the hour of a moment, clamped to the business day.
func (p naiveFigures) hourOf(at queue.Moment) string {
	switch date := at.Time().Format(time.DateOnly); {
	case date < p.day.Date:
		return "00"
	case date > p.day.Date:
		return "23"
	}
	return at.Time().Format("15")
}

// keyOfDone returns the row key of a service completed in a visit.
func (p naiveFigures) keyOfDone(by stats.By, v naiveVisit, d queue.Done) string {
	switch by {
	case stats.ByDepartment:
		return string(p.departmentOf(d.Service))
	case stats.ByService:
		return string(d.Service)
	}
	return p.keyOf(by, v)
}

// keyOfHour returns the row key for an hour of attendance. There is none if the grouping does not
// apply to desks.
func (p naiveFigures) keyOfHour(by stats.By, a queue.Attendance, hour int) (string, bool) {
	switch by {
	case stats.ByDepartment:
		return string(p.deskOf(a.Desk).Department), true
	case stats.ByDesk:
		return string(a.Desk), true
	case stats.ByClerk:
		return a.Clerk, true
	case stats.ByHour:
		return fmt.Sprintf("%02d", hour), true
	case stats.ByService, stats.ByClass, stats.BySource:
		return "", false
	}
	return p.dateOf(by), true
}

// nameOf returns a row's display name.
func (p naiveFigures) nameOf(by stats.By, key string) string {
	switch by {
	case stats.ByDepartment:
		for _, v := range p.day.Arranged.Departments {
			if string(v.ID) == key {
				return v.Name.PL
			}
		}
	case stats.ByService:
		for _, v := range p.day.Arranged.Services {
			if string(v.ID) == key {
				return v.Name.PL
			}
		}
	case stats.ByDesk:
		for _, v := range p.day.Arranged.Desks {
			if string(v.ID) == key {
				return fmt.Sprint(v.Number)
			}
		}
	}
	return ""
}

// report answers as a fold would.
func (p naiveFigures) report(q stats.Query) stats.Report {
	all := p.figures(stats.ByNothing, everything)
	all.Desks = p.desks(stats.ByNothing, everything)
	r := stats.Report{Query: q, Days: 1, All: all, Queue: p.queue(), Fair: p.fair(), Week: p.week()}
	if q.By == stats.ByNothing {
		return r
	}

	seen := map[string]bool{}
	for _, v := range p.visits() {
		seen[p.keyOf(q.By, v)] = true
		if v.untimed && q.By == stats.ByClerk {
			seen[""] = true
		}
	}
	for _, v := range p.allVisits() {
		for _, d := range v.Done {
			if p.does(d) {
				seen[p.keyOfDone(q.By, v, d)] = true
			}
		}
	}
	for _, key := range p.attended(q.By) {
		seen[key] = true
	}
	if key := p.dateOf(q.By); key != everything {
		seen[key] = true
	}

	var keys []string
	for key := range seen {
		keys = append(keys, key)
	}
	sort.Strings(keys)

	for _, key := range keys {
		f := p.figures(q.By, key)
		f.Desks = p.desks(q.By, key)
		r.Rows = append(r.Rows, stats.Row{Key: key, Name: p.nameOf(q.By, key), Figures: f})
	}
	return r
}

// attended returns the keys of the rows that have attendance.
func (p naiveFigures) attended(by stats.By) (keys []string) {
	at := p.moments()
	for _, a := range p.day.Attended {
		for hour := range 24 {
			if key, some := p.keyOfHour(by, a, hour); some && p.isThere(a, hour, at) {
				keys = append(keys, key)
			}
		}
	}
	return keys
}

// isThere reports whether an attendance covers one of the moments in an hour, at a desk that the
// question selects.
func (p naiveFigures) isThere(a queue.Attendance, hour int, at []queue.Moment) bool {
	if department := p.deskOf(a.Desk).Department; p.department != "" && department != p.department {
		return false
	}
	for i := 0; i+1 < len(at); i++ {
		if at[i] >= a.Began && at[i] < p.ends(a) && at[i].Time().Hour() == hour {
			return true
		}
	}
	return false
}

// does reports whether the question selects a completed service.
func (p naiveFigures) does(d queue.Done) bool {
	return p.department == "" || p.departmentOf(d.Service) == p.department
}

// visits returns the visits that the question selects.
func (p naiveFigures) visits() (list []naiveVisit) {
	for _, v := range p.allVisits() {
		if p.department == "" || p.departmentOf(v.Service) == p.department {
			list = append(list, v)
		}
	}
	return list
}

func (p naiveFigures) allVisits() []naiveVisit {
	var list []naiveVisit
	for i := range p.day.Tickets {
		t := &p.day.Tickets[i]
		l, allTimed := timelineOf(*t, p.now), true
		for _, h := range l.night {
			l.home = append(l.home, held{from: h.from, to: min(h.to, p.day.Opens)})
		}
		for n, leg := range t.Legs {
			v := naiveVisit{Leg: leg, ticket: t, first: n == 0, last: n == len(t.Legs)-1, fromCall: slices.Contains(l.fromCall, n), home: l.home}
			v.untimed = leg.Flagged || slices.Contains(l.longCall, n)
			allTimed = allTimed && !v.untimed
			v.allTimed = allTimed
			v.untimed = v.untimed || v.served() && !v.open() && v.ServedMillis < 10_000

			for _, c := range slices.Backward(l.calls) {
				if c.leg == n {
					v.silent, v.offline = c.Reason, v.offline || c.What == "call_replayed"
				}
			}
			if n > 0 && t.Legs[n-1].How == queue.LegContinued { // it began without any call
				v.silent = ""
			}
			list = append(list, v)
		}
	}
	return list
}

func (p naiveFigures) departmentOf(id plan.ServiceID) plan.DepartmentID {
	for _, v := range p.day.Arranged.Services {
		if v.ID == id {
			return v.Department
		}
	}
	return ""
}

// figures returns one row's figures, except those of desks.
func (p naiveFigures) figures(by stats.By, key string) stats.Figures {
	var f stats.Figures
	var wait, way, serving, parked, stay, off []int
	people := map[queue.TicketID]bool{}
	for _, v := range p.visits() {
		if v.untimed && (by == stats.ByClerk && key == "" || by != stats.ByClerk && p.keyOf(by, v) == key) {
			f.Flagged++
		}
		if p.keyOf(by, v) != key {
			continue
		}

		f.Visits++
		if v.first {
			f.Issued++
		}
		switch {
		case v.open():
			f.Open++
		case v.served():
			f.Served++
			people[v.ticket.ID] = true
			switch v.Outcome {
			case queue.CouldBeDone:
				f.Done++
			case queue.NotPossible:
				f.NotPossible++
			}
		case v.How == queue.LegTransferred:
			f.Moved++
		case v.ticket.Phase == queue.Missed:
			f.Missed++
		case v.How == queue.LegCancelled:
			f.Cancelled++
		default:
			f.Left++
		}

		if v.offline {
			continue
		}
		if v.called() {
			wait = append(wait, v.wait())
		}
		if v.served() && !v.open() && !v.untimed {
			serving = append(serving, int(v.ServedMillis/1000))
			if v.fromCall {
				f.FromCall++
			} else if v.called() && v.silent == "" {
				way = append(way, int(v.WayMillis/1000))
			}
			if v.last && v.allTimed {
				stay = append(stay, v.inOffice(max(v.ticket.Issued, v.ticket.Booked), v.Ended))
			}
		}
		if v.ParkedMillis >= 1000 && !v.open() && !v.untimed {
			parked = append(parked, int(v.ParkedMillis/1000))
		}

		if told := v.ticket.Told; told != nil && v.first && v.called() && v.atHome(v.from(), v.FirstCalled) < 1000 {
			middle := (told.From + told.To) * 30
			off = append(off, middle-v.wait())
			if minutes := v.wait() / 60; told.From <= minutes && minutes <= told.To {
				f.Estimate.Covered++
			}
			if d := math.Abs(float64(middle - v.wait())); d <= 300 || d <= float64(v.wait())/4 {
				f.Estimate.Within++
			}
			if v.wait() > middle+600 {
				f.Estimate.Under++
			}
		}

		if longest, _ := p.overtaken(v); longest >= 0 {
			f.Counts.Overtaken++
			f.LongestOver = max(f.LongestOver, longest)
		}
	}

	f.Wait = spread(wait)
	f.Way = spread(way)
	f.Serving = spread(serving)
	f.Parked = spread(parked)
	f.Stay = spread(stay)
	f.People = len(people)
	f.Services = p.did(by, key)
	f.Estimate.Count = len(off)
	if len(off) > 0 {
		bias, sum := 0.0, 0.0
		for _, v := range off {
			bias = bias + float64(v)
			sum = sum + math.Abs(float64(v))
		}
		f.Estimate.Bias = int(math.Round(bias / float64(len(off))))
		f.Estimate.Error = int(math.Round(sum / float64(len(off))))
	}
	return f
}

// did returns the number of completed services in a row.
func (p naiveFigures) did(by stats.By, key string) (n int) {
	for _, v := range p.allVisits() {
		for _, d := range v.Done {
			if p.does(d) && p.keyOfDone(by, v, d) == key {
				n += d.Count
			}
		}
	}
	return n
}

func spread(list []int) stats.Spread {
	if len(list) == 0 {
		return stats.Spread{}
	}
	sort.Ints(list)
	sum, n := 0, len(list)
	for _, v := range list {
		sum += v
	}
	atMost := func(share int) int { // nearest-rank percentile
		for _, v := range list {
			if count := sort.SearchInts(list, v+1); count*100 >= share*n {
				return v
			}
		}
		return -1
	}
	return stats.Spread{Count: n, Mean: (2*sum + n) / (2 * n), Median: atMost(50), Ninetieth: atMost(90), Longest: list[n-1]}
}

// overtaken returns the size and details of the worst overtaking of a visit by a later arrival. The
// size is negative if there was none.
func (p naiveFigures) overtaken(v naiveVisit) (int, stats.Overtaking) {
	longest, said := -1, stats.Overtaking{}
	for _, other := range p.day.Tickets {
		undone := map[int]bool{}
		for _, m := range other.Moves {
			undone[m.Undoes] = true
		}

		for i, m := range other.Moves {
			if m.Why == nil || undone[i+1] || !during(v, m.At) {
				continue
			}
			for _, id := range m.Why.PassedOver {
				by := int(referenceAt(other, m.At)-v.Reference) / 1000
				if id == v.ticket.ID && referenceAt(other, m.At) > v.Reference && by > longest {
					longest = by
					said = stats.Overtaking{
						Date: p.day.Date, Number: number(*v.ticket), Seconds: by, By: number(other), ByClass: string(other.Class), Rail: string(m.Why.Rail),
					}
				}
			}
		}
	}
	return longest, said
}

// during reports whether a visit is its ticket's newest at a moment.
func during(v naiveVisit, at queue.Moment) bool { return v.Began <= at && (v.last || at < v.Ended) }

// referenceAt returns the reference time of the leg that a ticket was in at a moment.
func referenceAt(t history.Ticket, at queue.Moment) queue.Moment {
	r := queue.Moment(0)
	for _, leg := range t.Legs {
		if leg.Began <= at {
			r = leg.Reference
		}
	}
	return r
}

func number(t history.Ticket) string { return fmt.Sprintf("%s%03d", t.Series, t.No) }

// desks computes one row's desk figures by inspecting every desk at every change.
func (p naiveFigures) desks(by stats.By, key string) (all stats.Desks) {
	at, seen := p.moments(), p.timeline()
	for _, a := range p.day.Attended {
		if department := p.deskOf(a.Desk).Department; p.department != "" && department != p.department {
			continue
		}

		rest, busy, idle, empty := map[int]int64{}, map[int]int64{}, map[int]int64{}, map[int]int64{}
		for i := 0; i+1 < len(at); i++ {
			from, lasted, hour := at[i], int64(at[i+1]-at[i]), at[i].Time().Hour()
			switch {
			case from < a.Began || from >= p.ends(a):
			case p.busy(seen, a.Desk, from):
				busy[hour] += lasted
			case a.Break != "":
				rest[hour] += lasted
			case p.awaited(seen, a.Desk, from):
				idle[hour] += lasted
			default:
				empty[hour] += lasted
			}
		}

		for hour := range 24 {
			if of, some := p.keyOfHour(by, a, hour); !some || of != key {
				continue
			}
			r, b, i, e := int(rest[hour]/1000), int(busy[hour]/1000), int(idle[hour]/1000), int(empty[hour]/1000)
			all.Present += r + b + i + e
			all.Break += r
			all.Busy += b
			all.Idle += i
			all.Empty += e
			all.Busy -= p.untimed(seen, a, hour)
		}
	}
	return all
}

func (p naiveFigures) timeline() []timeline {
	var all []timeline
	for _, t := range p.day.Tickets {
		all = append(all, timelineOf(t, p.now))
	}
	return all
}

// moments returns every moment of change within opening hours, and every full hour.
func (p naiveFigures) moments() []queue.Moment {
	moments := map[queue.Moment]bool{p.day.Opens: true, p.day.Closes: true, p.now: true}
	for at := p.day.Opens; at < p.day.Closes; at += 3_600_000 {
		moments[at] = true
	}
	for _, l := range p.timeline() {
		for _, h := range append(l.hands[:len(l.hands):len(l.hands)], l.waits...) {
			moments[h.from], moments[h.to] = true, true
		}
	}
	for _, a := range p.day.Attended {
		moments[a.Began], moments[a.Ended] = true, true
	}
	var at []queue.Moment
	for m := range moments {
		if p.day.Opens <= m && m <= p.day.Closes {
			at = append(at, m)
		}
	}
	slices.Sort(at)
	return at
}

func (p naiveFigures) ends(a queue.Attendance) queue.Moment {
	if a.Ended == 0 {
		return p.now
	}
	return a.Ended
}

func (p naiveFigures) deskOf(id plan.DeskID) queue.ArrangedDesk {
	for _, d := range p.day.Arranged.Desks {
		if d.ID == id {
			return d
		}
	}
	return queue.ArrangedDesk{}
}

func (p naiveFigures) busy(seen []timeline, desk plan.DeskID, at queue.Moment) bool {
	for _, l := range seen {
		for _, h := range l.hands {
			if h.desk == desk && h.from <= at && at < h.to {
				return true
			}
		}
	}
	return false
}

// untimed returns the seconds of an hour of attendance that went on visits which were not timed.
func (p naiveFigures) untimed(seen []timeline, a queue.Attendance, hour int) (seconds int) {
	begins := queue.At(p.day.Opens.Time().Truncate(24 * time.Hour)).Add(time.Duration(hour) * time.Hour)
	from, to := max(begins, a.Began, p.day.Opens), min(begins.Add(time.Hour), p.ends(a), p.day.Closes)
	for i, l := range seen {
		for _, h := range l.hands {
			if h.desk == a.Desk && (p.day.Tickets[i].Legs[h.leg].Flagged || slices.Contains(l.longCall, h.leg)) {
				seconds += max(0, int(min(to, h.to)-max(from, h.from))/1000)
			}
		}
	}
	return seconds
}

func (p naiveFigures) awaited(seen []timeline, desk plan.DeskID, at queue.Moment) bool {
	for _, l := range seen {
		for _, h := range l.waits {
			for _, service := range p.deskOf(desk).Services {
				if service == h.service && h.from <= at && at < h.to {
					return true
				}
			}
		}
	}
	return false
}

// queue samples the queue length at every full minute of the day.
func (p naiveFigures) queue() []stats.Quarter {
	midnight, _ := time.Parse(time.DateOnly, p.day.Date)
	visits := p.visits()
	var quarters []stats.Quarter
	for quarter := range 96 {
		sum, most := 0, 0
		for minute := quarter * 15; minute < quarter*15+15; minute++ {
			n := 0
			for _, v := range visits {
				if p.waitsAt(v, midnight, minute*60) {
					n++
				}
			}
			sum, most = sum+n, max(most, n)
		}
		quarters = append(quarters, stats.Quarter{Minute: quarter * 15, Mean: (2*100*sum + 15) / 30, Most: most})
	}

	for len(quarters) > 0 && quarters[0].Most == 0 {
		quarters = quarters[1:]
	}
	for len(quarters) > 0 && quarters[len(quarters)-1].Most == 0 {
		quarters = quarters[:len(quarters)-1]
	}
	if len(quarters) == 0 {
		return nil
	}
	return quarters
}

// waitsAt reports whether a visit waits at a second of the day. One that was served
// without a call never did.
func (p naiveFigures) waitsAt(v naiveVisit, midnight time.Time, second int) bool {
	to := v.Ended
	if to == 0 {
		to = p.now
	}
	switch {
	case v.called():
		to = v.FirstCalled
	case v.served():
		return false
	}
	from := int(v.from().Time().Sub(midnight)/time.Second) + int(v.atHome(v.from(), to)/1000)
	return from <= second && second < from+v.inOffice(v.from(), to)
}

func (p naiveFigures) fair() []stats.Fair {
	var all []stats.Fair
	for _, class := range []queue.Class{queue.Booked, queue.Ordinary, queue.Preferential} {
		var waits []int
		longest, said := -1, stats.Overtaking{}
		for _, v := range p.visits() {
			if v.ticket.Class == class && !v.offline {
				if v.called() {
					waits = append(waits, v.wait())
				}
				if by, words := p.overtaken(v); by > longest {
					longest, said = by, words
				}
			}
		}

		if len(waits) > 0 {
			one := stats.Fair{Class: string(class), Wait: spread(waits)}
			if longest >= 0 {
				one.Longest = &said
			}
			all = append(all, one)
		}
	}
	return all
}

func (p naiveFigures) week() []stats.Weekday {
	midnight, _ := time.Parse(time.DateOnly, p.day.Date)
	day := stats.Weekday{Day: midnight.Weekday(), Days: 1}
	for _, v := range p.visits() {
		since := v.from().Time().Sub(midnight)
		if since < 0 {
			continue
		}

		hour := min(since/time.Hour, 23)
		day.Visits[hour]++
		if v.called() && !v.offline {
			day.Calls[hour]++
			day.Waited[hour] += v.wait()
		}
	}
	return []stats.Weekday{day}
}
