package content_test

import (
	"encoding/json"
	"image"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/suite"
)

type window = contenttest.Window

func as(t *testing.T, who plan.PersonID) *window {
	t.Helper()
	w := contenttest.Open(t, true)
	w.SignIn(who)
	return w
}

func begin(w *window, k signage.Kind) {
	switch k {
	case signage.Notice:
		w.Press("new")
	case signage.Picture, signage.Gallery, signage.Document, signage.Film: // they have no tile, but the search offers them
		find(w, "Nowa treść: "+i18n.Localize("pl", phrase.T("editor.kind."+string(k))))
	default:
		w.Press("new")
		w.Pick("kinds", string(k))
	}
}

func publish(w *window, title string, pairs ...string) {
	w.Press("new")
	w.Type(append([]string{"title", title}, pairs...)...)
	w.Press("publish")
}

func drop(w *window, paths ...string) { w.Send(content.FilesDropped{Paths: paths}) }

func at(month time.Month, day, hour int) queue.Moment {
	return queue.At(time.Date(2026, month, day, hour, 0, 0, 0, contenttest.Zone))
}

func equal[T any](t *testing.T, what string, got, want T) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Fatalf("%s: %+v, want %+v", what, got, want)
	}
}

func TestANoticeWithAPictureTakesTenTouches(t *testing.T) {
	w := as(t, contenttest.Editor)
	if p := w.Model.Page(); len(p.Top) > 0 || slices.ContainsFunc(p.Items(), func(it screen.Item) bool { return it.ID == "tab_now" }) {
		t.Errorf("she is shown %v and %v", p.Top, p.Tabs)
	}
	w.Press("new")
	w.Type("title", "Koncert kolęd", "text", "Wstęp wolny.")
	w.Press("choose_file")
	w.ChooseFile("koncert.jpg")
	w.Press("publish")
	equal(t, "touches, with signing in and the answer about its end", w.Touches, 10)
	equal(t, "screens", []string{w.ShownTitle("foyer"), w.ShownTitle("library"), w.ShownTitle("pool")}, []string{"Koncert kolęd", "Koncert kolęd", ""})
	equal(t, "pictures", len(w.Item("Koncert kolęd").Live.Content.Media), 1)
	w.WantText("Opublikowano")
	w.Press("undo")
	equal(t, "after undo", w.ShownTitle("foyer"), "")
}

func TestAnOfficeWithoutUnitsOrPINs(t *testing.T) {
	w := contenttest.OpenEmpty(t)
	drop(w, "Plakat.jpg") // on another tab
	w.WantText("na żadnym ekranie")
	w.Press("publish")
	equal(t, "audience", w.Item("Plakat").Live.Audience.Includes(signage.Screen{}), true)
	w.Press("round")
	w.WantText("nie ma jeszcze ekranów")
}

// byHand returns how to fill in each kind that needs more than a title.
func byHand() map[signage.Kind]func(*window) {
	row := func(list string, pairs ...string) func(*window) {
		return func(w *window) {
			w.Press("add_" + list)
			w.Type(pairs...)
			w.Press("done")
		}
	}
	file := func(names ...string) func(*window) { return func(w *window) { drop(w, names...) } }
	table := func(w *window) { w.Type("table_lines", "Rok; Kwota\n2025; 1 234,5") }
	return map[signage.Kind]func(*window){
		signage.Picture: file("a.jpg"), signage.Gallery: file("a.jpg", "b.jpg"), signage.Document: file("a.pdf"), signage.Film: file("a.mp4"),
		signage.Map: file("a.jpg"), signage.Table: table, signage.Chart: table,
		signage.Events:    func(w *window) { w.Type("event_lines", "5.12 10:00-16:00 Jarmark") },
		signage.Contacts:  row("contacts", "person", "Kasa", "phone", "22 000 00 00"),
		signage.News:      row("news", "title:row", "Nowa pracownia"),
		signage.Countdown: func(w *window) { w.Type("at", "31.12 23:59") },
		signage.Weather:   func(w *window) { w.Type("celsius", "-3,5") },
		signage.Warnings:  func(w *window) { w.Pick("level", "Drugi") },
		signage.Air:       func(w *window) { w.Pick("air", "Dobra") },
	}
}

