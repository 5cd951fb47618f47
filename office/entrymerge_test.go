package office_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
	"okienko/office/wire"
	"okienko/test/kit/suite"
)

func december(day int) calendar.Date {
	return calendar.Date{Year: 2026, Month: 12, Day: 1}.AddDays(day - 1)
}

// dayOff returns the entry that a word such as "a7" stands for: it is called a, and closes on 7 December.
func dayOff(word string, services ...plan.ServiceID) plan.CalendarEntry {
	id, day := strings.TrimRight(word, "0123456789"), 0
	_, _ = fmt.Sscan(word[len(id):], &day)
	return plan.CalendarEntry{
		ID: plan.EntryID(id), What: plan.Closed, When: calendar.Between(december(day), december(day)),
		Who: plan.Subjects{Office: services == nil, Services: services},
	}
}

// withLines returns a file in which somebody has added or edited lines.
func withLines(p plan.Plan, words string) plan.Plan {
	for word := range strings.FieldsSeq(words) {
		e := dayOff(word)
		saved, _ := p.Entry(e.ID)
		e.Version = saved.Version
		p = *p.WithEntry(e)
	}
	return p
}

func handwritten(words string) plan.Plan { return withLines(officetest.Plan(), words) }

// authors is an office whose calendar several people write.
type authors struct {
	*queue.State
	t      *testing.T
	script *officetest.Script
}

func foundWith(t *testing.T, p plan.Plan) authors {
	s := officetest.NewScript()
	a := authors{&s.State.Queue, t, s}
	a.adopt(p)
	return a
}

func (a authors) give(c office.Command, want queue.Code) {
	a.t.Helper()
	step, got := a.script.Do(c), queue.Code("")
	if step.Answer.Refusal != nil {
		got = step.Answer.Refusal.Code
	}
	if got != want {
		a.t.Fatalf("%s: got %s %s, want the refusal %q", c.Kind(), officetest.Tell(step), step.Fault, want)
	}
}

func (a authors) adoption(p plan.Plan) queue.AdoptPlan {
	p.Revision = a.Plan.Revision + 1
	return queue.AdoptPlan{Plan: p}
}

func (a authors) adopt(p plan.Plan) {
	a.t.Helper()
	before, review := a.Plan, a.Merged(p)
	a.give(a.adoption(p), "")
	if !slices.EqualFunc(review.Calendar, a.Plan.Calendar, queue.SameEntry) {
		a.t.Fatalf("got %v, but the review showed %v", a.Plan.Calendar, review.Calendar)
	}
	if !slices.EqualFunc(before.Calendar, a.Plan.Calendar, queue.SameEntry) && a.Plan.CalendarVersion <= before.CalendarVersion {
		a.t.Fatal("the calendar has changed, and its version has not risen")
	}
}

func (a authors) restartWith(file plan.Plan) {
	a.t.Helper()
	a.give(queue.AdoptPlan{Plan: a.adoption(file).Plan, OfMember: true}, "")
}

func (a authors) save(words string, services ...plan.ServiceID) {
	a.t.Helper()
	for word := range strings.FieldsSeq(words) {
		e := dayOff(word, services...)
		stored, _ := a.Plan.Entry(e.ID)
		e.Version = stored.Version
		a.give(queue.SaveEntry{Entry: e}, "")
	}
}

func (a authors) remove(id plan.EntryID) {
	a.t.Helper()
	e, _ := a.Plan.Entry(id)
	a.give(queue.RemoveEntry{Entry: id, Version: e.Version}, "")
}

func (a authors) want(words string) {
	a.t.Helper()
	var got []string
	for _, e := range a.Plan.Calendar {
		got = append(got, fmt.Sprintf("%s%d", e.ID, e.When.Bounds().From.Day))
	}
	if got := strings.Join(got, " "); got != words {
		a.t.Fatalf("got the entries %q, want %q", got, words)
	}
}

func withoutPassports(p plan.Plan) plan.Plan {
	p = edit.Clone(p)
	edit.RemoveService(&p, "passport")
	return p
}

