package noticetext_test

import (
	"regexp"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/internal/text/noticetext"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/property"
)

// intent is the edition that an item's own unit has published for the web, and the one that undo returns to. It follows
// what people have said, and knows nothing of how the rules divide editions between units.
type intent struct{ now, before string }

// after returns the intent after an accepted command. item and offered are as the sender saw them.
func (i intent) after(c office.Command, own plan.UnitID, item signage.Item, offered *signage.Edition) intent {
	speaksForOwn := func(named *signage.List[plan.UnitID]) bool { return named == nil || slices.Contains(named.All(), own) }
	published := func(e *signage.Edition) intent {
		if len(e.Audience.Web) == 0 {
			return intent{"", i.now}
		}
		return intent{e.Content.Highlight, i.now}
	}

	switch c := c.(type) {
	case signage.SaveItem:
		if c.Phase == signage.Published || c.WordsFirst || slices.Contains(c.For.All(), own) {
			return published(&c.Edition)
		}
	case signage.ApproveItem:
		if c.WordsFirst || speaksForOwn(c.For) {
			return published(item.Draft)
		}
	case signage.AddToWeb:
		return intent{offered.Content.Highlight, i.now}
	case signage.WithdrawItem:
		if speaksForOwn(c.For) {
			return intent{"", i.now}
		}
	case signage.DeleteItem:
		return intent{"", i.now}
	case signage.UndoItem:
		return intent{i.before, i.now}
	case signage.EndConsent:
		return intent{}
	case signage.SetWeb:
		if c.On {
			return i
		}
		return intent{}
	}
	return intent{i.now, i.now}
}

func TestThePublicGetsWhatAUnitHasPublishedForTheWebAndNothingElse(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		e := newEditors(t)
		intents := make(map[signage.ItemID]intent)
		for range 150 {
			e.now = e.now.Add(pick(t, 0, 7*time.Second, time.Hour))
			id := pick(t, itemIDs...)
			item, _ := e.Signage.Item(id)
			offered := e.Signage.EditionForWeb(item)
			by, c := e.anyPerson(owners[id]), e.anyCommand(id)
			if e.send(by, c) {
				t.Logf("%+v: %s %s", by, c.Kind(), encoded(c))
				intents[id] = e.checkRight(intents[id], intents[id].after(c, owners[id], item, offered), owners[id])
			}
			e.checkWords(intents)
		}
	})
}

// checkRight returns next, unless it brings an edition to the web by somebody who may not publish in its unit.
func (e *editors) checkRight(old, next intent, own plan.UnitID) intent {
	isNew := next.now != "" && next.now != old.now
	if isNew && !e.Queue.Plan.MayInUnit("anna", plan.PublishContent, own) {
		e.t.Fatalf("%s has come to the web without the right in %q", next.now, own)
	}
	return next
}

// isDue reports whether an edition of an item is one of today's, and the item needs no consent.
func (e *editors) isDue(id signage.ItemID, edition string) bool {
	item, _ := e.Signage.Item(id)
	for _, p := range append(item.Published(), item.Draft) {
		if p != nil && p.Consent.Until != 0 {
			return false
		}
	}
	n := slices.IndexFunc(item.Published(), func(p *signage.Edition) bool { return p.Content.Highlight == edition })
	if n < 0 {
		e.t.Fatalf("%s no longer hangs, although its unit has not taken it down", edition)
	}
	s := item.Published()[n].Schedule
	isItsDay := len(s.Weekdays) == 0 || slices.Contains(s.Weekdays, e.now.Time().In(warsaw).Weekday())
	return isItsDay && s.From <= e.now && (s.Until == 0 || e.now < s.Until)
}

var marker = regexp.MustCompile(`zq[0-9a-z]+|` + secretSum)

func markersIn(text string) []string {
	return slices.Compact(slices.Sorted(slices.Values(marker.FindAllString(text, -1))))
}

// checkWords checks that the public gets exactly the words of the intended editions, and that the
// notices stay the same for as long as Today promises.
func (e *editors) checkWords(intents map[signage.ItemID]intent) {
	now := e.now.Time().In(warsaw)
	all, until := noticetext.Today(&e.Signage, &e.Queue, now)

	var want []string
	for _, id := range itemIDs {
		if edition := intents[id].now; edition != "" && e.isDue(id, edition) {
			want = append(want, e.shown[edition]...)
			if e.shown[edition] == nil {
				e.t.Fatalf("%s was accepted for the web", edition)
			}
		}
	}
	want = e.withoutAwaitedPictures(want, intents)
	slices.Sort(want)

	var words string
	for _, unit := range all.Units {
		words += encoded(noticetext.Items(unit, "pl", now)) + encoded(noticetext.Items(unit, "en", now))
		if len(unit.Items) > 0 && owners[unit.Items[0].ID] != unit.Unit {
			e.t.Fatalf("%q has another unit's item: %s", unit.Unit, encoded(unit))
		}
	}
	for _, text := range []string{encoded(all), words} {
		if got := markersIn(text); !slices.Equal(got, want) {
			e.t.Fatalf("got %q, want %q, in %s", got, want, text)
		}
	}

	for _, m := range []queue.Moment{(e.now + until) / 2, until - 1} {
		if later, _ := noticetext.Today(&e.Signage, &e.Queue, m.Time().In(warsaw)); until <= e.now || encoded(later) != encoded(all) {
			e.t.Fatalf("the notices were to hold until %v, but change by %v", until.Time(), m.Time())
		}
	}
}

// withoutAwaitedPictures drops the description of an outage that was added to the web as it hangs in another unit, which has yet
// to approve its picture.
func (e *editors) withoutAwaitedPictures(words []string, intents map[signage.ItemID]intent) []string {
	for _, item := range e.Signage.Items {
		edition := item.WebEdition()
		if edition != nil && len(edition.Content.Media) == 0 {
			description := "zq" + intents[item.ID].now[len(secret):] + "description"
			words = slices.DeleteFunc(words, func(word string) bool { return word == description })
		}
	}
	return words
}
