package sim

import (
	"slices"
	"time"

	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// event is something ordinary that happens to an office. In the events, "the hall" means the kiosks
// and displays, and "the PCs" means all other members. A "mark" says that a computer stays on. A
// computer "suits nights" if it has that mark and does not stand in public: it may then serve
// alone.
type event struct {
	name   Action
	happen func(*ordinaryRun)
}

// evenings end with every computer off.
var evenings = []event{
	{"all off at the wall", func(l *ordinaryRun) { l.cutAtWall(l.present()...) }},
	{"all shut down", func(l *ordinaryRun) { l.shutDown(l.Site.shuffled(l.present())...) }},
	{"the PCs shut down and the hall off at the wall", (*ordinaryRun).hallGoesOffLast},
	{"a computer for the night", (*ordinaryRun).leaveOneForTheNight},
}

// daybreaks begin with every computer off, and end with an office that works.
var daybreaks = []event{
	{"all on at the wall", func(l *ordinaryRun) { l.switchOn(l.machines...) }},
	{"one on after another", func(l *ordinaryRun) { l.arrive(l.Site.shuffled(l.machines)) }},
	{"the hall on after the PCs", (*ordinaryRun).hallComesOnLast},
	{"a day off", (*ordinaryRun).dayOff},
	{"a latecomer who knocks a cable", func(l *ordinaryRun) { l.dayOff(); l.loosenCable() }},
}

// daytime holds the events of an office that works, perhaps without some of its computers.
var daytime = []event{
	{"a restart", func(l *ordinaryRun) { l.restart(l.anyPresent()) }},
	{"a restart of the hall", func(l *ordinaryRun) { l.restart(l.presentInHall()...) }},
	{"the last clerk", (*ordinaryRun).leaveOneForTheClerk},
	{"a blown fuse", (*ordinaryRun).blowFuse},
	{"a computer asleep", (*ordinaryRun).fallAsleep},
	{"a loose cable", (*ordinaryRun).loosenCable},
	{"a mark changed", func(l *ordinaryRun) { l.Site.anyOf(settingChanges)(l) }},
	{"an upgrade", func(l *ordinaryRun) { l.upgrade() }},
	{"a quiet hour", (*ordinaryRun).quietHour},
}

// settingChanges are the ways in which a manager can change a computer's settings. The office may
// refuse them.
var settingChanges = []func(*ordinaryRun){
	func(l *ordinaryRun) { l.toggleStaysOn(l.anyMachine().registerEntry()) },
	func(l *ordinaryRun) { _ = l.sendAsManager(machines.SetNight{Machine: machines.ID(l.anyMachine().id)}) },
	func(l *ordinaryRun) { _ = l.sendAsManager(machines.SetNight{}) },
	(*ordinaryRun).moveDisplays,
}

// setUps are the ways in which an office marks its computers at the start. Half of the offices
// leave every computer marked as always on.
var setUps = []func(*ordinaryRun){
	func(*ordinaryRun) {}, func(*ordinaryRun) {},
	func(l *ordinaryRun) { l.clearAlwaysOn(l.machines) },
	func(l *ordinaryRun) { l.clearAlwaysOn(l.pcs()) },
}

func (l *ordinaryRun) pcs() []*machine {
	return l.machinesThat(func(m *machine) bool { return !m.inHall() })
}

func (l *ordinaryRun) presentInHall() []*machine {
	return l.machinesThat(func(m *machine) bool { return m.inHall() && l.isPresent(m) })
}

func (l *ordinaryRun) clearAlwaysOn(list []*machine) {
	for _, m := range list {
		if err := l.sendAsManager(machines.MarkStaysOn{Machine: machines.ID(m.id)}); err != nil {
			l.failf("the mark of %s cannot be cleared: %w", m.name, err)
		}
	}
}

// moveDisplays takes each display from a public place to a staff room, or back.
func (l *ordinaryRun) moveDisplays() {
	for _, m := range l.machinesThat(func(m *machine) bool { return m.role == machines.Hall }) {
		place := l.Site.anyOther([]machines.Place{machines.PublicPlace, machines.StaffRoom}, m.registerEntry().Place)
		_ = l.sendAsManager(machines.SetPlace{Machine: machines.ID(m.id), Place: place}) // a refusal does no harm
	}
}

func (l *ordinaryRun) hallGoesOffLast() {
	l.shutDown(l.Site.shuffled(l.pcs())...)
	l.check()
	l.cutAtWall(l.present()...)
}

// leaveOneForTheNight names a computer, which must serve once the others are shut down. An update then restarts it, and
// that takes until the morning.
func (l *ordinaryRun) leaveOneForTheNight() {
	l.quietHour()
	if suited := l.machinesThat(func(m *machine) bool { return m.registerEntry().SuitsNights() }); len(suited) > 0 {
		named := l.Site.anyOf(suited)
		if err := l.sendAsManager(machines.SetNight{Machine: machines.ID(named.id)}); err != nil {
			l.failf("%s cannot be named for the night: %w", named.name, err)
		}
		l.shutDown(l.Site.shuffled(l.machinesThat(func(m *machine) bool { return m != named }))...)
		l.mustGiveTicket(named.name + " is named for the night")
	}
	l.shutDown(l.present()...)
}

// leaveOneForTheClerk shuts down all but one PC, which must serve while a clerk has a queue. The others then return.
func (l *ordinaryRun) leaveOneForTheClerk() {
	l.quietHour()
	l.desk.open()
	defer l.desk.close()
	ticket := l.probeKiosk.randomTicket().(queue.IssueTicket)
	desk := l.plan.Desks[slices.IndexFunc(l.plan.Desks, func(d plan.Desk) bool { return d.Offers(ticket.Service) })].ID
	l.mustDo(l.probeKiosk, ticket)
	l.mustDo(l.desk, queue.TakeDesk{Desk: desk, Clerk: "the last clerk"})
	if suited := l.machinesThat(func(m *machine) bool { return m.registerEntry().SuitsNights() }); len(suited) > 0 {
		last := l.Site.anyOf(suited)
		l.shutDown(l.Site.shuffled(l.machinesThat(func(m *machine) bool { return m != last }))...)
		l.mustGiveTicket("a clerk has a queue, and " + last.name + " is on")
	}
	l.mustDo(l.desk, queue.CancelTicket{Ticket: ticket.Ticket})
	l.mustDo(l.desk, queue.LeaveDesk{Desk: desk})
	l.switchOn(l.switchedOff()...)
}

// arrive switches machines on one after another, while residents come.
func (l *ordinaryRun) arrive(list []*machine) {
	for _, m := range list {
		l.switchOn(m)
		l.pause()
		l.check()
	}
}

func (l *ordinaryRun) hallComesOnLast() {
	l.arrive(l.Site.shuffled(l.pcs()))
	l.switchOn(l.switchedOff()...)
}

// dayOff leaves one computer off, unless the office cannot do without it.
func (l *ordinaryRun) dayOff() {
	order := l.Site.shuffled(l.machines)
	l.arrive(order[:len(order)-1])
	if !l.hasMajority() {
		l.switchOn(l.switchedOff()...)
	}
	l.sleep(l.votersSettleTime())
}

// restart shuts machines down, and starts them together.
func (l *ordinaryRun) restart(list ...*machine) {
	l.shutDown(list...)
	l.check()
	l.switchOn(list...)
}

// blowFuse cuts the power of the hall, or of any computers, for longer than a clock may lag unnoticed.
func (l *ordinaryRun) blowFuse() {
	list := l.presentInHall()
	if len(list) == 0 || l.oneIn(2) {
		list = slices.DeleteFunc(l.present(), func(*machine) bool { return l.oneIn(2) })
	}
	l.cutAtWall(list...)
	l.sleep(time.Minute + l.upTo(30*time.Second))
	l.check()
	l.switchOn(list...)
}

// fallAsleep imitates sleep, since goroutines cannot be frozen: the machine is silent, and its clock stands still
// and jumps on waking. Its timers go on.
func (l *ordinaryRun) fallAsleep() {
	m := l.anyPresent()
	plugIn := l.unplug(m)
	m.clock.setDrift(-1)
	l.sleep(l.upTo(45 * time.Second))
	l.check()
	m.resetClock()
	plugIn()
}

// loosenCable disconnects a machine for a moment, in which those who are late switch their computers on.
// Mostly it returns just as the others have gone on without it, while its own requests are still under way.
func (l *ordinaryRun) loosenCable() {
	loose := l.anyPresent()
	defer l.unplug(loose)() // unplugs now, and plugs in on return
	l.switchOn(l.switchedOff()...)
	if l.oneIn(3) {
		l.pause()
		return
	}

	// Wait until every present machine follows a leader other than the loose one. The cable goes
	// back in after five seconds even if they do not.
	l.waitUntil(5*time.Second, func() bool {
		return !slices.ContainsFunc(l.present(), func(m *machine) bool {
			beat := m.memberView().beat
			return beat.Leader == "" || beat.Leader == loose.id
		})
	})
}

// quietHour leaves every computer on until the votes have settled, and then checks what takes time.
func (l *ordinaryRun) quietHour() {
	l.switchOn(l.switchedOff()...)
	l.check()
	l.sleep(l.voters.Healthy + confirmTimeout)
	l.mustHaveEnoughVoters()
	if l.violation() == nil {
		l.settle()
	}
}
