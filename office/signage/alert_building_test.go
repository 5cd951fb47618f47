package signage_test

import (
	"testing"

	"okienko/office/signage"
)

func TestAnEvacuationExcusesOnlyTheAppointmentsThatItMet(t *testing.T) {
	type alert struct{ from, to string }
	drill := []alert{{"09:00", "09:25"}}
	for name, c := range map[string]struct {
		level        int
		danger       signage.Level
		alerts       []alert
		booked, last string
	}{
		"due meanwhile":                    {16, signage.Red, drill, "09:05", "09:35"},
		"due just before":                  {16, signage.Red, drill, "08:55", "09:35"},
		"already late":                     {16, signage.Red, drill, "08:45", "08:55"},
		"due afterwards":                   {16, signage.Red, drill, "09:30", "09:40"},
		"calls went on":                    {16, signage.Advice, drill, "09:05", "09:15"},
		"raised again at once":             {16, signage.Red, []alert{drill[0], {"09:27", "09:40"}}, "09:05", "09:50"},
		"between two":                      {16, signage.Red, []alert{drill[0], {"11:00", "11:10"}}, "10:00", "10:10"},
		"after a long alert":               {20, signage.Red, drill, "09:05", "10:25"},
		"due soon after a long alert":      {20, signage.Red, drill, "09:30", "10:25"},
		"due long after a long alert":      {20, signage.Red, drill, "10:30", "10:40"},
		"late before a long alert":         {20, signage.Red, drill, "08:45", "08:55"},
		"after a short alert":              {20, signage.Red, []alert{{"09:00", "09:14"}}, "09:05", "09:24"},
		"a short alert takes no time back": {20, signage.Red, []alert{drill[0], {"09:50", "09:52"}}, "09:05", "10:52"},
		"in an older log":                  {15, signage.Red, drill, "09:05", "09:15"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScene(t)
			s.level = c.level
			for i, a := range c.alerts {
				id := []signage.AlertID{"first", "second"}[i]
				s.now = at("23 " + a.from)
				s.must(signage.RaiseAlert{Alert: id, Title: signage.Text{PL: "!"}, Level: c.danger, Minutes: 600, Audience: signage.Audience{Everywhere: true}})
				s.now = at("23 " + a.to)
				s.must(signage.EndAlert{Alert: id})
			}
			if booked, last := at("23 "+c.booked), at("23 "+c.last); !s.Queue.OnTime(booked, last) || s.Queue.OnTime(booked, last+1) {
				t.Errorf("one may be %v late, want %v", s.Queue.LastCheckIn(booked).Since(booked), last.Since(booked))
			}
		})
	}
}
