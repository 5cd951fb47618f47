package setup

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/changes"
	"okienko/apps/admin/flow/setup/draft"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/apps/admin/flow/setup/live"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// selected returns what a drop-down shows.
func (w *manager) selected(id string) string {
	var names []string
	for _, r := range w.block(id).Rows {
		if r.On {
			names = append(names, i18n.Localize("en", r.Text))
		}
	}
	return strings.Join(names, ", ")
}

func TestAMistakeIsNotHiddenByALanguageOrAFold(t *testing.T) {
	w := newManager(t, town())
	if _, shown := w.page().Block("services[0].quota"); shown {
		t.Error("a rare field is not folded")
	}
	w.edit(func(p *plan.Plan) { p.Services[0].Quota, p.Services[0].Name.UK = 99999, strings.Repeat("я", 200) })
	if name := w.block("services[0].name.pl").Error.Literal; !strings.HasPrefix(name, "Ukrainian: ") || w.block("services[0].quota").Error.Empty() {
		t.Errorf("got the name's fault %q, want one about Ukrainian, and the quota's fault in sight", name)
	}
	w.open("week")
	w.press(changesID)
	w.pick(changesTableID, w.block(changesTableID).Rows[1].ID)
	if b := w.block(w.page().Focus); b.ID != "services[0].name.uk" || b.Chosen != 2 || w.entry != section.Services {
		t.Errorf("the review leads to %s in %s, want the Ukrainian name in Services", b.ID, w.entry)
	}
}

func TestTranslationsStayWithTheirLines(t *testing.T) {
	for typed, want := range map[string]string{
		"Stary dowód": "Old card", "- Stary dowód\r\n\r\n• Zdjęcie\r\n": "Old card\nPhoto", "Zdjęcia\rStary dowód": "Photo\nOld card",
		"Wniosek\nZdjęcie\nStary dowód": "\nPhoto\nOld card", "Zdjęcie\nStary\ndowód": "Photo\nOld card", "Wniosek\nOpłata": "",
	} {
		p := town()
		p.Services[0].Bring = []plan.Names{{PL: "Zdjęcie", EN: "Photo"}, {PL: "Stary dowód", EN: "Old card"}}
		w := newManager(t, p)
		w.write("services[0].bring.pl", typed)
		w.update(page.Chose{ID: "services[0].bring.pl", Option: 1})
		if got := w.block("services[0].bring.en").Value; got != want {
			t.Errorf("after %q the translation is %q, want %q", typed, got, want)
		}
		w.write("services[0].bring.en", "a\nb\nc\nd")
		if !w.applyButton().Off {
			t.Error("lines without a Polish one would be dropped")
		}
	}
}

func TestAGroupThatBecomesAServiceLosesNoTile(t *testing.T) {
	p := town()
	p.Menu = []plan.MenuItem{{Name: edit.Others, Items: p.Menu}}
	w := newManager(t, p)
	w.open("menu")
	w.pick("menu[0].what", "service")
	w.apply()
	if !reflect.DeepEqual(w.office.Queue.Plan.Menu, town().Menu) {
		t.Errorf("the tiles are %+v, want those of the group", w.office.Queue.Plan.Menu)
	}
}

func TestADraftUndoesNothingThatWasChangedElsewhere(t *testing.T) {
	w := newManager(t, town())
	w.open("week")
	w.write("office.hours.tue", "9-12")
	w.open("services")
	other := edit.Clone(w.office.Queue.Plan)
	other.Revision, other.StatusAddress, other.Hours.Week[time.Monday].To = 2, "https://inny.example/t/", 18*60
	slices.Reverse(other.Services)
	w.execute(queue.AdoptPlan{Plan: other})
	w.sync()
	if !w.table().Rows[len(other.Services)-1].On {
		t.Error("the form has turned to another service")
	}
	w.apply()
	other.Hours.Week[time.Tuesday] = (calendar.Span{From: 9 * 60, To: 12 * 60})
	if draft.Differ(w.office.Queue.Plan, other) {
		t.Errorf("got the plan %+v, want %+v", w.office.Queue.Plan, other)
	}
}

