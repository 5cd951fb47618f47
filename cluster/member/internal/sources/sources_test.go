package sources_test

import (
	"context"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"okienko/cluster/member/internal/service/servicetest"
	"okienko/cluster/member/internal/sources"
	"okienko/internal/signage/source"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/officetest"
	"okienko/office/queue"
	"okienko/office/signage"
)

// withSource returns an office whose one source is due.
func withSource(t *testing.T) *servicetest.Office {
	t.Helper()
	script := officetest.NewScript()
	for _, c := range []office.Command{
		queue.AdoptPlan{Plan: officetest.Plan()},
		signage.SetSource{Origin: signage.Origin{ID: "news", Name: "News", Format: signage.ICalendar, Address: "https://news.example/private"}},
	} {
		if step := script.Do(c); step.Answer.Refusal != nil {
			t.Fatal(officetest.Tell(step))
		}
	}
	return servicetest.NewOffice(script.State)
}

// asker is a member to which the source always gives the same result.
type asker struct {
	asked atomic.Int32
	log   strings.Builder
}

func start(t *testing.T, host *servicetest.Host, result source.Result) *asker {
	a := &asker{}
	host.Run(t, sources.New(host, sources.Config{
		Fetch: func(context.Context, signage.Origin, queue.Moment, *time.Location) source.Result {
			a.asked.Add(1)
			return result
		},
		SecretKey: func() string { return "" }, Interval: time.Second, Log: slog.New(slog.NewTextHandler(&a.log, nil)),
	}))
	return a
}

// pass lets simulated time go by.
func pass(d time.Duration) {
	synctest.Sleep(d)
}

func tries(o *servicetest.Office) (failures []signage.Failure) {
	o.Read(func(s *office.State) {
		for _, try := range s.Signage.Sources[0].Tries {
			failures = append(failures, try.Failure)
		}
	})
	return failures
}

func TestNothingIsAskedWhileTheMemberIsNotCurrent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := withSource(t)
		host := o.Member("m1")
		host.CutOff.Store(true)
		o.Read(func(s *office.State) { // so that it needs no command to begin
			s.Signage.Lease = signage.Lease{Machine: "m1", Until: s.Queue.Now.Add(signage.LeaseTime)}
		})
		a := start(t, host, source.Result{})
		pass(time.Minute)
		if a.asked.Load() != 0 {
			t.Error("it asks while it is cut off")
		}
		host.CutOff.Store(false)
		pass(time.Minute)
		if a.asked.Load() != 1 || len(tries(o)) != 1 {
			t.Errorf("it has asked %d times, and told %q", a.asked.Load(), tries(o))
		}
	})
}

func TestAFailureIsNotToldIfAnotherMemberGetsAnAnswer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := withSource(t)
		offline := start(t, o.Member("m1"), source.Result{Failure: signage.Unreachable})
		start(t, o.Member("m2"), source.Result{})
		pass(time.Minute)
		if told := tries(o); offline.asked.Load() != 1 || len(told) != 1 || told[0] != "" {
			t.Errorf("the leader has asked %d times, and told were %q", offline.asked.Load(), told)
		}
	})
}

func TestAFailureIsToldOnceForEachTryAndLoggedOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := withSource(t)
		first := start(t, o.Member("m1"), source.Result{Failure: signage.Unreachable})
		start(t, o.Member("m2"), source.Result{Failure: signage.Unreachable})
		pass(7 * time.Minute)
		if told := tries(o); len(told) != 2 || told[0] != signage.Unreachable {
			t.Errorf("told: got %q", told)
		}
		if log := first.log.String(); strings.Count(log, "no answer") != 1 || strings.Contains(log, "private") {
			t.Errorf("the log should have one line, without the address:\n%s", log)
		}
	})
}

func TestAnOfficeInAnUpgradeIsToldOnlyWhatItKnows(t *testing.T) {
	for _, level := range []int{feature.SourceDetails - 1, feature.SourceDetails, feature.Sleet} {
		synctest.Test(t, func(t *testing.T) {
			o := withSource(t)
			o.Read(func(s *office.State) { s.Machines.Level = level })
			d, _ := source.Read(signage.Origin{Format: signage.Spreadsheet}, []byte("Wieś;Osoby\n"+strings.Repeat("Łazy;12\n", 70)), 0, time.UTC)
			d.Events = []signage.Event{{Title: "Sesja", From: queue.At(time.Now()), Until: queue.At(time.Now().Add(time.Hour)), RealEnd: true, Continues: true}}
			d.Weather = &signage.WeatherReport{Sky: signage.Sleet}
			start(t, o.Member("m1"), source.Result{Data: d})
			pass(time.Minute)
			o.Read(func(s *office.State) { d = s.Signage.Sources[0].Data })
			if len(d.Table.Rows) == 0 || office.Needs(signage.ReportSource{Data: &d}) > level || (len(d.Notes) > 0) != (level >= feature.SourceDetails) || (d.Weather.Sky == signage.Sleet) != (level == feature.Sleet) {
				t.Errorf("at level %d it has %+v", level, d)
			}
		})
	}
}
