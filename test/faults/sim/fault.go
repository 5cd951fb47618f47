package sim

import (
	"time"

	"okienko/test/kit/memnet"
)

// Fault is a kind of injected failure.
type Fault string

// The faults.
const (
	SlowLinks         Fault = "slow lines"
	BrokenConnections Fault = "broken connections"
	TwoHostsApart     Fault = "two machines apart"
	OneWay            Fault = "one direction down"
	CutOff            Fault = "a member cut off"
	Split             Fault = "the members in two parts"
	Ring              Fault = "members that reach their neighbours only"
	HostSilent        Fault = "a machine without a word"
	Killed            Fault = "a member killed"
	PowerLost         Fault = "a machine without power"
	Stopped           Fault = "a member switched off"
	AllPowerLost      Fault = "power lost everywhere"
	WrongTime         Fault = "a clock moved"
	ClockDrifts       Fault = "a clock that goes wrong"
	WindowClosed      Fault = "a window ended in the middle"
	HandOver          Fault = "the lead handed over"
)

// injector pairs a fault with the function that injects it.
type injector struct {
	fault  Fault
	inject func(*Site) (revert func())
}

// outages take one machine away and leave the others undisturbed.
var outages = []injector{
	{Killed, outage((*machine).kill)},
	{PowerLost, outage((*machine).cutPower)},
	{Stopped, outage((*machine).stop)},
}

// outage returns a fault that ends a random machine with end, and is reverted by booting it.
func outage(end func(*machine)) func(*Site) (revert func()) {
	return func(site *Site) func() {
		m := site.anyMachine()
		end(m)
		return m.boot
	}
}

// disturbances are the other faults. While one lasts, service may come and go.
var disturbances = []injector{
	{SlowLinks, (*Site).slowLinks},
	{BrokenConnections, (*Site).breakConnections},
	{TwoHostsApart, (*Site).separateTwoHosts},
	{OneWay, (*Site).cutOneDirection},
	{CutOff, (*Site).cutOffMember},
	{Split, (*Site).splitInTwo},
	{Ring, (*Site).leaveOnlyNeighbours},
	{HostSilent, (*Site).silenceHost},
	{AllPowerLost, (*Site).cutAllPower},
	{WrongTime, (*Site).stepAnyClock},
	{ClockDrifts, (*Site).driftAnyClock},
	{WindowClosed, (*Site).closeAnyWindow},
	{HandOver, (*Site).handOver},
}

func noop() {}

func (site *Site) anyMachine() *machine { return site.anyOf(site.machines) }

func (site *Site) anyHost() string { return site.anyOf(site.hosts()) }

// setLinks applies line to the selected links and returns a function that restores them. Half of the time, that
// function also resets their connections.
func (site *Site) setLinks(line memnet.Line, selects func(from, to string) bool) func() {
	hosts := site.hosts()
	var changed [][2]string
	for _, from := range hosts {
		for _, to := range hosts {
			if from != to && selects(from, to) {
				site.lan.Set(from, to, line)
				changed = append(changed, [2]string{from, to})
			}
		}
	}

	resetsConnections := site.oneIn(2)
	site.logf("the links %v are %+v", changed, line)
	return func() {
		site.logf("%d links are no longer %+v; their connections are reset: %v", len(changed), line, resetsConnections)
		for _, link := range changed {
			if resetsConnections {
				site.lan.Reset(func(a, b string) bool { return a == link[0] && b == link[1] })
			}
			site.lan.Set(link[0], link[1], healthyLink)
		}
	}
}

func (site *Site) slowLinks() func() {
	line := memnet.Line{Delay: site.upTo(200 * time.Millisecond), Jitter: 1 + site.upTo(200*time.Millisecond)}
	slowHost := site.anyMachine().host
	everywhere := site.oneIn(3)
	return site.setLinks(line, func(from, to string) bool { return everywhere || from == slowHost || to == slowHost })
}

// breakConnections resets the connections of one host, and a quarter of all others except the
// watchers' connections.
func (site *Site) breakConnections() func() {
	one := site.anyHost()
	site.logf("those of %s, and perhaps others", one)
	site.brokenConnections += site.lan.Reset(func(a, b string) bool {
		return a != watchHost && b != watchHost && (a == one || site.oneIn(4))
	})
	return noop
}