func TestALateAnswerKeepsWhatWasTypedSince(t *testing.T) {
	w := newManager(t, town())
	w.write("services[0].minutes", "25")
	w.press(changesID, applyID)
	w.update(feed.Answered{Tag: w.sent[0].(feed.Send).Tag, TimedOut: true})
	w.press(applyID, discardID, discardID)
	if len(w.sent) != 1 || !w.m.HasChanges() {
		t.Fatalf("got the intents %v and the notice %q, want one command and the draft kept", w.sent, w.statusLine())
	}
	w.open("week")
	w.write("office.hours.tue", "9-12")
	w.executeSent(0)
	if p := w.page(); p.Name != "week" || w.statusLine() != "Changes applied." || i18n.Localize("en", p.Bar) != "1 change not yet applied." {
		t.Errorf("%s says %q and %v, want the week with the notice of success and one change left", p.Name, w.statusLine(), p.Bar)
	}
}

func TestEveryHitLeadsSomewhere(t *testing.T) {
	for _, h := range newManager(t, offering()).m.Hits() {
		w := newManager(t, offering())
		w.update(h.Open)
		switch {
		case strings.Contains(h.Item, "/") && i18n.Localize("en", w.block("selected").Text) != i18n.Localize("en", h.Name),
			strings.Contains(h.Item, "!") && w.m.AtHome() && !w.m.HasChanges() && w.sent == nil, w.entry != h.NavItem:
			t.Errorf("%+v leads to %s, want the item or action that it names", h.Open, w.page().Name)
		}
	}
}

func TestNoPartOpensInAField(t *testing.T) {
	w := newManager(t, town())
	for part, want := range map[string]string{forms.WeekPart: backID, "office": listform.TabID + "office"} {
		w.open(part)
		if w.page().Focus != want {
			t.Errorf("%s opens on %q, want %q", part, w.page().Focus, want)
		}
	}
}

func TestALineThatIsCutAndPastedKeepsItsTranslation(t *testing.T) {
	p := town()
	p.Services[0].Bring = []plan.Names{{PL: "Zdjęcie", EN: "Photo"}, {PL: "Stary dowód", EN: "Old card"}}
	w := newManager(t, p)
	w.write("services[0].bring.pl", "Stary dowód")
	w.write("services[0].bring.pl", "Stary dowód\nZdjęcie")
	w.update(page.Chose{ID: "services[0].bring.pl", Option: 1})
	if got := w.block("services[0].bring.en").Value; got != "Old card\nPhoto" {
		t.Errorf("the translation is %q, want both lines translated", got)
	}
}

func TestOnlyWhatThePageOffersHappens(t *testing.T) {
	w := newManager(t, town())
	w.write("services[0].quota", "5")      // folded
	w.write("services[0].name.en", "Card") // on another tab
	if w.m.HasChanges() {
		t.Errorf("got the changes %+v from hidden fields, want none", changes.Between(w.base(), w.draft(), live.Activity{}, "en"))
	}
	w.write("services[0].minutes", "7")
	w.press(applyID)
	if len(w.sent) > 0 {
		t.Errorf("got the intents %v before the review, want none", w.sent)
	}
}

// The page's own undo is disabled while there are further changes.
func TestTheNoticesUndoWorksOnSettings(t *testing.T) {
	w := newManager(t, town())
	w.write("services[0].minutes", "25")
	w.press(changesID, applyID)
	w.open("office")
	w.write("office.name.pl", "Ratusz")
	w.executeSent(0)
	w.press(w.page().Line.Action.ID)
	if w.m.nav.Current() != undoPageID {
		t.Errorf("got the page %s, want %s", w.m.nav.Current(), undoPageID)
	}
}
