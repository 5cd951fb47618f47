package sim

import (
	"time"

	"okienko/office/machines"
	"okienko/test/kit/memnet"
)

// timeServerDelay is how long after its start a computer gets the time from the network.
const timeServerDelay = 10 * time.Second

// inHall reports whether the machine is a kiosk or a display.
func (m *machine) inHall() bool { return m.role == machines.Kiosk || m.role == machines.Hall }

// removeBatteries makes kiosks and displays start with the time at which they went off, as a Raspberry Pi does.
func (l *ordinaryRun) removeBatteries() {
	for _, m := range l.machinesThat((*machine).inHall) {
		l.logf("%s has no battery clock", m.name)
		l.noBattery[m] = true
	}
}

// switchOn starts machines that are off, at the same moment.
func (l *ordinaryRun) switchOn(list ...*machine) {
	for _, m := range list {
		if l.noBattery[m] {
			// The stopped clock runs on from where it stood, until the time server corrects it.
			m.clock.setDrift(0)
			l.timeServer[m] = time.AfterFunc(timeServerDelay, m.clock.reset)
			l.clocksSet = time.Now().Add(timeServerDelay)
		}
		l.lan.Reset(func(a, b string) bool { return a == m.host || b == m.host })
		m.start()
		l.rewire()
	}
}

// shutDown shuts machines down from the system's menu, one after another.
func (l *ordinaryRun) shutDown(list ...*machine) {
	for _, m := range list {
		m.stop()
		l.afterPowerOff(m)
		l.pause()
	}
}

// cutAtWall takes the power from machines at the same moment.
func (l *ordinaryRun) cutAtWall(list ...*machine) {
	for _, m := range list {
		l.unplugged[m] = true // so that nobody sees its connections close
	}
	l.rewire()
	for _, m := range list {
		m.kill()
		l.afterPowerOff(m)
	}
}

func (l *ordinaryRun) afterPowerOff(m *machine) {
	delete(l.unplugged, m)
	l.rewire()
	if timer := l.timeServer[m]; timer != nil {
		timer.Stop()
	}
	if l.noBattery[m] {
		m.clock.setDrift(-1) // stops the clock
	}
}

// unplug takes a machine's cable out until plugIn is called.
func (l *ordinaryRun) unplug(m *machine) (plugIn func()) {
	l.logf("%s leaves the network", m.name)
	l.unplugged[m] = true
	l.rewire()
	return func() {
		l.logf("%s is back in the network", m.name)
		delete(l.unplugged, m)
		l.rewire()
	}
}

// rewire leaves only the links between present computers up. The watchers keep theirs.
func (l *ordinaryRun) rewire() {
	absent := make(map[string]bool)
	for _, m := range l.machines {
		absent[m.host] = !l.isPresent(m)
	}

	for _, from := range l.hosts() {
		for _, to := range l.hosts() {
			line := healthyLink
			if absent[from] || absent[to] {
				line = memnet.Line{Down: true}
			}
			if from != to && l.lan.Line(from, to) != line {
				l.lan.Set(from, to, line)
			}
		}
	}
}

// pause waits for the time between two things that people do.
func (l *ordinaryRun) pause() {
	l.sleep(l.upTo(l.Site.anyOf([]time.Duration{3 * time.Second, time.Second, 15 * time.Second})))
}
