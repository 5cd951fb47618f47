package statistics

import (
	"slices"

	"okienko/apps/admin/flow/audit"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/stats"
)

// topic is a group of measures, such as the waiting times, and has a sheet of its own in the
// workbook. On the screen, related topics share a tab.
type topic struct {
	id               string
	joins            string     // the topic whose tab shows it; empty if it has a tab of its own
	columns          []measure  // none if its rows do not follow the grouping
	charted          []measure  // the series of its chart
	unfitGroupings   []stats.By // groupings that cannot divide it
	fallbackGrouping stats.By   // used in place of an unfit one
}

// The IDs of the topics that the code refers to.
const (
	summaryID  = "summary"
	peopleID   = "people"
	outcomeID  = "outcome"
	waitingID  = "waiting"
	estimateID = "estimate"
	servingID  = "serving"
	desksID    = "desks"
	queueID    = "queue"
	fairID     = "fair" // waits by class of ticket, and who was overtaken
)

var topics = []topic{
	// The summary shows no clerks, so a file that is saved from it must not name any.
	{id: summaryID, unfitGroupings: []stats.By{stats.ByClerk}, fallbackGrouping: stats.ByService},
	{
		id:      peopleID,
		columns: []measure{issued, peopleServed, missed, leftQueue, cancelled},
		charted: []measure{peopleServed, issued},
	},
	{
		id:      waitingID,
		columns: []measure{waitMean, waitMedian, waitNinetieth, waitLongest},
		charted: []measure{waitMean, waitNinetieth},
	},
	{
		id:      servingID,
		columns: []measure{served, servingMean, servingNinetieth, wayMean, parkedMean, stayMean},
		charted: []measure{servingMean, servingNinetieth},
	},
	{id: outcomeID, joins: peopleID, columns: []measure{done, notPossible, notRecorded, servicesDone}, charted: []measure{done}},
	{
		id:               desksID,
		columns:          []measure{deskPresent, deskBusy, deskIdle, deskEmpty, deskBreak},
		charted:          []measure{deskBusy, deskPresent},
		unfitGroupings:   []stats.By{stats.ByService, stats.ByClass, stats.BySource},
		fallbackGrouping: stats.ByDesk,
	},
	{id: queueID, joins: waitingID},
	{
		id:               "appointments",
		columns:          []measure{booked, onTime, cameLate, noShows},
		charted:          []measure{noShows, booked},
		unfitGroupings:   []stats.By{stats.ByDesk, stats.ByClerk, stats.ByClass},
		fallbackGrouping: stats.ByService,
	},
	{
		id:      estimateID,
		joins:   waitingID,
		columns: []measure{estimateError, estimateBias, estimateWithin, estimateUnder, estimateCovered},
		charted: []measure{estimateWithin},
	},
	{id: fairID, joins: waitingID},
}

func findTopic(id string) (topic, bool) {
	i := slices.IndexFunc(topics, func(t topic) bool { return t.id == id })
	return topics[max(i, 0)], i >= 0
}

func (t topic) name() phrase.Text { return phrase.T("figures.topic." + t.id) }

// hasData reports whether the shown period has any figures for a topic.
func (m Model) hasData(t topic) bool {
	r := &m.shown.reports[detail]
	switch {
	case t.id == queueID:
		return len(r.Queue) > 0
	case t.id == fairID:
		return len(r.Fair) > 0
	case t.id == summaryID:
		return r.All.Visits+r.All.Appointments() > 0
	default:
		return r.Days > 0 && len(recordedIn(&r.All, t.columns)) > 0
	}
}

// tabHasData reports whether the shown period has any figures for a topic, or for the topics that
// share its tab.
func (m Model) tabHasData(tab topic) bool {
	return slices.ContainsFunc(topics, func(t topic) bool { return (t.id == tab.id || t.joins == tab.id) && m.hasData(t) })
}

// withTopic shows a topic's tab, with the grouping that the user last chose if that suits the
// topic. An unknown ID changes nothing.
func (m Model) withTopic(id string) Model {
	t, found := findTopic(id)
	if !found {
		return m
	}

	m.soughtRare = ""
	if t.joins == waitingID {
		m.showsRare, m.soughtRare = true, t.id
	}
	if t.joins != "" {
		t, _ = findTopic(t.joins)
	}

	m.topic = t
	m.query.By = m.by
	if slices.Contains(t.unfitGroupings, m.by) {
		m.query.By = t.fallbackGrouping
	}
	return m
}

// withClerks shows the tickets of each clerk.
func (m Model) withClerks() Model {
	m.by = stats.ByClerk
	return m.withTopic(peopleID)
}

// tableOf returns a topic's table and chart.
func (m Model) tableOf(of topic) (t screen.Table) {
	r := &m.shown.reports[detail]
	switch of.id {
	case queueID:
		t = queueTable(r.Queue)
	case fairID:
		// The waits are recast as a report by class, so that the usual table can show them.
		classes := stats.Report{Query: stats.Query{By: stats.ByClass}, All: r.All}
		for _, class := range r.Fair {
			classes.Rows = append(classes.Rows, stats.Row{Key: class.Class, Figures: stats.Figures{Wait: class.Wait}})
		}
		t = m.table(&classes, []measure{waitMean, waitNinetieth, waitLongest})
	default:
		t = m.table(r, of.columns)
		if len(t.Rows) > 0 && len(recordedIn(&r.All, of.charted)) > 0 {
			t.Chart = m.chart(r, of.charted)
		}
	}
	t.Title = of.name()
	return t
}

// queueTable shows the queue's length by quarter of an hour. The chart counts in tenths of a person,
// whereas a quarter's Mean is in hundredths and its Most in whole people.
func queueTable(quarters []stats.Quarter) screen.Table {
	mean := screen.Series{Name: queueMean.header()}
	longest := screen.Series{Name: queueMax.header()}
	t := screen.Table{
		Columns: []screen.Column{{Header: phrase.T("figures.from_time")}, queueMean.column(), queueMax.column()},
		Chart:   screen.Chart{Form: screen.ColumnChart, Axis: byText(stats.ByHour), Digits: 1},
	}
	for _, q := range quarters {
		at := phrase.Literal(timeOfDay(q.Minute))
		t.Rows = append(t.Rows, []phrase.Cell{
			phrase.TimeOfDayCell(at, q.Minute),
			phrase.DecimalCell(round(q.Mean, 10), 1),
			phrase.CountCell(q.Most),
		})
		t.Chart.Labels = append(t.Chart.Labels, at)
		mean.Values = append(mean.Values, round(q.Mean, 10))
		longest.Values = append(longest.Values, 10*q.Most)
	}
	t.Chart.Series = []screen.Series{mean, longest}
	return t
}

// overtakings says for each class who was overtaken most, and the reason that was recorded then.
func (m Model) overtakings() (all []phrase.Text) {
	for _, class := range m.shown.reports[detail].Fair {
		if o := class.Longest; o != nil {
			what := phrase.Plural("figures.overtaking", round(o.Seconds, 60),
				"Number", o.Number, "By", o.By, "Date", calendartext.FormatDate(dateOf(o.Date)))
			all = append(all, phrase.Literal(m.localize(what)+" "+m.localize(audit.PriorityReason(o.Rail, o.ByClass))))
		}
	}
	return all
}