func TestNoEntryIsLostToAColleague(t *testing.T) {
	for name, play := range map[string]func(a authors){
		"a draft": func(a authors) {
			a.save("a1 b2 c3")
			draft := a.Plan
			a.save("a4 d5")
			a.remove("b")
			draft.Revision++ // entries have raised none
			a.give(queue.AdoptPlan{Plan: draft}, "")
			a.want("a4 c3 d5")
		},
		"a rebased draft": func(a authors) {
			a.save("a1 b2", "passport", "tax")
			base := a.Plan
			a.save("a3 c4", "passport", "pay")
			a.remove("b")
			draft, conflicts := edit.Merge(base, withoutPassports(base), a.Plan)
			if problems := draft.Check(); len(conflicts)+len(problems) > 0 {
				a.t.Errorf("got %v and %v, want neither conflicts nor problems", conflicts, problems)
			}
			a.adopt(draft)
			a.want("a3 c4")
		},
		"a rebased import": func(a authors) {
			a.save("a1")
			base := a.Plan
			a.save("b2")
			draft, _ := edit.Merge(base, handwritten("c3"), a.Plan)
			a.adopt(draft)
			a.want("a1 b2 c3")
		},
		"an undo": func(a authors) {
			a.save("a1 b2 c3 d4")
			a.adopt(withLines(*a.Plan.WithoutEntry("a"), "b5 e6 f7"))
			a.save("f8 g9")
			a.remove("c")
			a.adopt(a.Previous)
			a.want("a1 b2 d4 f8 g9")
		},
		"an import that is undone and made again": func(a authors) {
			a.adopt(handwritten("a1"))
			a.adopt(handwritten("b2"))
			a.adopt(a.Previous)
			a.want("a1")
			a.adopt(handwritten("b2"))
			a.want("a1 b2")
		},
		"a handwritten file": func(a authors) {
			a.restartWith(handwritten("a1 b2 c3 d4 e5"))
			a.save("a6 e7 w8")
			a.remove("b")
			a.adopt(a.Plan)
			a.restartWith(handwritten("a1 b2 c3 d4 e5"))
			a.want("a6 c3 d4 e7 w8")
			a.restartWith(handwritten("a9 b2 n1 c9"))
			a.want("a6 n1 c9 e7 w8")
			a.restartWith(handwritten("b3 d4"))
			a.want("a6 e7 w8 b3 d4")
			a.restartWith(handwritten(""))
			a.want("a6 e7 w8")
		},
		"an erased line": func(a authors) {
			a.restartWith(handwritten("a1 b9"))
			a.EraseEntries(december(5), december(5))
			a.restartWith(handwritten("a1 b9"))
			a.want("b9")
		},
		"a saved file that is edited again and again": func(a authors) {
			a.save("a1")
			saved := a.Plan
			a.save("w2")
			a.adopt(withLines(saved, "a3"))
			a.adopt(withLines(saved, "a4 b5"))
			a.want("a4 w2 b5")
			a.adopt(withLines(saved, "a4"))
			a.want("a4 w2")
		},
		"two copies of a saved file": func(a authors) {
			a.save("a1")
			saved := a.Plan
			a.adopt(withLines(saved, "a2 b3"))
			a.adopt(withLines(saved, "c4"))
			a.want("a2 b3 c4")
		},
		"an import beside a member's file, and a program without a calendar": func(a authors) {
			a.restartWith(handwritten("a1"))
			a.adopt(handwritten("b2"))
			a.save("c3")
			a.adopt(officetest.Plan())
			a.want("a1 b2 c3")
			a.restartWith(handwritten(""))
			a.want("b2 c3")
		},
		"a saved file founds an office": func(a authors) {
			a.save("a1 b2 c3")
			b := foundWith(a.t, withLines(a.Plan, "d4"))
			b.want("a1 b2 c3 d4")
			b.remove("a")
			b.adopt(withLines(*a.Plan.WithoutEntry("b"), "d4"))
			b.want("c3 d4")
		},
		"a file of another office": func(a authors) {
			other := foundWith(a.t, handwritten("x1 y2"))
			a.save("a3 b4")
			a.adopt(other.Plan)
			a.remove("x")
			a.adopt(other.Plan)
			a.want("a3 b4 y2")
		},
		"a file from the time that a restore has lost": func(a authors) {
			lost := foundWith(a.t, officetest.Plan())
			lost.save("a1 x2 x3 x4 x5")
			a.save("a1 b6")
			a.adopt(lost.Plan)
			a.save("c7 c8 c9")
			a.adopt(lost.Plan)
			a.want("a1 b6 x5 c9")
		},
		"a removed subject": func(a authors) {
			a.save("a1", "passport")
			draft := withoutPassports(a.Plan)
			a.save("b2", "passport", "tax")
			duty, ended := dayOff("c3"), dayOff("d1", "passport")
			duty.Except.Services, duty.Closes = ended.Who.Services, 12*60
			ended.When = calendar.Between(december(-20), december(-20))
			a.give(queue.SaveEntry{Entry: duty}, "")
			a.give(queue.SaveEntry{Entry: ended}, "")
			a.adopt(draft)
			if want := []plan.CalendarEntry{dayOff("b2", "tax"), dayOff("c3")}; !slices.EqualFunc(a.Plan.Calendar, want, queue.SameEntry) {
				a.t.Errorf("got %v, want %v", a.Plan.Calendar, want)
			}
		},
		"the removed subject of an unseen entry": func(a authors) {
			base, draft := a.Plan, withoutPassports(a.Plan)
			a.save("a1", "passport")
			a.give(a.adoption(draft), queue.UnseenEntry)
			draft, _ = edit.Merge(base, draft, a.Plan)
			a.give(a.adoption(draft), queue.UnseenEntry)
			a.remove("a")
			a.adopt(draft)
		},
		"a file with mistakes": func(a authors) {
			twice, unknown, numbered := handwritten("a1"), handwritten(""), handwritten("")
			twice.Calendar = append(twice.Calendar, dayOff("a2"))
			numbered.CalendarVersion = -1
			for _, p := range []plan.Plan{twice, *unknown.WithEntry(dayOff("a1", "zoo")), numbered} {
				a.give(a.adoption(p), queue.WrongPlan)
			}
		},
	} {
		t.Run(name, func(t *testing.T) { play(foundWith(t, officetest.Plan())) })
	}
}

