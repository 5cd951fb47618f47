package office_test

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"okienko/office"
	"okienko/test/kit/suite"
)

// released holds the SHA-256 of testdata/levels/1.txt, 2.txt and so on, for each level that offices
// may be running. A release adds those of its levels. None is ever changed.
var released = []string{
	"ca40ba4df7a3875696cf1c538c63c63d96d89b7af01bcde9b6996fddc2c90e9c",
	"390cee2f0d017775f25e22b282a31281b90423c0e19c374687730909c0f90d76",
	"40b4f6e94d9dec87f060ddf8ac759b534bfc0d7bcc757e77170dbd89b0149c2a",
	"5836b0b8571b71cb9e634b6fdfda55c6289aa3a751cdab6ad88b2dd9ac0ba148",
	"8c66e85dbdcfae370d2d9bbc58cf003530d01de7e0c0f515aa4a905e66ea1be8",
	"48bef7b2e63cb2909541bb12c47e21985d5c4e484eb44d986653f1761d3c6307",
	"9fdf5978e740e61490959f5773e8646507bd6c4e4b34b00d6dac5c18c9170c0e",
	"a4da298aaabf26f4de6cafb72cc7449b7dab271d05f970c6370189f8f09187fe",
	"2040d44d615ad46cdcadadea2c8e20cab3220ad65f1441764db5d3097d705360",
	"9b47853d96f69d65abccd47cd33a60883454adffc83f2cd5e4c738fa366b460f",
	"7ae687f6098716aa403fed2a9a485483eb937122da28e531ee5d9f7d2f6bb2fa",
	"c23c38e06de041f77dc604e3e9d75ca84c3704b449ba6cc34e5e233afead4b44",
	"23c0fecda7941b869dcfc30dcd26d40f9ad75ba7d122acaee68c8929042b15ed",
	"61d272fcca189435b166846d37096c408a959e5c7de19a565d9d81a76cf31681",
	"57f7c2bee6d7f018647c00330ee05e24c65104d1b7bb8c1bbcd5f5f5c65acc32",
	"e8ad289e2532342ba1c0a20bd85b89406b732a9c00d98eb86e383ea9a07ecd2b",
	"b90c5d99a9fddd569e854a60756c4b0aa0fc4e1ac6b41656e189085a41059d3c",
	"96afeeb5ac1b6a57c95eef5fa7a3cbb930fd5e62ecc2ace1350ca02f09085529",
	"42dae4be56552544a76fd0cd3c40aef321d713d6bf7d8ca995e1fedfaf2fcebd",
	"dc36a25eacb6ed5fa9e59fdf82dc0fc57afcbc822eaa2e8766ecd1e80c1b68ff",
}

// harmlessEarlier matches the released rows for which Needs may return an earlier level.
var harmlessEarlier = regexp.MustCompile("^(" + strings.Join([]string{
	`adopt_plan.plan.front_office `, `adopt_plan.plan.kiosks.also_for `, `call_shown.spoken `, // the rules drop them until their level
	`adopt_plan.plan.roles.id = `, `record_audit_view.filter.kind = `, // any text was always allowed
	`admit_machine.machine.role = `,                            // the invitation's role is taken instead
	`found_office.confirmed `, `found_office.machines.role = `, // only a new office's founder sends them
}, "|") + ")")

func levelFile(level int) string { return fmt.Sprintf("testdata/levels/%d.txt", level) }

// readLevel returns the text of a level's file. A level that only changes rules needs none.
func readLevel(t *testing.T, level int) string {
	text, err := os.ReadFile(levelFile(level))
	if err != nil && !os.IsNotExist(err) {
		t.Fatal(err)
	}
	return strings.ReplaceAll(string(text), "\r\n", "\n")
}

// levels returns the level of each row in testdata/levels.
func levels(t *testing.T) map[string]int {
	rows := make(map[string]int)
	for level := 1; level <= office.Level; level++ {
		for row := range strings.Lines(readLevel(t, level)) {
			row = strings.TrimSpace(row)
			if other := rows[row]; other != 0 {
				t.Errorf("%q has level %d already: remove it from office/%s", row, other, levelFile(level))
			} else if row != "" {
				rows[row] = level
			}
		}
	}
	return rows
}

// nextLevel is the level that new parts of the log get.
func nextLevel() int { return max(office.Level, len(released)+1) }

