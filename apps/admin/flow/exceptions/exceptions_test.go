package exceptions

import (
	"math/rand/v2"
	"reflect"
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/test/kit/suite"
)

// threeBuildings has two that follow the office, and an annex that works from Tuesday to Saturday.
func threeBuildings() plan.Plan {
	p := plan.Plan{Sites: []plan.Site{{ID: "main"}, {ID: "wing"}, {ID: "annex"}}}
	for day := time.Monday; day <= time.Friday; day++ {
		p.Hours.Week[day], p.Sites[2].Hours.Week[day+1] = calendar.Span{From: 8 * 60, To: 16 * 60}, calendar.Span{From: 11 * 60, To: 14 * 60}
	}
	return p
}

func anyException(random *rand.Rand) Exception {
	e := Exception{Kind: Closed, From: calendar.Date{Year: 2026, Month: time.December, Day: 10 + random.IntN(20)}}
	e.To = e.From.AddDays(random.IntN(2) * random.IntN(12))
	if random.IntN(3) > 0 {
		e.Kind, e.Hours = OtherHours, calendar.Span{From: 7 * 60, To: []calendar.TimeOfDay{10, 13, 18}[random.IntN(3)] * 60}
		e.Longer = [][]plan.SiteID{nil, nil, {"annex"}}[random.IntN(3)]
	}
	e.Without = [][]plan.SiteID{nil, nil, {"main"}, {"wing"}, {"annex"}, {"main", "wing"}, {"main", "annex"}, {"wing", "annex"}}[random.IntN(8)]
	return e
}

func TestAnExceptionIsReadBackAsOne(t *testing.T) {
	suite.EachSeed(t, 1000, func(seed uint64) {
		e, before, p := anyException(rand.New(rand.NewPCG(seed, 0))), threeBuildings(), threeBuildings()
		Replace(&p, Exception{}, e)
		read := append(List(&p), Exception{})
		if len(read) > 2 || Surprises(&p, e.From) != nil {
			t.Fatalf("%+v is read as %+v with the surprises %v, want one and none", e, read, Surprises(&p, e.From))
		}
		rewritten, removed := p, p
		Replace(&rewritten, read[0], read[0])
		for d := range Days(e.From, e.To) {
			for _, s := range p.Sites {
				was, is, again := before.HoursOf(s.ID).Hours(d), p.HoursOf(s.ID).Hours(d), rewritten.HoursOf(s.ID).Hours(d)
				if is.Hours != again.Hours || is.Hours != was.Hours && (!e.Includes(s.ID) || !was.Open && e.From != e.To) {
					t.Fatalf("%+v: on %s, %s goes from %s to %s, and to %s when it is written again", e, d, s.ID, was.Hours, is.Hours, again.Hours)
				}
			}
		}
		if Replace(&removed, read[0], Exception{}); !reflect.DeepEqual(removed, before) {
			t.Fatalf("%+v leaves %+v behind, want nothing", e, recordsOf(&removed))
		}
	})
}
