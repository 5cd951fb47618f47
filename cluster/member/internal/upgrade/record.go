package upgrade

import (
	"slices"

	"okienko/internal/status/trial"
	"okienko/internal/sys/statefile"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

// record is what a member remembers of the trial.
type record struct {
	Began   queue.Moment `json:"began,omitempty"` // when the last computer had been upgraded
	Skipped bool         `json:"skipped,omitempty"`
}

// within returns what still holds of the record in an office. A computer that goes back cancels the trial, so the next
// upgrade gets a whole one.
func (r record) within(s *machines.State, self machines.ID) record {
	own, _ := s.Machine(self)
	// Nothing holds if the office has no level to try, or if the register shows that this computer last ran an older release.
	if s.Level != trial.PreviousLevel || trial.HoldsLevel(own) {
		return record{}
	}
	if slices.ContainsFunc(s.Machines, r.isCancelledBy) {
		r.Began = 0
	}
	return r
}

// isCancelledBy reports whether a computer cancels the trial by running an older release. One that was just added with keys
// from files only seems to: it is registered at the office's level, and reports its own a moment later.
func (r record) isCancelledBy(m machines.Machine) bool {
	isYetToReport := m.Joined >= r.Began && m.Version == ""
	return trial.HoldsLevel(m) && !isYetToReport
}

// begun returns the record with the trial begun, if it is time for that. A beginning in the future came from a wrong clock.
func (r record) begun(s *machines.State, now queue.Moment) record {
	isDue := s.Level == trial.PreviousLevel && !r.Skipped && trial.AllUpgraded(s.Machines)
	hasBegun := r.Began != 0 && r.Began.Since(now) <= queue.ClockTolerance
	if isDue && !hasBegun {
		r.Began = now
	}
	return r
}

const fileFormat = 1

// storedRecord is the content of the file, which a release without trials never opens.
type storedRecord struct {
	Format int `json:"format"`
	Level  int `json:"level"` // that is being tried
	record
}

func recordFile(dir string) *statefile.File[storedRecord] {
	return statefile.Open[storedRecord](dir, "trial")
}

// readRecord ignores a file that is damaged or comes from another upgrade. At worst the trial then begins again.
func readRecord(dir string) record {
	stored := recordFile(dir).Read()
	if stored.Format != fileFormat || stored.Level != office.Level {
		return record{}
	}
	return stored.record
}

func (r record) write(dir string) error {
	return recordFile(dir).Change(func(stored *storedRecord) { *stored = storedRecord{fileFormat, office.Level, r} })
}

// SkipTrial notes in the data folder of an office that is being restored that it needs no trial. It can return to the previous
// release by restoring the same backup there.
func SkipTrial(dir string, s *machines.State) error {
	if s.Level != trial.PreviousLevel {
		return nil
	}
	return record{Skipped: true}.write(dir)
}
