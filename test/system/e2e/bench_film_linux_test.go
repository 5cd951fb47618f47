package e2e

import (
	"context"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"okienko/office/signage"
	"okienko/test/kit/lab"
)

// peers play a film over the whole screen. Without a graphics card, "mpv-x11" is mpv at its cheapest.
var peers = []struct{ name, command string }{
	{"ffplay", "ffplay -loglevel error -loop 0 -x 1920 -y 1080"},
	{"mpv", "mpv --no-config --quiet --loop --osc=no --geometry=1920x1080+0+0"},
	{"mpv-x11", "mpv --no-config --quiet --loop --osc=no --geometry=1920x1080+0+0 --vo=x11 --profile=sw-fast"},
}

// BenchmarkFilm plays one 720p film in Full HD on one X server: in other players, and then in the hall's
// program, which also shows subtitles. Processor time is that of the player and the X server together.
// An iteration is a second.
func BenchmarkFilm(b *testing.B) {
	const seconds = 30
	s := newBenchOffice(b)
	s.check(s.Watch())
	defer s.Observer.Close()
	screen, err := s.Display("foyer", hallWidth, hallHeight)
	s.check(err)
	video, path := lively(b, 1280, 720, seconds), filepath.Join(b.TempDir(), "film.m1v")
	s.check(os.WriteFile(path, video, 0o600))

	cheapest := math.Inf(1)
	for _, peer := range peers {
		b.Run(peer.name, func(b *testing.B) {
			command := strings.Fields(peer.command)
			if _, err := exec.LookPath(command[0]); err != nil {
				b.Skipf("%s is not installed", command[0])
			}
			player, err := s.Start(peer.name, screen.Env(), command[0], append(command[1:], path)...)
			must(b, err)
			defer player.Kill()
			cheapest = min(cheapest, playing(s.ctx, b, screen, player))
		})
	}
	b.Run("okienko", func(b *testing.B) {
		machine, err := s.Guest("foyer", "hall: {layout: information}\n")
		must(b, err)
		hall, err := s.Window("hall", machine, screen.Env())
		must(b, err)
		must(b, s.Observer.Until(s.ctx, "the screen's report", foyerIsListed))
		content := storedFilm(b, s.Observer.Client(), video, 1280, 720, seconds)
		for at := 0; at < 1000*seconds; at += 3000 {
			content.Subtitles = append(content.Subtitles, signage.Cue{From: at, Until: at + 2800, Text: "Zapraszamy na dożynki gminne\nw niedzielę na stadionie."})
		}
		must(b, s.Observer.Do(s.ctx, hang("film", signage.Edition{Content: content, Priority: 1})))
		b.ReportMetric(playing(s.ctx, b, screen, hall)/cheapest, "of-cheapest-peer")
	})
}

// playing reports what a player shows and takes, and returns its milliseconds a frame.
func playing(ctx context.Context, b *testing.B, screen *lab.Display, player *lab.Process) float64 {
	const warmUp = 50 // frames
	starting, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	must(b, lab.Until(starting, "the film over the whole screen", func() bool {
		top, _ := screen.Pixel(10, 10)
		bottom, _ := screen.Pixel(hallWidth-10, hallHeight-10)
		return top.R > 150 && top.G < 60 && bottom.B > 150 && bottom.R < 60 // players differ in their colours
	}))
	countFrames(starting, screen, hallWidth/2, warmUp)

	costs := func() (own, server lab.Cost) {
		own, err := lab.CostOf(player.Pid())
		must(b, err)
		server, err = lab.CostOf(screen.Pid())
		must(b, err)
		return own, server
	}

	ownBefore, serverBefore := costs()
	counting, stop := context.WithCancel(ctx)
	counted := make(chan int)
	go func() { counted <- countFrames(counting, screen, hallWidth/2, math.MaxInt) }()
	for b.Loop() {
		time.Sleep(time.Second)
	}
	stop()

	frames := float64(<-counted - 1) // the first was there already
	own, server := costs()
	serving := (server.CPU - serverBefore.CPU).Seconds()
	all := serving + (own.CPU + own.Children - ownBefore.CPU - ownBefore.Children).Seconds()

	b.ReportMetric(0, "ns/op")
	b.ReportMetric(frames/b.Elapsed().Seconds(), "frames/s")
	b.ReportMetric(100*all/b.Elapsed().Seconds(), "%CPU")
	b.ReportMetric(1000*all/frames, "ms/frame")
	b.ReportMetric(1000*serving/frames, "X-ms/frame")
	b.ReportMetric(float64(own.Memory>>20), "MB")
	return 1000 * all / frames
}
