package firststart

import (
	"fmt"
	"os"

	"okienko/internal/sys/statefile"
)

// progress is how far the first start has come. It is stored in the data folder, so that a restart in
// the middle of the set-up loses nothing.
type progress struct {
	Office    string `json:"office,omitempty"`  // the name of the office that was created here
	IsJoining bool   `json:"joining,omitempty"` // the machine waits to be admitted
}

func progressFile(data string) *statefile.File[progress] {
	return statefile.Open[progress](data, "first-start")
}

func (s *wizard) saveProgress(p progress) {
	if err := progressFile(s.machine.Data).Update(func(saved *progress) { *saved = p }); err != nil {
		fmt.Fprintln(os.Stderr, "the progress of the set-up is not saved:", err)
	}
}

// OfficeName returns the name that was typed for an office created on this machine, or "". An office
// stores no name of its own until it has a plan.
func OfficeName(data string) string { return progressFile(data).Read().Office }

// ForgetOfficeName deletes that name, once the office has its own.
func ForgetOfficeName(data string) error {
	return progressFile(data).Update(func(p *progress) { p.Office = "" })
}
