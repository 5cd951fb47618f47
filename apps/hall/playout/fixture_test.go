package playout_test

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"io"
	"log/slog"
	"os/exec"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"okienko/apps/hall/flow"
	"okienko/apps/hall/flow/player"
	"okienko/apps/hall/playout"
	"okienko/apps/hall/view"
	"okienko/internal/signage/media"
	"okienko/internal/signage/slide"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// rig is an office and the whole display but for its window, in a bubble's time.
type rig struct {
	*testing.T
	playout *playout.Playout
	state   *office.State
	paint   func(view.Layers) // the screen's work
	slow    time.Duration     // how long that takes

	mu      sync.Mutex // guards what follows; the test reads it while all else is blocked
	display flow.Display
	files   map[signage.File][]byte
	layers  view.Layers
	shows   []view.Layers // kept unless paint is set
	sounds  int           // that are playing
	status  player.Status
	sends   []signage.Command
}

const width, height = 320, 180

func newRig(t *testing.T, layout signage.Layout) *rig {
	r := &rig{T: t, state: office.New(), files: map[signage.File][]byte{}}
	r.state.Machines.Level = feature.InformationScreens
	r.must(queue.AdoptPlan{Plan: townPlan()})
	r.display = flow.Display{
		Queue:  flow.New(flow.Config{Display: "s", Distance: 5000}),
		Player: player.New(player.Config{Machine: "s", Distance: 5000, Seed: "run", BandHeight: slide.BandHeight, Pager: slide.Pages}),
	}
	r.playout = playout.New(playout.Devices{File: r.file, Show: r.show, Sound: r.sound, Send: r.tell, Log: slog.New(slog.DiscardHandler)})
	go r.playout.Run(t.Context())
	r.tell(flow.DisplayConfigured{BoardConfigured: flow.BoardConfigured{Hall: "h", Diagonal: 55}, Content: layout})
	r.tell(flow.Resized{Width: width, Height: height})
	r.tell(flow.SoundState{})
	r.tell(feed.Contact{Current: true})
	r.news()
	return r
}

func townPlan() plan.Plan {
	name := plan.Names{PL: "Urząd"}
	return plan.Plan{
		Revision: 1, Name: name, Zone: "UTC", StatusAddress: "https://x/",
		Sites: []plan.Site{{ID: "s", Name: name}}, Halls: []plan.Hall{{ID: "h", Site: "s", Name: name}},
		Departments: []plan.Department{{ID: "a", Site: "s", Name: name}}, Series: []plan.Series{{Letters: "A", First: 1, Last: 999}},
		Services: []plan.Service{{ID: "a", Department: "a", Name: name, Series: "A", Minutes: 10}}, Menu: []plan.MenuItem{{Service: "a"}},
		Desks: []plan.Desk{{ID: "d", Number: 1, Department: "a", Halls: []plan.HallID{"h"}, Services: []plan.ServiceID{"a"}}},
	}
}

func now() queue.Moment { return queue.At(time.Now()) }

func (r *rig) tell(msg player.Msg) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for msgs := []player.Msg{feed.Tick{Now: now()}, msg}; len(msgs) > 0; msgs = msgs[1:] {
		var intents []flow.Intent
		r.display, intents = flow.UpdateDisplay(r.display, msgs[0])
		for _, i := range intents {
			msgs = append(msgs, r.execute(i)...)
		}
	}
	r.playout.Set(r.display.Player.Frame(), time.Now())
}

func (r *rig) execute(i flow.Intent) []player.Msg {
	switch i := i.(type) {
	case player.FetchFiles:
		held := map[signage.File]bool{}
		for _, f := range i.Files {
			held[f] = true
		}
		return []player.Msg{player.FilesAvailable{Files: held}}
	case player.Status:
		r.status = i
	case player.SaveLedger:
		if i.Report != nil {
			r.sends = append(r.sends, *i.Report)
		}
	case feed.Send:
		if c, is := i.Command.(signage.Command); is {
			r.sends = append(r.sends, c)
		}
	}
	return nil
}

func (r *rig) file(f signage.File) ([]byte, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.files[f], nil
}

func (r *rig) show(l view.Layers, painted func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.layers = l
	if r.paint != nil {
		r.paint(l)
	} else {
		r.shows = append(r.shows, l)
	}
	if r.slow == 0 {
		painted()
	} else {
		time.AfterFunc(r.slow, painted)
	}
}

