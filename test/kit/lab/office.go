package lab

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"time"

	"okienko/cluster"
	"okienko/internal/status/remote"
	"okienko/internal/text/i18n"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/test/kit/loopback"
)

// observerID is the machine name in the observer's certificate.
const observerID = "observer"

// Machine is one computer of an office in the lab.
type Machine struct {
	ID      string
	Address string
	File    string // its machine file
	Data    string // its data folder

	role    machines.Role
	section string   // the part of its machine file that configures its window
	member  *Process // the process that Office.Member started last, if any
}

// Office is an office of real processes. Kiosk, desk and hall each have a machine with a member,
// unless Settings.Members names other machines for those.
type Office struct {
	*Lab
	Programs               string // folder of the programs
	FrontDoor, Clerk, Hall *Machine
	Manager                *Machine // it has no member, and shares its name with the observer
	Web                    *Machine // nil without Settings.Web; it has no member
	Observer               *Observer
	MemberEnv              []string // added to the environment of members, also of those that windows start

	members []*Machine
	lang    string // in which the windows begin
}

// Settings configures a lab office.
type Settings struct {
	Programs   string // folder of the programs
	OfficeFile string
	Printer    string // of the kiosk, as in its machine file
	Desk       int    // number of the clerk's desk
	Web        bool   // add a machine for StartWeb, to which the tickets lead

	Members  []string // names of clerks' computers that have the members, and no window
	Deputy   string   // the one of Members that is a second manager's computer; may be empty
	Backups  string   // folder for the members' backups; if empty, each keeps its own
	Language string   // of the windows; if empty, Polish
}

// Office writes the files of an office and makes its keys. Nothing runs yet.
func (l *Lab) Office(s Settings) (*Office, error) {
	o := &Office{Lab: l, Programs: s.Programs, lang: cmp.Or(s.Language, i18n.Fallback)}
	if o.lang == "uk" {
		l.ocr.lang = "ukr" // Polish letters serve for English too
	}

	o.FrontDoor = o.machine("front-door", machines.Kiosk, "kiosk:\n  id: entrance\n  printer: "+s.Printer+
		"\n  head: 80\n  diagonal_inch: 21.5\n  orientation: portrait\n  mount_bottom_mm: 800\n  viewing_distance_mm: 600\n")
	if l.headphones != "" {
		o.FrontDoor.section += fmt.Sprintf("  headphones: %q\n", l.headphones) // a sink may be named null, or @DEFAULT_SINK@
	}
	o.Clerk = o.machine("office-1", machines.Desk, fmt.Sprintf("desk:\n  number: %d\n", s.Desk))
	o.Hall = o.machine("hall", machines.Hall, "hall:\n  hall: main\n  display: main-hall-monitor\n  diagonal_inch: 43\n  viewing_distance_mm: 5000\n")
	o.Manager = o.machine(observerID, machines.Admin, "")

	for _, id := range s.Members {
		m := o.machine(id, machines.Desk, "desk:\n")
		if id == s.Deputy {
			m.role, m.section = machines.Admin, ""
		}
		o.members = append(o.members, m)
	}

	all := append([]*Machine{o.FrontDoor, o.Clerk, o.Hall, o.Manager}, o.members...)
	if o.members == nil {
		o.members = all[:3] // kiosk, desk and hall
	}
	if s.Web {
		var err error
		s.OfficeFile, err = o.prepareWeb(s.OfficeFile)
		if err != nil {
			return nil, err
		}
		all = append(all, o.Web)
	}

	var named []cluster.Named
	for _, m := range all {
		named = append(named, cluster.Named{ID: m.ID, Role: m.role})
		if err := os.WriteFile(m.File, []byte(o.machineFile(m, s)), 0o600); err != nil {
			return nil, err
		}
	}
	return o, cluster.MakeKeys(o.Keys(), named, time.Now())
}

func (o *Office) machine(id string, role machines.Role, section string) *Machine {
	return &Machine{
		ID:      id,
		Address: loopback.Address(),
		File:    filepath.Join(o.Dir, id+".machine.yaml"),
		Data:    filepath.Join(o.Dir, "data", id),
		role:    role,
		section: section,
	}
}

// machineFile returns the YAML text of a machine's configuration.
func (o *Office) machineFile(m *Machine, s Settings) string {
	text := "id: " + m.ID + "\n"
	switch {
	case slices.Contains(o.members, m):
		text += "office: " + s.OfficeFile + "\n"
		if s.Backups != "" {
			text += "backup: " + s.Backups + "\n"
		}
	case m != o.Web:
		text += "member: false\n"
	}

	if s.Language != "" && m != o.Web {
		text += "language: " + s.Language + "\n"
	}

	text += fmt.Sprintf("data: %s\nkeys: %s\nmembers:\n", m.Data, o.Keys())
	for _, member := range o.members {
		text += fmt.Sprintf("  %s: %s\n", member.ID, member.Address)
	}
	return text + m.section
}

// Keys returns the folder of the office's keys.
func (o *Office) Keys() string { return filepath.Join(o.Dir, "keys") }

