//go:build cgo

package main

import (
	"context"
	"encoding/json"
	"maps"
	"net/url"
	"path/filepath"
	"slices"
	"time"

	"okienko/apps/admin/certfile"
	"okienko/apps/admin/flow/online"
	"okienko/cluster"
	"okienko/internal/machine/config"
	"okienko/internal/machine/websetup"
	"okienko/internal/status/remote"
	"okienko/internal/sys/durable"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/plan"
)

// The office's web pages are served by a separate program, on a computer of its own. This window
// has no connection to it. Instead it sends orders (requests to one running program) to a member,
// which passes them on. So that the member can neither forge a report nor read a certificate's key,
// the window verifies each report with the web computer's key, and seals (encrypts) each change for
// that computer.

// performOnline performs an intent of the section Online, and reports whether i is one.
func (m *manager) performOnline(ctx context.Context, i online.Intent) bool {
	switch i := i.(type) {
	case online.CheckMail:
		go func() { m.loop.Send(m.checkMail(ctx, i)) }()
	case online.CheckSMS:
		go func() { m.loop.Send(m.checkSMS(ctx, i)) }()
	case online.RunChecks:
		go func() { m.loop.Send(m.testOnline(ctx, i)) }()
	case online.ChangeSettings:
		go func() { m.loop.Send(online.SettingsChanged{Change: i, Problem: m.changeWeb(ctx, i)}) }()
	case online.SaveJoinFile:
		go func() { m.loop.Send(m.saveJoinFile(ctx, i)) }()
	case online.Browse:
		u, err := url.Parse(i.Address)
		if err == nil {
			err = m.app.OpenURL(u)
		}
		if err != nil {
			m.log.Warn("no browser opens the page", "address", i.Address)
		}
	default:
		return false
	}
	return true
}

// webTimeout is the timeout of one request about the web pages.
const webTimeout = 15 * time.Second

// testOnline asks each web computer for its report. If any answers, it also opens the public
// address as a browser would.
func (m *manager) testOnline(ctx context.Context, t online.RunChecks) online.ChecksDone {
	found := online.ChecksDone{
		Tag:      t.Tag,
		Reports:  map[machines.ID]remote.WebReport{},
		Silent:   map[machines.ID]remote.Problem{},
		FreeSlot: m.freeTime(ctx, t.Services),
	}
	for _, c := range t.Computers {
		if r, p := m.webReport(ctx, c); p.IsSet() {
			found.Silent[c.ID] = p
		} else {
			found.Reports[c.ID] = r
		}
	}

	if t.Address != "" && len(found.Reports) > 0 {
		reports := slices.Collect(maps.Values(found.Reports))
		found.Probe = new(websetup.Browser{Now: time.Now()}.Probe(ctx, t.Address, reports))
	}
	return found
}

// freeTime returns the earliest free time of the first service that has one, by the same query as
// the web pages.
func (m *manager) freeTime(ctx context.Context, services []plan.ServiceID) online.FreeSlot {
	ctx, cancel := context.WithTimeout(ctx, webTimeout)
	defer cancel()
	for _, id := range services {
		switch days, err := m.link.Client().FreeTimes(ctx, booking.Search{Service: id}); {
		case err != nil:
			return online.FreeSlot{Unknown: true}
		case len(days) > 0 && len(days[0].Free) > 0:
			return online.FreeSlot{Service: id, At: days[0].Free[0]}
		}
	}
	return online.FreeSlot{}
}

// orderWeb sends an order to the web program on computer c, through the member c.Via, and returns
// the program's reply. On success the problem's Key is empty, so its IsSet is false.
func (m *manager) orderWeb(ctx context.Context, c online.Computer, action remote.Action, text string) ([]byte, remote.Problem) {
	ctx, cancel := context.WithTimeout(ctx, webTimeout)
	defer cancel()
	var r remote.Result
	order := remote.Order{Machine: c.ID, Program: string(machines.Web), Action: action, Text: text}
	why := m.askAt(ctx, c.Via, cluster.AboutOrder, order, &r)

	switch {
	case why == "refusal."+cluster.NotRunning:
		why = "online.web.silent"
	case why == "" && !r.Done:
		why = "online.web.refused"
	}
	return r.Data, remote.Problem{Key: why, Param: c.Name}
}

// webReport fetches a web computer's report, and verifies that it comes from that computer.
func (m *manager) webReport(ctx context.Context, c online.Computer) (remote.WebReport, remote.Problem) {
	data, p := m.orderWeb(ctx, c, remote.ReportWeb, "")
	r, err := websetup.Verify(data, c.Key)
	if !p.IsSet() && err != nil {
		p = remote.Problem{Key: "online.web.forged", Detail: err.Error()}
	}
	return r, p
}

// changeWeb sends new settings to a web computer. A new certificate is checked first, and an
// untrusted one is sent only if the manager has allowed that.
func (m *manager) changeWeb(ctx context.Context, c online.ChangeSettings) remote.Problem {
	change := remote.WebChange{Serving: c.Serving, Statement: c.Statement}
	if c.Files != nil {
		pair, p := certfile.Read(c.Files, c.Password)
		if !p.IsSet() {
			p = websetup.Browser{Now: time.Now()}.CheckCertificates(pair.Chain, c.Host)
		}
		if p.IsSet() && (p.Kind != remote.UntrustedCertificate || !c.AllowUntrusted) {
			return p
		}
		change.Pair = pair.PEM
	}

	r, p := m.webReport(ctx, c.Computer) // the report has the key to seal the change with, which changes with each start of the program
	if p.IsSet() {
		return p
	}
	sealed, err := websetup.Seal(change, r)
	if err != nil {
		return remote.Problem{Key: "online.web.refused", Detail: err.Error()}
	}

	data, p := m.orderWeb(ctx, c.Computer, remote.ChangeWeb, sealed)
	if p.IsSet() {
		return p
	}
	// The reply is the computer's own problem, which is unset on success.
	if err := json.Unmarshal(data, &p); err != nil {
		p.Key = "online.web.refused"
	}
	return p
}

// saveJoinFile writes the answer file with which a web computer joins the office.
func (m *manager) saveJoinFile(ctx context.Context, s online.SaveJoinFile) online.JoinFileSaved {
	a, err := m.newAnswerFile(ctx, cluster.Wanted{Name: s.Name, Role: machines.Web, Places: 1})
	if err != nil {
		return online.JoinFileSaved{Problem: remote.Problem{Key: failureKey(err, "online.no_answer")}}
	}
	path := filepath.Join(s.Folder, "okienko-answers-web.yaml")
	if err := durable.WriteFile(path, []byte(config.FormatAnswerFile(a)), 0o600); err != nil {
		return online.JoinFileSaved{Problem: remote.Problem{Key: "online.join_not_saved", Param: s.Folder}}
	}
	return online.JoinFileSaved{Path: path}
}
