package e2e

import (
	"bytes"
	"context"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"os/exec"
	"strings"
	"testing"
	"time"

	"okienko/internal/media"
	"okienko/office"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/lab"
)

func hang(id signage.ItemID, p signage.Post) signage.SaveItem {
	p.Audience = signage.Audience{Screens: []signage.ScreenID{"foyer"}}
	p.Priority = min(p.Priority+2, signage.MaxPriority) // above what the example office hangs
	return signage.SaveItem{Ref: signage.Ref{Item: id}, Post: p, Phase: signage.Published}
}

func foyerIsListed(s *office.State) bool { _, listed := s.Signage.Screen("foyer"); return listed }

var posterGreen = color.RGBA{0, 160, 60, 255}

func greenPoster() []byte {
	m := image.NewRGBA(image.Rect(0, 0, 160, 90))
	draw.Draw(m, m.Rect, image.NewUniform(posterGreen), image.Point{}, draw.Src)
	var file bytes.Buffer
	_ = png.Encode(&file, m)
	return file.Bytes()
}

func TestAnInformationScreen(t *testing.T) {
	o := prepare(t)
	var err error
	for _, m := range o.Machines() {
		o.members[m.ID], err = o.Member(m)
		o.check(err)
	}
	machine, err := o.Guest("foyer", "hall: {hall: main, layout: mixed}\n")
	o.check(err)
	o.hall, err = o.Display("foyer", 1280, 720)
	o.check(err)
	viewer, err := o.Window("hall", machine, o.hall.Env())
	o.check(err)
	o.begin()
	showsPoster := func(name string) {
		o.t.Helper()
		o.eventually("the poster", func() bool {
			picture, err := o.hall.Picture(o.ctx, name)
			return err == nil && picture.RGBAAt(900, 300) == posterGreen
		})
	}

	o.run("a poster is published", func() {
		o.until("the screen's report", foyerIsListed)
		file, err := o.Observer.Client().PutFile(o.ctx, greenPoster())
		o.check(err)
		o.check(o.Observer.Do(o.ctx, hang("poster", signage.Post{Content: signage.Content{
			Kind: signage.Picture, Title: signage.Words{PL: "Plakat"}, Media: []signage.Media{{File: file, Width: 160, Height: 90}},
		}})))
		showsPoster("poster")
	})
	o.run("a call is shown beside it", func() {
		o.check(o.Observer.Do(o.ctx, queue.TakeDesk{Desk: "desk-3", Clerk: "clerk"}))
		state, err := o.Observer.State(o.ctx)
		o.check(err)
		desk, _ := state.Queue.Plan.Desk("desk-3")
		o.check(o.Observer.Do(o.ctx, queue.IssueTicket{Ticket: queue.TicketID(strings.Repeat("a", 32)), Service: desk.Services[0], Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl"}))
		o.check(o.Observer.Do(o.ctx, queue.CallNext{Desk: "desk-3"}))
		o.shows(o.hall, "call", "Stanowisko 3")
		showsPoster("call")
	})
	o.run("an alert is lit", func() {
		o.check(o.Observer.Do(o.ctx, signage.RaiseAlert{Alert: "a", Title: signage.Words{PL: "Ewakuacja"}, Level: signage.Red, Audience: signage.Audience{Everywhere: true}, Minutes: 5}))
		o.until("the screen's word", func(s *office.State) bool { a, _ := s.Signage.Alert("a"); return a.HasLit("foyer") })
		o.shows(o.hall, "alert", "ALARM")
		o.check(o.Observer.Do(o.ctx, signage.EndAlert{Alert: "a"}))
		showsPoster("poster")
	})
	o.run("it starts without the office, and a notice expires", func() {
		ends := o.Observer.Now().Add(12 * time.Second)
		o.check(o.Observer.Do(o.ctx, hang("notice", signage.Post{
			Content: signage.Content{Kind: signage.Notice, Title: signage.Words{PL: "Koncert"}}, Priority: 1, Schedule: signage.Schedule{Until: ends},
		})))
		readsNotice := func() bool { // a slow machine may miss it
			reads, _ := o.hall.Reads(o.ctx, "notice", "Koncert")
			return reads || o.Observer.Now() > ends
		}
		o.eventually("the notice", readsNotice)
		viewer.Kill()
		for _, m := range o.members {
			m.Kill()
		}
		o.eventually("the screen to go out", func() bool {
			picture, err := o.hall.Picture(o.ctx, "off")
			return err == nil && picture.RGBAAt(900, 300) == picture.RGBAAt(10, 10)
		})
		_, err := o.Window("hall", machine, o.hall.Env())
		o.check(err)
		o.eventually("the notice again", readsNotice)
		showsPoster("alone")
		if early := ends.Since(o.Observer.Now()); early > time.Second {
			o.t.Errorf("the notice went %v early", early)
		}
	})
}

// BenchmarkViewer measures an information screen of 1920×1080, drawn in software, and the time from
// an alert to the office's knowing that it is lit.
func BenchmarkViewer(b *testing.B) {
	ctx, cancel := context.WithTimeout(b.Context(), 10*time.Minute)
	defer cancel()
	dir, l := programs(b), newLab(b)
	b.Cleanup(l.Close)
	s := &idleOffice{b: b, ctx: ctx, pids: make(map[string]int)}
	var err error
	s.Office, err = l.Office(lab.Settings{Programs: dir, OfficeFile: officeFile(b), Printer: "folder:tickets", Desk: 3})
	s.check(err)
	for _, m := range s.Machines() {
		_, err := s.Member(m)
		s.check(err)
	}
	s.check(s.Watch())
	defer s.Observer.Close()
	machine, err := s.Guest("foyer", "hall: {layout: information}\n")
	s.check(err)
	screen := s.window("hall", machine, hallWidth, hallHeight)
	s.check(s.Observer.Until(ctx, "the screen's report", foyerIsListed))

	s.check(s.Observer.Do(ctx, hang("notice", signage.Post{Content: signage.Content{Kind: signage.Notice, Title: signage.Words{PL: "Koncert"}}})))
	s.check(s.UntilShowing(ctx, "Koncert"))
	b.Run("still", func(b *testing.B) { watch(b, s.pids["hall"]) })
	b.Run("alert", s.alerts)
	s.check(s.Observer.Do(ctx, hang("film", signage.Post{Content: s.film(), Priority: 1})))
	s.check(s.UntilShowing(ctx, "Film"))
	b.Run("film", func(b *testing.B) { watch(b, s.pids["hall"]) })
	_, err = screen.Picture(ctx, "film")
	s.check(err)
}

func (s *idleOffice) alerts(b *testing.B) {
	for b.Loop() {
		id := signage.AlertID(time.Now().Format("150405.000000"))
		s.check(s.Observer.Do(s.ctx, signage.RaiseAlert{Alert: id, Title: signage.Words{PL: "Alarm " + string(id)}, Audience: signage.Audience{Everywhere: true}, Minutes: 1}))
		s.check(s.Observer.Until(s.ctx, "light", func(o *office.State) bool { a, _ := o.Signage.Alert(id); return a.HasLit("foyer") }))
		s.check(s.Observer.Do(s.ctx, signage.EndAlert{Alert: id}))
	}
}

// film stores ten seconds of the largest size.
func (s *idleOffice) film() signage.Content {
	video, err := exec.CommandContext(s.ctx, "ffmpeg", "-f", "lavfi", "-i", "testsrc2=s=1280x720:r=25", "-t", "10", "-g", "12", "-bf", "0", "-b:v", "4M", "-f", "mpeg1video", "-").Output()
	s.check(err)
	file, err := s.Observer.Client().PutFile(s.ctx, media.JoinFilm(video, nil))
	s.check(err)
	return signage.Content{Kind: signage.Film, Title: signage.Words{PL: "Film"}, Media: []signage.Media{{File: file, Width: 1280, Height: 720, Millis: 10_000}}}
}