// Machines returns the machines that have a member, in the order of the member list.
func (o *Office) Machines() []*Machine { return slices.Clone(o.members) }

// Identity returns the observer's identity, which has the admin role.
func (o *Office) Identity() (*cluster.Identity, error) { return o.IdentityOf(observerID) }

// IdentityOf returns a machine's identity.
func (o *Office) IdentityOf(id string) (*cluster.Identity, error) {
	return cluster.LoadIdentity(o.Keys(), id)
}

// Watch opens the observer.
func (o *Office) Watch() error {
	identity, err := o.Identity()
	if err != nil {
		return err
	}
	o.Observer = Observe(identity, o.Addresses())
	return nil
}

// Addresses returns the members, for a client.
func (o *Office) Addresses() (members []cluster.Member) {
	for _, m := range o.Machines() {
		members = append(members, cluster.Member{ID: m.ID, Address: m.Address})
	}
	return members
}

// UntilShowing waits until a program reports in its status that it shows the item with the given
// label.
func (o *Office) UntilShowing(ctx context.Context, label string) error {
	identity, err := o.Identity()
	if err != nil {
		return err
	}
	return Until(ctx, "a screen to show "+label, func() bool {
		return slices.ContainsFunc(cluster.Programs(ctx, identity, o.Addresses()), func(p remote.Status) bool { return p.Showing == label })
	})
}

// Member starts the member of a machine as a process of its own.
func (o *Office) Member(m *Machine) (p *Process, err error) {
	m.member, err = o.Start("member-"+m.ID, o.MemberEnv, filepath.Join(o.Programs, "okienko-member"), "run", m.File)
	return m.member, err
}

// Window starts a machine's window on a screen. If Member has started the machine's member, it first waits until that
// listens: a window that finds no member starts one of its own.
func (o *Office) Window(app string, m *Machine, env ...[]string) (*Process, error) {
	if m.member != nil {
		untilListening(m)
	}
	return o.Start(app, slices.Concat(o.MemberEnv, slices.Concat(env...)), filepath.Join(o.Programs, "okienko-"+app), m.File)
}

// untilListening waits until a machine's member has opened its port, or has ended.
func untilListening(m *Machine) {
	for {
		if conn, err := net.Dial("tcp", m.Address); err == nil {
			conn.Close()
			return
		}
		select {
		case <-m.member.Ended():
			return
		case <-time.After(50 * time.Millisecond):
		}
	}
}

// dayLength is how long a lab's business day lasts after OpenDay.
const dayLength = 8 * time.Hour

// OpenDay opens the business day for dayLength, whatever the date and time. If the plan has opened
// it already, or does so concurrently, OpenDay extends its hours, which might otherwise end a
// minute later.
func (o *Office) OpenDay(ctx context.Context) error {
	if err := o.Observer.Until(ctx, "the plan", func(s *office.State) bool { return s.Queue.Plan.Revision > 0 }); err != nil {
		return err
	}
	if err := o.beginDay(ctx); err != nil {
		return err
	}

	var day queue.Day
	isOpen := func(s *office.State) bool {
		day = s.Queue.Day
		return day.Open
	}
	if err := o.Observer.Until(ctx, "the day", isOpen); err != nil {
		return err
	}
	if !day.ByPlan {
		return nil
	}

	now := o.Observer.Now()
	return o.Observer.Do(ctx, queue.ChangeHours{Date: day.Date, Opens: min(day.Opens, now), Closes: now.Add(dayLength)})
}

// beginDay opens the day unless it is already open.
func (o *Office) beginDay(ctx context.Context) error {
	state, err := o.Observer.State(ctx)
	if err != nil || state.Queue.Day.Open {
		return err
	}

	zone, err := time.LoadLocation(state.Queue.Plan.Zone)
	if err != nil {
		return err
	}

	now := o.Observer.Now()
	err = o.Observer.Do(ctx, queue.OpenDay{
		Date: calendar.DateOf(now.Time(), zone).String(), Opens: now, Closes: now.Add(dayLength),
	})
	if refused, ok := errors.AsType[*queue.Refusal](err); ok && refused.Code == queue.DayIsOpen {
		return nil
	}
	return err
}

// MemberStatus returns the status of a machine's member. It uses that machine's identity, because a kiosk's
// member that is not the leader reports itself current only to its own windows.
func (o *Office) MemberStatus(ctx context.Context, m *Machine) (cluster.Beat, error) {
	identity, err := o.IdentityOf(m.ID)
	if err != nil {
		return cluster.Beat{}, err
	}
	return cluster.Ask(ctx, identity, cluster.Member{ID: m.ID, Address: m.Address})
}

// Leader waits for a leader and returns its machine.
func (o *Office) Leader(ctx context.Context) (*Machine, error) {
	var leader *Machine
	err := Until(ctx, "a leader", func() bool {
		for _, m := range o.Machines() {
			if b, err := o.MemberStatus(ctx, m); err == nil && b.Leader == m.ID {
				leader = m
				return true
			}
		}
		return false
	})
	return leader, err
}
