package backups

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"okienko/cluster/backup"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/media"
	"okienko/cluster/member/internal/service/servicetest"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/suite"
)

const (
	day  = 24 * time.Hour
	week = 7 * day
)

// The files of the simulation are tiny, and are weighed as these many gigabytes.
const (
	filmSize  = 0.09       // two minutes
	weekSize  = 5 * 41e-6  // five days of 250 visits
	stateSize = 0.002      // after ten years
	fixedSize = 1.1 + 0.25 // what must stay free, and an allowance for the log and the days' summaries
)

// decade is an office whose rules, media service and backups are real. It opens one day a week, which stands for five.
type decade struct {
	*testing.T
	*servicetest.Office
	cfg         Config
	began       time.Time
	recoveryKey string
	computers   map[string]*computer
	seq         uint64
}

type computer struct {
	*Manager
	member *servicetest.Host
	files  *media.Library
}

func newDecade(t *testing.T) *decade {
	m := prepare(t)
	d := &decade{T: t, Office: m.Office, cfg: m.cfg, began: m.Now(), computers: make(map[string]*computer)}
	key, recipient, err := joining.NewSealingKey()
	d.must(err)
	d.recoveryKey, d.cfg.Log = key, slog.New(slog.DiscardHandler)
	d.Read(func(s *office.State) {
		s.Machines.Level, s.Machines.Recovery = office.Level, recipient
		s.Machines.Authorities[0].Sealed = fmt.Appendf(nil, `{"to":[%q]}`, recipient)
	})
	return d
}

func (d *decade) must(err error) {
	d.Helper()
	if err != nil {
		d.Fatal(err)
	}
}

func (d *decade) do(c office.Command) {
	d.seq++
	var step office.Step
	d.Read(func(s *office.State) {
		step = s.Apply(office.Envelope{At: queue.At(d.Now()), Origin: "boss", Client: "test", Seq: d.seq, Level: office.Level, Command: c})
	})
	if step.Answer.Refusal != nil || step.Fault != "" {
		d.Fatalf("%s: %v %s", c.Kind(), step.Answer.Refusal, step.Fault)
	}
}

func (d *decade) add(entry machines.Machine) *computer {
	entry.Keeps = true
	c, cfg := &computer{member: d.Member(string(entry.ID))}, d.cfg
	c.member.Public.Store(!entry.Trusted())
	key, _, err := joining.NewSealingKey()
	d.must(err)
	cfg.Dir = d.TempDir()
	if entry.Trusted() {
		cfg.Key = func() string { return key }
	}
	c.files, err = media.Open(c.member, media.Config{Dir: cfg.Dir, Interval: week / 2, Log: cfg.Log, Role: func() machines.Role { return entry.Role }, Dial: d.dial})
	d.must(err)
	cfg.Media, cfg.IsLeftToStaff = c.files.Files(), c.files.IsLeftToStaff
	c.Manager = New(c.member, cfg)
	d.Read(func(s *office.State) {
		s.Machines.Machines, d.computers[string(entry.ID)] = append(s.Machines.Machines, entry), c
	})
	c.member.Run(d.T, c.files.Service())
	synctest.Wait()
	return c
}

func (d *decade) dial(_ context.Context, id string) (net.Conn, error) {
	c := d.computers[id]
	if c == nil || !c.member.Current() {
		return nil, net.ErrClosed
	}
	near, far := net.Pipe()
	go c.files.Serve(d.Context(), far, machines.Hall)
	return near, nil
}

// workWeek publishes a film for 30 days, and seals a day. Absences are entered only in the first half year, so that
// no later edit can be what removes them.
func (d *decade) workWeek(n int, staff *computer) {
	now, today := queue.At(d.Now()), calendar.DateOf(d.Now(), time.UTC)
	d.do(queue.ConfirmTime{})
	if n > 0 {
		d.do(queue.OpenDay{Date: today.String(), Opens: now, Closes: now.Add(time.Hour)})
	}
	film, err := staff.files.Put(fmt.Append(nil, "film ", n))
	d.must(err)
	d.do(signage.SaveItem{Ref: signage.Ref{Item: signage.ItemID(fmt.Sprint("film", n))}, Phase: signage.Published, Edition: signage.Edition{
		Audience: signage.Audience{Everywhere: true}, Schedule: signage.Schedule{Until: now.Add(30 * day)},
		Content: signage.Content{Kind: signage.Picture, Title: signage.Text{PL: "Film"}, Media: []signage.Media{{File: film, Width: 16, Height: 9}}},
	}})
	if p := d.plan(); n < 26 {
		p.Revision, p.Absences = p.Revision+1, append(slices.Clone(p.Absences), plan.Absence{Desk: p.Desks[0].ID, From: today, To: today})
		d.do(queue.AdoptPlan{Plan: p})
	}
	d.do(queue.CloseDay{})
	var seal history.Seal
	d.Read(func(s *office.State) { seal, _, _ = history.File(&s.Queue) })
	d.do(history.SealDay(seal))
}

func (d *decade) plan() (p plan.Plan) {
	d.Read(func(s *office.State) { p = s.Queue.Plan })
	return p
}

func countFiles(pattern ...string) float64 {
	found, _ := filepath.Glob(filepath.Join(pattern...))
	return float64(len(found))
}

func (d *decade) historySize(until time.Time) float64 {
	return stateSize + weekSize*float64(until.Sub(d.began)/week)
}

// weigh returns the size of a backup folder, and the age of its oldest backup.
func (d *decade) weigh(dir string) (size float64, age time.Duration) {
	all, _ := backup.In(dir) // a folder that is not there has none
	for _, b := range all {
		size, age = size+d.historySize(b.Made.Time()), d.Now().Sub(b.Made.Time())
	}
	return size + filmSize*countFiles(dir, "*-media", "*"), age
}