func TestEveryKindCanBePublishedByHand(t *testing.T) {
	w, fill := as(t, contenttest.Editor), byHand()
	for _, k := range signage.Kinds() {
		begin(w, k)
		w.Type("title", string(k))
		if fill[k] != nil {
			w.Press("publish")
			equal(t, "items while "+string(k)+" is incomplete", w.Model.Page().Line.Severity, page.Warning)
			fill[k](w)
		}
		w.Press("publish")
		equal(t, "kind", w.Item(string(k)).Live.Content.Kind, k)
	}
	equal(t, "cells", w.Item("chart").Live.Content.Data.Table.Rows, [][]string{{"2025", "1 234,5"}})
	equal(t, "event", w.Item("events").Live.Content.Data.Events, []signage.Event{{Title: "Jarmark", From: at(12, 5, 10), Until: at(12, 5, 16)}})
}

func TestDroppedFilesMakeTheRightKind(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "a.jpg", "list.odt", "b.jpg", "Wyniki.csv")
	w.WantText("Tabela", "list.odt: ")
	w.Press("publish")
	w.Edit("a")
	drop(w, "c.jpg")
	w.Press("publish")
	equal(t, "gallery", len(w.Item("a").Live.Content.Media), 3)
	equal(t, "table", w.Item("Wyniki").Live.Content.Kind, signage.Table)
}

func TestAFileThatDoesNotFitLeavesTheNoticeAlone(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.Type("title", "Koncert", "place", "Sala")
	drop(w, "Wyniki.csv")
	w.WantText("jako niezapisane: Koncert")
	w.Press("publish")
	w.Edit("Koncert")
	w.WantText("Ogłoszenie", "Sala")
}

// BenchmarkChoosingACampaign measures the search for rivals among 200 items on 60 screens.
func BenchmarkChoosingACampaign(b *testing.B) {
	w := contenttest.Open(b, false)
	s := &w.State.Signage
	for i := range 60 {
		s.Screens = append(s.Screens, signage.Screen{ID: signage.ScreenID(strconv.Itoa(i)), Panel: signage.UsualPanel, Settings: s.Screens[i%3].Settings})
	}
	for i := range 200 {
		edition := signage.Edition{Content: signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "A"}}, Audience: signage.Audience{Units: []plan.UnitID{s.Screens[i%3].Settings.Unit}}}
		edition.Schedule.Parts = []signage.DayPart{{From: calendar.TimeOfDay(i % 8 * 60), To: 18 * 60}}
		w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: signage.ItemID(strconv.Itoa(i))}, Edition: edition, Phase: signage.Published})
	}
	w.Press("tab_content", "new")
	w.Type("title", "Ferie")
	w.TickScreens("all")
	w.Press("part_more")
	for b.Loop() {
		w.ChooseImportance("alone")
		w.ChooseImportance("normally")
	}
}

func TestPublishingWaitsForAFile(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.DefersIntents = true
	drop(w, "a.jpg")
	w.Type("title", "Koncert")
	w.Press("publish")
	w.WantText("jeszcze wczytywany")
	w.RunPendingIntents()
	w.Press("publish")
	equal(t, "pictures", len(w.Item("Koncert").Live.Content.Media), 1)
	w.DefersIntents = true
	drop(w, "b.jpg")
	w.Press("stop")
	w.RunPendingIntents()
	equal(t, "an editor after stopping", w.HasControl("publish"), false)
}

func TestTheScheduleIsTypedAndSaidBack(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.Type("title", "Joga", "at", "w sobotę o 18", "link", "gok.example/joga")
	w.WantText("Od teraz do 28 listopada.")
	w.Type("until", "31.12")
	w.Press("part_when")
	w.Pick("days", "wtorek")
	w.Type("parts", "8-12, 22-6", "except", "8 grudnia; kiedyś")
	w.Pick("repeat", "co 2")
	w.Press("part_content")
	w.Type("at", "29.11")
	w.Press("publish")
	w.WantText("Popraw zaznaczone pole", "8 grudnia; kiedyś")
	w.Type("except", "8 grudnia")
	w.WantText("Od 23 listopada do 31 grudnia. Dni: wtorek. Tylko co 2 tygodnie. W godzinach 8:00–12:00, 22:00–6:00. Z wyjątkiem: 8.12.2026.")
	w.Press("publish")
	e := w.Item("Joga").Live
	equal(t, "end", e.Schedule.Until, at(12, 32, 0))
	equal(t, "link", e.Content.Link, "https://gok.example/joga")
}

