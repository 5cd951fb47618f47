package stats

import (
	"sort"
	"strings"
)

// fairness collects the waits and the longest overtaking of each class of ticket, so that a manager
// can see what priority costs the others. It clones the strings that it stores, because a decoded
// string would keep its whole summary in memory.
type fairness struct {
	waits   map[string]*Durations // by class
	longest map[string]Overtaking // by class
}

func newFairness() fairness {
	return fairness{waits: make(map[string]*Durations), longest: make(map[string]Overtaking)}
}

// Overtaking records that a ticket was called before one that had arrived earlier.
type Overtaking struct {
	Date    string `json:"date"`
	Number  string `json:"number"`   // the overtaken ticket
	Seconds int    `json:"seconds"`  // how much later the overtaking ticket arrived
	By      string `json:"by"`       // the overtaking ticket
	ByClass string `json:"by_class"` // its class
	Rail    string `json:"rail"`     // the reason recorded with the call
}

// Fair holds the fairness figures of one class.
type Fair struct {
	Class   string      `json:"class"`
	Wait    Spread      `json:"wait"`
	Longest *Overtaking `json:"longest,omitempty"` // nil when nobody of the class was overtaken
}

// addVisit adds the wait of a visit, if it was called and the time of the call is known.
func (f *fairness) addVisit(class string, v *Visit) {
	if v.Flag || !v.Called {
		return
	}

	d := f.waits[class]
	if d == nil {
		d = &Durations{}
		f.waits[strings.Clone(class)] = d
	}
	d.Add(v.Wait)
}

// addOvertaking stores an overtaking of v if it is the longest so far for v's class.
func (f *fairness) addOvertaking(s *Summary, v *Visit, o Over) {
	class := s.Words[v.Class]
	if before, known := f.longest[class]; known && before.Seconds >= o.Seconds {
		return
	}

	f.longest[strings.Clone(class)] = Overtaking{
		Date:    strings.Clone(s.Date),
		Number:  strings.Clone(s.Words[o.Number]),
		Seconds: o.Seconds,
		By:      strings.Clone(s.Words[o.By]),
		ByClass: strings.Clone(s.Words[o.Class]),
		Rail:    strings.Clone(s.Words[o.Rail]),
	}
}

// report returns one row per class, sorted by class name.
func (f *fairness) report() []Fair {
	var all []Fair
	for class, waits := range f.waits { // sorted below
		row := Fair{Class: class, Wait: waits.Spread()}
		if longest, found := f.longest[class]; found {
			row.Longest = &longest
		}
		all = append(all, row)
	}
	sort.Slice(all, func(i, j int) bool { return all[i].Class < all[j].Class })
	return all
}