func TestAnOldEntryStaysRemoved(t *testing.T) {
	file := officetest.Plan(func(p *plan.Plan) {
		p.Hours.Closures = []calendar.Closure{{Date: december(1)}, {Date: december(2)}}
		p.Services[0].Exceptions = []plan.Exception{{From: december(7), To: december(8)}}
		p.Absences = []plan.Absence{{Desk: "d1", From: december(7), To: december(8)}}
	})
	a, old := foundWith(t, file), file.OldEntries()
	wantRecords := func(after string, want int) {
		if got := len(a.Plan.OldRecords()); got != want {
			t.Fatalf("after %s: got %d old records, want %d", after, got, want)
		}
	}
	a.adopt(file)
	a.give(queue.SaveEntry{Entry: dayOff("a1"), Replaces: old[0].ID}, "")
	a.give(queue.SaveEntry{Entry: dayOff("b1"), Replaces: old[0].ID}, queue.EntryRemoved)
	a.give(queue.SaveEntry{Entry: dayOff("b1"), Replaces: "a"}, queue.WrongRequest)
	a.remove(old[1].ID)
	a.remove(old[2].ID)
	if a.Plan.Revision != 2 {
		t.Errorf("got revision %d, want 2, or the file's next one would be passed over", a.Plan.Revision)
	}
	a.adopt(a.Previous)
	wantRecords("an undo", 0)
	file.Hours.Closures = append(file.Hours.Closures, calendar.Closure{Date: december(3)})
	a.restartWith(file)
	wantRecords("a file with a further day", 1)
	draft := a.Plan
	draft.Absences = file.Absences
	a.adopt(draft)
	a.restartWith(file)
	wantRecords("entering one again on purpose", 2)
}

