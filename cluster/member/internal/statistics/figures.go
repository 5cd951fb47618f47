package statistics

import (
	"context"
	"encoding/json"
	"time"

	"okienko/cluster/member/internal/service"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/machines"
	"okienko/office/manifest"
	"okienko/office/queue"
	"okienko/office/stats"
)

// answerFigures answers AboutFigures. It adds up the summaries of the days that the question
// covers, and returns the report.
func (a *archive) answerFigures(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
	var q stats.Query
	if json.Unmarshal(args, &q) != nil || !q.Asks() {
		return nil, service.ErrWrongRequest
	}
	if err := a.checkFiguresRight(from, q); err != nil {
		return nil, err
	}

	a.workMu.Lock() // CPU-heavy, so one at a time
	defer a.workMu.Unlock()
	sealed, unsealed, today := a.daysFor(q)
	fold := stats.NewFold(q)
	missing, err := a.foldSealed(ctx, fold, sealed)
	if err != nil {
		return nil, err
	}
	for i := range unsealed {
		fold.Add(&unsealed[i])
	}

	report := fold.Report()
	report.Missing = missing
	report.Today = today

	// With days missing, comparing this answer with a later one would reveal what they contain.
	if missing == 0 {
		var zone string
		a.host.Read(func(s *office.State) { zone = s.Queue.Plan.Zone })
		report.Support = fold.Support(calendar.DateOf(a.host.Now(), zoneOf(zone)))
	}
	return report, nil
}

// checkFiguresRight checks the asker's right to figures in the requested department, or office-wide if none
// is named. Per-clerk figures require a manager's machine and a separate right.
func (a *archive) checkFiguresRight(from service.Asker, q stats.Query) error {
	what := audittrail.Figures
	if q.By == stats.ByClerk {
		what = audittrail.PersonsFigures
		if from.Role != machines.Admin {
			return service.ErrNotAllowed
		}
	}
	_, err := service.Permit(a.host, from, audittrail.ExportOf(what, q.Department))
	return err
}

// daysFor returns the addresses of the sealed days that a question covers, and the summaries of the
// unsealed ones. The result today reports whether one of them is still open. Days before the
// beginning of statistics are left out.
func (a *archive) daysFor(q stats.Query) (sealed []manifest.Sum, unsealed []stats.Summary, today bool) {
	a.host.Read(func(s *office.State) {
		covers := func(date string) bool { return q.Covers(date) && s.History.IsCounted(date) }
		sealed = sealedFiles(s, covers)
		days := s.Queue.Past[:len(s.Queue.Past):len(s.Queue.Past)] // clipped, so that append copies
		if !s.Queue.Day.Sealed {
			days = append(days, s.Queue.Today())
		}
		today = s.Queue.Day.Open && covers(s.Queue.Day.Date)

		for _, day := range days {
			zone, err := time.LoadLocation(day.Arranged.Zone)
			if covers(day.Day.Date) && err == nil {
				now := max(s.Queue.Now, queue.At(a.host.Now()))
				unsealed = append(unsealed, stats.Summarize(history.Of(day), zone, now))
			}
		}
	})
	return sealed, unsealed, today
}

// maxSummariesPerRequest is the maximum number of days summarised during a request. The rest are done in the
// background.
const maxSummariesPerRequest = 31

// foldSealed adds the summaries of sealed days to fold and returns how many are missing.
func (a *archive) foldSealed(ctx context.Context, fold *stats.Fold, days []manifest.Sum) (missing int, err error) {
	// Make a limited number of the missing summaries first.
	made := 0
	for _, file := range days {
		if made == maxSummariesPerRequest {
			break
		}
		if !a.Summaries.Has(file) && a.Days.Has(file) {
			made++
			if err := a.summarizeDay(file); err != nil {
				a.Log.Warn("a sealed day could not be counted", "blob", file.String(), "error", err)
			}
		}
	}

	var sum stats.Summary
	undecodable := 0
	missing = a.Summaries.Each(days, func(b []byte) bool {
		if err := sum.Decode(b); err != nil {
			undecodable++
		} else {
			fold.Add(&sum)
		}
		return ctx.Err() == nil
	})
	return missing + undecodable, ctx.Err()
}