func TestSubmitReturnApprove(t *testing.T) {
	w := as(t, contenttest.Author)
	w.Press("new")
	w.Type("title", "Ceramika")
	equal(t, "an author may publish", w.HasControl("publish"), false)
	w.Press("submit")
	w.SignIn(contenttest.Approver)
	equal(t, "an approver may write", w.HasControl("new"), false)
	w.Pick("items", "Ceramika")
	w.Press("why")
	w.WantText("Czeka na zatwierdzenie.")
	w.Press("back", "return", "return")
	w.WantText("Napisz, co trzeba poprawić")
	w.Type("note", "Brak terminu.")
	w.Press("return")
	w.SignIn(contenttest.Author)
	w.WantText("Brak terminu.")
	w.Edit("Ceramika")
	w.Type("at", "jutro")
	w.Press("submit")
	equal(t, "before approval", w.ShownTitle("foyer"), "")
	w.SignIn(contenttest.Approver)
	w.Pick("items", "Ceramika")
	equal(t, "the preview", w.Draws[len(w.Draws)-1].Slide.Content.At, at(11, 24, 0))
	w.Press("approve")
	equal(t, "after approval", w.ShownTitle("foyer"), "Ceramika")
	for _, step := range [][2]string{{"withdraw", ""}, {"hang_again", "Ceramika"}, {"delete", ""}, {"revert", "Ceramika"}} {
		w.Pick("items", "Ceramika")
		w.Press(step[0])
		if step[0] == "revert" {
			w.Press("undo_publish")
		}
		equal(t, step[0], w.ShownTitle("foyer"), step[1])
	}
}

func TestACorrectionShowsWhatItChanges(t *testing.T) {
	w := as(t, contenttest.Editor)
	publish(w, "Koncert", "text", "Wstęp wolny.", "place", "Sala 1")
	w.SignIn(contenttest.Author)
	w.Edit("Koncert")
	w.Type("place", "Sala 2")
	drop(w, "a.jpg")
	w.Press("submit")
	w.WantText("czeka na zatwierdzenie. Na ekranach zostaje poprzednia")
	w.SignIn(contenttest.Approver)
	w.Pick("items", "Koncert")
	w.WantText("Sala 1", "inne pliki")
	equal(t, "what is the same is listed", strings.Contains(w.Text(), "Wstęp"), false)
}

func TestAnEventKeepsItsEndAndTheListSaysWhenAllAreOver(t *testing.T) {
	w := contenttest.Open(t, false)
	w.Press("tab_content")
	begin(w, signage.Events)
	w.Type("title", "Wkrótce")
	w.Type("event_lines", "12.12 9:00 - 14.12 16:00 Jarmark")
	w.TickScreens("all")
	w.Press("publish")
	equal(t, "end", w.Item("Wkrótce").Live.Content.Data.Events[0].Until, at(12, 14, 16))
	w.Advance(30 * 24 * time.Hour)
	w.WantText("Wkrótce zakończone")
}

func TestOtherUnitsScreensNeedApproval(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.Type("title", "Ferie")
	w.TickScreens("screen:pool")
	w.WantText("Na 3 ekranach: Foyer, Biblioteka, Pływalnia.")
	equal(t, "publish everywhere, here", []bool{w.HasControl("publish"), w.HasControl("publish_here")}, []bool{false, true})
}

func TestNothingTypedIsLost(t *testing.T) {
	long := strings.Repeat("x", signage.MaxLongText+2)
	for name, mishap := range map[string]func(*window){
		"back":    func(w *window) { w.Press("back") },
		"discard": func(w *window) { w.Press("discard", "undo", "back") },
		"idle": func(w *window) {
			w.Advance(3 * time.Hour)
			w.Send(feed.Update{State: w.State, Now: w.Now})
			equal(t, "the locked window shows it", strings.Contains(w.Text(), "Koncert"), false)
			w.SignIn(contenttest.Editor)
			w.Press("back")
		},
		"somebody else": func(w *window) {
			w.SignIn(contenttest.Author)
			w.Advance(time.Second)
			equal(t, "the other sees it", strings.Contains(w.Text(), "Koncert"), false)
			w.SignIn(contenttest.Editor)
		},
		"closing": func(w *window) {
			w.Send(flow.CloseRequested{})
			equal(t, "closed", w.Closed, true)
			stored, _ := json.Marshal(w.Saved)
			w.Saved = nil
			if json.Unmarshal(stored, &w.Saved) != nil {
				t.Fatalf("the stored drafts cannot be read: %s", stored)
			}
			w.Restart()
			w.SignIn(contenttest.Editor)
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := as(t, contenttest.Editor)
			w.Press("new")
			w.Type("title", "Koncert", "text", long, "at", "po świętach")
			mishap(w)
			w.Edit("Koncert")
			w.WantText(long, "Skróć o 2 znaki", "po świętach")
		})
	}
}

