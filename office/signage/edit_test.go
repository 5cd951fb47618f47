package signage_test

import (
	"strings"
	"testing"

	"okienko/office/queue"
	"okienko/office/signage"
)

func (s *scene) save(id, title string, phase signage.Phase) {
	s.t.Helper()
	s.must(signage.SaveItem{Ref: s.ref(id), Unit: "culture", Edition: notice(title), Phase: phase})
}

func TestFromDraftToWithdrawal(t *testing.T) {
	s := newScene(t)
	s.save("i", "Koncert", signage.Draft)
	s.refused(signage.ApproveItem{Ref: s.ref("i")}, signage.WrongPhase)
	s.save("i", "Koncert", signage.Submitted)
	s.must(signage.ReturnItem{Ref: s.ref("i"), Note: "Brak daty"})
	if item, _ := s.Signage.Item("i"); item.Phase != signage.Returned || item.Note != "Brak daty" {
		t.Errorf("the item is %+v; want Phase %v and Note %q", item, signage.Returned, "Brak daty")
	}
	s.save("i", "Koncert w piątek", signage.Submitted)
	s.shows("23 07:00", "nothing")
	s.must(signage.ApproveItem{Ref: s.ref("i")})
	s.save("i", "Koncert w sobotę", signage.Submitted)
	s.shows("23 07:00", "Koncert w piątek")
	s.must(signage.ApproveItem{Ref: s.ref("i")})
	s.shows("23 07:00", "Koncert w sobotę")
	s.must(signage.UndoItem{Ref: s.ref("i")})
	s.shows("23 07:00", "Koncert w piątek")
	s.must(signage.WithdrawItem{Ref: s.ref("i")})
	s.shows("23 07:00", "nothing")

	var trail []string
	for _, e := range s.Queue.Traced {
		if strings.HasPrefix(e.About, "item/") {
			trail = append(trail, e.To)
		}
	}
	if len(trail) != 9 || trail[4] != "published 5 Koncert w piątek" {
		t.Errorf("the audit trail has %q", trail)
	}
}

func TestNobodyApprovesOrOverwritesWhatTheyHaveNotRead(t *testing.T) {
	s := newScene(t)
	s.save("i", "first", signage.Submitted)
	read := s.ref("i")
	s.save("i", "second", signage.Submitted)
	s.refused(signage.ApproveItem{Ref: read}, signage.ItemChanged)
	s.refused(signage.SaveItem{Ref: read, Edition: notice("third"), Phase: signage.Draft}, signage.ItemChanged)
	s.refused(signage.SaveItem{Ref: signage.Ref{Item: "i"}, Edition: notice("third"), Phase: signage.Draft}, signage.ItemChanged)
}

func TestAnUnfinishedDraftIsNeverPublished(t *testing.T) {
	s := newScene(t)
	s.publish("i")
	s.save("i", "", signage.Draft)
	s.refused(signage.SaveItem{Ref: s.ref("i"), Edition: notice(""), Phase: signage.Published}, queue.WrongRequest)
	s.must(signage.WithdrawItem{Ref: s.ref("i")})
	s.refused(signage.ApproveItem{Ref: s.ref("i")}, signage.WrongPhase)
}

func TestWhatIsWrongIsNamed(t *testing.T) {
	for want, c := range map[string]change{
		"title": func(e *signage.Edition) { e.Content.Title.UK = strings.Repeat("я", signage.MaxTitle+1) },
		"text":  func(e *signage.Edition) { e.Content.Text.PL = "a\x00b" },
		"link":  func(e *signage.Edition) { e.Content.Link = "javascript:alert(1)" },
		"media": picture("../"),
		"table": func(e *signage.Edition) {
			e.Content.Data.Table = signage.Grid{Header: []string{"a", "b"}, Rows: [][]string{{"1"}}}
		},
		"until":    when(signage.Schedule{From: at("24 10:00"), Until: at("24 09:00")}),
		"priority": priority(-1),
	} {
		if got := notice("a", c).Wrong(); got != want {
			t.Errorf("the wrong field is %q, want %q", got, want)
		}
	}
}

