package erasing

import (
	"context"
	"slices"

	"okienko/office"
	"okienko/office/history"
	"okienko/office/manifest"
	"okienko/office/plan"
	"okienko/office/queue"
)

// resubmitLostErasures records again in the log an erasure that the log has lost, as in a power cut or a restore.
// The state then names a file with names that has been deleted here, and that nothing could make anew.
//
// For example, the names of 3 March are erased on Tuesday, and the office then goes back to Monday's state. That state
// asks for the file with names, but this member has only the one without. So it tells the log to use that one.
func (e *Eraser) resubmitLostErasures(ctx context.Context) {
	var h history.State
	level := 0
	e.host.Read(func(s *office.State) { h, level = s.History, s.Machines.Level })
	if level < plan.WaitsLevel || !e.maySubmit() { // sweep keeps the erased files meanwhile
		return
	}
	if days := e.erasedAlready(&h, queue.At(e.host.Now())); len(days) > 0 {
		e.Log.Warn("the log has lost the erasing of past days, and is told of their files again", "days", len(days))
		_, _ = e.host.Submit(ctx, history.EraseNames{Days: days}) // tried again in the next round
	}
}

// erasedAlready returns the sealed days whose file this member has only in a form with more erased than the state
// says.
func (e *Eraser) erasedAlready(h *history.State, now queue.Moment) (days []history.Replacement) {
	e.mu.Lock()
	defer e.mu.Unlock()
	sealed := addresses(h)
	others, _ := e.Days.Unwanted(sealed) // sweep reports an unreadable folder
	for _, other := range others {
		file, err := e.headOf(other)
		if err != nil || file.erased == history.Nothing {
			continue
		}
		for day, seal := range h.Sealed {
			if seal.Date != file.date || seal.Count != file.count || e.Days.Has(sealed[day]) {
				continue
			}
			r := history.Replacement{Day: day, Erased: int(file.erased), Old: seal.Sum, New: other.String(), Already: true}
			taken := slices.ContainsFunc(days, func(o history.Replacement) bool { return o.Day == day || o.New == r.New })
			if taken || len(days) >= maxDaysPerCommand {
				continue
			}
			if h.CouldBeErased(r, now) && e.Days.Check(other) == nil {
				days = append(days, r)
			}
		}
	}
	return days
}

// addresses returns the addresses of the sealed days' files. The rules have checked that they parse.
func addresses(h *history.State) (all []manifest.Sum) {
	for _, seal := range h.Sealed {
		address, _ := manifest.ParseSum(seal.Sum)
		all = append(all, address)
	}
	return all
}