func (site *Site) separateTwoHosts() func() {
	one := site.anyMachine().host
	other := site.anyOther(site.hosts(), one)
	return site.setLinks(memnet.Line{Down: true}, func(a, b string) bool { return a == one && b == other || a == other && b == one })
}

// cutOneDirection drops what a member sends, either to one other member or to everybody.
func (site *Site) cutOneDirection() func() {
	one := site.anyMachine().host
	all := !site.oneIn(2)
	other := site.anyMachine().host
	return site.setLinks(memnet.Line{Down: true}, func(from, to string) bool { return from == one && (all || to == other) })
}

// cutOffMember separates a member from the other members. The windows still reach it.
func (site *Site) cutOffMember() func() {
	one := site.anyMachine().host
	return site.setLinks(memnet.Line{Down: true}, func(a, b string) bool { return site.isMember(a) && site.isMember(b) && (a == one || b == one) })
}

func (site *Site) silenceHost() func() {
	one := site.anyHost()
	return site.setLinks(memnet.Line{Down: true}, func(a, b string) bool { return a == one || b == one })
}

func (site *Site) splitInTwo() func() {
	part := make(map[string]bool)
	for i, name := range site.hosts() {
		part[name] = site.anyOf([]bool{i%3 == 0, i%3 != 0}) // a script separates every third host from the rest
	}
	return site.setLinks(memnet.Line{Down: true}, func(a, b string) bool { return part[a] != part[b] })
}

// leaveOnlyNeighbours arranges the members in a ring, in which each reaches only the two next to
// it.
func (site *Site) leaveOnlyNeighbours() func() {
	position := make(map[string]int)
	for i, m := range site.machines {
		position[m.host] = i
	}
	n := len(site.machines)
	return site.setLinks(memnet.Line{Down: true}, func(a, b string) bool {
		distance := (position[a] - position[b] + n) % n
		return site.isMember(a) && site.isMember(b) && distance != 1 && distance != n-1
	})
}

func (site *Site) isMember(host string) bool {
	for _, m := range site.machines {
		if m.host == host {
			return true
		}
	}
	return false
}

// blackOut cuts the power of all machines at once.
func (site *Site) blackOut() {
	for _, m := range site.machines {
		site.setCutOff(m.host, true)
	}
	for _, m := range site.machines {
		m.kill()
	}
}

func (site *Site) cutAllPower() func() {
	site.blackOut()
	return func() {
		for _, m := range site.shuffled(site.machines) {
			m.boot()
			time.Sleep(site.upTo(2 * time.Second))
		}
	}
}

func (site *Site) stepAnyClock() func() {
	by := site.anyOf([]time.Duration{10 * time.Minute, time.Minute, 5 * time.Second, time.Second})
	if site.oneIn(2) {
		by = -by
	}
	c := site.anyComputer()
	site.logf("the clock of %s is moved by %v", c.name, by)
	c.clock.step(by)
	return c.resetClock
}

func (site *Site) driftAnyClock() func() {
	c := site.anyComputer()
	gain := 10*time.Millisecond - site.upTo(20*time.Millisecond)
	site.logf("the clock of %s gains %v a second", c.name, gain)
	c.clock.setDrift(gain.Seconds())
	return c.resetClock
}

func (c *computer) resetClock() {
	c.site.logf("the clock of %s is right again", c.name)
	c.clock.reset()
}

// anyComputer returns a member's computer, or now and then a window's computer.
func (site *Site) anyComputer() *computer {
	if site.oneIn(4) && len(site.windows) > 0 {
		return site.anyOf(site.windows).computer
	}
	return site.anyMachine().computer
}

func (site *Site) closeAnyWindow() func() {
	if len(site.windows) == 0 {
		return noop
	}
	w := site.anyOf(site.windows)
	site.logf("the window %s is closed", w.name)
	w.close()
	return w.open
}

// handOver makes the leader transfer its leadership to another member.
func (site *Site) handOver() func() {
	for _, m := range site.machines {
		to := site.anyOther(site.machines, m)
		running := m.running.Load()
		if running == nil {
			continue
		}
		if err := running.HandOver(to.id); err != nil {
			continue // m is a follower
		}

		site.logf("%s has handed the lead to %s", m.name, to.name)
		if !site.oneIn(2) { // otherwise the new leader may hand it on at once
			break
		}
	}
	return noop
}
