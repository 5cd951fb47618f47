package content_test

import (
	"fmt"
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/signage"
)

const alsoPublic = "Także publicznie: internet i biletomat."

func withWeb(t *testing.T, who plan.PersonID) *window {
	w := as(t, who)
	w.ApplyCommand(signage.SetWeb{Unit: "gok", On: true})
	return w
}

func isOnWeb(w *window, title string) bool { return w.Item(title).WebEdition() != nil }

func TestTurningTheWebOnPublishesOnlyWhatIsTicked(t *testing.T) {
	w := as(t, contenttest.Editor)
	publish(w, "Joga", "text", "Sala 2.")
	publish(w, "Chór")
	drop(w, "Plakat.jpg")
	w.Press("publish")
	w.Edit("Joga")
	w.Type("text", "Sala 3.")
	w.Press("save", "web_page")
	w.WantText("są publiczne", "zamknięcia z kalendarza jednostki, razem z informacją dla mieszkańców", "https://queue.example.pl/notices/gok")
	w.Press("web_on", "web_add")
	w.WantText("Najpierw zaznacz", "Obraz bez opisu")
	w.Pick("web_items", "Joga")
	w.WantText("Joga\nSala 2.")
	w.Press("web_add")
	equal(t, "on the web", []bool{isOnWeb(w, "Joga"), isOnWeb(w, "Chór"), isOnWeb(w, "Plakat")}, []bool{true, false, false})

	w.Press("web_ask_off")
	w.WantText("1 treść straci")
	w.Press("web_off")
	equal(t, "after turning off", isOnWeb(w, "Joga"), false)
}

func TestAnItemThatChangesLosesItsTickForTheWeb(t *testing.T) {
	w := as(t, contenttest.Editor)
	publish(w, "Joga")
	w.Press("web_page", "web_on")
	w.Pick("web_items", "Joga")
	changed := *w.Item("Joga").Live
	changed.Content.Text.PL = "Kod do drzwi: 1234"
	w.ApplyCommand(signage.SaveItem{Ref: w.Item("Joga").Ref(), Edition: changed, Phase: signage.Published})
	w.Press("web_add")
	equal(t, "on the web", isOnWeb(w, "Joga"), false)
}

func TestAnAuthorReadsWhomToAskForTheWeb(t *testing.T) {
	w := as(t, contenttest.Author)
	find(w, "Internet i biletomat")
	w.WantText("może: Redakcja")
	equal(t, "the switch", w.HasControl("web_on"), false)
}

func TestOnlyNewItemsHaveTheWebTicked(t *testing.T) {
	w := as(t, contenttest.Editor)
	publish(w, "Joga")
	w.Press("new")
	w.Type("title", "Chór")
	w.Press("part_when", "web_page", "web_on", "back")
	w.WantText(alsoPublic)
	w.Press("publish")
	w.Edit("Joga")
	w.Type("text", "Sala 2.")
	w.Press("publish", "copy")
	w.Type("title", "Pilates")
	w.Press("publish")
	publish(w, "Teatr")
	got := []bool{isOnWeb(w, "Chór"), isOnWeb(w, "Joga"), isOnWeb(w, "Pilates"), isOnWeb(w, "Teatr")}
	equal(t, "on the web", got, []bool{true, false, false, true})
	w.Press("withdraw")
	w.WantText("także z internetu")
}

func TestTheWebGivesWayToAConsent(t *testing.T) {
	w := withWeb(t, contenttest.Editor)
	drop(w, "Rysunki.jpg")
	w.Press("shows_children", "shows_children")
	w.WantText(alsoPublic)
	w.Press("shows_children")
	w.Type("consent", "Teczka 4", "consent_until", "30.06.2027")
	w.Press("part_when")
	w.WantText("wymaga zgody")
	w.Press("publish")
	equal(t, "its web", len(w.Item("Rysunki").Live.Audience.Web), 0)

	begin(w, signage.Contacts)
	w.Press("part_when")
	w.WantText("Kontakty to dane osób")
	equal(t, "the tick", w.HasControl("web") || strings.Contains(w.Text(), alsoPublic), false)
}

func TestUnsavedWorkLosesTheWebWithItsUnit(t *testing.T) {
	w := withWeb(t, contenttest.Editor)
	w.Press("new")
	w.Type("title", "Joga", "until", "30.11")
	w.ApplyCommand(signage.SetWeb{Unit: "gok"})
	w.Press("publish")
	equal(t, "on the web", isOnWeb(w, "Joga"), false)
	equal(t, "left unsaved", strings.Contains(w.Text(), "niezapisan"), false)
}

func TestTheWebFollowsTheOwner(t *testing.T) {
	w := as(t, manager)
	w.ApplyCommand(signage.SetWeb{Unit: "gok", On: true})
	for unit, want := range map[string]bool{"Gminny Ośrodek": true, "Centrum Sportu": false} {
		find(w, "Nowa treść: Ogłoszenie")
		w.Type("title", unit)
		w.Press("part_more")
		w.Pick("owner", "Gminny Ośrodek")
		w.Pick("owner", unit)
		w.Press("publish")
		equal(t, unit, isOnWeb(w, unit), want)
	}
}

