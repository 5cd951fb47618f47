package signage_test

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/signage"
	"okienko/test/kit/property"
)

// gallery makes an edition a gallery with one picture for each hexadecimal digit.
func gallery(digits string) change {
	return func(e *signage.Edition) {
		e.Content.Kind = signage.Gallery
		for _, d := range digits {
			picture(string(d))(e)
		}
	}
}

// holds checks the items, each with the pictures of its newest edition: "gallery:ab".
func (s *scene) holds(want ...string) {
	s.t.Helper()
	var got []string
	for _, i := range s.Signage.Items {
		one := string(i.ID) + ":"
		for _, f := range i.Edition().Content.Files() {
			one += f.Sum[:1]
		}
		got = append(got, one)
	}
	if !slices.Equal(got, want) {
		s.t.Fatalf("the items are %q, want %q", got, want)
	}
}

func TestOneChildsConsentTakesOnlyThatChildsWorks(t *testing.T) {
	s, consent := newScene(t), consentUntil("25 12:00")
	s.publish("class", gallery("abc"), consent)
	s.must(s.draft("class", gallery("abcd"), consent))
	s.publish("prizes", gallery("be"), consent)
	s.publish("Zosia", picture("b"), consent)
	s.wait("23 08:00")
	s.refused(signage.EndConsent{Item: "class", Files: []signage.File{file("e")}}, signage.ItemChanged)
	zosia := signage.EndConsent{Item: "class", Files: []signage.File{file("b")}}
	s.must(zosia)
	s.must(signage.UndoItem{Ref: s.ref("class")})
	s.holds("class:acd", "prizes:e")
	if slide := s.shows("23 08:00", "class").Slide; slide.Pages != 2 || slide.Edition.Switched != s.now || slices.Contains(s.Signage.Files(), file("b")) {
		t.Errorf("the foyer shows %+v, and members keep %v", slide, s.Signage.Files())
	}
	s.must(signage.EndConsent{Item: "prizes", Files: []signage.File{file("e")}})
	s.holds("class:acd")
	if office.Needs(zosia) != feature.PartialErasing || office.Needs(signage.EndConsent{}) != feature.InformationScreens {
		t.Error("a program of level 6 would erase the whole gallery")
	}
}

func TestAWithdrawnWorkIsInNoEditionOfWhatIsPublishedOrNeedsConsent(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		anyScene(t, func(s *scene, c office.Command) {
			end, ends := c.(signage.EndConsent)
			if s.do(c) != nil || !ends {
				return
			}
			for _, f := range end.Files {
				for _, i := range s.Signage.Items {
					only := signage.State{Items: []signage.Item{i}}
					if slices.Contains(only.FilesUnderConsent(), f) || (i.Live != nil || i.ID == end.Item) && slices.Contains(only.Files(), f) {
						t.Fatalf("%s still has %s", text(i), f.Sum)
					}
				}
			}
		})
	})
}

func TestADraftsConsentCostsNobodyElseTheirWork(t *testing.T) {
	for _, c := range []struct {
		name  string
		level int
		end   func(*scene)
		want  []string
	}{
		{"by time", office.Level, func(s *scene) { s.wait("23 08:00") }, []string{"theirs:a", "works:ab", "approved later:a"}},
		{"by hand", office.Level, func(s *scene) { s.must(signage.EndConsent{Item: "mine"}) }, []string{"theirs:a", "works:b"}},
		{"at level 6", feature.InformationScreens, func(s *scene) { s.wait("23 08:00") }, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newScene(t)
			s.level = c.level
			s.must(s.draft("theirs", picture("a")))
			s.must(s.draft("works", gallery("ab"), consentUntil("30 12:00")))
			s.must(s.draft("mine", picture("a"), consentUntil("23 08:00")))
			s.publish("approved later", picture("a"))
			c.end(s)
			s.holds(c.want...)
		})
	}
}

func TestAClockThatJumpsYearsAheadErasesNothing(t *testing.T) {
	s := newScene(t)
	s.publish("Zosia", picture("a"), consentUntil("30 12:00"))
	s.publish("concert", when(signage.Schedule{Until: at("30 12:00")}))
	s.must(signage.RaiseAlert{Alert: "fire", Title: signage.Text{PL: "Pożar"}, Audience: signage.Audience{Everywhere: true}, Minutes: 1})
	play := signage.Play{Edition: signage.EditionID{Item: "concert"}, Date: calendar.DateOf(s.now.Time(), warsaw), Tally: signage.Tally{Times: 1}}
	s.must(signage.ReportPlays{Machine: "foyer", Batch: "1", Plays: []signage.Play{play}})

	s.wait("2036-11-23 07:00")
	s.must(signage.ReportPlays{Machine: "foyer", Batch: "2"})
	s.shows("2036-11-23 07:00", "nothing")
	if next, _ := s.NextTimer(); next != at("2036-11-24 07:00") {
		t.Errorf("the leader is woken at %v", next.Time())
	}
	s.wait("23 07:05")
	s.holds("Zosia:a", "concert:")
	if s.verdict(s.query("foyer", s.now), "Zosia") != signage.Shown || len(s.Signage.Alerts) != 1 || len(s.Signage.Plays) != 1 {
		t.Errorf("after the clock is right again: %s", text(s.Signage))
	}

	s.wait("2036-11-23 07:00") // and this time it is true
	s.wait("2036-11-24 07:00")
	s.holds()
}

func TestAPastAlertIsNotOwedByLaterScreens(t *testing.T) {
	s := newScene(t)
	raise := signage.RaiseAlert{Alert: "fire", Title: signage.Text{PL: "Pożar"}, Audience: signage.Audience{Units: []plan.UnitID{"culture"}}, Minutes: 30}
	s.must(raise)
	s.must(signage.ReportScreen{Machine: "during", Panel: signage.UsualPanel, Unit: "culture"})
	s.wait("23 07:30")
	s.must(signage.ReportScreen{Machine: "after", Panel: signage.UsualPanel, Unit: "culture"})
	s.must(signage.SetScreen{Screen: "hall", Settings: signage.Settings{Unit: "culture"}})
	s.must(signage.SetScreen{Screen: "foyer", Settings: signage.Settings{Unit: "sport"}})
	if unlit := s.Signage.Unlit(s.Signage.Alerts[0]); len(unlit) != 2 || unlit[0].ID != "foyer" || unlit[1].ID != "during" {
		t.Errorf("unlit are %+v", unlit)
	}
}
