package media

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"net/netip"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/member/internal/service/servicetest"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/manifest"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/signage"
)

var manager = service.Asker{Machine: "boss", Role: machines.Admin}

// fake is a fake member that runs the service.
type fake struct {
	*servicetest.Host
	*Library
}

// start runs one member of each role, named "a", "b" and so on. The first leads.
func start(t *testing.T, roles ...machines.Role) []fake {
	t.Helper()
	s := officetest.NewScript()
	if _, err := s.Run("people work here"); err != nil {
		t.Fatal(err)
	}
	o := servicetest.NewOffice(s.State)

	var all []fake
	find := func(id string) int { return slices.IndexFunc(all, func(m fake) bool { return m.ID() == id }) }
	for i, role := range roles {
		h := o.Member(string(rune('a' + i)))
		k, err := Open(h, Config{
			Dir: t.TempDir(), Interval: time.Minute, Log: slog.New(slog.DiscardHandler),
			Role:     func() machines.Role { return role },
			IsMember: func(id string) bool { return find(id) >= 0 },
			Dial: func(_ context.Context, id string) (net.Conn, error) {
				near, far := net.Pipe()
				go func() { defer far.Close(); all[find(id)].Serve(t.Context(), far, role) }()
				return near, nil
			},
		})
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, fake{h, k})
	}

	for _, m := range all {
		m.Run(t, m.Service())
	}
	synctest.Wait()
	return all
}

// pass advances the virtual time, and waits until all goroutines are idle.
func pass(d time.Duration) {
	synctest.Sleep(d)
}

func (m fake) put(t *testing.T, text string) (manifest.Sum, signage.File) {
	t.Helper()
	a, err := m.Files().Put([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return a, signage.File{Sum: a.String(), Size: int64(len(text))}
}

// show makes the state name these files and no others.
func (m fake) show(files ...signage.File) {
	edition := &signage.Edition{Content: signage.Content{Kind: signage.Picture}}
	for _, f := range files {
		edition.Content.Media = append(edition.Content.Media, signage.Media{File: f})
	}
	m.Read(func(s *office.State) {
		s.Signage.Items = []signage.Item{{ID: "poster", Version: signage.Version{Phase: signage.Published, Live: edition}}}
	})
}

func (m fake) upload(t *testing.T, f signage.File) (told cluster.Upload, err error) {
	err = m.Answer(t.Context(), manager, cluster.AboutUpload, f, &told)
	return told, err
}

func TestAMemberThatIsNotCurrentNeitherFetchesNorDrops(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		all := start(t, machines.Admin, machines.Hall)
		behind := all[1]
		behind.CutOff.Store(true)
		named, file := all[0].put(t, "a poster")
		unnamed, _ := behind.put(t, "an old poster")
		behind.show(file)
		pass(time.Hour)
		if behind.Files().Has(named) || !behind.Files().Has(unnamed) {
			t.Error("it acts on a state that may be old")
		}
		behind.CutOff.Store(false)
		pass(time.Hour)
		if !behind.Files().Has(named) || behind.Files().Has(unnamed) {
			t.Error("it does not catch up")
		}
	})
}

// lagging is a member that takes itself for current, and learns better by its own command.
type lagging struct {
	service.Host
	learn func() error
}

func (h lagging) Submit(context.Context, office.Command) (office.Answer, error) {
	return office.Answer{}, h.learn()
}

func TestAFileIsDroppedOnlyByTheNewestState(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := start(t, machines.Admin)[0]
		a, file := m.put(t, "a poster")
		for _, learn := range []func() error{
			func() error { return context.DeadlineExceeded },
			func() error { m.show(file); return nil },
		} {
			k := Library{host: lagging{m.Host, learn}, cfg: m.cfg, files: m.files}
			if err := k.sweep(t.Context()); !m.Files().Has(a) {
				t.Fatalf("the file is gone (%v)", err)
			}
		}
	})
}

func TestAnUploadIsCopiedToASecondMemberButNotToAKiosk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		all := start(t, machines.Admin, machines.Kiosk, machines.Desk)
		a, file := all[0].put(t, "a poster")
		if told, err := all[0].upload(t, file); err != nil || !told.Stored || !all[2].Files().Has(a) {
			t.Fatalf("there is no second copy: %+v, %v", told, err)
		}
		if _, err := all[1].upload(t, file); !errors.Is(err, service.ErrRetry) {
			t.Errorf("the kiosk does not send the window on: got %v, want %v", err, service.ErrRetry)
		}
		all[0].show(file)
		pass(time.Hour)
		if all[1].Files().Has(a) {
			t.Error("the kiosk has the file")
		}
	})
}

func TestAnUploadIsExpectedOnlyFromSomebodyWithTheRight(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := start(t, machines.Admin)[0]
		m.Read(func(s *office.State) { s.People.PINs = []people.PIN{{Person: "zofia"}} })
		a, file := m.put(t, "a poster")
		_, err := m.upload(t, file)
		if refused, ok := errors.AsType[*cluster.RefusedError](err); !ok || refused.Code != string(office.NotSignedIn) || m.files.isFresh(a) {
			t.Errorf("nobody is signed in, and the answer is %v", err)
		}
	})
}

func TestScreensOfDifferentMembersMeetAtTheLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		all := start(t, machines.Admin, machines.Desk)
		ask := func(m fake, screen machines.ID) (others []cluster.Neighbour) {
			t.Helper()
			own := neighbourQuestion{cluster.Neighbour{Machine: "not itself", Addresses: make([]netip.AddrPort, 1)}, screen == "left"}
			if err := m.Answer(t.Context(), service.Asker{Machine: screen, Role: machines.Hall}, cluster.AboutNeighbours, own, &others); err != nil {
				t.Fatal(err)
			}
			return others
		}
		ask(all[0], "left") // no member, so it cannot speak for another screen
		if others := ask(all[1], "right"); len(others) != 1 || others[0].Machine != "left" {
			t.Errorf("the neighbours are %v", others)
		}
		pass(neighbourLifetime + time.Second)
		if others := ask(all[1], "right"); len(others) != 0 {
			t.Errorf("silent screens are still listed: got %v, want none", others)
		}
	})
}