func TestAFullDiskWarnsBeforeClosing(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.Type("title", "Koncert")
	w.DefersIntents = true
	w.Send(flow.CloseRequested{}, flow.DraftSaved{Failed: true, Content: true})
	w.WantText("Zapisz szkic przed zamknięciem")
	equal(t, "closing", slices.Contains(mapKinds(w.PendingIntents()), "CloseWindow"), false)
	w.Send(flow.CloseRequested{})
	equal(t, "closing at the second request", slices.Contains(mapKinds(w.PendingIntents()), "CloseWindow"), true)
}

func mapKinds(intents []flow.Intent) (names []string) {
	for _, i := range intents {
		names = append(names, reflect.TypeOf(i).Name())
	}
	return names
}

func TestLostContact(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.Type("title", "Koncert", "at", "19.12")
	w.Send(feed.Contact{})
	w.Press("publish")
	w.WantText("Nic nie wysłano")
	w.Send(feed.Contact{Current: true})
	w.DefersIntents = true
	w.Press("publish")
	w.Send(feed.Answered{Tag: w.PendingIntents()[len(w.PendingIntents())-1].(feed.Send).Tag, TimedOut: true})
	w.Type("text", "Dopisane w tym czasie.")
	w.Press("publish")
	w.RunPendingIntents()
	equal(t, "revision", w.Item("Koncert").Revision, 1)
	w.Press("publish")
	equal(t, "text", w.Item("Koncert").Live.Content.Text.PL, "Dopisane w tym czasie.")
}

func TestAChangeMeanwhile(t *testing.T) {
	for way, items := range map[string]int{"keep_mine": 1, "keep_both": 2} {
		w := as(t, contenttest.Editor)
		publish(w, "Koncert")
		w.Edit("Koncert")
		w.Type("title", "Mój")
		theirs := *w.Item("Koncert").Live
		theirs.Content.Title.PL = "Cudzy"
		w.ApplyCommand(signage.SaveItem{Ref: w.Item("Koncert").Ref(), Edition: theirs, Phase: signage.Published})
		w.Press("publish")
		equal(t, "before she has chosen", w.ShownTitle("foyer"), "Cudzy")
		w.Press("see_theirs")
		w.WantText("Cudzy")
		w.Press("back", way, "publish")
		equal(t, way, []int{len(w.State.Signage.Items), w.Item("Mój").Revision}, []int{items, 5 - 2*items})
	}
}

func TestCopyFromLastYear(t *testing.T) {
	w := contenttest.Open(t, false)
	w.Press("tab_content")
	publish(w, "Mikołajki", "at", "6.12 16:00")
	w.Advance(350 * 24 * time.Hour)
	w.Pick("shelves", "=ended")
	w.Pick("items", "Mikołajki")
	w.Press("copy_year")
	w.WantText("6.12.2027 16:00", "Od teraz do 6 grudnia.")
	w.Press("publish")
	equal(t, "items", len(w.State.Signage.Items), 2)
}

func TestTheEndOfACorrectionsConsentErasesUnsavedWorkToo(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "Rysunki.jpg")
	w.Press("publish")
	id := string(w.Item("Rysunki").ID)
	w.Pick("items", id)
	w.Press("edit", "shows_children")
	w.Type("consent", "Segregator 4", "consent_until", "jutro")
	w.Press("save")
	w.Edit(id)
	w.Type("text", "Klasa druga")
	w.Press("back")
	w.Advance(72 * time.Hour)
	w.ApplyCommand(queue.ConfirmTime{})
	w.ApplyCommand(queue.PassTime{})
	w.Advance(time.Minute)
	equal(t, "items", len(w.State.Signage.Items), 1)
	equal(t, "unsaved work", len(w.Saved), 0)
}

