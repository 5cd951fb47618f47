package flow

import (
	"slices"
	"strings"

	"okienko/internal/status/feed"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// register is a copy of the parts of the office's state that the window needs.
type register struct {
	name        plan.Names
	machines    []machines.Machine
	invitations []machines.Invitation
	founded     bool
	keyInLog    bool         // the log holds a key for a recovery key to decrypt
	recovery    string       // the recipient of the recovery key; without one there are no backups
	confirmed   queue.Moment // when the paper copy was last confirmed
	waiting     int          // how many people wait
	open        bool         // the business day is
	level       int
	screens     []signage.Screen // replaced as a whole, and never changed
	books       bool             // it offers appointments
	pictures    bool             // its screens have pictures or films

	plan    plan.Plan         // replaced as a whole, and never changed
	pepper  people.Secret     // likewise
	keyUses []machines.KeyUse // likewise

	replacements []machines.Replacement // replaced as a whole, and never changed

	shifts   []shift
	secrets  secretsState
	fromFile queue.FromFile
}

// news copies the parts of the office's state that the window needs.
func (m Model) news(n feed.News) Model {
	m.now, m.cfg.Zone = n.Now, n.In(m.cfg.Zone)
	if n.State == nil {
		return m
	}
	m.known, m.empty = true, n.State.Queue.Plan.Revision == 0
	m.office = register{
		name:        n.State.Queue.Plan.Name,
		machines:    slices.Clone(n.State.Machines.Machines),
		invitations: slices.Clone(n.State.Machines.Invitations),
		founded:     len(n.State.Machines.Authorities) > 0,
		keyInLog:    len(n.State.Machines.SealedKey()) > 0,
		recovery:    n.State.Machines.Recovery,
		confirmed:   n.State.Machines.Confirmed,
		waiting:     n.State.Queue.CountWaiting(),
		open:        n.State.Queue.Day.Open,
		level:       n.State.Machines.Level,
		screens:     n.State.Signage.Screens,
		books:       len(n.State.Queue.Plan.Appointments) > 0,
		pictures:    slices.ContainsFunc(n.State.Signage.Items, func(i signage.Item) bool { return i.Live != nil && len(i.Live.Content.Files()) > 0 }),
		plan:        n.State.Queue.Plan,
		pepper:      n.State.People.Pepper,
		keyUses:     n.State.Machines.KeyUses,
	}
	m.office.replacements = n.State.Machines.Replacements
	m.office.shifts = shiftsIn(&n.State.Queue)
	m.office.secrets, m.office.fromFile = secretsIn(n.State), n.State.Queue.FromFile
	return m.checkInvitation().selectInitialTab()
}

// machine returns the selected machine, defaulting to this one and then to the first.
func (m Model) machine() (machines.Machine, bool) {
	list := m.list()
	for _, id := range []machines.ID{m.chosen, m.cfg.Self} {
		for _, one := range list {
			if one.ID == id {
				return one, true
			}
		}
	}
	if len(list) > 0 {
		return list[0], true
	}
	return machines.Machine{}, false
}

// list returns the office's machines, those that store its data first, under the names that the window shows.
func (m Model) list() []machines.Machine {
	var list []machines.Machine
	register := machines.State{Machines: m.office.machines, Replacements: m.office.replacements}
	for _, keeps := range []bool{true, false} {
		for _, one := range m.office.machines {
			if one.Belongs() && one.Keeps == keeps {
				one.Name = m.labelled(one.Name, register.Outgoing(one.ID))
				list = append(list, one)
			}
		}
	}
	return list
}

func (m Model) condition(id machines.ID) (Condition, bool) {
	for _, c := range m.health.Machines {
		if c.ID == id {
			return c, true
		}
	}
	return Condition{}, false
}

// nameOf returns a machine's name, or its ID if it has none.
func nameOf(m machines.Machine) string {
	if strings.TrimSpace(m.Name) != "" {
		return m.Name
	}
	return string(m.ID)
}

// OfficeName returns the office's name in the window's language. It is empty until the office answers.
func (m Model) OfficeName() string { return m.office.name.In(m.look.Lang) }