// Windows, a member's file, stale drafts and undos take turns. Each entry must be as its last author meant it.
func TestEntriesOfInterleavedAuthors(t *testing.T) {
	suite.Slow(t)
	for seed := range uint64(40) {
		r, a := rand.New(rand.NewPCG(seed, 0)), foundWith(t, officetest.Plan())
		a.adopt(a.Plan)
		want, undone, lines := map[plan.EntryID]int{}, map[plan.EntryID]int{}, map[plan.EntryID]int{}
		undoneLines, file, drafts := lines, officetest.Plan(), []plan.Plan{a.Plan}
		undoneFile := file
		for day := 1; day < 60; day++ {
			id, move := plan.EntryID(rune('a'+r.IntN(6))), r.IntN(7)
			word, version := fmt.Sprintf("%s%d", id, day), a.Plan.CalendarVersion
			if move >= 3 { // a plan is adopted
				undone, undoneLines, undoneFile, lines = maps.Clone(want), lines, file, maps.Clone(lines)
			}
			switch {
			case move == 0, move == 1 && want[id] == 0:
				a.save(word)
				want[id], undone[id] = day, day
			case move == 1:
				a.remove(id)
				want[id], undone[id] = 0, 0
			case move == 2:
				a.adopt(a.Previous)
				want, undone, lines, undoneLines, file, undoneFile = undone, want, undoneLines, lines, undoneFile, file
			case move == 3:
				a.adopt(drafts[r.IntN(len(drafts))])
			case move == 4:
				if want[id] == lines[id] {
					want[id] = 0
				}
				file, lines[id] = *file.WithoutEntry(id), 0
				a.restartWith(file)
			default:
				if want[id] == lines[id] || want[id] == 0 {
					want[id] = day
				}
				file, lines[id] = withLines(file, word), day
				a.restartWith(file)
			}
			if a.Plan.CalendarVersion == version { // there is nothing to undo, so the file stays as it is
				undoneLines, undoneFile = lines, file
			}
			drafts = append(drafts, a.Plan)
			for _, letter := range "abcdef" {
				id := plan.EntryID(letter)
				if e, has := a.Plan.Entry(id); has != (want[id] > 0) || has && e.When.Bounds().From != december(want[id]) {
					t.Fatalf("seed %d, step %d, move %d: got %s on %v, want day %d", seed, day, move, id, e.When.Days, want[id])
				}
			}
		}
	}
}

func withCopies(p plan.Plan, n int, e plan.CalendarEntry) plan.Plan {
	for range n {
		e.ID = plan.EntryID(fmt.Sprint("copy-", len(p.Calendar)))
		p.Calendar = append(p.Calendar, e)
	}
	return p
}

func TestEndedEntriesDoNotCountAndMakeRoom(t *testing.T) {
	ended, season := dayOff("e1"), dayOff("s1", "tax")
	ended.When = calendar.Between(december(-20), december(-20))
	season.What, season.When = plan.OfferedOnly, calendar.Between(december(-30), december(-30))
	a := foundWith(t, withCopies(withCopies(withCopies(officetest.Plan(), 1, season), 2000, ended), plan.MaxEntries-1, dayOff("c1")))
	a.save("a1 a2")
	a.give(queue.SaveEntry{Entry: dayOff("b1")}, queue.CalendarFull)
	if all := a.Plan.Calendar; len(all) != 3000 || all[0].What != plan.OfferedOnly {
		t.Errorf("got %d entries from %s on, want 3000 with the season", len(all), all[0].ID)
	}
	a.remove("a")
	a.save("b1")
}

func TestTheLargestEntriesStillFitIntoAPlan(t *testing.T) {
	e, text := dayOff("a1"), strings.Repeat("ї", plan.MaxText)
	e.Sentence = plan.Names{PL: text, EN: text, UK: text}
	foundWith(t, withCopies(officetest.Plan(), plan.MaxEntries, e))
	for day := 2; day <= plan.MaxRanges; day++ {
		e.When.Days = append(e.When.Days, calendar.Range{From: december(day), To: december(day)})
	}
	a := foundWith(t, withCopies(officetest.Staffed(officetest.Large(officetest.Plan(), 100), 1000), 310, e))
	a.give(a.adoption(withCopies(edit.Clone(a.Plan), 10, e)), queue.CalendarFull)
	full := a.adoption(a.Plan)
	full.Plan.Crest = plan.Crest(strings.Repeat("A", 1<<20))
	for _, c := range []office.Command{full, queue.SaveEntry{Entry: e}} {
		if _, err := wire.EncodeEnvelope(office.Envelope{Level: office.Level, Command: c}); err != nil {
			t.Error(err)
		}
	}
}

func TestTheTextsOfAnEntryAreTidied(t *testing.T) {
	p := officetest.Plan()
	p = p.WithNames(func(n plan.Names) plan.Names { return plan.Names{EN: n.PL} })
	p.SetLang("en")
	a, e := foundWith(t, p), dayOff("a1")
	e.Sentence = plan.Names{PL: " Remont\u202e", EN: "Building\nworks"}
	a.give(queue.SaveEntry{Entry: e}, "")
	if got, want := a.Plan.Calendar[0].Sentence, (plan.Names{PL: "Remont", EN: "Building works", MainLang: "en"}); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
