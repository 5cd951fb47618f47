package filecache

import (
	"testing"
	"time"

	"okienko/cluster/clustertest"
	"okienko/internal/status/feed"
	"okienko/office/signage"
	"okienko/test/kit/buildings"
	"okienko/test/kit/suite"
)

// All three screens want each film at the same moment. The line is cut in the middle of the second, for a day.
func TestAFilmTravelsOnceIntoAnotherBuilding(t *testing.T) {
	suite.System(t, "root")
	t.Parallel()
	const filmSize = 4 << 20
	w := buildings.New(t)
	var viewers []*viewer
	for _, s := range w.Screens {
		viewers = append(viewers, newViewer(t, s.Client))
	}
	untilAllShow := func(items ...signage.ItemID) {
		t.Helper()
		for _, v := range viewers {
			v.untilShows(items...)
		}
	}
	m := w.Manager
	m.Must(clustertest.Hang("film", m.Put(clustertest.Film(1, filmSize))))
	invitation := m.Put([]byte("an invitation for tonight"))
	tonight := clustertest.Hang("tonight", invitation)
	tonight.Edition.Schedule.Until = m.Now().Add(12 * time.Hour)
	m.Must(tonight)
	untilAllShow("film", "tonight")
	w.WantOneCrossing("the first film", filmSize)

	w.Line.CutAfter(filmSize * 3 / 4)
	m.Must(clustertest.Hang("sequel", m.Put(clustertest.Film(2, filmSize))))
	for _, v := range viewers {
		v.window.UntilContact("the line is cut", func(c feed.Contact) bool { return w.Line.IsCut() && !c.Current })
	}
	untilAllShow("film", "tonight")
	w.Advance(24 * time.Hour)
	m.Must(clustertest.Hang("news", m.Put([]byte("hung during the cut"))))
	untilAllShow("film")
	clustertest.Eventually(t, "what has expired is gone", func() bool { return !viewers[0].Has(invitation) })

	w.Line.Reconnect()
	untilAllShow("film", "news", "sequel")
	w.WantOneCrossing("the film that was cut off", filmSize)
}
