package content_test

import (
	"cmp"
	"image"
	"testing"
	"time"

	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/queue"
	"okienko/office/signage"
)

func TestAPosterHidesItsFilesNameAndAsksForItsEnd(t *testing.T) {
	for _, file := range []string{"druk v3.jpg", "druk v3.pdf", "druk v3.mp4"} {
		w := as(t, contenttest.Editor)
		drop(w, file)
		w.Type(w.Model.Page().Focus, "6.12")
		w.Press("publish")
		e := w.Item("druk v3").Live
		equal(t, file, []any{e.Content.Untitled, e.Schedule.Until}, []any{true, at(12, 7, 0)})
	}
}

func TestAnEmptyTitleIsAskedForByItsLabel(t *testing.T) {
	poster := as(t, contenttest.Editor)
	drop(poster, "druk.jpg")
	poster.Type("until", "6.12", "title", "")
	poster.Press("publish")
	poster.WantText("Wpisz nazwę.")

	notice := as(t, contenttest.Editor)
	begin(notice, signage.Notice)
	notice.Type("text", "Zapraszamy.", "at", "6.12")
	notice.Press("publish")
	notice.WantText("Wpisz tytuł.")
}

func TestAnOutagesTopicIsNotItsTitle(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Outage)
	w.Send(page.Chose{ID: "topic", Option: 1})
	w.Type("at", "jutro 8-14")
	w.Press("publish")
	w.WantText("Wpisz tytuł.")
	equal(t, "title and focus", []string{fieldValue(w, "title"), w.Model.Page().Focus}, []string{"", "title"})
}

func TestAnOutageIsPublishedUntilItsEnd(t *testing.T) {
	for typed, want := range map[string][2]queue.Moment{
		"4-15 grudnia": {at(12, 4, 0), at(12, 16, 0)}, "jutro 8-14": {at(11, 24, 8), at(11, 24, 14)}, "jutro 22-6": {at(11, 24, 22), at(11, 25, 6)},
		"4.12": {at(12, 4, 0), at(12, 5, 0)}, "od 4.12": {at(12, 4, 0), 0}, "do 4.12": {0, at(12, 5, 0)},
	} {
		w := as(t, contenttest.Editor)
		begin(w, signage.Outage)
		w.Send(page.Chose{ID: "topic", Option: 1}, page.Chose{ID: "topic", Option: 0})
		w.Type("title", "Brak wody", "streets", "Polna\nSzkolna", "at", "jutro")
		for range 2 { // as typed, and as the form writes it
			w.Type("at", typed)
			w.Press("publish")
			e := w.Item("Brak wody").Live
			equal(t, typed, []queue.Moment{e.Content.At, e.Content.Until, e.Schedule.Until}, []queue.Moment{want[0], want[1], cmp.Or(want[1], at(12, 35, 0))})
			w.Edit("Brak wody")
			b, _ := w.Model.Page().Block("at")
			typed = b.Value
		}
	}
}

func TestPicturesAreChosenTogetherPastedAndPutInOrder(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Gallery)
	w.Press("paste")
	w.WantText("Nie ma czego wkleić")
	w.Press("choose_file")
	equal(t, "several", w.Dialog.Several, true)
	w.Send(page.FilesChosen{ID: w.Dialog.ID, Paths: []string{"a.jpg", "b.jpg"}})
	w.Clipboard.Picture = []byte("picture")
	w.Press("paste")
	w.Pick("media", "Zdjęcie 2")
	w.Press("next_slide")
	w.Type("caption", "Wklejone")
	w.Press("done")
	w.Send(page.Moved{ID: "media", Row: rowsIn(w, "media")[2].ID, To: 0})
	w.Press("publish")
	equal(t, "first", w.Item("a").Live.Content.Media[0].Caption.PL, "Wklejone")
}

