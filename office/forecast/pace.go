package forecast

import (
	"okienko/office/plan"
	"okienko/office/queue"
	"slices"
)

// pace estimates how much longer or shorter today's visits are than the learned ones: overall, per
// service and per desk. The pace of one visit is the sum of these three effects.
type pace struct {
	day      estimate
	services []estimate
	desks    []estimate
}

// estimate is the logarithm of a pace factor, with its standard deviation.
type estimate struct{ mean, deviation logValue }

// Prior variances of the paces. Days and clerks deviate by about a ninth, a service known only
// from the plan's minutes by a third, and a well-known service by a twentieth.
// Each is a squared logValue, which counts 256ths of a doubling: 44 is a factor of 1.13.
const (
	dayVariance          = 44 * 44
	deskVariance         = 44 * 44
	newServiceVariance   = 130 * 130
	knownServiceVariance = 18 * 18
)

// precision returns the inverse of a variance, for use as a weight. It is scaled by 2^32 to stay an integer.
func precision(variance int64) int64 { return (1 << 32) / max(1, variance) }

// visitGroup aggregates today's visits for one service at one desk.
type visitGroup struct {
	service, desk int
	count         int64
	logRatioSum   int64 // sum of the log ratios of actual to learned length
}

// paceOf estimates today's pace from the completed visits. A visit's length depends on three
// effects that cannot be observed separately: the day, the service and the clerk. It fits each in
// turn, weighing the visits against the priors.
func (m *model) paceOf(groups []visitGroup) pace {
	day := make([]estimate, 1) // a list of one, since fit takes lists
	services := make([]estimate, len(m.services))
	desks := make([]estimate, len(m.desks))

	// Each round refines every effect by the latest values of the other two.
	const rounds = 4
	for range rounds {
		m.fit(day, groups,
			func(visitGroup) int { return 0 },
			func(int) int64 { return dayVariance },
			func(g visitGroup) logValue { return services[g.service].mean + desks[g.desk].mean })
		m.fit(services, groups,
			func(g visitGroup) int { return g.service },
			func(i int) int64 { return m.services[i].meanVariance },
			func(g visitGroup) logValue { return day[0].mean + desks[g.desk].mean })
		m.fit(desks, groups,
			func(g visitGroup) int { return g.desk },
			func(int) int64 { return deskVariance },
			func(g visitGroup) logValue { return day[0].mean + services[g.service].mean })
	}
	return pace{day: day[0], services: services, desks: desks}
}

// fit estimates one kind of effect while holding the other two fixed, and stores the result in
// effects. indexOf returns the index of a group's effect, priorVariance returns the variance of an
// effect's prior, and otherEffects returns the sum of the other two effects on a group.
func (m *model) fit(
	effects []estimate, groups []visitGroup,
	indexOf func(visitGroup) int, priorVariance func(int) int64, otherEffects func(visitGroup) logValue,
) {
	weights := make([]int64, len(effects))
	sums := make([]int64, len(effects))
	for _, g := range groups {
		i := indexOf(g)
		visitWeight := precision(m.services[g.service].variance)
		weights[i] += visitWeight * g.count
		sums[i] += visitWeight * (g.logRatioSum - g.count*int64(otherEffects(g)))
	}

	for i := range effects {
		weight := precision(priorVariance(i)) + weights[i]
		variance := (1 << 32) / weight // undoes precision
		effects[i] = estimate{
			mean:      logValue(sums[i] / weight),
			deviation: logValue(squareRoot(uint64(variance))),
		}
	}
}

// visitsToday groups today's finished visits by service and desk, and omits empty groups. A visit
// of several people counts with its length per person.
func (m *model) visitsToday(s *queue.State) []visitGroup {
	groups := visitGroups{indexes: make(map[[2]int]int)}

	// The state keeps routine visits in groups. Notable lists all other tickets.
	for _, visits := range s.Routine() {
		m.addToGroup(&groups, visits.Service, visits.Desk, visits.Millis...)
	}
	for _, i := range s.Notable() {
		t := &s.Tickets[i]
		if t.Phase == queue.Finished && !t.Flagged && t.IsTypicalOf(t.Service) {
			m.addToGroup(&groups, t.Service, t.Desk, t.ServedMillis/int64(t.PeopleFor(t.Service)))
		}
		for _, leg := range t.Legs {
			if !leg.Flagged && t.IsTypicalOf(leg.Service) {
				m.addToGroup(&groups, leg.Service, leg.Desk, leg.ServedMillis/int64(t.PeopleFor(leg.Service)))
			}
		}
	}

	return slices.DeleteFunc(groups.list, func(group visitGroup) bool { return group.count == 0 })
}

// visitGroups collects a group for each service and desk that has visits.
type visitGroups struct {
	list    []visitGroup
	indexes map[[2]int]int // into list, by service and desk
}

// of returns the group of a service and a desk, and creates it if necessary.
func (groups *visitGroups) of(service, desk int) *visitGroup {
	i, known := groups.indexes[[2]int{service, desk}]
	if !known {
		i = len(groups.list)
		groups.indexes[[2]int{service, desk}] = i
		groups.list = append(groups.list, visitGroup{service: service, desk: desk})
	}
	return &groups.list[i]
}

// addToGroup adds visits, given in milliseconds, to their group. It skips visits without a length,
// and services and desks that are not in the plan.
func (m *model) addToGroup(groups *visitGroups, service plan.ServiceID, desk plan.DeskID, visits ...int64) {
	i, known := m.service(service)
	j, deskKnown := m.desk(desk)
	if !known || !deskKnown {
		return
	}

	group := groups.of(i, j)
	svc := &m.services[i]
	for _, millis := range visits {
		if millis > 0 {
			group.count++
			logRatio := int64(logOf(millis) - svc.meanLog)
			group.logRatioSum += max(-svc.outlierLimit, min(svc.outlierLimit, logRatio))
		}
	}
}

// outlierTenths limits a visit's influence, in tenths of a standard deviation. One visit in eighty lies
// outside it. Such outliers are accidents rather than pace, like a visit started and finished by
// mistake within a second.
const outlierTenths = 25
