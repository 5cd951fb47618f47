package stats

import (
	"cmp"
	"slices"
	"strings"

	"okienko/office/calendar"
	"okienko/office/queue"
)

// A resident can ask for support with a ticket, such as more time to walk to the desk. That is
// sensitive data, so the statistics give only yearly counts for the whole office, and hide the
// small ones.

// MinShownRequests is the smallest number of requests that a report shows. A smaller number could
// point to a person.
const MinShownRequests = 5

// Support says how often residents asked for each kind of support. It has no total, which would give the small
// numbers away.
type Support struct {
	To       string     `json:"to"`       // the last day that is counted
	Requests []Requests `json:"requests"` // the most frequent first
}

// Requests counts the tickets that stated a need.
type Requests struct {
	Need  queue.Need `json:"need"`
	Count int        `json:"count,omitempty"` // zero stands for fewer than MinShownRequests
}

type monthNeedKey struct {
	month string
	need  queue.Need
}

func (f *Fold) addNeeds(s *Summary) {
	for _, n := range s.Needs {
		// A decoded string would keep its whole summary in memory.
		key := monthNeedKey{month: strings.Clone(monthOf(s.Date)), need: queue.Need(strings.Clone(string(n.Need)))}
		f.needs[key] += n.Count
	}
}

// Support returns the requests in the months before today's month. It returns the zero Support
// unless the query is about a calendar year of the whole office. With any finer period, the
// difference between two reports would reveal on which day somebody asked.
func (f *Fold) Support(today calendar.Date) Support {
	q := f.query
	year, _, _ := strings.Cut(q.From, "-")
	isWholeYear := q.From == year+"-01-01" && q.To == year+"-12-31"
	if !isWholeYear || q.Department != "" {
		return Support{}
	}

	endOfLastMonth := today.AddDays(-today.Day)
	s := Support{To: min(q.To, endOfLastMonth.String())}
	counts := make(map[queue.Need]int)
	for key, n := range f.needs { // sorted below
		if key.month <= monthOf(s.To) {
			counts[key.need] += n
		}
	}
	if len(counts) == 0 {
		return Support{}
	}

	for need, n := range counts { // sorted below
		if n < MinShownRequests {
			n = 0
		}
		s.Requests = append(s.Requests, Requests{Need: need, Count: n})
	}
	slices.SortFunc(s.Requests, func(a, b Requests) int { return cmp.Or(b.Count-a.Count, cmp.Compare(a.Need, b.Need)) })
	return s
}
