package framed_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/internal/window/page/framed"
	"okienko/internal/window/pagetest"
	"okienko/widgets"
)

func TestDiaryByMouse(t *testing.T) {
	p := framing(pagetest.Diary()...)
	w := open(t, p)
	w.Check(t, "week", p)
	for _, name := range []string{"Król", "Site visit", "Fri 15", "+6", "Closed"} {
		w.Click(name)
	}
	sent(t, w, page.Picked{ID: "week", Row: "Król"}, page.Picked{ID: "week", Row: "Site visit"}, page.PickedDay{ID: "week", Date: "2027-01-15"},
		page.PickedDay{ID: "week", Date: "2027-01-14"}, page.PickedTime{ID: "week", Date: "2027-01-15", Minute: 720})
	left, _ := w.Find(framed.RowKey("week", "Kowalska"))
	right, _ := w.Find(framed.RowKey("week", "Brzęczyszczykiewicz"))
	if alone, _ := w.Find(framed.RowKey("week", "Lis")); left.Right() > right.X || alone.W < left.W+right.W {
		t.Errorf("got boxes at %v, %v and %v, want two side by side and a wide one", left.Rect, right.Rect, alone.Rect)
	}
}

func TestDiaryGivesEachVisitALineAndScrollsToTheSelected(t *testing.T) {
	p := framing(pagetest.Diary()...)
	day := &p.Left[3].Diary[1]
	day.Boxes = nil
	for from := 480; from < 960; from += 10 {
		name := fmt.Sprint("Lis ", from)
		day.Boxes = append(day.Boxes, page.Box{ID: name, From: from, To: from + 10, Text: words(name), On: from == 940})
	}
	w := open(t, p)

	selected, _ := w.Find(framed.RowKey("week", "Lis 940"))
	next, _ := w.Find(framed.RowKey("week", "Lis 950"))
	if selected.X != next.X || selected.H < 17 || selected.Bottom() > next.Y {
		t.Errorf("got boxes at %v and %v, want two full lines, one below the other", selected.Rect, next.Rect)
	}
	if selected.VisibleRect() != selected.Rect || w.ShowsText("Lis 480") {
		t.Error("the week has not scrolled to the selected visit")
	}
}

func TestDiaryNarrowsOnlyTheHoursWithACount(t *testing.T) {
	p := framing(pagetest.Diary()...)
	thursday := &p.Left[3].Diary[3]
	thursday.Boxes = append(thursday.Boxes[:8], page.Box{ID: "Bąk", From: 840, To: 860, Text: words("Bąk")})
	w := open(t, p)

	late, _ := w.Find(framed.RowKey("week", "Bąk"))
	alone, _ := w.Find(framed.RowKey("week", "Lis"))
	if !w.ShowsText("+4") || late.W != alone.W {
		t.Errorf("got a box at %v, want a count in the morning and a box as wide as %v", late.Rect, alone.Rect)
	}
}

func TestDiaryOfDepartmentsByMouse(t *testing.T) {
	p := framing(pagetest.Diary()...)
	for i := range p.Left[3].Diary {
		day := &p.Left[3].Diary[i]
		day.Boxes = nil
		day.Departments = []page.DiaryCell{{ID: "tax", Name: words("Taxes"), DaySummary: page.DaySummary{Booked: words("0 booked")}}}
	}
	p.Left[3].Diary[2].Departments[0].DaySummary = page.DaySummary{
		Booked: words("11 booked"), Free: words("free at 9:30"), Room: page.HasFreeTime, FirstFree: 570,
	}
	w := open(t, p)
	w.Check(t, "departments", p)

	for _, name := range []string{"11 booked", "free at 9:30", "Taxes", "Lis"} {
		w.Click(name)
	}
	sent(t, w, page.PickedDay{ID: "week", Date: "2027-01-13", Department: "tax"},
		page.PickedTime{ID: "week", Date: "2027-01-13", Minute: 570, Department: "tax"}, page.Picked{ID: "week", Row: "tax"},
		page.Picked{ID: "week", Row: "Lis"})
}

func TestDiaryByKeys(t *testing.T) {
	p := framing(pagetest.Diary()...)
	p.Focus = "week"
	w := open(t, p)
	if got := w.CheckTree(t, "week", p).Focused().Name; got != "11:00–11:45, Kowalska, Divide a plot, Tuesday" {
		t.Errorf("a reader is on %q, want the selected appointment", got)
	}
	w.Press("Down", "Left", "Enter")
	sent(t, w, page.Stepped{ID: "week", By: 1}, page.PickedDay{ID: "week", Date: "2027-01-11"}, page.Picked{ID: "week", Row: "Kowalska"})
	p.Left = pagetest.Diary()
	days := p.Left[3].Diary
	days[1].On, days[4].On = false, true
	w.Show(p)
	w.Press("Right")
	sent(t, w, page.PickedDay{ID: "week", Date: "2027-01-18"})
}

func TestDiaryIgnoresTheRestOfADoubleClick(t *testing.T) {
	p := framing(pagetest.Diary()...)
	p.Left[3].Diary[1].Boxes = p.Left[3].Diary[1].Boxes[2:] // without an overlap, the narrowed week stays
	w := open(t, p)
	box, _ := w.Find(framed.RowKey("week", "Lis"))
	for click, want := range []int{1, 1, 2} {
		pagetest.ClickAt(w.Canvas, fyne.NewPos(box.Right()-5, box.Y+5), desktop.MouseButtonPrimary)
		if len(w.Sent) != want {
			t.Errorf("click %d: got %v, want %d messages", click+1, w.Sent, want)
		}
		p.Right, p.LeftShare = []page.Block{{Kind: page.Body, Text: words("Card")}}, 0.7
		w.Show(p)
	}
}