func TestWithdrawnConsentErasesUnsavedWorkToo(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "Rysunki.jpg")
	w.Press("shows_children")
	w.Type("consent", "Segregator 4")
	w.Press("save")
	w.WantText("do kiedy są ważne")
	w.Type("consent_until", "30.06")
	w.Press("publish")
	w.Edit("Rysunki")
	w.Type("text", "Klasa druga")
	w.Press("back")
	w.Pick("items", string(w.Item("Rysunki").ID))
	w.Press("consent_withdrawn", "erase")
	w.WantText("są usuwane")
	w.Restart() // before it has forgotten anything
	equal(t, "unsaved work on the disk", len(w.Saved), 1)
	w.Advance(time.Minute)
	equal(t, "items and unsaved work", len(w.State.Signage.Items)+len(w.Saved), 0)
}

func TestWithdrawnConsentErasesWhatHasTheSamePicture(t *testing.T) {
	for name, c := range map[string]struct {
		write func(*window)
		stays bool
	}{
		"a copy":                      {func(w *window) { w.Press("copy") }, false},
		"the same file again":         {func(w *window) { drop(w, "Rysunki.jpg") }, false},
		"a copy with another picture": {func(w *window) { w.Press("copy"); drop(w, "Inne.jpg") }, true},
	} {
		w := as(t, contenttest.Editor)
		drop(w, "Rysunki.jpg")
		w.Press("shows_children")
		w.Type("consent", "Segregator 4", "consent_until", "30.11")
		w.Press("publish")
		w.WantText("Od teraz do 30 listopada.")
		w.Pick("items", "Rysunki")
		c.write(w)
		w.ApplyCommand(signage.EndConsent{Item: w.Item("Rysunki").ID})
		w.Advance(time.Minute)
		equal(t, name+" stays open, and on the disk", []bool{w.HasControl("publish"), len(w.Saved) > 0}, []bool{c.stays, c.stays})
	}
}

func TestOneChildsWorksAreErasedFromAGallery(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "a.jpg", "b.jpg", "c.jpg")
	w.Press("shows_children")
	w.Type("consent", "Segregator 4", "consent_until", "30.06")
	w.Press("publish")
	all := w.Item("a").Live.Content.Files()
	w.Pick("items", "a")
	w.Press("edit")
	w.Type("consent", "Segregator 5")
	w.Press("back")
	w.Pick("items", string(w.Item("a").ID))
	w.Press("consent_withdrawn")
	w.Pick("works", "1")
	w.WantText("Reszta zostanie")
	w.Press("erase_works")
	w.Advance(time.Minute)
	equal(t, "what hangs", w.Item("a").Live.Content.Files(), []signage.File{all[0], all[2]})
	equal(t, "what the unsaved edition has", w.Saved.Files(), []signage.File{all[0], all[2]})
}

func TestAWrongYearIsMendedWhereItWasTyped(t *testing.T) {
	w := as(t, contenttest.Editor)
	publish(w, "Koncert", "at", "6.01.2026 17:00")
	equal(t, "focus", w.Model.Page().Focus, "at")
	w.Type("at", "6.01.2027 17:00")
	w.Press("publish")
	equal(t, "screen", w.ShownTitle("foyer"), "Koncert")
}

func TestNextYearsInvitationWaitsForItsMonth(t *testing.T) {
	w := as(t, contenttest.Editor)
	publish(w, "Mikołajki", "at", "6.12 16:00")
	w.Pick("items", "Mikołajki")
	w.Press("copy_year")
	w.WantText("Od 6 listopada 2027 do 6 grudnia 2027.")
}

func TestChoosingASource(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Events)
	equal(t, "a choice without sources", w.HasControl("source"), false)
	w.ApplyCommand(signage.SetSource{Origin: signage.Origin{ID: "imprezy", Unit: "gok", Name: "Imprezy", Format: signage.ICalendar, Address: "https://gok.example/a.ics"}})
	w.Type("title", "Wkrótce")
	w.Pick("source", "Imprezy")
	w.Press("publish")
	equal(t, "source", w.Item("Wkrótce").Live.Content.Source, "imprezy")
	begin(w, signage.Weather)
	equal(t, "a calendar as weather", w.HasControl("source"), false)
}

