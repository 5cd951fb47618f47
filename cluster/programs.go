package cluster

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"okienko/internal/remote"
)

// Topics of questions about running programs. A program reports to any one member, which keeps the
// report in memory and passes orders back. The manager's window and the desks ask every member
// themselves, so no member has to trust another's word.
const (
	AboutStatus   = "status"   // takes remote.Status, waits for an order, returns *remote.Order
	AboutResult   = "result"   // takes remote.Result
	AboutPrograms = "programs" // returns []remote.Status
	AboutOrder    = "order"    // takes remote.Order, returns remote.Result
)

// ReportEvery is how long an AboutStatus question waits for an order, and so how often a program
// reports.
const ReportEvery = 5 * time.Second

// NotRunning is the refusal of an order that no program has carried out.
const NotRunning = "not_running"

// Programs returns the newest report of each program that one of the members has heard lately.
func Programs(ctx context.Context, id *Identity, members []Member) []remote.Status {
	var mu sync.Mutex // guards newest
	newest := make(map[string]remote.Status)
	eachMember(members, func(m Member) bool {
		var list []remote.Status
		if AskMember(ctx, id, m, AboutPrograms, nil, &list) != nil {
			return false
		}
		mu.Lock()
		defer mu.Unlock()
		for _, s := range list {
			key := string(s.Machine) + "/" + s.Program
			if other, known := newest[key]; !known || s.Age < other.Age {
				newest[key] = s
			}
		}
		return true
	})
	return slices.SortedFunc(maps.Values(newest), ComparePrograms)
}

// ComparePrograms orders reports by machine, and then by program.
func ComparePrograms(a, b remote.Status) int {
	return cmp.Or(cmp.Compare(a.Machine, b.Machine), cmp.Compare(a.Program, b.Program))
}

// eachMember calls ask for all members at once, and for each one's addresses in turn until it
// returns true.
func eachMember(members []Member, ask func(Member) bool) {
	addresses := make(map[string][]Member)
	for _, m := range members {
		if !slices.Contains(addresses[m.ID], m) {
			addresses[m.ID] = append(addresses[m.ID], m)
		}
	}
	var all sync.WaitGroup
	for _, list := range addresses {
		all.Go(func() { _ = slices.ContainsFunc(list, ask) })
	}
	all.Wait()
}
