package e2e

import (
	"okienko/office"
	"okienko/office/queue"
)

// answersACall looks at the overview of an office without a past, and answers a desk's call for help.
func (v *visit) answersACall() {
	v.manager.t = v.t
	v.manager.sees("po trzech tygodniach", "F3") // said only once the statistics have answered
	v.check(v.Observer.Do(v.ctx, queue.CallForHelp{Desk: "desk-3"}))
	v.manager.points(words("desk.do.help_accept"))
	v.until("the call to be answered", func(s *office.State) bool {
		return len(s.Queue.HelpCalls) == 1 && s.Queue.HelpCalls[0].ByManager
	})
}
