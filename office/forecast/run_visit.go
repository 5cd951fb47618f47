package forecast

import "okienko/office/order"

// This file draws what happens at a desk during a run, which is one simulated future: how the
// desk's current activity ends, and how long each later call occupies it.
//
// A quantile is a random number from 0 to 255, which selects a duration from a distribution.
// Constants such as gapBits select independent parts of one seed. A pace is the logarithm of a
// factor for durations, so a pace of 0 changes nothing. The gap is the time between the end of a
// visit and the next call. The horizon, r.at+horizonMillis, stands for "never".

// visitPace returns the pace of a service at a desk in this run.
func (r *runner) visitPace(desk, service int) logValue {
	return r.dayPace + r.servicePace[service] + r.deskPace[desk]
}

// firstCall returns when a desk makes its first call in this run, which depends on what it is doing
// now. It returns the horizon if the desk never calls.
func (r *runner) firstCall(deskIndex int) int64 {
	d := &r.desks[deskIndex]
	deskSeed := r.seed.derive(seedFirstCall).derive(uint64(deskIndex))
	gapQuantile := r.quantile(deskSeed, gapBits, r.run)

	switch d.state {
	case closed:
		return r.firstStaffedAt(deskIndex)
	case free:
		return r.at + r.answerDelay(0)
	case answering:
		return r.at + r.answerDelay(d.spent)
	case betweenVisits:
		return r.at + r.remaining(&r.gapTimes, d.spent, 0, gapQuantile)
	case paused:
		if d.breakEnd > 0 {
			return min(r.at+horizonMillis, d.breakEnd+r.gapTimes.draw(0, gapQuantile))
		}

		// The pause has no announced end. Unless the desk is sure to reopen, draw whether its clerk
		// returns at all. The pace shifts pauseTimes to the typical length for that time of day.
		habit := &r.habits[d.leftInHalfHour]
		returnQuantile := r.quantile(deskSeed, noShowBits, r.run) // a clerk can be a no-show too
		if !d.willReopen && returnQuantile >= habit.returnChance {
			return r.at + horizonMillis
		}
		return r.at + r.remaining(&r.pauseTimes, d.spent, habit.pauseLength-pauseTableCentre, gapQuantile)
	}
	return r.callAfterCurrentTicket(deskIndex)
}

// callAfterCurrentTicket is firstCall for a desk that is calling or serving somebody. If the called
// person turns out to be a no-show, it makes the person a candidate again.
func (r *runner) callAfterCurrentTicket(deskIndex int) int64 {
	d := &r.desks[deskIndex]
	p := &r.people[d.person]
	pace := r.visitPace(deskIndex, p.Service)
	visits := &r.services[p.Service].visits
	gap := r.gapTimes.draw(0, r.quantile(p.seed, gapBits, r.run))
	visitQuantile := r.quantile(p.seed, visitBits, r.run)
	walkQuantile := r.quantile(p.seed, walkBits, r.run)

	if d.state == serving {
		rest := r.remaining(visits, p.lengthForOne(d.spent), pace, visitQuantile)
		return r.at + p.lengthForAll(rest) + gap
	}

	if r.isNoShow(d.person, r.noShowChanceNow(d)) {
		end := r.at + r.remaining(&r.absenceTimes, d.spent, 0, walkQuantile)
		r.requeueNoShow(deskIndex, d.person, end)
		return end + gap
	}

	walk := r.remaining(&r.walkTimes, d.spent, 0, walkQuantile)
	visit := p.lengthForAll(visits.draw(pace, visitQuantile))
	return r.at + walk + visit + gap
}

// remaining returns the remaining milliseconds of an activity that has lasted spent milliseconds.
// Except in a log of the first release, it is no longer than if the activity had just started: one
// that outlasts all observations was probably never ended, and predicts nothing about the coming
// hours.
func (r *runner) remaining(t *distribution, spent int64, pace logValue, quantile int) int64 {
	left := t.remaining(spent, pace, quantile)
	if r.isRefined {
		left = min(left, max(minRemaining, t.draw(pace, quantile)))
	}
	return left
}

