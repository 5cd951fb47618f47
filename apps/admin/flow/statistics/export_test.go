package statistics

import (
	"bytes"
	"errors"
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/statistics/statisticstest"
	"okienko/apps/admin/report"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/plan"
	"okienko/office/queue"
)

var keep = flag.String("keep", "", "a folder in which the reports are kept for looking at")

func TestAFileIsWrittenOnceItIsInTheAuditTrail(t *testing.T) {
	g := open(t, town)
	g.press("people")
	g.pick(byID, "=clerk")
	g.press("xlsx")
	ask := only[page.ChooseFile](g)
	same(t, ask.Folder+"/"+ask.Name, "/documents/okienko-2026-11-01-2026-11-30-by-clerk.xlsx")
	g.tell(page.FileChosen{ID: ask.ID, Path: "/x.xlsx"})
	record := only[feed.Send](g)
	same[any](t, record.Command, audittrail.RecordExport{What: audittrail.PersonsFigures, From: "2026-11-01", To: "2026-11-30", Department: audittrail.WholeOffice})
	g.tell(feed.Answered{Tag: record.Tag, TimedOut: true})
	same(t, len(g.sent), 0)
	g.tell(feed.Answered{Tag: record.Tag})
	save := only[saving.Save](g)
	g.tell(saving.Saved{ID: save.ID, Path: save.Path}, saving.Saved{ID: "another section", Path: "/y.csv"})
	g.press(g.page().Line.Action.ID)
	same(t, only[saving.Open](g).Path, "/x.xlsx")
}

func TestAFileNamesClerksOnlyWhileTheyAreShown(t *testing.T) {
	for _, id := range []string{"xlsx", "csv"} {
		g := open(t, town)
		g.press(clerksID)
		g.press(summaryID)
		g.tell(page.Pressed{ID: id})
		ask := only[page.ChooseFile](g)
		same(t, ask.Name, "okienko-2026-11-01-2026-11-30-by-service."+id)
		g.tell(page.FileChosen{ID: ask.ID, Path: "/x"})
		same(t, only[feed.Send](g).Command.(audittrail.RecordExport).What, audittrail.Figures)

		g.press(peopleID) // this tab shows the clerks again
		g.tell(page.Pressed{ID: id})
		same(t, only[page.ChooseFile](g).Name, "okienko-2026-11-01-2026-11-30-by-clerk."+id)
	}
}

func TestAFailedCountLeavesNoClerksInTheSummarysFile(t *testing.T) {
	g := open(t, town)
	g.press(clerksID)
	g.slow = true
	g.press(summaryID)
	g.tell(Counted{Count: g.last(), Reason: "figures.wait"})

	g.press("xlsx")
	same(t, len(g.sent), 0)
	g.tell(g.answer())
	same(t, only[page.ChooseFile](g).Name, "okienko-2026-11-01-2026-11-30-by-service.xlsx")
}

func TestNothingIsPrintedAfterARefusalOrForTheNextPerson(t *testing.T) {
	g := open(t, town)
	g.press("print")
	g.tell(feed.Answered{Tag: only[feed.Send](g).Tag, Answer: office.Answer{Refusal: &queue.Refusal{Code: office.NotSignedIn}}})
	same(t, len(g.sent), 0)
	same(t, g.page().Line.Severity, page.Warning)
	g.press("tables")
	g.w.User = "next"
	g.tell(feed.Answered{Tag: only[feed.Send](g).Tag})
	same(t, len(g.sent), 0)
}

func TestTheSearchPrintsOnce(t *testing.T) {
	g := open(t, town)
	g.tell(section.Open{NavItem: section.Statistics, Item: "print"})
	g.tell(feed.Answered{Tag: only[feed.Send](g).Tag}, g.answer())
	same(t, g.m.localize(only[saving.Print](g).Document.Summary.CreatedAt), "Prepared on 23.11.2026")
}

// The samples are what programs already read. They are never renewed.
func TestTheCSVFileStaysAsReleased(t *testing.T) {
	g := open(t, town)
	for _, lang := range i18n.Codes() {
		var got bytes.Buffer
		g.m.env.Lang = lang
		want, err := os.ReadFile("testdata/" + lang + ".csv")
		same(t, errors.Join(err, report.CSV(&got, g.m.csvDocument(), lang, g.m.localize)), nil)
		same(t, got.String(), string(want))
	}
}

func TestEveryHeadingIsUniqueAndDefined(t *testing.T) {
	for _, lang := range i18n.Codes() {
		seen := map[string]bool{}
		for _, row := range glossary(append([]measure{unserved, queueMean, queueMax}, allMeasures...)).Rows {
			head := i18n.Cell(lang, row[0])
			if seen[head] || !i18n.Has(row[0].Text.Key) || !i18n.Has(row[1].Text.Key) {
				t.Errorf("%s: %q is doubled or not defined", lang, head)
			}
			seen[head] = true
		}
	}
}

