package dailytasks

import (
	"fmt"
	"strings"
	"testing"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup"
	"okienko/apps/admin/listimport"
	"okienko/internal/status/feed"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// management is the manager's window, whose pages are built but not painted. It is a value, so a
// benchmark can repeat a task from the same state.
type management struct {
	model   flow.Model
	page    page.Page
	intents []flow.Intent // of the last message
}

func openManagement(o *testOffice) management {
	config := flow.Config{Languages: []string{"pl", "en", "uk"}, Zone: warsaw, Self: managersComputer}
	return management{model: flow.New(config)}.after(
		feed.Tick{Now: o.Now},
		feed.Contact{Current: true},
		feed.Update{State: o.State, Now: o.Now},
	)
}

// after returns the window after some messages. It builds the page after each, as the program does.
func (m management) after(msgs ...flow.Msg) management {
	for _, msg := range msgs {
		m.model, m.intents = flow.Update(m.model, msg)
		m.page = m.model.Page()
	}
	return m
}

func (m management) at(entry section.NavItem) management {
	return m.after(page.Pressed{ID: string(entry)})
}

// wantRows checks that a table of the page has at least so many rows.
func (m management) wantRows(b *testing.B, table string, least int) {
	b.Helper()
	if block, _ := m.page.Block(table); len(block.Rows) < least {
		b.Errorf("the table %q of the page %q has %d rows, want at least %d", table, m.page.Name, len(block.Rows), least)
	}
}

// measureInput measures the window's reaction to some messages, and returns the window after them.
func measureInput(b *testing.B, from management, msgs ...flow.Msg) (result management) {
	measure(b, func() { result = from.after(msgs...) })
	return result
}

func BenchmarkOpenSearch(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		m := measureInput(b, openManagement(o), page.Pressed{ID: "frame_find"})
		if hits := m.after(page.Typed{ID: page.SearchID, Text: "Sprawa 17"}).page.Frame.Search.Hits; len(hits) == 0 {
			b.Error("the search finds no service")
		}
	})
}

// BenchmarkDiaryWeek turns to next week in the diary of all departments.
func BenchmarkDiaryWeek(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		m := measureInput(b, openManagement(o).at(section.Appointments), page.Pressed{ID: diary.LaterID})
		week, _ := m.page.Block(diary.GridID)
		if len(week.Diary) < 5 || len(week.Diary[0].Departments) != len(o.plan().Departments) {
			b.Error("the diary shows no week of all departments")
		}
	})
}

// BenchmarkDiaryLetter types the first letter of a search in that diary, which matches the most. It
// searches next week, because the shape "full" has no appointment today.
func BenchmarkDiaryLetter(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		nextWeek := openManagement(o).at(section.Appointments).after(page.Pressed{ID: diary.LaterID})
		m := measureInput(b, nextWeek, page.Typed{ID: diary.SearchID, Text: "S"})
		m.wantRows(b, diary.GridID, 1)
	})
}

// closureDays are the days of a closure of the whole office, from Tuesday to Friday next week.
var closureDays = page.Typed{ID: "days", Text: "1-4.12"}

// beginClosure returns the calendar's form with a closure whose days lack their last letter.
func beginClosure(o *testOffice) management {
	return openManagement(o).at(section.Hours).after(page.Typed{ID: "days", Text: "1-4.1"}, page.Chose{ID: "kind"})
}

func BenchmarkClosureLetter(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		m := measureInput(b, beginClosure(o), closureDays)
		if text := fmt.Sprint(m.page.Blocks()); !strings.Contains(text, "grudnia") {
			b.Errorf("the form does not show what residents will read: %s", text)
		}
	})
}

func BenchmarkClosureReview(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		m := measureInput(b, beginClosure(o).after(closureDays), page.Pressed{ID: "changes"})
		m.wantRows(b, displaced.TableID, 1)
	})
}

func BenchmarkContentList(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		m := measureInput(b, openManagement(o), page.Pressed{ID: string(section.Content)})
		m.wantRows(b, "items", len(o.State.Signage.Items))
	})
}

// BenchmarkPublish presses "Publish" for a new notice, and shows the list with the office's answer.
func BenchmarkPublish(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		form := openManagement(o).at(section.Content).after(
			page.Pressed{ID: "new"},
			page.Typed{ID: "title", Text: "Zebranie wiejskie"},
			page.Pressed{ID: "publish"}, // the editor asks when the notice ends
		)

		var m management
		var changed *testOffice
		measureAfter(b, func() { changed = o.clone(b) }, func() {
			m = form.after(page.Pressed{ID: "end_month"})
			for _, intent := range m.intents {
				if send, ok := intent.(feed.Send); ok {
					answer := feed.Answered{Tag: send.Tag, Answer: changed.do(send.Command)}
					m = m.after(feed.Update{State: changed.State, Now: o.Now}, answer)
				}
			}
		})

		items := changed.State.Signage.Items
		m.wantRows(b, "items", len(o.State.Signage.Items)+1)
		if last := items[len(items)-1]; last.Phase != signage.Published {
			b.Errorf("the notice is %s", last.Phase)
		}
	})
}

func BenchmarkPlaylist(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		m := measureInput(b, openManagement(o).at(section.Content), page.Pressed{ID: "round"})
		m.wantRows(b, "round", 1)
	})
}

// BenchmarkImportServices reads a list of new services, previews it, and adds it to the draft.
func BenchmarkImportServices(b *testing.B) {
	o := generate(b, kind{even, usual}, *seed)
	for _, rows := range []int{200, 2000} {
		list := []byte("Sprawa;Wydział;Minuty\n")
		for n := range rows - 1 {
			list = fmt.Appendf(list, "Wniosek %d;Referat %d;10\n", n, n/10)
		}

		b.Run(fmt.Sprint(rows, "-rows"), func(b *testing.B) {
			const path = "sprawy.csv"
			waiting := openManagement(o).at(section.Services).after(page.FileChosen{ID: "import_list", Path: path})

			var preview, review management
			measure(b, func() {
				sheets, _ := listimport.Read(list)
				preview = waiting.after(setup.FileRead{Path: path, Sheets: sheets})
				review = preview.after(page.Pressed{ID: "next"})
			})
			preview.wantRows(b, "lines", rows-1)
			review.wantRows(b, "what", 1)
		})
	}
}