func TestMarksAndVariantsInThePreview(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Map)
	drop(w, "Parter.jpg")
	w.Press("add_marks", "back", "add_marks")
	w.Send(page.Pointed{ID: "spot", Point: image.Pt(120, 800)})
	w.Pick("mark", "„Tu jesteś” na ekranie Biblioteka")
	w.Press("done")
	w.Send(page.Chose{ID: "title", Option: 1})
	w.Type("title:en", "Ground floor")
	last := w.Draws[len(w.Draws)-1]
	equal(t, "preview", []any{last.Others[0].Screen.ID, last.Others[0].Slides[0].Variant, len(last.Checks)}, []any{signage.ScreenID("library"), signage.English, 2})
	equal(t, "marks", last.Slide.Content.Marks, []signage.Mark{{X: 120, Y: 800, Screen: "library"}})
	drawn := len(w.Draws)
	w.Advance(time.Second)
	equal(t, "drawings while nothing changes", len(w.Draws), drawn)
	w.Send(content.PreviewDrawn{Tag: last.Tag + 1, Image: image.Black, Problems: []content.LegibilityProblem{{Screen: "library", Text: phrase.Literal("Za długi.")}}})
	w.WantText("Biblioteka: Za długi.")
}

func TestRanksAndWhy(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.Type("title", "Zapisy")
	w.Press("part_when")
	w.Type("parts", "8-16")
	w.Press("publish", "new")
	w.Type("title", "Festiwal", "until", "31.12")
	w.ChooseImportance("alone")
	w.WantText("zasłoni inne: Zapisy")
	w.Press("part_when")
	w.Type("parts", "16-18")
	equal(t, "a warning for other hours", strings.Contains(w.Text(), "zasłoni"), false)
	w.Type("parts", "12-18")
	w.Press("publish")
	w.Pick("items", "Zapisy")
	w.WantText("zasłonią ważniejsze: Festiwal")
	w.Press("why")
	w.ReportScreens("foyer")
	w.WantText("Widać na tym ekranie")
	w.Type("moment", "jutro 13:00")
	w.WantText("Zasłania ją", "Ważniejsze treści zasłaniają")
	w.Press("show_gap")
	w.WantText("Nie ma treści", "Widać w innych godzinach")
}

// Whatever is pressed and typed, the office refuses nothing that the tab sends, every text has its
// words, and no earlier model changes.
func TestAnyInput(t *testing.T) {
	texts := []string{"", "7", "Żółw", "jutro 18:00", "8-16", "a.pl", "1,5", "\x00\t", strings.Repeat("y", 700)}
	files := []string{"a.jpg", "b.pdf", "c.mp4", "d.csv", "e.odt", "f.xlsx"}
	for seed := range suite.Count[uint64](1, 3) {
		w, r := as(t, contenttest.Editor), rand.New(rand.NewPCG(seed, 1))
		for range 250 {
			before := w.Model
			was := before.Page()
			inputs := []flow.Msg{content.FilesDropped{Paths: []string{files[r.IntN(len(files))]}}}
			own := was
			own.Frame = nil
			for _, it := range own.Items() {
				inputs = append(inputs, page.Pressed{ID: it.ID})
			}
			for _, b := range was.Blocks() {
				switch {
				case b.Kind == page.Field:
					inputs = append(inputs, page.Typed{ID: b.ID, Text: texts[r.IntN(len(texts))]})
				case b.Kind == page.Choice:
					inputs = append(inputs, page.Chose{ID: b.ID, Option: r.IntN(len(b.Options))})
				case b.Kind != page.LabelValues && len(b.Rows) > 0:
					inputs = append(inputs, page.Picked{ID: b.ID, Row: b.Rows[r.IntN(len(b.Rows))].ID})
				}
			}
			input := inputs[r.IntN(len(inputs))]
			w.Send(input)
			if line := w.Model.Page().Line.Text.Key; strings.HasPrefix(line, "refusal.") || line == "editor.line_too_much" || strings.Contains(w.Text(), "editor.") {
				t.Fatalf("seed %d, after %v: %s", seed, input, w.Text())
			}
			if !reflect.DeepEqual(before.Page(), was) {
				t.Fatalf("seed %d: %v has changed the earlier model", seed, input)
			}
		}
	}
}
