package view_test

import (
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/statistics"
	"okienko/apps/admin/flow/statistics/statisticstest"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/history"
)

// counted returns a window with November's figures, after msgs.
func counted(msgs ...flow.Msg) flow.Model { return countedIn(town(), msgs...) }

// countedIn fills s with past days and returns a window on the statistics tab, with its requests
// for figures answered.
func countedIn(s *office.State, msgs ...flow.Msg) flow.Model {
	autumn := statisticstest.Town{Departments: 7, Services: 9, Records: true, Begins: s.History.StatisticsBegin, Now: time.Date(2026, 11, 23, 10, 0, 0, 0, time.UTC)}
	autumn.Fill(s)
	m := window(s, health())
	for _, msg := range append([]flow.Msg{press("tab_figures")}, msgs...) {
		var intents []flow.Intent
		m, intents = flow.Update(m, msg)
		for _, i := range intents {
			if ask, is := i.(statistics.Count); is {
				answer, _ := ask.Run(autumn.Figures)
				for n := range answer.Reports {
					answer.Reports[n].All.Flagged = answer.Reports[n].All.Visits / 100
				}
				m, _ = flow.Update(m, answer)
			}
		}
	}
	return m
}

// figureScenes returns the pages of the statistics.
func figureScenes() map[string]flow.Model {
	erased := town()
	erased.History.Erased = []history.Erased{history.Names}
	afterTrial := func() *office.State {
		s := town()
		s.Machines.Level = office.Level
		s.History.StatisticsBegin = "2026-09-15"
		return s
	}
	return map[string]flow.Model{
		"figures-begun":    countedIn(afterTrial()),
		"figures-begin":    countedIn(afterTrial(), press("begin"), page.Typed{ID: "begin_date", Text: "15.09.2062"}, press("begin_save")),
		"figures-names":    countedIn(erased, press("people"), page.Picked{ID: "by", Row: "=clerk"}),
		"figures":          counted(),
		"figures-wait":     counted(press("waiting")),
		"figures-days":     counted(press("desks"), page.Picked{ID: "period", Row: "own"}, page.Picked{ID: "by", Row: "=day"}),
		"figures-queue":    counted(press("waiting"), saving.Saved{ID: "statistics", Path: "/home/anna/Dokumenty/okienko-2026-11-01-2026-11-30.pdf"}),
		"figures-fair":     counted(press("waiting"), press("rare")),
		"figures-estimate": counted(press("waiting"), press("rare"), page.Picked{ID: "period", Row: "own"}),
		"figures-empty":    counted(page.Picked{ID: "period", Row: "2026-11-22/2026-11-22"}),
	}
}
