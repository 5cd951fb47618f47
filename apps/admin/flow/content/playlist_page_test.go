package content_test

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

func blockText(w *window, id string) string {
	b, _ := w.Model.Page().Block(id)
	return i18n.Localize("pl", b.Text)
}

func hangEverywhere(w *window, unit plan.UnitID) {
	c := invitationOf(unit)
	c.Phase = signage.Published
	w.ApplyCommand(c)
}

func changeFoyer(w *window, change func(*signage.Settings)) {
	settings := w.State.Signage.Screens[0].Settings
	change(&settings)
	w.ApplyCommand(signage.SetScreen{Screen: "foyer", Settings: settings})
}

func noticeWith(s signage.Schedule) signage.Edition {
	return signage.Edition{Content: signage.Content{Kind: signage.Notice}, Schedule: s, ForEver: s.Until == 0}
}

func TestANoticeIsFoundOnAnotherScreenAndTakenDownThere(t *testing.T) {
	w := withConcert(t)
	publish(w, "Ferie")
	w.ReportScreens("foyer", "library", "pool")
	w.Touches = 0
	w.Press(key(w, "F11"))
	w.Pick("screen", "library")
	w.Pick("round", "Koncert")
	equal(t, "the answer", blockText(w, "answer"), "Widać na tym ekranie.")
	equal(t, "said beforehand", blockText(w, "clears"), "Zdejmiesz tę treść od razu z 2 ekranów: Foyer, Biblioteka.")
	w.Press("withdraw")
	equal(t, "touches", w.Touches, 4)
	equal(t, "published", w.Item("Koncert").Live != nil, false)
	equal(t, "the playlist", namesIn(w, "round"), []string{"Ferie"})
	w.Press("undo", "undo_publish")
	equal(t, "items after undoing", len(namesIn(w, "round")), 2)
}

func TestASecondPressTakesDownNoOtherItem(t *testing.T) {
	w := inRound(t)
	w.Press("withdraw")
	w.Send(page.Pressed{ID: "withdraw"})
	equal(t, "the playlist", namesIn(w, "round"), []string{"B", "C"})
	w.Pick("round", "B")
	w.Press("play")
	w.Send(page.Pressed{ID: "withdraw"})
	equal(t, "after a press while it plays", namesIn(w, "round"), []string{"B", "C"})
}

func TestThePlaylistTakesDownOnlyWhatThePersonMay(t *testing.T) {
	w := as(t, contenttest.Editor)
	hangEverywhere(w, "cs")
	w.Press("round")
	equal(t, "said beforehand", blockText(w, "clears"), "Zdejmiesz tę treść od razu z 2 ekranów: Foyer, Biblioteka. Zostanie na 1 ekranie: Pływalnia.")
	w.Press("withdraw_here")
	equal(t, "shown", []bool{w.ShownTitle("foyer") == "Turniej", w.ShownTitle("pool") == "Turniej"}, []bool{false, true})
	w.Pick("screen", "pool")
	equal(t, "offered for the other unit", w.HasControl("withdraw") || w.HasControl("withdraw_here"), false)
}

func TestThePlaylistSaysTheScreensState(t *testing.T) {
	evenings := []signage.DayPart{{From: 18 * 60, To: 22 * 60}}
	onlyQueue := func(s *signage.Settings) { s.Layout = signage.QueueAlone }
	for want, happen := range map[string]func(*window){
		"Ekran działa.":                            func(*window) {},
		"Ekran nie zgłasza":                        func(w *window) { w.Advance(5 * time.Second); w.ReportScreens("pool") },
		"nie odpowiada od":                         func(w *window) { onlyAnswer(w, "pool") },
		"działa. Ten ekran pokazuje tylko kolejkę": func(w *window) { changeFoyer(w, onlyQueue) },
		"Nie ma treści":                            func(w *window) { w.Press("withdraw") },
		"jest wygaszony": func(w *window) {
			changeFoyer(w, func(s *signage.Settings) { s.Lit.Parts = evenings })
			onlyAnswer(w, "pool")
		},
		"pokazuje alarm": func(w *window) {
			w.ApplyCommand(signage.RaiseAlert{Alert: "fire", Title: signage.Text{PL: "Pożar"}, Audience: signage.Audience{Everywhere: true}, Minutes: 10})
		},
	} {
		w := withConcert(t)
		w.Press("round")
		w.Pick("screen", "foyer")
		happen(w)
		if got := blockText(w, "state"); !strings.Contains(got, want) {
			t.Errorf("the state is %q, want %q in it", got, want)
		}
	}
}

func TestThePlaylistLeadsToTheNextTimeWithoutContent(t *testing.T) {
	w := as(t, contenttest.Editor)
	store(w, "Zapisy", noticeWith(signage.Schedule{Until: at(11, 25, 0)}))
	store(w, "Ferie", noticeWith(signage.Schedule{From: at(11, 26, 8), Until: at(11, 28, 0)}))
	w.Press("round")
	w.WantText("nie będzie miał treści od 25 listopada, 0:00 do 26 listopada, 8:00.")
	equal(t, "left out now", namesIn(w, "absent"), []string{"Ferie"})
	w.Press("show_gap")
	w.WantText("Nie ma treści", "Zacznie się później", "Termin już minął", "nie będzie miał treści od 28 listopada, 0:00.")
}

