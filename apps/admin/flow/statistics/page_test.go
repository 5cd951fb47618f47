package statistics

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/stats"
)

func TestTheSummarySetsThisMonthAgainstTheLast(t *testing.T) {
	g := open(t, town)
	c := g.answer()
	c.Reports[parts].All = stats.Figures{Counts: stats.Counts{Visits: 120, People: 110, Missed: 3, Left: 2}, Wait: stats.Spread{Count: 9, Mean: 450}}
	c.Reports[earlier].All = stats.Figures{Counts: stats.Counts{Visits: 100, People: 100}, Wait: stats.Spread{Count: 9, Mean: 600}}
	c.Reports[parts].Week = []stats.Weekday{{Day: time.Monday, Days: 4, Visits: [24]int{11: 60, 13: 60}}}
	g.tell(c)
	for i, want := range []string{"110: +10%, was 100", "7.5 min: −25%, was 10.0 min", "–: ", "5: was 0"} {
		card := g.block("cards").Rows[i]
		same(t, g.m.localize(card.End)+": "+g.m.localize(card.Detail), want)
	}
	same(t, g.m.localize(g.page().Subtitle), "The month is not over. As of 23 November, 12:00.")
	days := g.block("timeline").Chart.Series[0].Values
	same(t, [3]int{len(days), days[0], days[1]}, [3]int{30, screen.NoValue, c.Reports[timeline].Rows[0].People})
	monday := g.block("heat").Sheet.Rows[0].Cells
	same(t, [2]int{monday[1].Number, monday[3].Number}, [2]int{15, 20}) // only three Mondays have had an afternoon
}

func TestTheWaitIsShownByWeekday(t *testing.T) {
	g := open(t, town)
	c := g.answer()
	c.Reports[detail].All.Wait = stats.Spread{Count: 5, Mean: 480}
	c.Reports[parts].Week = []stats.Weekday{
		{Day: time.Monday, Days: 4, Calls: [24]int{9: 4, 11: 1}, Waited: [24]int{9: 2400}},
	}
	g.tell(c)
	g.m = g.m.withTopic(waitingID)

	var minutes []string
	for _, cell := range g.block("wait_heat").Sheet.Rows[0].Cells {
		minutes = append(minutes, i18n.Cell("en", cell))
	}
	same(t, strings.Join(minutes, "|"), "Monday|10|–|0")
}

const noBasis = "There is not enough data to compare with the previous period."

func TestLikeIsComparedWithLike(t *testing.T) {
	g := open(t, town)
	for days, want := range map[string]string{
		"2026-11-01/2026-11-30": "Compared with 1–21.10.2026, up to 12:00. Working days: 15 now, 15 then.",
		"2026-11-23/2026-11-23": "Compared with 16.11.2026, up to 12:00. Working days: 1 now, 1 then.",
		"2026-11-23/2026-11-29": "Compared with 16.11.2026, up to 12:00. Working days: 1 now, 1 then.",
		"2026-11-16/2026-11-22": "Compared with 9–15.11.2026. Working days: 5 now, 4 then.",
		"2026-11-18/2026-11-18": noBasis, // a week after a holiday
		"2026-10-01/2026-10-31": noBasis, // the office began in the middle of September
		"2026-01-01/2026-12-31": "50 working days: 14.09.2026 – 23.11.2026. " + noBasis,
	} {
		g.pick(periodID, days)
		same(t, g.text("basis"), want)
	}
	g.s.Queue.Day.Open = false
	g.tell(feed.Update{State: g.s, Now: g.w.Now})
	g.pick(periodID, "2026-11-01/2026-11-30")
	same(t, g.text("basis"), "Compared with 1–21.10.2026. Working days: 15 now, 15 then.")
}

func TestAnIncompleteMemberGivesNoComparison(t *testing.T) {
	g := open(t, town)
	c := g.answer()
	c.Reports[earlier].Missing = 2
	g.tell(c)
	same(t, g.text("basis"), noBasis)
	same(t, g.block("cards").Rows[0].Detail.Empty(), true)
}

func TestPeriodsAreChosenAndTyped(t *testing.T) {
	g := open(t, town)
	asked := func() string { return g.m.localize(periodOf(g.last().Queries[detail]).text()) }
	rows := g.block(periodID).Rows
	g.pick(periodID, rows[len(rows)-1].ID)
	same(t, asked(), "September 2026")
	g.pick(periodID, ownID)
	for _, c := range [][3]string{
		{"30.11.2026", "1.11.2026"}, {"yesterday", "1.11.2026"}, {},
		{"5.10", "2026-10-14", "15–24.10.2026"}, {"5.10", "", "6.10.2026"}, {"1.01.2026", "31.03.2026", "1.04.2026 – 30.06.2026"},
	} {
		g.tell(page.Typed{ID: fromID, Text: c[0]}, page.Typed{ID: toID, Text: c[1]}, page.FocusLost{ID: toID})
		same(t, g.text("trouble") != "", c[2] == "")
		if c[2] == "" {
			same(t, asked(), "September 2026")
			continue
		}
		g.press(laterID)
		same(t, asked(), c[2])
	}
}

