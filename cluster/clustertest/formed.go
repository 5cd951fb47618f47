package clustertest

import (
	"log/slog"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/test/kit/loopback"
	"okienko/test/kit/virtual"
)

// Formed is a machine of an office that is formed as in real use: the first machine founds it, and
// the others join by invitation. Each machine has its own folders, and no keys are made manually.
type Formed struct {
	T       testing.TB
	Dir     string // the data folder
	Address string // where its member listens
	Folder  joining.Folder
	Keys    joining.Keys
	Member  *member.Member       // nil while it does not run
	Tune    func(*member.Config) // changes the member's configuration at each start; may be nil

	plan plan.Plan
}

// Machine returns a machine that belongs to no office yet.
func Machine(t testing.TB) *Formed {
	t.Helper()
	f := &Formed{T: t, Dir: t.TempDir(), Address: loopback.Address()}
	f.Folder = joining.FolderIn(f.Dir)
	var err error
	f.Keys, err = f.Folder.Keys()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(f.Stop)
	return f
}

// Found creates and starts an office of one machine. It also returns the printed recovery key.
func Found(t testing.TB, p plan.Plan) (f *Formed, recovery string) {
	t.Helper()
	return FoundTuned(t, p, nil)
}

// FoundTuned is like Found but applies tune to the member's configuration.
func FoundTuned(t testing.TB, p plan.Plan, tune func(*member.Config)) (f *Formed, recovery string) {
	t.Helper()
	f = Machine(t)
	f.plan = p
	f.Tune = tune

	recovery, err := cluster.Found(f.Folder, cluster.Founding{Machine: "back office", Addresses: []string{f.Address}}, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	f.Start()
	return f, recovery
}

// Start starts the machine's member.
func (f *Formed) Start() {
	f.T.Helper()
	c := member.Config{
		Listen:      f.Address,
		Dir:         f.Dir,
		Raft:        Times,
		Plan:        f.plan,
		JournalSize: smallFile,
		Room:        smallReserve,
		Log:         slog.New(slog.DiscardHandler),
	}
	if err := f.Configure(&c); err != nil {
		f.T.Fatal(err)
	}
	if f.Tune != nil {
		f.Tune(&c)
	}

	var err error
	f.Member, err = member.Open(c)
	if err != nil {
		f.T.Fatal(err)
	}
}

// Configure gives a member's configuration the machine's credentials and network.
func (f *Formed) Configure(c *member.Config) error {
	if err := c.FromFolder(f.Folder); err != nil {
		return err
	}
	c.Identity.Network = virtual.NetworkOf(f.T)
	return nil
}

// Joined is like [cluster.LoadJoined], with the machine's folder and network.
func (f *Formed) Joined() (*cluster.Identity, joining.Credentials) {
	f.T.Helper()
	identity, creds, err := cluster.LoadJoined(f.Folder)
	if err != nil {
		f.T.Fatal(err)
	}
	identity.Network = virtual.NetworkOf(f.T)
	return identity, creds
}

// Stop shuts the machine's member down gracefully.
func (f *Formed) Stop() {
	if f.Member != nil {
		f.Member.Close()
		f.Member = nil
	}
}

// Window opens a client with the machine's identity. It is closed when the test ends.
func (f *Formed) Window() *Window {
	f.T.Helper()
	identity, creds := f.Joined()
	return Watch(f.T, cluster.ClientConfig{Identity: identity, Members: cluster.MembersOf(creds)})
}

// Invite waits until the office is founded and requests an invitation. keeps says whether the new
// machine stores the log, and may vote.
func (w *Window) Invite(name string, role machines.Role, keeps bool) cluster.Invited {
	w.t.Helper()
	w.Until("the office", func(s *office.State) bool { return s.Machines.Founded() })
	i, err := w.Client.Invite(w.t.Context(), cluster.Wanted{Name: name, Role: role, Keeps: keeps, StaysOn: keeps})
	if err != nil {
		w.t.Fatal(err)
	}
	return i
}

// Credentials returns the credentials of a machine that has joined.
func (f *Formed) Credentials() joining.Credentials {
	f.T.Helper()
	creds, err := f.Folder.Credentials()
	if err != nil {
		f.T.Fatal(err)
	}
	return creds
}

// Newcomer returns the machine as a joining.Newcomer.
func (f *Formed) Newcomer() joining.Newcomer {
	return joining.Newcomer{
		Key:       f.Keys.Machine,
		Recipient: f.Keys.Recipient,
		Addresses: []string{f.Address},
		Level:     office.Level,
		Dial:      virtual.NetworkOf(f.T).Dial,
	}
}

// Join joins with the text of an invitation and stores the credentials.
func (f *Formed) Join(text string) joining.Credentials {
	f.T.Helper()
	i, err := joining.ParseInvitation(text)
	if err != nil {
		f.T.Fatal(err)
	}

	creds, err := f.Newcomer().ByInvitation(f.T.Context(), i)
	if err == nil {
		err = f.Folder.Keep(creds)
	}
	if err != nil {
		f.T.Fatal(err)
	}
	return creds
}