func TestOrdinaryScreensAreNotSaidToRunEmpty(t *testing.T) {
	days := []signage.DayPart{{From: 8 * 60, To: 18 * 60}}
	for name, prepare := range map[string]func(*window){
		"an item outlasts the week": func(w *window) { store(w, "A", noticeWith(signage.Schedule{Until: at(12, 24, 0)})) },
		"one item follows another": func(w *window) {
			store(w, "A", noticeWith(signage.Schedule{Until: at(11, 25, 0)}))
			store(w, "B", noticeWith(signage.Schedule{From: at(11, 25, 0)}))
		},
		"it is dark between the item's hours": func(w *window) {
			store(w, "A", noticeWith(signage.Schedule{Parts: days}))
			changeFoyer(w, func(s *signage.Settings) { s.Lit.Parts = days })
		},
		"it shows only the queue": func(w *window) {
			store(w, "A", noticeWith(signage.Schedule{Until: at(11, 25, 0)}))
			changeFoyer(w, func(s *signage.Settings) { s.Layout = signage.QueueAlone })
		},
		"its source will answer again": func(w *window) {
			begin(w, signage.News)
			w.Press("source_add")
			w.Type("address", "www.biblioteka.example")
			w.Press("source_save")
			w.ReportSource("", &signage.Data{News: []signage.Story{{Title: "Ferie", At: w.Now}}})
			w.Press("publish")
			w.Advance(24 * time.Hour)
			w.SignIn(contenttest.Editor)
		},
	} {
		w := as(t, contenttest.Editor)
		prepare(w)
		w.Press("round")
		w.Pick("screen", "foyer")
		equal(t, name, w.HasControl("show_gap"), false)
	}
}

func TestAnItemOnSomeScreensNamesThemAndLeadsToTheOthers(t *testing.T) {
	w := withConcert(t)
	equal(t, "while all have it", blockText(w, "on_some"), "")
	onlyAnswer(w, "foyer", "pool")
	w.WantText("na 1 z 2", "Widać na: Foyer. Brak potwierdzenia z: Biblioteka.")
	w.Press("playlist:library")
	w.WantText("Playlista ekranu", "Ekran „Biblioteka” nie odpowiada", "łączności zniknie z: Biblioteka.")
}

func TestAScreensRowOpensItsPlaylistForPeopleWhoEditNothing(t *testing.T) {
	for _, role := range []plan.RoleID{plan.Technician, plan.Crisis} {
		w := contenttest.Open(t, true)
		for i, p := range w.State.Queue.Plan.People {
			if p.ID == contenttest.Author {
				w.State.Queue.Plan.People[i].Grants = []plan.Grant{{Role: role}}
			}
		}
		w.Restart()
		hangEverywhere(w, "gok")
		draft := noticeWith(signage.Schedule{})
		draft.Content.Title.PL, draft.Audience.Everywhere = "Szkic", true
		w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: "draft"}, Unit: "gok", Edition: draft, Phase: signage.Draft})
		w.SignIn(contenttest.Author)
		w.Pick("screens", "pool")
		w.Press("playlist")
		w.WantText("Playlista ekranu", "Pływalnia")
		equal(t, "the playlist", namesIn(w, "round"), []string{"Turniej"})
		equal(t, "a draft is named", strings.Contains(w.Text(), "Szkic"), false)
		for _, id := range []string{"withdraw", "withdraw_here", "edit", "after", string(section.Content)} {
			equal(t, string(role)+" is offered "+id, w.HasControl(id), false)
		}
		w.Press("back")
		equal(t, "back at the screens", w.HasControl("screens"), true)
	}
}

func TestAPlaylistUnderTheScreensLeadsOnToTheEditorAndBack(t *testing.T) {
	w := withConcert(t)
	w.Press(string(section.Screens))
	w.Send(page.Opened{ID: "screens"}) // she may not change its settings
	w.Press("edit")
	equal(t, "the title in the editor", boxText(w, "title"), "Koncert")
	w.Press(string(section.Screens), "playlist", string(section.Content))
	equal(t, "the list of items", w.HasControl("items"), true)
	w.Press(string(section.Screens), "playlist", string(section.Screens))
	equal(t, "the list of screens", w.HasControl("screens"), true)
}

func TestTheSearchForTheScheduleFindsThePlaylist(t *testing.T) {
	for _, text := range []string{"ramówka", "co widać teraz"} {
		w := withConcert(t)
		find(w, text)
		w.WantText("Playlista ekranu")
	}
}

func TestALaterPlaylistsThumbnailsAreOfItsMoment(t *testing.T) {
	w := withPlay(t)
	w.Press("round")
	w.Type("moment", "6.12 10:00")
	w.Send(page.PicturesVisible{Pictures: []string{"turn:" + string(w.Item("Zima").ID)}})
	equal(t, "drawn as of", w.ThumbSpecs[len(w.ThumbSpecs)-1].Now, at(12, 6, 10))
}