func TestTopicsShowRoundedFigures(t *testing.T) {
	g := open(t, town)
	c, f := g.answer(), stats.Figures{
		Counts: stats.Counts{Issued: 40, People: 35, Visits: 41, Served: 36, Missed: 3, Left: 2, Done: 20, NotPossible: 4, Services: 31, FromCall: 30},
		Wait:   stats.Spread{Count: 39, Mean: 754, Median: 600, Ninetieth: 1805, Longest: 2700}, Serving: stats.Spread{Count: 36},
		Estimate: stats.Estimate{Count: 30, Within: 20, Bias: -90},
	}
	r := &c.Reports[detail]
	r.All, r.Rows, r.Queue = f, []stats.Row{{Key: "gone", Name: "Paszport"}, {Key: "s0", Figures: f}}, []stats.Quarter{{}, {Minute: 540, Mean: 133, Most: 2}}
	r.Fair[0].Longest = &stats.Overtaking{Date: "2026-11-23", Number: "A031", Seconds: 1380, By: "B012", ByClass: "preferential", Rail: "score"}
	g.tell(c)
	g.press(peopleID)
	same(t, g.row(peopleID, 1), "Identity card | 40 | 35 | 3 | 2 | 0 | 20 | 4 | 12 | 31")
	g.press(servingID)
	same(t, g.m.localize(g.page().Left[1].Text), "Visits timed from the call, walk included: 30 of 36.")
	g.press(waitingID)
	same(t, g.row(waitingID, 1), "Identity card | 12.6 | 10.0 | 30.1 | 45.0")
	same(t, len(g.block("chart_queue").Chart.Labels), 2)
	same(t, len(g.page().Bottom), 2) // the wait by weekday, and the closed fold
	g.tell(page.Pressed{ID: rareID})
	same(t, g.row(queueID, 1), "9:00 | 1.3 | 2")
	same(t, g.row("estimate", 1), "Identity card | 0.0 | −1.5 | 66.7 | 0.0 | 0.0")
	same(t, strings.HasPrefix(g.m.localize(g.page().Bottom[5].Text), "23.11.2026: B012 went before A031, but came 23 minutes later. "), true)
}

func TestTheSearchLeadsToEveryTopicsFigures(t *testing.T) {
	in := town
	in.Records = true
	for _, one := range topics[1:] {
		g := open(t, in)
		g.tell(section.Open{NavItem: section.Statistics, Item: one.id})
		shown := fmt.Sprint(g.page().Blocks())
		for _, c := range g.m.tableOf(one).Columns[1:] {
			if head := g.m.localize(g.m.heading(c)); !strings.Contains(shown, head) && !strings.Contains(shown, c.Header.Key) {
				t.Errorf("the hit for %s does not show %s", one.id, head)
			}
		}
		if one.joins == waitingID {
			same(t, g.page().Focus, "table_"+one.id)
		}
	}
}

func TestFiguresByClerkAreOnePressFromTheSummary(t *testing.T) {
	g := open(t, town)
	g.becomes(plan.Manager)
	g.waits(time.Second)
	g.press(clerksID)
	same(t, strings.HasPrefix(g.row(peopleID, 1), "Anna"), true)

	g.becomes(plan.Supervisor)
	g.press(summaryID)
	_, isOffered := g.page().Item(clerksID)
	same(t, isOffered, false)
	g.tell(section.Open{NavItem: section.Statistics, Item: clerksID})
	same(t, g.last().Queries[detail].By, stats.ByService)
}

func TestWhatIsNotRecordedIsNotShown(t *testing.T) {
	for _, records := range []bool{false, true} {
		in := town
		in.Records = records
		g := open(t, in)
		_, offered := g.page().Item("appointments")
		same(t, offered, records)
		g.press(peopleID)
		same(t, strings.Contains(fmt.Sprint(g.page().Blocks()), notRecorded.header().Key), records)
		for _, column := range []measure{notRecorded, noShows} {
			same(t, strings.Contains(fmt.Sprint(g.m.workbook()), column.header().Key), records)
		}
		if records {
			g.pick(byID, "=department")
			table := g.block("table_people")
			at := slices.IndexFunc(table.Columns[1:], func(c page.Column) bool { return c.Header.Key == done.header().Key })
			rows := slices.DeleteFunc(table.Rows, func(r page.Row) bool { return r.Cells[at].Tone == page.Dim })
			same(t, len(rows), 2) // only the total and the one department that records outcomes have a number for them
		}
	}
}

func TestDeskTimeIsNeverGroupedByService(t *testing.T) {
	g := open(t, town)
	g.press("desks")
	same(t, strings.HasPrefix(g.row("desks", 1), "Desk 1 | 122.0 |"), true)
	g.press("waiting")
	same(t, g.last().Queries[detail].By, stats.ByService)
}