func TestContactsAreTypedAndPastedALineEach(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Contacts)
	w.Type("title", "Telefony", "contact_lines", "Anna Nowak; podatki, opłaty; pok. 12; 22 000 00 01 wew. 5\n\nKasa, kasa@example.org, tel. 104\nRatunkowy; 112\nWodociągi; całą dobę; 994")
	w.Clipboard.Cells = "4.\tJan Maj\t\t7a\t+48 220000002\r\n"
	w.Press("paste", "publish")
	equal(t, "contacts", w.Item("Telefony").Live.Content.Data.Contacts, []signage.Contact{
		{Name: "Anna Nowak", Role: "podatki, opłaty", Room: "12", Phone: "22 000 00 01 wew. 5"}, {Name: "Kasa", Mail: "kasa@example.org", Phone: "104"},
		{Name: "Ratunkowy", Phone: "112"}, {Name: "Wodociągi", Role: "całą dobę", Phone: "994"}, {Name: "Jan Maj", Room: "7a", Phone: "+48 220000002"},
	})
}

func TestPastedContactsFollowTheirHeadings(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Contacts)
	w.Type("title", "Telefony")
	for _, cells := range []string{
		"Lp.\tReferat\tImię\tNazwisko\tTelefon\tNr wew.\tFaks\tNr pokoju\r\n1\tpodatki\tAnna\tNowak\t22 000 00 01\t104\t22 000 00 09\t7\r\n",
		"Służba\tTelefon\nRatunkowy\t112\n", "Telefon zaufania\t116 111\nKasa\tpokój 7\n",
	} {
		w.Clipboard.Cells = cells
		w.Press("paste")
	}
	w.Press("publish")
	equal(t, "contacts", w.Item("Telefony").Live.Content.Data.Contacts, []signage.Contact{
		{Name: "Anna Nowak", Role: "podatki, fax 22 000 00 09", Room: "7", Phone: "22 000 00 01, wew. 104"},
		{Name: "Ratunkowy", Phone: "112"}, {Name: "Telefon zaufania", Phone: "116 111"}, {Name: "Kasa", Room: "7"},
	})
}

func TestARoomOnAMapTakesOneClick(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Map)
	drop(w, "Parter.jpg")
	w.Press("add_marks")
	click := func(xs ...int) {
		for _, x := range xs {
			w.Send(page.Pointed{ID: "spot", Point: image.Pt(x, 100)})
		}
	}
	click(900, 100)
	w.Type("label", "Kasa", "door", "12")
	click(300)
	w.Type("label", "Szatnia")
	click(305)
	w.Send(page.Pointed{ID: "spot", Point: image.Pt(400, 100), Dragged: true})
	w.Press("done", "publish")
	equal(t, "marks", w.Item("Parter").Live.Content.Marks, []signage.Mark{{X: 100, Y: 100, Label: signage.Text{PL: "Kasa"}, Room: "12"}, {X: 400, Y: 100, Label: signage.Text{PL: "Szatnia"}}})
}

func TestThePreviewHasTodaysHoursAsTheScreensDo(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Hours)
	day := queue.OpenDay{Date: "2026-11-23", Opens: at(time.November, 23, 8), Closes: at(time.November, 23, 16)}
	w.ApplyCommand(day)
	day.Closes = at(time.November, 23, 13)
	w.ApplyCommand(queue.ChangeHours(day))
	w.Advance(time.Second)
	got := w.Draws[len(w.Draws)-1].On(calendar.DateOf(w.Now.Time(), contenttest.Zone)).Unit("").Hours
	equal(t, "today's closing time", got.To, calendar.TimeOfDay(13*60))
}

func TestAnImportTellsNoPercentageUntilItHasOne(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.DefersIntents = true
	drop(w, "Parter.jpg")
	w.WantText("Wczytywanie „Parter.jpg”.")
	for _, i := range w.PendingIntents() {
		if i, is := i.(content.Import); is {
			w.Send(content.Progress{Tag: i.Tag, Name: "Plakat.pdf"})
			w.WantText("Wczytywanie „Plakat.pdf”. To może chwilę potrwać.")
			w.Send(content.Progress{Tag: i.Tag, Name: "Plakat.pdf", Percent: 50})
		}
	}
	w.WantText("„Plakat.pdf”: 50%")
}