func TestAnItemOnlyForTheWeb(t *testing.T) {
	w := withWeb(t, contenttest.Editor)
	w.Press("new")
	w.Type("title", "Joga")
	w.TickScreens("unit:gok")
	w.Press("publish")
	w.WantText("Na żadnym ekranie. Publicznie")
	equal(t, "on a screen", w.ShownTitle("foyer"), "")
	equal(t, "called a fault", strings.Contains(w.Text(), "bez ekranu"), false)
	w.Press("web_page", "web_ask_off")
	w.WantText("Nigdzie nie będzie już widać", "Joga")
}

func TestTheApproverSeesTheWeb(t *testing.T) {
	w := withWeb(t, contenttest.Author)
	w.Press("new")
	w.Type("title", "Joga")
	w.Press("submit")
	w.SignIn(contenttest.Approver)
	w.WantText(alsoPublic)
	w.Press("approve")
	equal(t, "on the web", isOnWeb(w, "Joga"), true)
}

func TestClosedTodayIsStillAnEntryWithTheWeb(t *testing.T) {
	w := withWeb(t, contenttest.Editor)
	w.Press("closed_today", "publish")
	equal(t, "entries and items", []int{len(w.State.Queue.Plan.Calendar), len(w.State.Signage.Items)}, []int{1, 0})
}

func TestAPosterForTheWebIsAskedForWords(t *testing.T) {
	w := withWeb(t, contenttest.Editor)
	drop(w, "Plakat.jpg")
	w.Press("publish", "publish")
	w.WantText("Wpisz opis")
	w.Type("description", strings.Repeat("a", signage.MaxText+1))
	w.Press("publish")
	equal(t, "items", len(w.State.Signage.Items), 0)
	w.Type("description", "Koncert w sobotę.")
	w.Press("publish")
	equal(t, "its description", w.Item("Plakat").WebEdition().Content.Media[0].Description.PL, "Koncert w sobotę.")
}

func TestADeclinedDescriptionIsNotAskedForAgain(t *testing.T) {
	w := withWeb(t, contenttest.Editor)
	drop(w, "Uchwała.pdf")
	w.Press("publish", "undescribed")
	w.Edit("Uchwała")
	w.Type("until", "30.11")
	w.Press("publish")
	equal(t, "its end", w.Item("Uchwała").WebEdition().Schedule.Until, at(12, 1, 0))
}

func TestWhatIsNotAskedForADescription(t *testing.T) {
	for name, finish := range map[string]func(*window){
		"with a text":        func(w *window) { w.Type("text", "Koncert w sobotę."); w.Press("publish") },
		"with a description": func(w *window) { w.Type("alt", "Koncert w sobotę."); w.Press("publish") },
		"only for screens":   func(w *window) { w.Press("part_when", "web", "publish") },
		"a draft":            func(w *window) { w.Press("save") },
	} {
		w := withWeb(t, contenttest.Editor)
		drop(w, "Plakat.jpg")
		finish(w)
		equal(t, name, len(w.State.Signage.Items), 1)
	}
}

func TestTheEditorLearnsWhatTheWebLeavesOut(t *testing.T) {
	w := withWeb(t, contenttest.Editor)
	publish(w, "Joga")
	edition := *w.Item("Joga").Live
	edition.Often = true // so that they all come before it
	for n := range public.MaxNotices {
		equal(t, "over the limit", n == public.MaxNotices-1 && strings.Contains(w.Text(), "poza limitem"), false)
		edition.Content.Title.PL = fmt.Sprint("Kurs ", n)
		w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: signage.ItemID(fmt.Sprint("k", n))}, Unit: "gok", Edition: edition, Phase: signage.Published})
	}
	w.WantText("poza limitem", "Na tę treść zabrakło miejsca")
	w.Press("web_page")
	w.WantText("zabrakło miejsca na: ", "Joga", "200 treści i 500 kB")
}

func TestThePageSaysThatTheWebAddressIsUnknown(t *testing.T) {
	w := contenttest.OpenEmpty(t)
	w.State.Queue.Plan.StatusAddress = ""
	w.Restart()
	find(w, "Internet i biletomat")
	w.WantText("nie podał adresu")
	w.Press("web_on")
	equal(t, "the office's web", w.State.Signage.HasWeb(""), true)
}

func TestAnUntickedWebStaysSoPastAUnitWithoutIt(t *testing.T) {
	w := withWeb(t, manager)
	find(w, "Nowa treść: Ogłoszenie")
	w.Type("title", "Joga")
	w.Press("part_more")
	w.Pick("owner", "Gminny Ośrodek")
	w.Press("part_when", "web", "part_more")
	w.Pick("owner", "Centrum Sportu")
	w.Pick("owner", "Gminny Ośrodek")
	w.Press("publish")
	equal(t, "on the web", isOnWeb(w, "Joga"), false)
}