func TestALateAnswerIsIgnoredAndAFailureRetried(t *testing.T) {
	g := open(t, town)
	g.slow = true
	g.press(earlierID)
	october := g.answer()
	g.press(earlierID)
	g.tell(october, Counted{Count: g.last(), Reason: "figures.line_no_answer"})
	same(t, g.m.localize(g.page().Subtitle), "November 2026 · All departments")
	same(t, g.block("trouble").Text.Key, "figures.line_no_answer")
	g.press("pdf")
	same(t, only[page.ChooseFile](g).Name, "okienko-2026-11-01-2026-11-30.pdf")
	g.slow = false
	g.waits(refreshInterval)
	same(t, g.text("trouble")+g.m.localize(g.page().Subtitle), "")
}

func TestOnlyWhatIsShownAndMayHaveChangedIsRefreshed(t *testing.T) {
	g := open(t, town)
	asks := func(changed bool, after time.Duration) bool {
		before := len(g.counts)
		if changed {
			g.tell(feed.Update{State: g.s, Now: g.w.Now, Events: []queue.Event{queue.TicketIssued{}}})
		}
		g.waits(after)
		return len(g.counts) > before
	}
	same(t, asks(true, refreshInterval-time.Second), false)
	same(t, asks(false, time.Second), true)
	same(t, asks(false, time.Minute), false)
	g.w.NavItem = section.Now
	same(t, asks(true, time.Minute), false)
	g.w.NavItem, g.slow = section.Statistics, true
	same(t, asks(true, time.Minute), true)
	same(t, asks(true, time.Minute), false)
	g.slow = false
	g.press(earlierID)
	same(t, asks(true, time.Minute), false)
}

func allowed(b page.Block) (ids string) {
	for _, r := range b.Rows {
		if !r.Off {
			ids += r.ID
		}
	}
	return ids
}

func TestFiguresGoWithTheRightToThem(t *testing.T) {
	g := open(t, town)
	g.becomes(plan.Manager)
	g.press("people")
	g.pick(byID, "=clerk")
	same(t, strings.HasPrefix(g.row("people", 1), "Anna"), true)
	late := g.answer()

	g.becomes(plan.Supervisor)
	same(t, len(g.block("table_people").Rows), 0)
	same(t, strings.Contains(allowed(g.block(byID)), "clerk"), false)
	g.tell(late, page.FileChosen{ID: "csv", Path: "/clerks.csv"})
	same(t, len(g.sent)+len(g.block("table_people").Rows), 0)
	g.waits(time.Second)
	same(t, strings.HasPrefix(g.row("people", 1), "Identity card"), true)

	g.becomes(plan.Supervisor, "d1")
	g.waits(time.Second)
	same(t, allowed(g.block(departmentID)), "=d1")
	for _, q := range g.last().Queries {
		same(t, q.Department, "d1")
	}

	g.becomes(plan.Clerk)
	same(t, len(g.page().Blocks()), 1)
	same(t, g.block("trouble").Text.Key, "forbidden.see_statistics")
}

func BenchmarkPageOf500Services(b *testing.B) {
	in := town
	in.Departments, in.Services = 30, 500
	g := open(b, in)
	g.press("waiting")
	for b.Loop() {
		g.page()
	}
}

func TestPrintingWaitsForTheDatesJustTyped(t *testing.T) {
	g := open(t, town)
	g.pick(periodID, ownID)
	g.tell(page.Typed{ID: fromID, Text: "5.10"}, page.Typed{ID: toID, Text: "14.10"})
	g.slow = true
	g.press("print")
	same(t, g.m.localize(periodOf(g.last().Queries[detail]).text()), "5–14.10.2026")
	same(t, g.m.pendingExport, "print")
}

func TestRowsWithoutOutcomesAddUpToTheTotal(t *testing.T) {
	r := stats.Report{Rows: make([]stats.Row, 2)}
	r.Rows[0].Served, r.Rows[0].Done, r.Rows[1].Served = 5, 2, 7
	r.All.Served, r.All.Done = 12, 2
	table, sum := New().table(&r, []measure{notRecorded}), 0
	for _, row := range table.Rows {
		sum += row[1].Number
	}
	if sum != 10 || table.Total[1].Number != 10 {
		t.Errorf("the rows add up to %d and the total is %v, want 10 for both", sum, table.Total[1])
	}
}

func TestAMonthsFirstWorkingDayOpensOnTheLastMonth(t *testing.T) {
	for day, want := range map[int]string{1: "2026-10-01", 2: "2026-10-01", 3: "2026-11-01"} { // the first is a Sunday
		then := town
		then.Now = time.Date(2026, time.November, day, 9, 0, 0, 0, time.UTC)
		same(t, open(t, then).m.query.From, want)
	}
}