func TestReleasedLevelsAreFrozen(t *testing.T) {
	if office.Level < len(released) {
		t.Errorf("office.Level is %d, but offices run level %d already", office.Level, len(released))
	}
	for i, want := range released {
		if fmt.Sprintf("%x", sha256.Sum256([]byte(readLevel(t, i+1)))) != want {
			t.Errorf("office/%s has changed, but level %d is released: offices run programs that know exactly those rows.\n"+
				"Restore the file. New rows belong in office/%s.", levelFile(i+1), i+1, levelFile(nextLevel()))
		}
	}
}

const addLevel = `these parts of the log have no feature level:

%[1]s

During an upgrade, members of the last release would drop or refuse them, and reach another state than
new members, perhaps with no error. A level keeps them out of the log until every computer is upgraded.

  1. Copy the rows above into office/%[3]s. Create the file if there is none.
  2. In office/envelope.go, make sure that Level is %[2]d. Say in the table of docs/reference/feature-levels.md what it brings.
  3. Tag a new field level:"%[2]d". Give a new command, or the type of a new value, a method FeatureLevel,
     which returns a new constant of office/feature.
     A command that uses none of them must keep its level.
  4. Tag a new field omitempty (a struct: omitzero), so that states without it keep their bytes.

A window should offer the feature only if the office's level is at least office.Needs(command).
If a value above can never be in the log, list it in notEnumerated in office/schema_test.go instead.
More: docs/developers/levels.md, "Adding to the log".`

func TestEveryPartOfTheLogHasALevel(t *testing.T) {
	if readLevel(t, office.Level+1) != "" {
		t.Fatalf("office/%s exists, but Level in office/envelope.go is %d: raise it", levelFile(office.Level+1), office.Level)
	}
	listed := levels(t)
	var added []string
	for _, p := range schema(t) {
		if listed[p.row] == 0 {
			added = append(added, p.row)
		}
		delete(listed, p.row)
	}
	for _, row := range slices.Sorted(maps.Keys(listed)) {
		if level := listed[row]; level > len(released) {
			t.Errorf("the log has no %q any more: remove the row from office/%s", row, levelFile(level))
		} else {
			t.Errorf("%q of released level %d is gone, renamed or of another type. Offices have it in their logs, "+
				"which must replay as they did: put it back, and add what you need under a new name.", row, level)
		}
	}
	if len(added) > 0 {
		t.Errorf(addLevel, strings.Join(added, "\n"), nextLevel(), levelFile(nextLevel()))
	}
}

// name returns the place in the log that a row speaks of.
func name(row string) string { return strings.Fields(row)[0] }

func TestAFieldOfANewLevelIsOmittedWhenEmpty(t *testing.T) {
	listed, old := levels(t), make(map[string]bool)
	for row, level := range listed {
		old[name(row)] = old[name(row)] || level <= len(released)
	}
	for _, p := range schema(t) {
		if field := name(p.row); p.written && !old[field] && old[field[:strings.LastIndex(field, ".")]] {
			t.Errorf("tag %s omitempty (a struct: omitzero), or states and commands without it change their bytes", field)
		}
	}
}

// Each part is tried alone, and together with each earlier part of its command, for which Needs might
// return first.
func TestNeedsReturnsTheLevelOfEachPart(t *testing.T) {
	suite.Slow(t)
	listed := levels(t)
	usedByItsFields := regexp.MustCompile(` (\[\d+\])*struct$`)
	parts := slices.DeleteFunc(schema(t), func(p part) bool { return listed[p.row] == 0 || usedByItsFields.MatchString(p.row) })
	for _, p := range parts {
		want := listed[p.row]
		if got := office.Needs(sample(p)); got != want {
			if got > want || want > len(released) || !harmlessEarlier.MatchString(p.row) {
				t.Errorf("%q has level %d, but Needs in office/level.go returns %d for a %s with only that", p.row, want, got, p.command)
			}
			continue
		}
		for _, earlier := range parts {
			if earlier.command != p.command || listed[earlier.row] >= want {
				continue
			}
			if got := min(office.Needs(sample(earlier, p)), office.Needs(sampleApart(earlier, p))); got != want {
				t.Errorf("%q has level %d, but Needs in office/level.go returns %d for a %s that also has %q: look for the higher level first",
					p.row, want, got, p.command, earlier.row)
				break
			}
		}
	}
}
