package player_test

import (
	"encoding/json"
	"fmt"
	"time"

	"okienko/apps/hall/flow/player"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

type tester interface {
	Helper()
	Fatalf(string, ...any)
}

// rig is an office, a line, and a screen with its disk. The screen draws at once what it is asked to.
type rig struct {
	tester
	state *office.State
	now   queue.Moment
	off   time.Duration // of the machine's clock, while the office does not correct it

	m      player.Model
	place  player.ScreenConfigured
	line   bool
	blind  bool // nothing reaches the screen
	starts int

	stock, ledger []byte // the disk
	missing       map[signage.File]bool
	wanted        []signage.File
	status        player.Status
	did           []player.Intent
	sent          []office.Command
}

var monday = queue.At(time.Date(2026, 11, 23, 9, 0, 0, 0, time.UTC))

const bandHeight = 135

func newRig(t tester, layout signage.Layout) *rig {
	r := &rig{tester: t, state: office.New(), now: monday, line: true}
	r.place = player.ScreenConfigured{InstallerSettings: player.InstallerSettings{Layout: layout}, Diagonal: 1397, Queue: true}
	r.state.Machines.Level = feature.InformationScreens
	r.state.Queue.Plan = plan.Plan{Revision: 1, Name: plan.Names{PL: "Urząd"}, Units: []plan.Unit{{ID: "gok"}}}
	r.start()
	return r
}

// start starts the program from what is on the disk.
func (r *rig) start() {
	r.starts++
	c := player.Config{Machine: "s", Distance: 5000, Seed: fmt.Sprint("run", r.starts), BandHeight: func(signage.Screen) int { return bandHeight }}
	_ = json.Unmarshal(r.stock, &c.Snapshot)
	_ = json.Unmarshal(r.ledger, &c.Ledger)
	r.m = player.New(c)
	r.tell(r.place, player.Resized{Width: 1920, Height: 1080}, feed.Tick{Now: r.clock()})
	r.connect(r.line)
}

func (r *rig) clock() queue.Moment {
	if r.line {
		return r.now
	}
	return r.now.Add(r.off)
}

func (r *rig) connect(on bool) {
	r.line = on
	r.tell(feed.Contact{Current: on})
	r.news()
}

func (r *rig) news() {
	if r.line {
		r.tell(feed.Update{State: r.state, Now: r.now})
	}
}

func (r *rig) do(c signage.Command) {
	r.Helper()
	r.state.Signage.FireTimers(r.now)
	if refusal := r.state.Signage.Apply(c, &r.state.Queue, r.now); refusal != nil {
		r.Fatalf("%s: %v", c.Kind(), refusal)
	}
	r.news()
}

func (r *rig) tell(msgs ...player.Msg) {
	for _, msg := range msgs {
		var intents []player.Intent
		r.m, intents = player.Update(r.m, msg)
		r.did = append(r.did, intents...)
		if _, drawn := msg.(player.FrameDrawn); !drawn && !r.blind {
			defer r.draw()
		}
		for _, i := range intents {
			r.execute(i)
		}
	}
}

func (r *rig) draw() { r.tell(r.m.Frame().Drawn()) }

func (r *rig) execute(i player.Intent) {
	switch i := i.(type) {
	case player.SaveSnapshot:
		r.stock, _ = json.Marshal(i.Snapshot)
	case player.SaveLedger:
		r.ledger, _ = json.Marshal(i.Ledger)
		if i.Report != nil {
			r.execute(feed.Send{Command: *i.Report})
		}
	case player.FetchFiles:
		r.wanted = i.Files
		r.hold()
	case player.Status:
		r.status = i
	case feed.Send:
		r.sent = append(r.sent, i.Command)
		if r.line {
			r.do(i.Command.(signage.Command))
		}
	}
}

func (r *rig) hold() {
	held := map[signage.File]bool{}
	for _, f := range r.wanted {
		held[f] = !r.missing[f]
	}
	r.tell(player.FilesAvailable{Files: held})
}

// pass advances time by the ticks that the screen asks for.
func (r *rig) pass(d time.Duration) {
	for end := r.now.Add(d); r.now < end; {
		r.now = min(end, r.now.Add(r.m.NextTick()))
		r.tell(feed.Tick{Now: r.clock()})
	}
}

func (r *rig) publish(title string, change ...func(*signage.Edition)) {
	r.Helper()
	e := signage.Edition{Content: signage.Content{Kind: signage.Notice, Title: signage.Text{PL: title}}, Audience: signage.Audience{Everywhere: true}}
	for _, c := range change {
		c(&e)
	}
	r.do(signage.SaveItem{Ref: signage.Ref{Item: signage.ItemID(title)}, Edition: e, Phase: signage.Published})
}

func until(m queue.Moment) func(*signage.Edition) {
	return func(e *signage.Edition) { e.Schedule.Until = m }
}

func file(n int) signage.File { return signage.File{Sum: fmt.Sprintf("%064x", n), Size: 100} }

func withPicture(n int) func(*signage.Edition) {
	return func(e *signage.Edition) { e.Content.Media = []signage.Media{{File: file(n), Width: 10, Height: 10}} }
}

func (r *rig) set(change func(*signage.Settings)) {
	s, _ := r.state.Signage.Screen("s")
	change(&s.Settings)
	r.do(signage.SetScreen{Screen: "s", Settings: s.Settings})
}

func (r *rig) raise(id signage.AlertID, sound bool) {
	r.do(signage.RaiseAlert{
		Alert: id, Title: signage.Text{PL: "Pożar", EN: "Fire"}, Text: signage.Text{PL: "Wyjdź na ul. Gminną. Nie wracaj."},
		Sound: sound, Audience: signage.Audience{Everywhere: true}, Minutes: 5,
	})
}

// title returns the title of the slide, or else the reason.
func (r *rig) title() string {
	if f := r.m.Frame(); f.Main.Kind == player.SlidePicture {
		return f.Main.Slide.Content.Title.PL
	}
	return string(r.m.Frame().Reason)
}

func (r *rig) shows(want string) {
	r.Helper()
	if got := r.title(); got != want {
		r.Fatalf("it shows %q, want %q", got, want)
	}
}

// counted returns the office's sum of all plays.
func (r *rig) counted() (sum signage.Tally) {
	for _, record := range r.state.Signage.Plays {
		for _, c := range record.Counts {
			sum = sum.Plus(c.Tally)
		}
	}
	return sum
}

// taken returns the intents of a type since the last call, and forgets all.
func taken[T any](r *rig) (all []T) {
	for _, i := range r.did {
		if v, is := i.(T); is {
			all = append(all, v)
		}
	}
	r.did = nil
	return all
}
