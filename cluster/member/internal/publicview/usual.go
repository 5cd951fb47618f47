package publicview

import (
	"okienko/office"
	"okienko/office/manifest"
	"okienko/office/public"
	"okienko/office/stats"
)

// usualWaits contains the usual waits by hour, and the quiet hours, computed from past days. It is
// computed again only for a new day or plan, and while summaries are missing.
type usualWaits struct {
	basis usualBasis // zero if any summary was missing
	hours []public.Hour
	quiet []public.Quiet
}

// usualBasis is what usualWaits is computed from: the plan's revision, the number of sealed days, the newest
// one's address, and the day on which statistics begin.
type usualBasis struct {
	revision, sealed int
	latest, begins   string
}

// readUsual copies from the state what the usual waits need. It returns a function that brings
// p.usual up to date, and that can run after the state is unlocked.
func (p *publisher) readUsual(s *office.State) func() {
	sealed := s.History.Sealed
	basis := usualBasis{revision: s.Queue.Plan.Revision, sealed: len(sealed), begins: s.History.StatisticsBegin}
	var days []manifest.Sum
	for _, seal := range sealed[max(0, len(sealed)-public.UsualDays):] {
		if sum, err := manifest.ParseSum(seal.Sum); err == nil && s.History.IsCounted(seal.Date) {
			days = append(days, sum)
			basis.latest = seal.Sum
		}
	}

	if basis == p.usual.basis {
		return func() {}
	}

	quiet := public.NewQuietHours(&s.Queue.Plan)
	return func() {
		var week public.Week
		var sum stats.Summary
		missing := p.Summaries.Each(days, func(b []byte) bool {
			if sum.Decode(b) == nil {
				week.Add(&sum)
				quiet.Add(&sum)
			}
			return true
		})

		p.usual = usualWaits{hours: week.Hours(), quiet: quiet.Found()}
		if missing == 0 {
			p.usual.basis = basis
		}
	}
}
