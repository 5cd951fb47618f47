package e2e

import (
	"image/color"
	"os"
	"path/filepath"
	"testing"
	"time"

	"okienko/cluster/clustertest"
	"okienko/office/signage"
	"okienko/test/kit/buildings"
	"okienko/test/kit/lab"
)

// Three real screens want each film at the same moment. The line is cut in the middle of the second, for a day.
func TestScreensInAnotherBuilding(t *testing.T) {
	l, program := longRun(t)
	w := buildings.New(t)
	t.Cleanup(l.Close) // before the network goes
	clock := filepath.Join(l.Dir, "clock")
	var displays []*lab.Display
	for _, s := range w.Screens {
		d, err := l.Display(s.Host.Name, smallWidth, smallHeight)
		must(t, err)
		file := filepath.Join(s.Data, "machine.yaml")
		must(t, os.WriteFile(file, []byte("data: .\nhall: {layout: information}\n"), 0o600))
		must(t, s.Host.Inside(func() error {
			_, err := l.Start(s.Host.Name, append(d.Env(), "OKIENKO_CLOCK="+clock), program, file)
			return err
		}))
		displays = append(displays, d)
	}
	allShow := func(what string, top color.RGBA) {
		t.Helper()
		for _, d := range displays {
			clustertest.Eventually(t, "a screen shows "+what, func() bool { return isNear(d, smallWidth/2, 10, top) })
		}
	}
	for _, d := range displays {
		must(t, d.WaitForText(t.Context(), "idle", "Gminy"))
	}
	m := w.Manager
	first, sequel := film(t, m.Client, smallWidth, smallHeight, 8), film(t, m.Client, smallWidth, smallHeight, 9)

	m.Must(publish("film", signage.Edition{Content: first}))
	allShow("the film", filmTop)
	w.WantOneCrossing("the first film", first.Media[0].File.Size)
	m.Must(publish("tonight", signage.Edition{
		Content: poster(t, m.Client, posterGreen), Priority: 2, Schedule: signage.Schedule{Until: m.Now().Add(12 * time.Hour)},
	}))
	allShow("tonight's invitation", posterGreen)

	w.Line.CutAfter(sequel.Media[0].File.Size * 3 / 4)
	m.Must(publish("sequel", signage.Edition{Content: sequel, Priority: 1}))
	clustertest.Eventually(t, "the line is cut", w.Line.IsCut)
	allShow("tonight's invitation without the office", posterGreen)
	w.Advance(24 * time.Hour)
	must(t, os.WriteFile(clock, []byte("24h"), 0o600))
	blue := color.RGBA{20, 20, 160, 255}
	m.Must(publish("news", signage.Edition{Content: poster(t, m.Client, blue), Priority: 1}))
	allShow("the film, since the invitation has expired", filmTop)
	for _, d := range displays {
		untilFrames(t, d, smallWidth/2, 25)
	}

	w.Line.Reconnect()
	allShow("what was hung during the cut", blue)
	allShow("the sequel, which outranks the first film", filmTop)
	w.WantOneCrossing("the film that was cut off", sequel.Media[0].File.Size)
}