func TestDiaryInASmallWindow(t *testing.T) {
	w := pagetest.Open(t, widgets.Day, 800, 400)
	w.Check(t, "small", framing(pagetest.Diary()...))
	if rows := w.Rows("week"); !slices.Contains(rows, "Lis") || slices.Contains(rows, "Król") {
		t.Errorf("got %v, want only the chosen day's appointments", rows)
	}
	w.Click("tools menu")
	w.Click("Print the day")
	sent(t, w, page.Pressed{ID: "paper"})
}

func TestMatchesBelowTwoFields(t *testing.T) {
	p := framing(
		page.Block{Kind: page.Field, ID: "day", Text: words("When"), Today: "2027-01-11"},
		page.Block{Kind: page.Field, ID: "time", Text: words("Time"), Inline: true, Steps: true},
		page.Block{Kind: page.Suggestions, ID: "matches", Rows: rows(9, 7)},
	)
	p.Focus = "time"
	w := open(t, p)
	day, _ := w.Find("day")
	if hour, _ := w.Find("time"); hour.Y != day.Y {
		t.Errorf("got fields at %v and %v, want one line", day.Rect, hour.Rect)
	}
	if got := w.CheckTree(t, "matches", p).Focused().Description; !strings.Contains(got, "Łowiectwo 7") {
		t.Errorf("a reader gets %q, want the marked row", got)
	}
	w.Press("Up")
	w.Click("Łowiectwo 7")
	sent(t, w, page.Stepped{ID: "time", By: -1}, page.Picked{ID: "matches", Row: "7"})
}

func TestDiaryPutsNoVisitBesideAWrongHour(t *testing.T) {
	p := framing(pagetest.Diary()...)
	b := &p.Left[3]
	b.Items = []screen.Item{page.Button("switch", words("List"), ""), page.Button("remarks", words("Show the remarks"), "")}
	w := open(t, p)
	head, _ := w.Find(framed.RowKey("week", "2027-01-15"))
	_, hasFourthLane := w.Find(framed.RowKey("week", "Mazur 3"))
	if !w.ShowsText("Mazur 0") || hasFourthLane || !w.ShowsText("+6") || !w.ShowsText("8:00") || w.ShowsText("Show the remarks") {
		t.Error("want the week, with counts of the visits that have no lane")
	}
	w.Click(framed.ButtonKey("switch"))
	sent(t, w, page.Pressed{ID: "switch"})

	p.Left = slices.Clone(p.Left)
	b = &p.Left[3]
	b.Diary = slices.Clone(b.Diary)
	b.Diary[1].On, b.Diary[3].On = false, true
	b.Rows = []page.Row{{ID: "Mazur 0", Number: "8:00", Text: words("Mazur 0")}}
	w.Show(p)
	if !w.ShowsText("Mazur 0") || w.ShowsText("9:00") || !w.ShowsText("Show the remarks") {
		t.Error("want the crowded day's list, without the hours")
	}
	if _, has := w.Find(framed.ButtonKey("switch")); has {
		t.Error("the list offers a week that cannot be shown")
	}
	if now, _ := w.Find(framed.RowKey("week", "2027-01-15")); now.Rect != head.Rect {
		t.Errorf("Friday's head has moved from %v to %v", head.Rect, now.Rect)
	}
}

func TestDiaryKeepsADoubleClickFromTheListThatReplacesTheWeek(t *testing.T) {
	p := framing(pagetest.Diary()...)
	p.Left[3].Rows = rows(30, 0)
	w := open(t, p)
	box, _ := w.Find(framed.RowKey("week", "Wójcik"))
	for click, want := range []int{1, 1, 2} {
		pagetest.ClickAt(w.Canvas, fyne.NewPos(box.X+5, box.Y+5), desktop.MouseButtonPrimary)
		if len(w.Sent) != want {
			t.Errorf("click %d: got %v, want %d messages", click+1, w.Sent, want)
		}
		p.Right, p.LeftShare = []page.Block{{Kind: page.Body, Text: words("Card")}}, 0.4
		w.Show(p)
	}
	if w.ShowsText("9:00") {
		t.Error("the week is still shown")
	}
}

func TestDiaryKeepsTheTimeOfAVisitWhoseWordsAreCutAnyway(t *testing.T) {
	p := framing(pagetest.Diary()...)
	p.Left[3].Diary[1].Boxes = []page.Box{
		{ID: "a", From: 620, To: 640, Text: words("Dowód osobisty, złożenie wniosku")},
		{ID: "b", From: 625, To: 645, Text: words("Kowalska")},
	}
	w := open(t, p)
	if missing := w.Missing("10:20", "Kowalska"); len(missing) > 0 {
		t.Errorf("the week lacks %v", missing)
	}
}

func TestDiaryShowsBothSurnamesOfAnOverlap(t *testing.T) {
	p := framing(pagetest.Diary()...)
	p.Left[3].Diary[1].Boxes = []page.Box{
		{ID: "a", From: 600, To: 615, Text: words("Wiśniewska")},
		{ID: "b", From: 600, To: 615, Text: words("Rutkowska")},
	}
	for _, width := range []float32{1100, 1200, 1366} {
		w := pagetest.Open(t, widgets.Day, width, 720)
		w.Show(p)
		if missing := w.Missing("Wiśniewska", "Rutkowska"); len(missing) > 0 {
			t.Errorf("a window of %v lacks %v", width, missing)
		}
	}
}
