package advice

import (
	"slices"
	"time"

	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

const (
	// Steady is the least time between two changes of the advice. Only advice that no longer holds is dropped sooner.
	Steady = 2 * time.Minute
	// Rests is how long a move is not advised again after its advice was dropped.
	Rests = 10 * time.Minute
	// PutOff is how long a move is not advised again after the manager declined it.
	PutOff = time.Hour
)

// Advice is a move that is worth making. The zero value is none.
type Advice struct {
	forecast.Trial     // the newest; it has only the move until Advisor.WithTrial adds the rest
	Minutes        int // that each person in the queue would save, rounded and steady
	Waiting        int // in that queue
}

// Given reports whether there is any advice. Its Minutes may be zero: before Advisor.WithTrial, or if it saves next to nothing.
func (a Advice) Given() bool { return a.Move != forecast.Move{} }

// Advisor turns options, which come and go with every ticket, into steady advice. Its methods return a changed copy.
type Advisor struct {
	Advice    Advice
	changedAt queue.Moment // when the advice last changed
	cooldowns []cooldown
}

// cooldown keeps a move from being advised again for a while.
type cooldown struct {
	move     forecast.Move
	until    queue.Moment
	declined bool
}

// areAlike reports whether two moves both open a desk for the same queue, or both help it.
func areAlike(a, b forecast.Move) bool {
	return QueueOf(a) == QueueOf(b) && (a.Desk == "") == (b.Desk == "")
}

// Choose returns the advisor after seeing the newest options, which may be the same as before.
func (a Advisor) Choose(options []Option, at queue.Moment) Advisor {
	a.changedAt = min(a.changedAt, at) // the clock may have been set back
	if a.Advice.Given() {
		i := slices.IndexFunc(options, func(o Option) bool { return o.Move == a.Advice.Move })
		if i < 0 {
			return a.drop(at)
		}
		a.Advice.Waiting = options[i].Waiting
	}
	if at.Since(a.changedAt) < Steady {
		return a
	}
	best, found := a.best(options, at)
	if !found || areAlike(best.Move, a.Advice.Move) {
		return a
	}
	if a.Advice.Given() {
		a = a.drop(at)
	}
	a.Advice, a.changedAt = Advice{Trial: forecast.Trial{Move: best.Move}, Waiting: best.Waiting}, at
	return a
}

// best returns the first option that is due in the queue with the longest wait. The queue that has the advice counts
// double, so that a person more or less changes nothing.
func (a Advisor) best(options []Option, at queue.Moment) (best Option, found bool) {
	var most time.Duration
	for _, o := range options {
		crowd, wait := perDesk(o.Waiting, o.Open), o.Longest
		if QueueOf(o.Move) == QueueOf(a.Advice.Move) {
			crowd, wait = 2*crowd, 2*wait
		}
		isDue := crowd >= crowdPerDesk
		if o.Desk == "" { // help takes nobody from other work, so it needs no crowd
			isDue = o.Waiting > 1 && !a.hasOwnDesk(options, o.Helps, at)
		}
		if isDue && (!found || wait > most) && !a.isCoolingDown(o.Move, at) {
			best, most, found = o, wait, true
		}
	}
	return best, found
}

// hasOwnDesk reports whether a department has a desk among the options, and the manager has not declined that.
func (a Advisor) hasOwnDesk(options []Option, id plan.DepartmentID, at queue.Moment) bool {
	return slices.ContainsFunc(options, func(o Option) bool {
		return o.Desk != "" && o.Department == id && !a.isDeclined(o.Move, at)
	})
}

func (a Advisor) isCoolingDown(m forecast.Move, at queue.Moment) bool {
	return a.isDeclined(m, at) || slices.ContainsFunc(a.cooldowns, func(c cooldown) bool { return at < c.until && c.move == m })
}

func (a Advisor) isDeclined(m forecast.Move, at queue.Moment) bool {
	return slices.ContainsFunc(a.cooldowns, func(c cooldown) bool { return at < c.until && c.declined && areAlike(c.move, m) })
}

// Decline drops the advice at the manager's wish. Nothing like it is advised for that queue until PutOff has passed.
func (a Advisor) Decline(at queue.Moment) Advisor {
	return a.startCooldown(cooldown{a.Advice.Move, at.Add(PutOff), true}, at)
}

// Unseen tells the advisor that nobody sees its advice, so that it holds nothing back for the sake of calm.
func (a Advisor) Unseen() Advisor {
	a.changedAt = 0
	a.cooldowns = slices.DeleteFunc(slices.Clone(a.cooldowns), func(c cooldown) bool { return !c.declined })
	return a
}

func (a Advisor) drop(at queue.Moment) Advisor {
	return a.startCooldown(cooldown{move: a.Advice.Move, until: at.Add(Rests)}, at)
}

func (a Advisor) startCooldown(c cooldown, at queue.Moment) Advisor {
	active := slices.DeleteFunc(slices.Clone(a.cooldowns), func(c cooldown) bool { return c.until <= at })
	return Advisor{changedAt: at, cooldowns: append(active, c)}
}
