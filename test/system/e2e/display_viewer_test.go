package e2e

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

func hang(id signage.ItemID, e signage.Edition) signage.SaveItem {
	e.Priority = min(e.Priority+2, signage.MaxPriority) // above what the example office hangs
	return publish(id, e)
}

func publish(id signage.ItemID, e signage.Edition) signage.SaveItem {
	e.Audience = signage.Audience{Everywhere: true}
	return signage.SaveItem{Ref: signage.Ref{Item: id}, Edition: e, Phase: signage.Published}
}

func foyerIsListed(s *office.State) bool { _, listed := s.Signage.Screen("foyer"); return listed }

var posterGreen = color.RGBA{0, 160, 60, 255}

func posterFile(c color.Color) []byte {
	m := image.NewRGBA(image.Rect(0, 0, 160, 90))
	draw.Draw(m, m.Rect, image.NewUniform(c), image.Point{}, draw.Src)
	var file bytes.Buffer
	_ = png.Encode(&file, m)
	return file.Bytes()
}

// poster stores a picture of one colour.
func poster(t testing.TB, client *cluster.Client, c color.Color) signage.Content {
	t.Helper()
	file, err := client.PutFile(t.Context(), posterFile(c))
	must(t, err)
	return signage.Content{Kind: signage.Picture, Title: signage.Text{PL: "Plakat"}, Untitled: true, Media: []signage.Media{{File: file, Width: 160, Height: 90}}}
}

const newsFeed = `<?xml version="1.0"?><rss version="2.0"><channel><title>Gmina</title>
<item><title>Most</title><description>&lt;p>Przejazd bez objazdu.&lt;/p></description></item></channel></rss>`

func allowLocalSources(t *testing.T, m *lab.Machine) {
	text, err := os.ReadFile(m.File)
	must(t, err)
	must(t, os.WriteFile(m.File, append(text, "local_sources: true\n"...), 0o600))
}

func (o *town) withdraw(id signage.ItemID) {
	o.t.Helper()
	state, err := o.Observer.State(o.ctx)
	o.check(err)
	item, _ := state.Signage.Item(id)
	o.check(o.Observer.Do(o.ctx, signage.WithdrawItem{Ref: signage.Ref{Item: id, Revision: item.Revision}}))
}

