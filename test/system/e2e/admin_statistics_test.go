package e2e

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"okienko/internal/text/textmatch"
	"okienko/test/kit/label"
)

// The handbook's chapter on statistics: a visit that was finished with F8 is in the summary and in the workbook.
func TestAVisitReachesTheMonthsReport(t *testing.T) {
	t.Parallel()
	o := newTroubled(t, "")
	o.addsFront(o.file)
	manager := o.manages(o.file)
	manager.putsOffFirstPIN()
	number := o.servesATicket(manager.file, 1)
	manager.answersAComplaint(number)

	manager.sees(label.Of("figures.heat"), "F4")
	manager.sees(label.Of("figures.timeline.day"))
	path := filepath.Join(t.TempDir(), "raport.xlsx")
	manager.presses("F2")
	manager.choosesFile(path)
	manager.sees(label.Of("saving.saved"))

	book, err := excelize.OpenFile(path)
	must(t, err)
	defer book.Close()
	rows, err := book.GetRows(book.GetSheetName(0))
	must(t, err)
	if !slices.ContainsFunc(rows, func(row []string) bool { return slices.Equal(row, []string{label.Of("figures.head.people"), "1"}) }) {
		t.Errorf("the first sheet is %q, want a row with one person", rows)
	}
	if sheets := book.GetSheetList(); slices.Contains(sheets, label.Of("figures.topic.outcome")) {
		t.Errorf("no outcome was recorded, and the sheets are %q", sheets)
	}

	manager.types(textmatch.Fold(label.End(1, "figures.period.own"))) // the period has the focus
	manager.presses("Return")
	zone, err := time.LoadLocation("Europe/Warsaw")
	must(t, err)
	manager.sees(time.Now().In(zone).Format("01.2006")) // Tab reaches only fields that are drawn
	manager.presses("Tab", "ctrl+a")
	manager.types("1.01.2999")
	manager.presses("Return")
	manager.sees(label.Start(2, "figures.line_wrong_date"))
}

// answersAComplaint is the handbook's chapter "I was skipped".
func (n *newcomer) answersAComplaint(number string) {
	t := n.t
	t.Helper()
	n.opens(number)
	n.sees(label.Of("skipped.part_course"))
	path := filepath.Join(t.TempDir(), "bilet.pdf")
	n.presses("F2")
	n.choosesFile(path)
	n.sees(label.Of("saving.saved"))
	if paper, err := os.ReadFile(path); err != nil || !bytes.Contains(paper, []byte("/Count 1\n")) {
		t.Errorf("%d bytes are no PDF of one page: %v", len(paper), err)
	}
}
