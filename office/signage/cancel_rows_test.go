package signage_test

import (
	"fmt"
	"slices"
	"testing"

	"okienko/office/signage"
)

var play, chess = evening("", "Play", "Stage"), evening("", "Chess", "Club")

func evening(id, title, place string) signage.Event {
	return signage.Event{ID: id, Title: title, Place: place, From: at("25 18:00"), Until: at("25 19:30")}
}

func playOn(moment string) signage.Event {
	return signage.Event{Title: "Play", Place: "Stage", From: at(moment), Until: at(moment)}
}

func programme(rows ...signage.Event) change {
	return func(e *signage.Edition) { e.Content.Kind, e.Content.Data.Events = signage.Events, rows }
}

// marks checks which rows of a programme are cancelled.
func (s *scene) marks(id string, want ...signage.Event) {
	s.t.Helper()
	var got []signage.Event
	for _, row := range s.Signage.Rows(s.stored(id), s.now) {
		if row.Cancelled {
			row.Cancelled = false
			got = append(got, row)
		}
	}
	if !slices.Equal(got, want) {
		s.t.Fatalf("the cancelled rows are %v, want %v", got, want)
	}
}

func TestAMarkFollowsItsEventThroughASourcesAnswers(t *testing.T) {
	type rows = []signage.Event
	one, retitled, inClub := evening("1", "Play", "Stage"), evening("1", "Hamlet", "Stage"), evening("", "Play", "Club")
	for name, c := range map[string]struct {
		answers []rows // the first row of the first is cancelled
		stays   bool   // on the last row of the last
	}{
		"another order":          {[]rows{{play, chess}, {chess, play}}, true},
		"corrected title":        {[]rows{{one}, {evening("2", "Chess", "Stage"), retitled}}, true},
		"a typo, no identity":    {[]rows{{evening("", "Paly", "Stage")}, {chess, play}}, true},
		"corrected place":        {[]rows{{play}, {inClub}}, true},
		"confirmed":              {[]rows{{evening("", "Play"+signage.TentativeMark, "Stage")}, {play}}, true},
		"missing for a while":    {[]rows{{one}, {}, {retitled}}, true},
		"identities arrive":      {[]rows{{play}, {one}, {retitled}}, true},
		"identities change":      {[]rows{{one}, {evening("9", "Play", "Stage")}}, true},
		"a series":               {[]rows{{play, playOn("26 18:00")}, {playOn("26 18:00")}}, false},
		"a replacement":          {[]rows{{play}, {evening("", "Film", "Stage")}}, false},
		"a namesake stays":       {[]rows{{play, inClub}, {inClub}}, false},
		"a namesake returns":     {[]rows{{play, inClub}, {}, {inClub}}, false},
		"one of two moves":       {[]rows{{play, inClub}, {evening("", "Play", "Park")}}, false},
		"a new namesake":         {[]rows{{one}, {evening("2", "Play", "Club")}}, false},
		"identities by position": {[]rows{{one, evening("2", "Chess", "Club")}, {evening("1", "Chess", "Club")}}, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScene(t).withSource(signage.ICalendar, signage.Events, signage.Advice)
			for n, answer := range c.answers {
				s.answer("23 08:00", "", &signage.Data{Events: answer})
				if n == 0 {
					s.must(s.cancelling("fed", answer[0]))
					s.marks("fed", answer[0])
				}
			}
			if last := c.answers[len(c.answers)-1]; c.stays {
				s.marks("fed", last[len(last)-1])
				s.must(s.restoring("fed", last[len(last)-1]))
			}
			s.marks("fed")
		})
	}
}

func TestACancelledDateOfASeriesIsARowOfItsOwn(t *testing.T) {
	s := newScene(t)
	last := playOn("26 18:00")
	last.Continues = true
	s.publish("a", programme(playOn("24 18:00"), play, last))
	s.must(s.cancelling("a", last))
	slide := s.shows("23 07:00", "a").Slide
	rows := slide.Content.Data.Events
	if len(rows) != 2 || rows[0].Cancelled || !rows[1].Cancelled || slide.Cancelled {
		t.Fatalf("got %+v, want the series and then its cancelled date", rows)
	}
	if dates := slide.Agenda.Occurrences(rows[0]); len(dates) != 2 || !dates[1].Continues {
		t.Errorf("got %+v, want two dates of a series that continues", dates)
	}
}

func TestATypedRowStaysCancelledInEveryEdition(t *testing.T) {
	s := newScene(t)
	inClub, inPark := evening("", "Play", "Club"), evening("", "Play", "Park")
	s.publish("a", programme(play, chess))
	s.submit("a", programme(chess, inClub))
	s.must(s.cancelling("a", play))
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
	s.marks("a", inClub, play)
	inPark.Until = at("25 23:00")
	s.publish("a", programme(inPark, chess))
	s.wait("25 22:00")
	s.marks("a", inPark)
	s.wait("26 08:00")
	if s.stored("a").Cancelled.Rows != nil || s.stored("a").Before.Cancelled.Rows != nil {
		t.Errorf("marks outlive their rows: %s", text(s.stored("a")))
	}
}

func TestAnEditThatWouldInviteAgainIsFound(t *testing.T) {
	s := newScene(t)
	s.publish("a", programme(play, chess))
	s.must(s.cancelling("a", play))
	for want, edits := range [][]change{
		{programme(chess, play), programme(chess), programme(evening("", "Play", "Park")), programme(play, playOn("30 18:00")), programme(play, evening("", "Go", "Club"))},
		{programme(evening("", "Hamlet", "Stage"), chess), programme(chess, playOn("25 19:00"))},
	} {
		for _, edit := range edits {
			e := notice("a", edit)
			if got := s.Signage.UnmarkedBy(s.stored("a"), &e, s.now); len(got) != want {
				t.Errorf("%v unmarks %v, want %d", e.Content.Data.Events, got, want)
			}
		}
	}
}

func TestASourceThatKeepsRewordingARowPilesUpNoMarks(t *testing.T) {
	s := newScene(t).withSource(signage.ICalendar, signage.Events, signage.Advice)
	for n := range signage.MaxCancelledRows + 2 {
		row := evening("1", fmt.Sprint("Play, seats left: ", n), "Stage")
		s.answer("23 08:00", "", &signage.Data{Events: []signage.Event{row}})
		if n == 0 {
			s.must(s.cancelling("fed", row))
		}
		s.marks("fed", row)
	}
	if got := len(s.stored("fed").Cancelled.Rows.All()); got > signage.MaxCancelledRows {
		t.Errorf("got %d marks, want at most %d", got, signage.MaxCancelledRows)
	}
}

func TestAProgrammeWithASourceOutlastsItsRows(t *testing.T) {
	s := newScene(t).withSource(signage.ICalendar, signage.Events, signage.Advice, programme(play))
	if got := s.verdict(s.query("foyer", play.Until), "fed"); got != signage.NoData {
		t.Errorf("got %s, want %s", got, signage.NoData)
	}
}
