package upgrade

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/office/history"
	"okienko/office/manifest"
	"okienko/test/kit/lab"
	"okienko/test/kit/loopback"
)

// machine is a computer of the office, on which either release can be started.
type machine struct {
	site *site
	name string
	cluster.Member
	identity *cluster.Identity

	runs release
	proc *lab.Process // nil while it is off
}

func (s *site) newMachine(name string) *machine {
	m := &machine{site: s, name: name, Member: cluster.Member{Address: loopback.Address()}}
	s.write(m.file(), "listen: "+m.Address+"\ndata: "+name+"\n")
	return m
}

func (m *machine) file() string { return filepath.Join(m.site.Dir, m.name+".yaml") }
func (m *machine) data() string { return filepath.Join(m.site.Dir, m.name) }

// command runs a subcommand of a release to its end.
func (m *machine) command(r release, args ...string) string {
	m.site.t.Helper()
	out, err := exec.CommandContext(m.site.t.Context(), r.program(), append(args, m.file())...).CombinedOutput()
	if err != nil {
		m.site.t.Fatalf("%s: the %s program's %s: %v\n%s", m.name, r, args[0], err, out)
	}
	return string(out)
}

// spawn starts a subcommand of a release, whose output goes to the named log.
func (m *machine) spawn(log string, r release, args ...string) *lab.Process {
	m.site.t.Helper()
	p, err := m.site.Start(log, []string{"OKIENKO_CLOCK=" + m.site.clockFile()}, r.program(), append(args, m.file())...)
	m.site.must(err)
	return p
}

var invitationText = regexp.MustCompile(`Invitation for .*:\n(.+)\n`)

// join joins the office by the old program, invited by host.
func (m *machine) join(host *machine, keepsLog string) {
	m.site.t.Helper()
	log := "invite-" + m.name
	host.spawn(log, older, "invite", "-name", m.name, "-role", "admin", "-keeps-log="+keepsLog)
	var found []string
	m.site.until("an invitation for "+m.name, func() bool {
		found = invitationText.FindStringSubmatch(m.site.output(log))
		return found != nil
	})
	m.command(older, "join", "-invitation", found[1])
	m.loadIdentity()
}

func (m *machine) loadIdentity() {
	m.site.t.Helper()
	identity, creds, err := cluster.LoadJoined(joining.Folder(filepath.Join(m.data(), "identity")))
	m.site.must(err)
	m.identity, m.ID = identity, creds.Machine
}

// start starts a release without waiting for it.
func (m *machine) start(r release) {
	m.site.t.Helper()
	m.runs, m.proc = r, m.spawn(m.name, r, "run")
}

// stop shuts the member down cleanly, as a package's upgrade does.
func (m *machine) stop() {
	m.site.t.Helper()
	if m.proc == nil {
		return
	}
	m.proc.Stop()
	if code := m.proc.ExitCode(); code != 0 {
		m.site.t.Fatalf("%s: the %s program ended with %d:\n%s", m.name, m.runs, code, m.site.output(m.name))
	}
	m.proc = nil
}

func (m *machine) kill() {
	m.proc.Kill()
	m.proc = nil
}

// install replaces the running program by a release, and waits until that is current.
func (m *machine) install(r release) {
	m.site.t.Helper()
	m.stop()
	m.start(r)
	m.site.until(m.name+" is current with the "+r.String()+" program", func() bool { return m.beat().Current })
}

// askTimeout is the timeout of one question to a member.
const askTimeout = 3 * time.Second

// beat returns the member's status, or none if it does not answer.
func (m *machine) beat() cluster.Beat {
	ctx, cancel := context.WithTimeout(m.site.t.Context(), askTimeout)
	defer cancel()
	b, _ := cluster.Ask(ctx, m.site.terminal.identity, m.Member)
	return b
}

// ask reports whether the member answered a question.
func (m *machine) ask(about string, told any) bool {
	ctx, cancel := context.WithTimeout(m.site.t.Context(), askTimeout)
	defer cancel()
	return cluster.AskMember(ctx, m.site.terminal.identity, m.Member, about, nil, told) == nil
}

// newestSnapshot returns the last entry that the member's complete snapshots cover.
func (m *machine) newestSnapshot() (newest uint64) {
	found, err := filepath.Glob(filepath.Join(m.data(), "snapshots", "*", "meta.crc"))
	m.site.must(err)
	for _, path := range found {
		var term, index uint64
		_, err := fmt.Sscanf(filepath.Base(filepath.Dir(path)), "%d-%d-", &term, &index)
		m.site.must(err)
		newest = max(newest, index)
	}
	return newest
}

// hasDay reports whether the member has the intact file of a sealed day.
func (m *machine) hasDay(seal history.Seal) bool {
	address, err := manifest.ParseSum(seal.Sum)
	m.site.must(err)
	days, err := clustertest.OpenBlobs(filepath.Join(m.data(), "blobs"))
	m.site.must(err)
	return days.Has(address) && days.Check(address) == nil
}

func (s *site) write(path, text string) { s.must(os.WriteFile(path, []byte(text), 0o600)) }