// diskOf returns what a computer needs, and the age of the oldest backup on its disk.
func (d *decade) diskOf(c *computer) (size float64, age time.Duration) {
	size, age = d.weigh(filepath.Join(c.cfg.Dir, DefaultFolder))
	return size + fixedSize + d.historySize(d.Now()) + filmSize*countFiles(c.cfg.Dir, media.Folder, "*.blob"), age
}

// statedSizes returns the gigabytes that the docs ask for. All pages must agree.
func (d *decade) statedSizes() (staff, display float64) {
	for i, page := range []string{"buying.md", "handbook/en/plan.md", "handbook/pl/plan.md"} {
		text, err := os.ReadFile("../../../../docs/" + page)
		d.must(err)
		var sizes []float64
		for _, found := range regexp.MustCompile(`(\d+) GB`).FindAllSubmatch(text, 2) {
			size, _ := strconv.ParseFloat(string(found[1]), 64)
			sizes = append(sizes, size)
		}
		if len(sizes) < 2 || i > 0 && (sizes[0] != staff || sizes[1] != display) {
			d.Fatalf("%s names %v GB first, want a staff computer's disk and a display's, as on the other pages", page, sizes)
		}
		staff, display = sizes[0], sizes[1]
	}
	return staff, display
}

// wantRestorable reads all of a computer's backups with the recovery key. The newest may lack so many films.
func (d *decade) wantRestorable(c *computer, lacking int) {
	all, err := c.currentFolder().List()
	if err != nil || len(all) < 12 {
		d.Fatalf("%s has %d backups (%v), want at least 12", c.member.ID(), len(all), err)
	}
	var h backup.Header
	for _, b := range all {
		file, err := os.ReadFile(b.Path)
		d.must(err)
		h, _, err = backup.Read(bytes.NewReader(file), d.recoveryKey, nil)
		d.must(err)
	}
	if lacks, err := backup.ReadMedia(c.currentFolder().Dir, h, d.recoveryKey, nil); err != nil || lacks > lacking {
		d.Errorf("the newest backup of %s lacks %d films (%v), want at most %d", c.member.ID(), lacks, err, lacking)
	}
}

// A staff computer and a public display keep the default settings. In the ninth year a third computer moves its
// backups to a share, and is replaced. Backups are made every fourth week, and daily at the end, when they are largest.
func TestTenYearsFitTheDiskAndThePrivacyNotice(t *testing.T) {
	suite.Long(t)
	const weeks, upgradeWeek, joiningWeek, replacingWeek = 522, 8, 450, 465
	synctest.Test(t, func(t *testing.T) {
		d, share := newDecade(t), t.TempDir()
		staff := d.add(machines.Machine{ID: "staff", Role: machines.Admin})
		display := d.add(machines.Machine{ID: "display", Role: machines.Hall, Place: machines.PublicPlace})
		onShare := func(id machines.ID) *computer {
			c := d.add(machines.Machine{ID: id, Role: machines.Desk})
			_, err := c.backUp(t.Context(), false, 0)
			d.must(err)
			_, err = c.moveBackups(t.Context(), share, chosenFolderFile, share)
			d.must(err)
			return c
		}
		running := []*computer{staff, display}
		disk := make(map[*computer]float64)
		var oldestBackup time.Duration
		backUp := func(beforeUpdate bool) {
			for _, c := range running {
				c.pruneMedia()
				_, err := c.backUp(t.Context(), beforeUpdate, 0)
				d.must(err)
				size, age := d.diskOf(c)
				disk[c], oldestBackup = max(disk[c], size), max(oldestBackup, age)
			}
			_, age := d.weigh(share)
			oldestBackup = max(oldestBackup, age)
		}
		for n := range weeks {
			d.workWeek(n, staff)
			switch n {
			case joiningWeek:
				running = append(running, onShare("old"))
			case replacingWeek:
				old := running[2]
				running[2] = onShare("new")
				d.do(machines.RevokeMachine{Machine: "old"})
				old.member.CutOff.Store(true)
			}
			for weekday := range 7 {
				pass(day)
				d.do(queue.PassTime{})
				if n == weeks-1 || weekday == 5 && (n%4 == 0 || n >= weeks-4) {
					backUp(n == upgradeWeek)
				}
			}
		}

		disk[display] += 5 * filmSize // the window's own copies of what it shows
		onTheShare, _ := d.weigh(share)
		absences := len(d.plan().Absences)
		t.Logf("%d weeks: staff computer %.1f GB, display %.1f GB, share %.1f GB; oldest backup %d days; %d absences",
			weeks, disk[staff], disk[display], onTheShare, oldestBackup/day, absences)
		if forStaff, forDisplay := d.statedSizes(); disk[staff] > forStaff || disk[display] > forDisplay {
			t.Errorf("want at most %v GB and %v GB, as the docs say", forStaff, forDisplay)
		}
		if left := countFiles(share, "okienko-old-*"); oldestBackup > 365*day || left > 0 {
			t.Errorf("%v files of the removed computer are left; want none, and no backup older than a year", left)
		}
		if absences > 0 {
			t.Error("want no absences, since the last ended nine years ago")
		}
		var ended []signage.File
		d.Read(func(s *office.State) { ended = s.Signage.EndedFiles(s.Queue.Now) })
		d.wantRestorable(staff, 0)
		d.wantRestorable(running[2], 0)
		d.wantRestorable(display, len(ended))
	})
}