func TestTheReportIsTwoPagesAndTheWorkbookOpensOnIt(t *testing.T) {
	for name, c := range map[string]struct {
		town statisticstest.Town
		days string
	}{
		"unfinished": {town, "2026-11-01/2026-11-30"}, "empty": {town, "2026-08-01/2026-08-31"}, "day": {town, "2026-11-20/2026-11-20"},
		"year":  {statisticstest.Town{Departments: 9, Services: 26, Records: true, Now: town.Now.AddDate(0, 2, 2)}, "2026-01-01/2026-12-31"},
		"large": {statisticstest.Town{Departments: 34, Services: 90, Records: true, Now: town.Now.AddDate(0, 0, 8)}, "2026-11-01/2026-11-30"},
	} {
		g := open(t, c.town)
		g.pick(periodID, c.days)
		all := &g.m.shown.reports[parts].All
		all.Flagged = all.Visits / 100 // adds a row
		for _, lang := range i18n.Codes() {
			g.m.env.Lang = lang
			var pdf, xlsx bytes.Buffer
			foot := func(n, of int) phrase.Text { return phrase.Literal(i18n.Number(lang, n, 0)) }
			same(t, errors.Join(report.PDF(&pdf, g.m.summaryDocument(), lang, town.Now, foot, g.m.localize), report.XLSX(&xlsx, g.m.workbook(), g.m.localize)), nil)
			if path := filepath.Join(*keep, name+"-"+lang); *keep != "" {
				same(t, errors.Join(os.WriteFile(path+".pdf", pdf.Bytes(), 0o644), os.WriteFile(path+".xlsx", xlsx.Bytes(), 0o644)), nil)
			}
			same(t, bytes.Count(pdf.Bytes(), []byte("/Type /Page\n")), 2)
			book, err := excelize.OpenReader(&xlsx)
			if err != nil {
				t.Fatal(err)
			}
			sheets := book.GetSheetList()
			same(t, sheets[len(sheets)-1], g.m.localize(phrase.T("figures.terms")))
			rows, err := book.GetRows(sheets[book.GetActiveSheetIndex()])
			same(t, errors.Join(err, book.Close()), nil)
			top, card := "", g.m.cards()[0]
			for _, row := range rows[:8] {
				top += strings.Join(row, "|") + "|"
			}
			same(t, strings.Contains(top, g.m.localize(card.Label)+"|"+g.m.localize(card.Value)+"|"), true)
			same(t, strings.Contains(top, g.m.localize(g.m.asOf())), name == "unfinished")
		}
	}
}

func TestEveryReportCountsTheVisitsThatWereNotTimed(t *testing.T) {
	for _, untimed := range []int{0, 7} {
		g := open(t, town)
		isNote := func(text phrase.Text) bool { return strings.Contains(g.m.localize(text), "Visits not timed: ") }
		for _, topic := range []string{summaryID, servingID, desksID} {
			g.press(topic)
			c := g.answer()
			c.Reports[detail].All.Flagged, c.Reports[parts].All.Flagged = untimed, untimed
			g.tell(c)
			same(t, slices.ContainsFunc(g.page().Blocks(), func(b page.Block) bool { return isNote(b.Text) }), untimed > 0)
		}
		same(t, slices.ContainsFunc(g.m.tablesDocument().Notes, isNote), untimed > 0)
		isRow := func(row []phrase.Cell) bool {
			return g.m.localize(row[0].Text) == "Not timed" && row[1].Number == untimed
		}
		same(t, slices.ContainsFunc(g.m.summary().Numbers.Rows, isRow), untimed > 0)
	}
}

func TestAReportSaysWhichDaysItCovers(t *testing.T) {
	g := open(t, town)
	same(t, g.m.localize(g.m.summary().Period), "November 2026")
	g.pick(periodID, "2026-09-01/2026-09-30")
	same(t, g.m.localize(g.m.summary().Period), "September 2026 (13 working days: 14–30.09.2026)")
	g.pick(periodID, "2026-01-01/2026-12-31")
	const days = "50 working days: 14.09.2026 – 23.11.2026"
	same(t, g.m.localize(g.m.summary().Period), "2026 ("+days+")")
	same(t, g.m.localize(g.m.tablesDocument().Subtitles[1]), "2026 ("+days+")")
}

func TestAYearsReportCountsRequestsForSupportIfThereWereAny(t *testing.T) {
	for _, records := range []bool{true, false} {
		g := open(t, statisticstest.Town{Departments: 9, Services: 26, Records: records, Now: town.Now})
		g.pick(periodID, "2026-01-01/2026-12-31")
		text, rows := "", -screen.RankingHead
		for _, table := range g.m.summary().Rankings {
			text, rows = text+g.m.localize(table.Title)+"|"+g.m.localize(table.Note)+"|", rows+screen.RankingHead+len(table.Rows)
			for _, c := range slices.Concat(table.Rows...) {
				text += i18n.Cell("en", c) + "|"
			}
		}
		for _, want := range []string{"Requests for support", "31.10.2026", "More time to walk|35|", "Sign language|under 5|"} {
			if strings.Contains(text, want) != records {
				t.Errorf("got %q, want %q in it: %t", text, want, records)
			}
		}
		same(t, rows <= screen.RankingRows, true)
	}
}

func TestTheScreenHasShortNamesAndFilesFullOnes(t *testing.T) {
	g := open(t, town)
	g.s.Queue.Plan.Departments[0].Short = plan.Names{PL: "Obywatele", EN: "Citizens"}
	g.tell(feed.Update{State: g.s, Jump: true})
	same(t, strings.HasPrefix(g.row(summaryID, 0), "Citizens |"), true)
	same(t, g.m.localize(g.block(departmentID).Rows[1].Text), "Citizens")
	g.press("people")
	g.pick(byID, "=department")
	same(t, strings.HasPrefix(g.row("people", 1), "Citizens |"), true)
	same(t, i18n.Cell("en", g.m.csvDocument().Tables[0].Rows[0][0]), "Citizens’ affairs")
}