func (r *rig) sound(ctx context.Context, data io.Reader) {
	count := func(n int) { r.mu.Lock(); r.sounds += n; r.mu.Unlock() }
	if _, err := io.CopyN(io.Discard, data, 1000); err == nil {
		count(1)
		<-ctx.Done()
		count(-1)
	}
}

// settle waits until the display rests, and lets the office answer it.
func (r *rig) settle() {
	synctest.Wait()
	sends := r.sends
	r.sends = nil
	for _, c := range sends {
		r.must(c)
	}
	if len(sends) > 0 {
		r.news()
	}
}

func (r *rig) news() {
	r.tell(feed.Update{State: r.state, Now: now()})
	r.settle()
}

// pass lets time pass in steps of at most a second, or of step if that is given.
func (r *rig) pass(d time.Duration, step ...time.Duration) {
	for end := time.Now().Add(d); time.Now().Before(end); {
		r.mu.Lock() // also orders all that the test has read before what a timer sets off
		tick := append(step, r.display.NextTick())[0]
		r.mu.Unlock()
		time.Sleep(min(time.Until(end), tick))
		r.tell(nil)
		r.settle()
	}
}

func (r *rig) must(c office.Command) {
	r.Helper()
	var refusal *queue.Refusal
	switch c := c.(type) {
	case signage.Command:
		r.state.Signage.FireTimers(now())
		refusal = r.state.Signage.Apply(c, &r.state.Queue, now())
	case queue.Command:
		_, _, refusal = r.state.Queue.Apply(c, now())
	}
	if refusal != nil {
		r.Fatalf("%s: %v", c.Kind(), refusal)
	}
}

func (r *rig) do(c office.Command) {
	r.Helper()
	r.must(c)
	r.news()
}

func (r *rig) publish(title string, kind signage.Kind, until queue.Moment, media ...signage.Media) {
	r.Helper()
	r.do(signage.SaveItem{Ref: signage.Ref{Item: signage.ItemID(title)}, Phase: signage.Published, Edition: signage.Edition{
		Content:  signage.Content{Kind: kind, Title: signage.Text{PL: title}, Media: media},
		Audience: signage.Audience{Everywhere: true}, Schedule: signage.Schedule{Until: until},
	}})
}

func (r *rig) set(s signage.Settings) { r.do(signage.SetScreen{Screen: "s", Settings: s}) }

// call opens today, if need be, and calls somebody.
func (r *rig) call() {
	r.Helper()
	if today := time.Now().UTC().Format(time.DateOnly); r.state.Queue.Day.Date != today {
		r.must(queue.OpenDay{Date: today, Opens: now(), Closes: now().Add(12 * time.Hour)})
		r.must(queue.TakeDesk{Desk: "d", Clerk: "clerk"})
	}
	r.must(queue.IssueTicket{Ticket: queue.TicketID(fmt.Sprintf("%032x", now())), Service: "a", Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl"})
	r.do(queue.CallNext{Desk: "d"})
}

func (r *rig) store(data []byte, millis int) signage.Media {
	f := signage.File{Sum: fmt.Sprintf("%064x", len(r.files)+1), Size: int64(len(data))}
	r.files[f] = data
	return signage.Media{File: f, Width: width, Height: height, Millis: millis}
}

func poster(c color.Color) []byte {
	m := image.NewRGBA(image.Rect(0, 0, width, height))
	draw.Draw(m, m.Rect, image.NewUniform(c), image.Point{}, draw.Src)
	var file bytes.Buffer
	_ = png.Encode(&file, m)
	return file.Bytes()
}

// shortFilm returns four seconds with sound, whose red rises by two with each frame.
func shortFilm(t *testing.T) []byte {
	if _, err := exec.LookPath("ffmpeg"); err != nil {
		t.Skip("ffmpeg is not installed")
	}
	encode := func(source string, args ...string) []byte {
		out, err := exec.Command("ffmpeg", append(append([]string{"-f", "lavfi", "-i", source, "-t", "4"}, args...), "-")...).Output()
		if err != nil {
			t.Fatal(err)
		}
		return out
	}
	return media.JoinFilm(
		encode("color=s=64x36:r=25,format=rgb24,geq=r=2*N:g=0:b=0", "-g", "12", "-bf", "0", "-q:v", "2", "-f", "mpeg1video"),
		encode("sine=r=48000", "-ac", "2", "-b:a", "128k", "-f", "mp2"),
	)
}
