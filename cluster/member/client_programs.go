package member

import (
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/internal/status/remote"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Limits of the reports and orders.
const (
	orderFor  = 8 * time.Second
	maxStatus = 1 << 10
)

// programs holds the reports of the programs that use this member, and the orders for them.
type programs struct {
	mu      sync.Mutex // guards what follows
	running map[programID]*program
	orders  map[uint64]*order // awaiting their result
	seq     uint64
}

type programID struct {
	machine machines.ID
	name    string
}

type program struct {
	status remote.Status
	heard  time.Time
	bell   chan struct{} // of its newest question; an older one may be from a dead process
}

type order struct {
	remote.Order
	taken  bool
	result chan remote.Result
}

var errNotRunning = &cluster.RefusedError{Code: cluster.NotRunning}

// takeStatus answers AboutStatus.
func (m *Member) takeStatus(ctx context.Context, from service.Asker, asked json.RawMessage) (any, error) {
	var s remote.Status
	if len(asked) > maxStatus || json.Unmarshal(asked, &s) != nil || !mayRun(from.Role, s.Program) {
		return nil, service.ErrWrongRequest
	}
	s.Machine, s.Member = from.Machine, machines.ID(m.cfg.ID)
	s.Started = queue.At(m.officeTime().Add(-s.Uptime))
	id, bell := programID{s.Machine, s.Program}, m.programs.note(s)
	timeout := time.NewTimer(cluster.ReportEvery)
	defer timeout.Stop()
	for {
		if o, some := m.programs.take(id, bell); some {
			return o, nil
		}
		select {
		case <-bell:
		case <-timeout.C:
			return nil, nil
		case <-ctx.Done():
			return nil, service.ErrRetry
		}
	}
}

// reporters lists the roles whose programs report and take orders.
var reporters = append(machines.Roles(), machines.Web)

// mayRun reports whether a machine in this role has a program of that name.
func mayRun(role machines.Role, name string) bool {
	if role == machines.Web {
		return name == string(machines.Web)
	}
	return name == remote.Watchdog || name == remote.Service || slices.Contains(machines.Roles(), machines.Role(name))
}

// note stores a report, and returns the bell that rings when there is an order for its program.
func (p *programs) note(s remote.Status) chan struct{} {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.running == nil {
		p.running, p.orders = make(map[programID]*program), make(map[uint64]*order)
	}
	entry := &program{status: s, heard: time.Now(), bell: make(chan struct{}, 1)}
	p.running[programID{s.Machine, s.Program}] = entry
	return entry.bell
}

// take hands an order to the program's newest question.
func (p *programs) take(id programID, bell chan struct{}) (remote.Order, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if entry := p.running[id]; entry == nil || entry.bell != bell {
		return remote.Order{}, false
	}
	for _, o := range p.orders {
		if !o.taken && o.Machine == id.machine && o.Program == id.name {
			o.taken = true
			return o.Order, true
		}
	}
	return remote.Order{}, false
}

// list returns the reports of the programs that still run.
func (p *programs) list() []remote.Status {
	return slices.DeleteFunc(p.last(), func(s remote.Status) bool { return s.Age > cluster.ReportLasts })
}

// last returns the last report of every program that this member has heard.
func (p *programs) last() (all []remote.Status) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, e := range p.running {
		s := e.status
		s.Age = time.Since(e.heard)
		all = append(all, s)
	}
	return all
}

func (m *Member) tellPrograms(_ context.Context, _ service.Asker, asked json.RawMessage) (any, error) {
	var goneToo bool
	if json.Unmarshal(asked, &goneToo) == nil && goneToo {
		return m.programs.last(), nil
	}
	return m.programs.list(), nil
}

// permitOrder lets whoever may change the office's computers give any order. Whoever may set up a
// screen may look after it, but not read its logs.
func (m *Member) permitOrder(from service.Asker, o remote.Order) error {
	_, err := m.permit(from, machines.RenameMachine{})
	if err == nil || !slices.Contains([]remote.Action{remote.Identify, remote.Picture, remote.Restart}, o.Action) {
		return err
	}
	var screen signage.Screen
	var isScreen bool
	m.machine.withState(func(s *office.State) { screen, isScreen = s.Signage.Screen(signage.ScreenID(o.Machine)) })
	if isScreen && (o.Program == string(machines.Hall) || o.Program == remote.Watchdog) {
		_, err = m.permit(from, signage.SetScreen{Screen: screen.ID, Settings: screen.Settings})
	}
	return err
}

// passOrder answers AboutOrder.
func (m *Member) passOrder(ctx context.Context, from service.Asker, asked json.RawMessage) (any, error) {
	o := &order{result: make(chan remote.Result, 1)}
	if len(asked) > maxStatus || json.Unmarshal(asked, &o.Order) != nil {
		return nil, service.ErrWrongRequest
	}
	if err := m.permitOrder(from, o.Order); err != nil {
		return nil, err
	}
	if !m.programs.post(o) {
		return nil, errNotRunning
	}
	defer m.programs.withdraw(o)
	m.cfg.Log.Info("the manager gives an order", "from", from.Machine, "to", o.Machine, "action", o.Action)
	ctx, cancel := context.WithTimeout(ctx, orderFor)
	defer cancel()
	select {
	case r := <-o.result:
		return r, nil
	case <-ctx.Done():
		return nil, errNotRunning
	}
}

// post queues an order, and reports whether its program is known here.
func (p *programs) post(o *order) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	entry := p.running[programID{o.Machine, o.Program}]
	if entry == nil || time.Since(entry.heard) > cluster.ReportLasts {
		return false
	}
	p.seq++
	o.ID, p.orders[p.seq] = p.seq, o
	select {
	case entry.bell <- struct{}{}:
	default:
	}
	return true
}

func (p *programs) withdraw(o *order) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.orders, o.ID)
}

// takeResult answers AboutResult. Only the machine that an order was for can answer it.
func (m *Member) takeResult(_ context.Context, from service.Asker, asked json.RawMessage) (any, error) {
	var r remote.Result
	if json.Unmarshal(asked, &r) != nil {
		return nil, service.ErrWrongRequest
	}
	p := &m.programs
	p.mu.Lock()
	defer p.mu.Unlock()
	o := p.orders[r.ID]
	if o == nil || o.Machine != from.Machine {
		return nil, service.ErrWrongRequest
	}
	delete(p.orders, r.ID)
	o.result <- r
	return struct{}{}, nil
}
