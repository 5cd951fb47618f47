package dailytasks

import (
	"fmt"
	"strings"
	"testing"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/apps/admin/listimport"
	"okienko/internal/status/feed"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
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

// sendTo applies the commands that the last message has caused to an office, and returns the window
// after the answers.
func (m management) sendTo(o *testOffice) management {
	for _, intent := range m.intents {
		if send, ok := intent.(feed.Send); ok {
			answer := feed.Answered{Tag: send.Tag, Answer: o.do(send.Command)}
			m = m.after(feed.Update{State: o.State, Now: o.Now}, answer)
		}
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

// BenchmarkErasure opens the form of erasure beside the results of a search by surname, and erases
// one appointment's personal data.
func BenchmarkErasure(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		answer := session.Answer{Names: make(map[booking.ID]string)}
		for _, c := range o.booked[:o.size] { // a larger office has more namesakes
			answer.Found = append(answer.Found, c.Booking)
			answer.Names[c.Booking] = "Nowak"
		}

		asking := openManagement(o).at(section.Appointments).after(
			page.Typed{ID: diary.SearchID, Text: "Nowak"},
			page.Pressed{ID: "enter"},
		)
		for _, intent := range asking.intents {
			if find, ok := intent.(session.Find); ok {
				answer.Tag = find.Tag
			}
		}
		results := asking.after(answer)
		erased := answer.Found[0]

		var changed *testOffice
		measureAfter(b, func() { changed = o.clone(b) }, func() {
			results.after(
				page.Pressed{ID: diary.EraseID},
				page.Pressed{ID: diary.EraseTickPrefix + string(erased)},
				page.Pressed{ID: diary.EraseConfirmID},
			).sendTo(changed)
		})
		if got, _ := changed.State.Bookings.Booking(erased); got.HasPersonalData() {
			b.Error("the appointment still has its personal data")
		}
	})
}

// datedHours are the first offer's new hours on Mondays. They apply from the week after next.
var datedHours = page.Typed{ID: "appointments[0].hours.mon", Text: "9-11"}

// beginDatedOffer returns the first offer's form with a first day, and hours that lack their last letter.
func beginDatedOffer(o *testOffice) management {
	return openManagement(o).at(section.Services).after(
		page.Pressed{ID: listform.TabID + forms.OffersPart},
		page.Typed{ID: "appointments[0].from", Text: "7.12"},
		page.Typed{ID: datedHours.ID, Text: "9-1"},
	)
}

func BenchmarkDatedOfferLetter(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		m := measureInput(b, beginDatedOffer(o), datedHours)
		if _, asks := m.page.Block("who_follows"); !asks {
			b.Errorf("the page %q does not ask which services get the new hours", m.page.Name)
		}
	})
}

func BenchmarkDatedOfferReview(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		m := measureInput(b, beginDatedOffer(o).after(datedHours), page.Pressed{ID: "changes"})
		m.wantRows(b, "what", 1)
		if text := fmt.Sprint(m.page.Blocks()); !strings.Contains(text, "7.12.2026") {
			b.Errorf("the review does not name the first day: %s", text)
		}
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

// BenchmarkContentListOfEqualScreens opens the list in an office whose screens all show every item.
func BenchmarkContentListOfEqualScreens(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		s := &o.State.Signage
		for i := range s.Screens {
			s.Screens[i].Settings = s.Screens[0].Settings
		}
		for i := range s.Items {
			s.Items[i].Live.Audience = signage.Audience{Everywhere: true}
		}

		m := measureInput(b, openManagement(o), page.Pressed{ID: string(section.Content)})
		m.wantRows(b, "items", len(s.Items))
	})
}

// BenchmarkPasteNotice pastes an announcement with a date into a new notice.
func BenchmarkPasteNotice(b *testing.B) {
	const text = "W piątek 4 grudnia od 8:00 do 14:00 nie będzie wody przy ulicy Długiej."
	pasted := content.Pasted{Text: "Przerwa w dostawie wody\n\n" + text}
	eachOffice(b, func(b *testing.B, o *testOffice) {
		form := openManagement(o).at(section.Content).after(page.Pressed{ID: "new"})
		m := measureInput(b, form, page.Pressed{ID: "paste"}, pasted)
		if field, _ := m.page.Block("text"); !strings.Contains(field.Value, text) {
			b.Errorf("got the text %q, want %q", field.Value, text)
		}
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
			m = form.after(page.Pressed{ID: "end_month"}).sendTo(changed)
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

		const path = "sprawy.csv"
		waiting := openManagement(o).at(section.Services).after(page.FileChosen{ID: "import_list", Path: path})
		read := func() management {
			sheets, _ := listimport.Read(list)
			return waiting.after(setup.FileRead{Path: path, Sheets: sheets})
		}

		b.Run(fmt.Sprint(rows, "-rows/preview"), func(b *testing.B) {
			var preview management
			measure(b, func() { preview = read() })
			preview.wantRows(b, "lines", rows-1)
		})
		b.Run(fmt.Sprint(rows, "-rows/review"), func(b *testing.B) {
			measureInput(b, read(), page.Pressed{ID: "next"}).wantRows(b, "what", 1)
		})
	}
}