// noShowChanceNow returns the probability, in 256ths, that the desk's called ticket is a no-show, given
// how long ago it was called.
func (r *runner) noShowChanceNow(d *desk) int {
	spent := logOf(d.spent)
	earlierCalls := max(0, r.people[d.person].calls-1)
	chance := r.noShowChance[min(1, earlierCalls)] // one chance for a first call, and one for all later calls

	// By Bayes' rule, each explanation is weighed by how often it lasts this long.
	noShowWeight := chance * r.absenceTimes.quantilesLongerThan(spent)
	walkingWeight := (quantiles - chance) * r.walkTimes.quantilesLongerThan(spent)
	if noShowWeight+walkingWeight == 0 {
		return chance
	}
	return quantiles * noShowWeight / (noShowWeight + walkingWeight)
}

// isNoShow reports whether a person is a no-show in this run, given the probability in 256ths. The offset of 97 runs
// for each earlier call gives every call a different draw.
func (r *runner) isNoShow(personIndex, chance int) bool {
	return r.quantile(r.people[personIndex].seed, noShowBits, r.run+97*r.calls[personIndex]) < chance
}

// call lets a desk call candidate i, draws the visit, and sets when the desk is next free.
func (r *runner) call(desk, i int, now int64) {
	called := r.waiting[i]
	service := called.Service
	personIndex := called.Ticket
	r.removeCalled(i)

	isPerson := personIndex >= 0 // otherwise it is a simulated arrival
	var visitSeed seed
	if isPerson {
		visitSeed = r.people[personIndex].seed
	} else {
		visitSeed = r.seed.derive(seedArrivalVisit).derive(uint64(now)).derive(uint64(r.run))
	}

	walkQuantile := r.quantile(visitSeed, walkBits, r.run)
	visitQuantile := r.quantile(visitSeed, visitBits, r.run)
	visit := r.services[service].visits.draw(r.visitPace(desk, service), visitQuantile)
	if isPerson {
		visit = r.people[personIndex].lengthForAll(visit)
	}
	end := now + r.walkTimes.draw(0, walkQuantile) + visit

	if isPerson {
		r.recordFirstCall(personIndex, now, end)
		if r.people[personIndex].isProbe { // an imagined ticket leaves the desk free
			return
		}

		chance := r.noShowChance[min(1, r.calls[personIndex])]
		r.calls[personIndex]++
		if r.isNoShow(personIndex, chance) {
			end = now + r.absenceTimes.draw(0, walkQuantile)
			r.requeueNoShow(desk, personIndex, end)
		}
	}

	r.countCall(desk, &called)
	r.freeAt[desk] = end + r.gapTimes.draw(0, r.quantile(visitSeed, gapBits, r.run))
}

// recordFirstCall records a target's wait and the end of its visit. It ignores other people, and
// later calls of a target.
func (r *runner) recordFirstCall(personIndex int, now, end int64) {
	p := &r.people[personIndex]
	if p.target < 0 || r.waits[p.target][r.run] != int32(horizonMillis) { // each wait starts as the horizon
		return
	}

	r.targetsLeft--
	r.waits[p.target][r.run] = int32(now - r.at)
	r.ends[p.target][r.run] = int32(min(end-r.at, horizonMillis))
}

// requeueNoShow makes a no-show a candidate again after a pause that starts at the given time,
// unless the ticket has been called often enough for that desk.
func (r *runner) requeueNoShow(desk, personIndex int, at int64) {
	if r.calls[personIndex] > r.desks[desk].callsBeforeMissed {
		return
	}
	c := r.people[personIndex].Candidate
	c.NotBefore = at + r.people[personIndex].absencePause
	r.addCandidate(c, noQueue)
}

// countCall updates the counts of priority tickets called in a row, which the next choice depends
// on.
func (r *runner) countCall(desk int, c *order.Candidate) {
	if r.rules.Crowd {
		r.orderShifts[desk].Count(c)
		return
	}

	row := &r.runDepartmentInARow[r.desks[desk].department]
	*row = order.After(*row, c.Class)
	r.deskInARow[desk] = order.After(r.deskInARow[desk], c.Class)
}

// firstStaffedAt returns when a clerk takes a closed desk. It returns the horizon if the desk was
// staffed earlier today, or is not taken in this run.
func (r *runner) firstStaffedAt(i int) int64 {
	d := &r.desks[i]
	taken := r.staffing[i].taken
	if d.wasStaffed || taken == nil {
		return r.at + horizonMillis
	}

	quantile := r.quantile(r.seed.derive(seedDeskTaken).derive(uint64(i)), visitBits, r.run)
	chance := func(halfHour int, _ int64) int64 { return taken[halfHour] }
	return min(r.at+horizonMillis, r.sampleTime(r.at, quantile, chance))
}
