// Package remotecontrol receives the status reports of running programs, and passes the manager's
// orders to them, such as to restart or to send a screenshot. It also remembers when each screen
// last reported.
//
// A member cannot call a program. Instead each program keeps a status question open, and an order
// is delivered as the answer. The program then sends the result as another question. None of this
// goes through the log.
package remotecontrol

import (
	"context"
	"encoding/json"
	"log/slog"
	"slices"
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
	orderTimeout = 8 * time.Second
	maxStatus    = 2 << 10  // bytes
	maxOrder     = 64 << 10 // bytes; enough for an encrypted chain of certificates
)

// Config is what the service needs besides its host.
type Config struct {
	Programs *Programs // the service stores the reports in it
	Log      *slog.Logger
}

type control struct {
	Config
	host     service.Host
	lastSeen *lastSeen
}

// New returns the service.
func New(host service.Host, cfg Config) service.Service {
	c := &control{Config: cfg, host: host, lastSeen: openLastSeen(host, cfg.Log)}
	return service.Service{
		Name:  "remote control",
		Loops: []func(context.Context){c.lastSeen.run},
		Questions: map[string]service.Question{
			cluster.AboutStatus:   {Roles: reporters, Answer: c.answerStatus},
			cluster.AboutResult:   {Roles: reporters, Answer: c.answerResult},
			cluster.AboutPrograms: {Roles: []machines.Role{machines.Admin, machines.Desk, machines.Editor}, Answer: c.answerPrograms},
			cluster.AboutOrder:    {Roles: service.Editors, Answer: c.answerOrder},
			aboutLastSeen:         {Roles: machines.Roles(), Answer: c.lastSeen.answer, MembersOnly: true},
		},
	}
}

var errNotRunning = &cluster.RefusedError{Code: cluster.NotRunning}

// answerStatus answers AboutStatus. It stores a program's report, and holds the answer back until there is an order
// for the program or its next report is due.
func (c *control) answerStatus(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
	var s remote.Status
	if len(args) > maxStatus || json.Unmarshal(args, &s) != nil || !mayRun(from.Role, s.Program) {
		return nil, service.ErrWrongRequest
	}

	s.Machine = from.Machine
	s.Member = machines.ID(c.host.ID())
	s.Address = from.Host
	s.Started = queue.At(c.host.Now().Add(-s.Uptime))
	id := programID{s.Machine, s.Program}
	wake := c.Programs.storeReport(s)
	c.lastSeen.note(id, queue.At(c.host.Now()))

	timeout := time.NewTimer(cluster.ReportEvery)
	defer timeout.Stop()
	for {
		if o, found := c.Programs.take(id, wake); found {
			return o, nil
		}
		select {
		case <-wake:
		case <-timeout.C:
			return nil, nil
		case <-ctx.Done():
			return nil, service.ErrRetry
		}
	}
}

// reporters lists the roles whose programs report and take orders.
var reporters = append(machines.Roles(), machines.Web, machines.Editor)

// mayRun reports whether a machine in this role has a program of that name.
func mayRun(role machines.Role, name string) bool {
	if role == machines.Web {
		return name == string(machines.Web)
	}
	if role == machines.Editor {
		return name == string(machines.Admin) || name == remote.Service
	}
	return name == remote.Watchdog || name == remote.Service || slices.Contains(machines.Roles(), machines.Role(name))
}

// answerPrograms answers AboutPrograms. An editor's computer gets only the reports of information
// screens.
func (c *control) answerPrograms(_ context.Context, from service.Asker, args json.RawMessage) (any, error) {
	var includeGone bool
	all := c.Programs.List()
	if from.Role == machines.Editor {
		return c.onScreens(all), nil
	}
	if json.Unmarshal(args, &includeGone) == nil && includeGone {
		return append(c.Programs.lastReports(), c.lastSeen.gone()...), nil
	}
	return all, nil
}

// onScreens returns the reports of the information screens, without their network addresses.
func (c *control) onScreens(all []remote.Status) (shown []remote.Status) {
	for _, s := range all {
		if _, isScreen := c.screen(s.Machine); isScreen && s.Program == string(machines.Hall) {
			s.Address = ""
			shown = append(shown, s)
		}
	}
	return shown
}

func (c *control) screen(id machines.ID) (screen signage.Screen, isScreen bool) {
	c.host.Read(func(s *office.State) { screen, isScreen = s.Signage.Screen(signage.ScreenID(id)) })
	return screen, isScreen
}

// permitOrder returns an error unless the asker may give the order:
//
//   - Whoever may publish on a screen may take its screenshot. An editor's computer may do only
//     that.
//   - Every manager's window may see how the web pages are set up.
//   - Whoever may change the office's computers may give any order.
//   - Whoever may set up a screen may look after it, but not read its logs.
func (c *control) permitOrder(from service.Asker, o remote.Order) error {
	screen, isScreen := c.screen(o.Machine)

	// An order is not a command, so each right is tested with a command that needs it. None of
	// these commands is sent. The first right that suffices ends the search. Otherwise the last
	// refusal is returned.
	err := error(service.ErrNotAllowed)
	if isScreen && o.Action == remote.Screenshot && o.Program == string(machines.Hall) {
		_, err = service.Permit(c.host, from, signage.OrderRound{Screen: screen.ID}) // may publish there
	}

	if err == nil || from.Role == machines.Editor {
		return err
	}
	if o.Action == remote.ReportWeb {
		return nil
	}

	_, err = service.Permit(c.host, from, machines.RenameMachine{}) // may change computers
	screenCare := []remote.Action{remote.Identify, remote.Screenshot, remote.Restart, remote.Test, remote.SetUpDisplay, remote.KeepOutput}
	looksAfterScreen := slices.Contains(screenCare, o.Action)
	if err == nil || !looksAfterScreen {
		return err
	}
	if isScreen && (o.Program == string(machines.Hall) || o.Program == remote.Watchdog) {
		_, err = service.Permit(c.host, from, signage.SetScreen{Screen: screen.ID, Settings: screen.Settings})
	}
	return err
}

// answerOrder answers AboutOrder. It passes the order to its program, and waits for the result.
func (c *control) answerOrder(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
	o := &order{result: make(chan remote.Result, 1)}
	if len(args) > maxOrder || json.Unmarshal(args, &o.Order) != nil {
		return nil, service.ErrWrongRequest
	}
	if len(args) > maxStatus && o.Action != remote.ChangeWeb { // only that order carries certificates
		return nil, service.ErrWrongRequest
	}
	if err := c.permitOrder(from, o.Order); err != nil {
		return nil, err
	}

	isPosted := c.Programs.post(o)
	if !isPosted {
		return nil, errNotRunning
	}
	defer c.Programs.withdraw(o)

	c.Log.Info("the manager gives an order", "from", from.Machine, "to", o.Machine, "action", o.Action)
	ctx, cancel := context.WithTimeout(ctx, orderTimeout)
	defer cancel()
	select {
	case r := <-o.result:
		return r, nil
	case <-ctx.Done():
		return nil, errNotRunning
	}
}

// answerResult answers AboutResult. Only the machine that an order was for can answer it.
func (c *control) answerResult(_ context.Context, from service.Asker, args json.RawMessage) (any, error) {
	var r remote.Result
	if json.Unmarshal(args, &r) != nil {
		return nil, service.ErrWrongRequest
	}
	wasAwaited := c.Programs.finish(from.Machine, r)
	if !wasAwaited {
		return nil, service.ErrWrongRequest
	}
	return struct{}{}, nil
}
