package playout_test

import (
	"flag"
	"fmt"
	"image/color"
	"os"
	"runtime"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/software"

	"okienko/apps/hall/view"
	"okienko/office/calendar"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/fynecache"
	"okienko/test/kit/golden"
	"okienko/test/kit/suite"
)

var (
	daysRun = flag.Int("days", 4, "how many days TestAMonth plays")
	litFor  = flag.Duration("lit", time.Minute, "how long its screen is lit each day, in whole minutes")
)

// holdings is what a display must not pile up. Each picture is a texture of the graphics driver.
type holdings struct{ heap, objects, pictures, goroutines, descriptors int }

func hold(c fyne.Canvas) holdings {
	fynecache.Expire(c)
	runtime.GC()
	runtime.GC() // empties the pools

	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	open, _ := os.ReadDir("/proc/self/fd")
	h := holdings{heap: int(memory.HeapAlloc), goroutines: runtime.NumGoroutine(), descriptors: len(open)}

	var count func(fyne.CanvasObject)
	count = func(o fyne.CanvasObject) {
		h.objects++
		if picture, is := o.(*canvas.Image); is && picture.Image != nil {
			h.pictures++
		}
		if box, is := o.(*fyne.Container); is {
			for _, child := range box.Objects {
				count(child)
			}
		}
	}
	count(c.Content())
	return h
}

// Each day has a new notice and poster, a film, a call, an alert and a night.
func TestAMonth(t *testing.T) {
	suite.System(t, "ffmpeg")
	film := shortFilm(t)
	golden.UseApp(view.Theme(false))
	board := view.New(false)
	screen := view.NewScreen(board.Content())
	c := software.NewCanvas()
	c.SetPadded(false)
	c.SetContent(screen.Content())
	c.Resize(fyne.NewSize(width, height))

	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, signage.Beside)
		paints := 0
		r.paint = func(l view.Layers) {
			board.Show(r.display.Queue.Board())
			screen.Show(l, nil)
			paints++
			if paints%100 == 0 {
				golden.Paint(c)
			}
		}

		const opens = 8 * 60
		lit := []signage.DayPart{{From: opens, To: opens + calendar.TimeOfDay(litFor.Minutes())}}
		r.set(signage.Settings{Layout: signage.Beside, Volume: 30, Lit: signage.Schedule{Parts: lit}})
		r.publish("film", signage.Film, 0, r.store(film, 4000))

		var days []holdings
		for day := range *daysRun {
			r.pass(opens*time.Minute, time.Hour)
			evening := now().Add(12 * time.Hour)
			r.publish(fmt.Sprint("notice ", day), signage.Notice, evening)
			r.publish(fmt.Sprint("poster ", day), signage.Picture, evening, r.store(poster(color.Gray{Y: uint8(8 * day)}), 0))
			r.pass(*litFor - time.Second)
			days = append(days, hold(c))
			r.pass(time.Second)
			r.call()
			r.do(signage.RaiseAlert{Alert: signage.AlertID(fmt.Sprint(day)), Title: signage.Text{PL: "Pożar"}, Audience: signage.Audience{Everywhere: true}, Minutes: 1})
			r.do(queue.CloseDay{})
			r.pass(16*time.Hour-*litFor, 30*time.Minute)
		}

		early, late := days[2], days[len(days)-1]
		t.Logf("%d frames; the third day: %+v; the last: %+v", paints, early, late)
		const records = 512 << 10 // the office's own: items, alerts, plays
		late.heap = max(early.heap, late.heap-records)
		if late != early || len(r.state.Signage.Plays) < 2*len(days) {
			t.Errorf("the display has grown, or has played only %d items", len(r.state.Signage.Plays))
		}
	})
}
