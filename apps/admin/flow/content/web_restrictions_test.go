package content_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/plan"
	"okienko/office/signage"
)

// invitationForWeb is invitationOf, with its unit's web among its places.
func invitationForWeb(w *window, unit plan.UnitID, phase signage.Phase) {
	w.ApplyCommand(signage.SetWeb{Unit: unit, On: true})
	c := invitationOf(unit)
	c.Phase, c.Edition.Audience.Web = phase, []plan.UnitID{unit}
	w.ApplyCommand(c)
}

func TestAPosterWithoutAScreenMustBeDescribed(t *testing.T) {
	for name, write := range map[string]func(*window){
		"a new one":           func(*window) {},
		"once it is declined": func(w *window) { w.Press("publish", "undescribed"); w.Edit("Plakat") },
	} {
		t.Run(name, func(t *testing.T) {
			w := withWeb(t, contenttest.Editor)
			drop(w, "Plakat.jpg")
			write(w)
			w.TickScreens("unit:gok")
			w.Press("publish", "publish")
			w.WantText("nie pokazuje żaden ekran", "wróć i dodaj ekran")
			equal(t, "she may decline", w.HasControl("undescribed"), false)
			w.Type("description", "Koncert w sobotę.")
			w.Press("publish")
			equal(t, "its description", w.Item("Plakat").WebEdition().Content.Media[0].Description.PL, "Koncert w sobotę.")
		})
	}
}

func TestAStoredPosterWithoutAScreenIsNotOfferedForTheWeb(t *testing.T) {
	w := as(t, contenttest.Editor)
	publish(w, "Joga")
	drop(w, "Plakat.jpg")
	w.Press("publish")
	w.State.Signage.Screens = nil
	w.ApplyCommand(signage.SetWeb{Unit: "gok", On: true})
	w.Press("web_page")
	equal(t, "offered", namesIn(w, "web_items"), []string{"Joga"})
}

func TestTheWebGivesWayToASource(t *testing.T) {
	w := withWeb(t, contenttest.Editor)
	w.ApplyCommand(signage.SetSource{Origin: signage.Origin{ID: "ics", Unit: "gok", Name: "Imprezy", Format: signage.ICalendar, Address: "https://gok.example/a.ics"}})
	begin(w, signage.Events)
	w.Type("title", "Wkrótce")
	w.WantText(alsoPublic)
	w.Pick("source", "Imprezy")
	w.Press("part_when")
	w.WantText("Danych ze źródła nikt")
	equal(t, "the tick", w.HasControl("web") || strings.Contains(w.Text(), alsoPublic), false)
	w.Press("publish")
	equal(t, "its web", len(w.Item("Wkrótce").Live.Audience.Web), 0)
}

func TestTheEditorLearnsOfTheWebsLimitOfBytes(t *testing.T) {
	w := withWeb(t, contenttest.Editor)
	publish(w, "Joga")
	edition := *w.Item("Joga").Live
	row := slices.Repeat([]string{strings.Repeat("a", signage.MaxCell)}, signage.MaxColumns)
	edition.Content = signage.Content{Kind: signage.Table}
	edition.Content.Data.Table = signage.Grid{Header: row, Rows: slices.Repeat([][]string{row}, signage.MaxRows)}
	const fitting = 10 // each has some 46,000 bytes
	for n := range fitting + 2 {
		if n == fitting {
			equal(t, "over the limit too early", strings.Contains(w.Text(), "poza limitem"), false)
		}
		edition.Content.Title.PL = fmt.Sprint("Cennik ", n)
		w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: signage.ItemID(fmt.Sprint("c", n))}, Unit: "gok", Edition: edition, Phase: signage.Published})
	}
	w.Press("web_page")
	w.WantText("zabrakło miejsca na: ", "Cennik", "500 kB")
	equal(t, "the short item is left out", strings.Contains(w.Text(), "Joga"), false)
}

func TestACopyFromAnotherUnitStaysOffTheWeb(t *testing.T) {
	w := withWeb(t, contenttest.Editor)
	invitationForWeb(w, "cs", signage.Published)
	w.Pick("unit", "Centrum Sportu")
	w.Pick("items", "Turniej")
	w.Press("copy")
	w.Type("title", "Finał")
	w.Press("publish")
	equal(t, "its unit", w.Item("Finał").Unit, "gok")
	equal(t, "its web", len(w.Item("Finał").Live.Audience.Web), 0)
}

func TestOnlyItsOwnUnitApprovesAnItemForTheWeb(t *testing.T) {
	for unit, want := range map[plan.UnitID]bool{"gok": true, "cs": false} {
		w := contenttest.Open(t, true)
		invitationForWeb(w, unit, signage.Submitted)
		w.SignIn(contenttest.Approver)
		w.Press("frame_awaited", "approve_here")
		equal(t, "in the foyer", w.ShownTitle("foyer"), "Turniej")
		equal(t, string(unit)+" has it on the web", isOnWeb(w, "Turniej"), want)
	}
}

func TestThePlaylistSaysWhetherAnItemLeavesTheWeb(t *testing.T) {
	for unit, c := range map[plan.UnitID]struct {
		sentence, button string
		stays            bool
	}{
		"gok": {"Zniknie też z internetu", "withdraw", false},
		"cs":  {"Zostanie w internecie", "withdraw_here", true},
	} {
		w := as(t, contenttest.Editor)
		invitationForWeb(w, unit, signage.Published)
		w.Press("round")
		w.WantText(c.sentence)
		w.Press(c.button)
		equal(t, string(unit)+" has it on the web", isOnWeb(w, "Turniej"), c.stays)
		equal(t, "told that it left", strings.Contains(w.Text(), "także z internetu"), !c.stays)
	}
}
