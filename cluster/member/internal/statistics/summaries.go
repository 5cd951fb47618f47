package statistics

import (
	"context"
	"time"

	"okienko/office"
	"okienko/office/history"
	"okienko/office/manifest"
	"okienko/office/stats"
)

// summaryLoop summarizes days as they are sealed or fetched.
func (a *archive) summaryLoop(ctx context.Context) {
	for {
		var days []manifest.Sum
		a.host.Read(func(s *office.State) { days = sealedFiles(s, func(string) bool { return true }) })
		a.summarize(ctx, days)

		select {
		case <-ctx.Done():
			return
		case <-time.After(a.Interval):
		}
	}
}

// sealedFiles returns the addresses of the sealed days whose dates are wanted, oldest first.
func sealedFiles(s *office.State, wanted func(date string) bool) (files []manifest.Sum) {
	for _, seal := range s.History.Sealed {
		if file, err := manifest.ParseSum(seal.Sum); err == nil && wanted(seal.Date) {
			files = append(files, file)
		}
	}
	return files
}

// summarize creates the missing summaries of locally stored days. It is background work, so it
// pauses between days.
func (a *archive) summarize(ctx context.Context, days []manifest.Sum) {
	for _, file := range days {
		if ctx.Err() != nil || a.IsDiskLow() {
			return
		}
		if a.Summaries.Has(file) || !a.Days.Has(file) {
			continue
		}

		if err := a.summarizeDay(file); err != nil {
			a.Log.Warn("a sealed day could not be counted", "blob", file.String(), "error", err)
			continue
		}
		select {
		case <-ctx.Done():
		case <-time.After(a.Interval / 1000):
		}
	}
}

// summarizeDay makes the summary of one day from its file.
func (a *archive) summarizeDay(address manifest.Sum) error {
	file, err := a.Days.Get(address)
	if err != nil {
		return err
	}
	day, err := history.Decode(file)
	if err != nil {
		return err
	}
	zone, err := time.LoadLocation(day.Arranged.Zone)
	if err != nil {
		return err
	}
	return a.Summaries.Put(address, stats.Summarize(day, zone, 0).Encode())
}