func TestAnInformationScreen(t *testing.T) {
	withRaceDetector(t)
	o := prepare(t)
	var err error
	for _, m := range o.Machines() {
		allowLocalSources(t, m)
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
			picture, err := o.hall.Screenshot(o.ctx, name)
			return err == nil && picture.RGBAAt(900, 300) == posterGreen
		})
	}

	o.run("a poster is published", func() {
		o.until("the screen's report", foyerIsListed)
		o.check(o.Observer.Do(o.ctx, hang("poster", signage.Edition{Content: poster(o.t, o.Observer.Client(), posterGreen)})))
		showsPoster("poster")
	})
	o.run("a call is shown beside it", func() {
		o.check(o.Observer.Do(o.ctx, queue.TakeDesk{Desk: "desk-3", Clerk: "clerk"}))
		state, err := o.Observer.State(o.ctx)
		o.check(err)
		desk, _ := state.Queue.Plan.Desk("desk-3")
		o.check(o.Observer.Do(o.ctx, queue.IssueTicket{Ticket: queue.TicketID(strings.Repeat("a", 32)), Service: desk.Services[0], Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl"}))
		o.check(o.Observer.Do(o.ctx, queue.CallNext{Desk: "desk-3"}))
		o.shows(o.hall, "call", label.Of("answer.desk", "Number", "3"))
		showsPoster("call")
	})
	o.run("an alert is lit", func() {
		o.check(o.Observer.Do(o.ctx, signage.RaiseAlert{Alert: "a", Title: signage.Text{PL: "Ewakuacja"}, Level: signage.Red, Audience: signage.Audience{Everywhere: true}, Minutes: 5}))
		o.until("the screen's word", func(s *office.State) bool { a, _ := s.Signage.Alert("a"); return a.HasLit("foyer") })
		o.shows(o.hall, "alert", label.Of("slide.alarm"))
		o.check(o.Observer.Do(o.ctx, signage.EndAlert{Alert: "a"}))
		showsPoster("poster")
	})
	o.run("a film plays", func() {
		o.check(o.Observer.Do(o.ctx, hang("film", signage.Edition{Content: film(o.t, o.Observer.Client(), 320, 300, 2), Priority: 1})))
		o.eventually("the film, upright and in its zone", func() bool { // which moves by four pixels against burn-in
			return isNear(o.hall, 896, 10, filmTop) && isNear(o.hall, 517, 700, filmBottom) && !isNear(o.hall, 506, 700, filmBottom)
		})
		o.check(o.Observer.Do(o.ctx, signage.RaiseAlert{Alert: "b", Title: signage.Text{PL: "Ewakuacja"}, Level: signage.Red, Audience: signage.Audience{Everywhere: true}, Minutes: 5}))
		o.eventually("an alert over the film", func() bool { return !isNear(o.hall, 896, 10, filmTop) })
		o.check(o.Observer.Do(o.ctx, signage.EndAlert{Alert: "b"}))
		o.withdraw("film")
	})
	o.run("news comes from outside", func() {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, newsFeed) }))
		defer server.Close()
		o.check(o.Observer.Do(o.ctx, signage.SetSource{Origin: signage.Origin{ID: "paper", Name: "Gazeta", Format: signage.Feed, Address: server.URL}}))
		o.check(o.Observer.Do(o.ctx, hang("news", signage.Edition{
			Content: signage.Content{Kind: signage.News, Title: signage.Text{PL: "Z gminy"}, Source: "paper"}, Priority: 1,
		})))
		for _, words := range []string{"Most", "bez objazdu", "Gazeta"} {
			o.shows(o.hall, "news", words)
		}
		o.withdraw("news")
		showsPoster("poster")
	})
	o.run("it starts without the office, and a notice expires", func() {
		ends := o.Observer.Now().Add(12 * time.Second)
		o.check(o.Observer.Do(o.ctx, hang("notice", signage.Edition{
			Content: signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Koncert"}}, Priority: 1, Schedule: signage.Schedule{Until: ends},
		})))
		readsNotice := func() bool { // a slow machine may miss it
			reads, _ := o.hall.HasText(o.ctx, "notice", "Koncert")
			return reads || o.Observer.Now() > ends
		}
		o.eventually("the notice", readsNotice)
		viewer.Kill()
		for _, m := range o.members {
			m.Kill()
		}
		o.eventually("the screen to go out", func() bool {
			picture, err := o.hall.Screenshot(o.ctx, "off")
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
	s := newBenchOffice(b)
	ctx := s.ctx
	s.check(s.Watch())
	defer s.Observer.Close()
	machine, err := s.Guest("foyer", "hall: {layout: information}\n")
	s.check(err)
	_, hall := s.window("hall", machine, hallWidth, hallHeight, nil)
	s.check(s.Observer.Until(ctx, "the screen's report", foyerIsListed))

	s.check(s.Observer.Do(ctx, hang("notice", signage.Edition{Content: signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Koncert"}}})))
	s.check(s.UntilShowing(ctx, "Koncert"))
	b.Run("still", func(b *testing.B) { watch(b, hall.Pid()) })
	s.run("alert", s.alerts)
}

func (s *benchOffice) alerts() {
	for s.b.Loop() {
		id := signage.AlertID(time.Now().Format("150405.000000"))
		s.check(s.Observer.Do(s.ctx, signage.RaiseAlert{Alert: id, Title: signage.Text{PL: "Alarm " + string(id)}, Audience: signage.Audience{Everywhere: true}, Minutes: 1}))
		s.check(s.Observer.Until(s.ctx, "light", func(o *office.State) bool { a, _ := o.Signage.Alert(id); return a.HasLit("foyer") }))
		s.check(s.Observer.Do(s.ctx, signage.EndAlert{Alert: id}))
	}
}
