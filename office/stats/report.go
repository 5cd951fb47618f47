package stats

import "sort"

// Report is the answer to a [Query].
type Report struct {
	Query
	Days    int       `json:"days"`              // business days included
	Missing int       `json:"missing,omitempty"` // days that the answering machine does not have yet
	Today   bool      `json:"today,omitempty"`   // includes a day that is not over
	All     Figures   `json:"all"`               // the total of all rows
	Rows    []Row     `json:"rows,omitempty"`    // as Query.By selects
	Queue   []Quarter `json:"queue,omitempty"`   // the length of the queue over the day
	Fair    []Fair    `json:"fair,omitempty"`    // by class of ticket
	Week    []Weekday `json:"week,omitempty"`    // from Monday

	Support Support `json:"support,omitzero"` // the answering machine fills it in from Fold.Support
}

// Row is one row of a report.
type Row struct {
	Key  string `json:"key"`            // identifier, class, hour or date; "" for unassigned
	Name string `json:"name,omitempty"` // latest name in the plan, if any
	Figures
}

// Report returns the result of the fold, with rows sorted by key.
func (f *Fold) Report() Report {
	r := Report{
		Query: f.query,
		Days:  f.days,
		Queue: f.queue.report(),
		Fair:  f.fairness.report(),
		Week:  f.week.report(),
	}

	var all Tally
	all.Merge(&f.ungrouped)
	for key, g := range f.groups { // sorted below
		all.Merge(&g.tally)
		r.Rows = append(r.Rows, Row{Key: key, Name: g.name, Figures: g.tally.Figures()})
	}
	all.counts.People = f.people // a resident served in two rows counts once
	r.All = all.Figures()

	sort.Slice(r.Rows, func(i, j int) bool { return r.Rows[i].Key < r.Rows[j].Key })
	return r
}
