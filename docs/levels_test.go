package docs

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"okienko/internal/status/trial"
	"okienko/office"
)

func TestTheTableOfLevelsHasEachOnce(t *testing.T) {
	page, err := os.ReadFile("reference/feature-levels.md")
	if err != nil {
		t.Fatal(err)
	}
	for level := 1; level <= office.Level; level++ {
		if rows := strings.Count(string(page), fmt.Sprintf("\n| %d | ", level)); rows != 1 {
			t.Errorf("docs/reference/feature-levels.md has %d rows for level %d, want one that says what it brings", rows, level)
		}
	}
}

func TestThePreviousLevelIsThatOfAnEarlierRelease(t *testing.T) {
	page, err := os.ReadFile("reference/feature-levels.md")
	if err != nil {
		t.Fatal(err)
	}
	releaseOf := func(level int) string {
		row := regexp.MustCompile(fmt.Sprintf(`\n\| %d \| ([0-9.]+) \|`, level)).FindSubmatch(page)
		if row == nil {
			return ""
		}
		return string(row[1])
	}
	if previous := releaseOf(trial.PreviousLevel); previous == "" || previous == releaseOf(office.Level) {
		t.Errorf("level %d is first in %q, want an earlier release than that of level %d: a release that adds two levels gives offices no trial",
			trial.PreviousLevel, previous, office.Level)
	}
}