func TestWhatIsKeptAndForHowLong(t *testing.T) {
	s := newScene(t)
	s.publish("deleted")
	s.publish("last year's", when(signage.Schedule{Until: at("24 00:00")}))
	s.publish("for ever")
	s.must(signage.DeleteItem{Ref: s.ref("deleted")})
	for _, c := range []struct {
		at    string
		items int
	}{{"30 06:59", 3}, {"30 07:00", 2}, {"2028-01-01 00:00", 2}, {"2028-06-01 00:00", 2}, {"2028-06-02 00:00", 1}} {
		s.wait(c.at)
		if len(s.Signage.Items) != c.items {
			t.Errorf("%s: %d items are kept, want %d", c.at, len(s.Signage.Items), c.items)
		}
	}
}

func TestTheEndOfAConsentErasesTheWorkEverywhere(t *testing.T) {
	consent := func(e *signage.Edition) { e.Consent = signage.Consent{Record: "teczka 4", Until: at("25 12:00")} }
	for name, end := range map[string]func(*scene){
		"by hand": func(s *scene) { s.must(signage.EndConsent{Item: "Zosia, lat 6"}) },
		"by time": func(s *scene) {
			if next, _ := s.Signage.NextTimer(); next != at("25 12:00") || s.verdict(s.query("foyer", next), "Zosia, lat 6") != signage.ConsentEnded {
				t.Error("a screen that is cut off, or an office at rest, would miss the end")
			}
			s.wait("25 12:00")
		},
	} {
		s := newScene(t)
		s.publish("Zosia, lat 6", picture("a"), consent)
		s.publish("a copy without the consent", picture("a"))
		s.publish("another", picture("b"))
		end(s)
		if files := s.Signage.Files(); len(s.Signage.Items) != 1 || len(files) != 1 || files[0] != file("b") {
			t.Errorf("%s: %d items are left, with %v", name, len(s.Signage.Items), files)
		}
		for _, e := range s.Queue.Traced {
			if strings.Contains(e.About+e.From+e.To, "Zosia") {
				t.Errorf("%s: the audit trail names the child: %+v", name, e)
			}
		}
	}
}

func TestWhatARemovedUnitHadPassesToTheOffice(t *testing.T) {
	s := newScene(t)
	s.publish("a")
	p := town()
	p.Revision, p.Units = p.Revision+1, nil
	s.must(queue.AdoptPlan{Plan: p})
	if foyer, _ := s.Signage.Screen("foyer"); foyer.Settings.Unit != "" || s.Signage.Items[0].Unit != "" {
		t.Errorf("they still belong to %q and %q", foyer.Settings.Unit, s.Signage.Items[0].Unit)
	}
}

func consentUntil(moment string) change {
	return func(e *signage.Edition) { e.Consent = signage.Consent{Record: "teczka 4", Until: at(moment)} }
}

func (s *scene) draft(id string, changes ...change) signage.SaveItem {
	return signage.SaveItem{Ref: s.ref(id), Unit: "culture", Edition: notice("draft", changes...), Phase: signage.Draft}
}

func TestTheEndOfADraftsConsentLeavesWhatIsPublished(t *testing.T) {
	s := newScene(t)
	s.publish("own consent", picture("a"))
	s.publish("borrowed picture", picture("b"))
	s.publish("Zosia", picture("c"), consentUntil("23 08:00"))
	s.must(s.draft("own consent", picture("a"), picture("d"), consentUntil("23 08:00")))
	s.must(s.draft("borrowed picture", picture("c")))
	read := s.ref("own consent")
	s.wait("23 08:00")
	if files := s.Signage.Files(); len(s.Signage.Items) != 2 || len(files) != 2 || files[0] != file("a") || files[1] != file("b") {
		t.Fatalf("%d items are left, with %v", len(s.Signage.Items), files)
	}
	if _, waits := s.Signage.NextTimer(); waits || s.ref("own consent") == read || s.Signage.Items[0].Phase != signage.Published {
		t.Errorf("the item is %+v", s.Signage.Items[0])
	}
}

func TestAConsentIsNotPutOnWhatAnotherItemShows(t *testing.T) {
	s := newScene(t)
	s.publish("crest", picture("a"))
	s.refused(s.draft("new", picture("a"), consentUntil("23 08:00")), signage.FileShared)

	s.publish("Zosia", picture("b"), consentUntil("25 12:00"))
	s.must(s.draft("copy", picture("b"), consentUntil("25 12:00")))
	s.refused(s.draft("copy", consentUntil("23 08:00")), signage.FileShared) // undo still has the picture

	s.must(signage.DeleteItem{Ref: s.ref("copy")})
	s.publish("a later copy without the consent", picture("b"))
	s.publish("Zosia", picture("b"), consentUntil("25 12:00"), priority(1))
}
