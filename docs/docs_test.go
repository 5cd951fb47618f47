package docs

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// requirements is the page with the table of accessibility requirements.
const requirements = "../test/release/requirements/README.md"

var (
	// requirement matches a row of the table of accessibility requirements, such as "| R12 | ...
	// |".
	requirement = regexp.MustCompile(`(?m)^\| (R\d+) \|.*$`)

	// testName matches a test with its folder, such as `apps/kiosk/flow.TestName`.
	testName = regexp.MustCompile("`([a-z0-9/]+)\\.(Test\\w+)`")
)

// The requirements are numbered without a gap, and each names tests that exist, or says that it has none.
func TestEveryRequirementHasItsTests(t *testing.T) {
	rows := requirement.FindAllStringSubmatch(readText(t, requirements), -1)
	if len(rows) < 62 {
		t.Fatalf("%d requirements were found", len(rows))
	}

	tests := make(map[string]map[string]bool)
	for i, row := range rows {
		cells := strings.Split(strings.Trim(row[0], "| "), " | ")
		if row[1] != fmt.Sprint("R", i+1) || len(cells) != 3 {
			t.Fatalf("row %d is %s", i+1, row[0])
		}

		listed := cells[2]
		if listed == "none" {
			continue
		}

		names := testName.FindAllStringSubmatch(listed, -1)
		if len(names) == 0 || strings.Count(listed, "`") != 2*len(names) {
			t.Errorf("%s: a name is not written as package.TestName: %s", row[1], listed)
		}
		for _, name := range names {
			if tests[name[1]] == nil {
				tests[name[1]] = testsOf(t, filepath.Join("..", name[1]))
			}
			if !tests[name[1]][name[2]] {
				t.Errorf("%s: there is no %s in %s", row[1], name[2], name[1])
			}
		}
	}
}

// clauseRow matches a clause of EN 301 549, with its verdict and evidence.
var clauseRow = regexp.MustCompile(`(?m)^\| (\d[^|]*) \| ([^|]*) \| ([^|]*) \|$`)

func TestEveryClauseHasAVerdictAndEvidence(t *testing.T) {
	hasTests := make(map[string]bool)
	for _, row := range requirement.FindAllStringSubmatch(readText(t, requirements), -1) {
		hasTests[row[1]] = testName.MatchString(row[0])
	}

	rows := clauseRow.FindAllStringSubmatch(section(t, "reference/accessibility.md", "## EN 301 549, clause by clause"), -1)
	if len(rows) == 0 {
		t.Fatal("no clause was found")
	}

	for _, row := range rows {
		clause := row[1]
		verdict := row[2]
		cited := claim.FindAllString(row[3], -1)
		if verdict != "met" && verdict != "in part" && verdict != "not met" {
			t.Errorf("%s has the verdict %q, want met, in part or not met", clause, verdict)
		}
		if verdict != "not met" && len(cited) == 0 {
			t.Errorf("%s cites no requirement", clause)
		}

		for _, number := range cited {
			if tested, exists := hasTests[number]; !exists {
				t.Errorf("%s cites %s, and there is no such requirement", clause, number)
			} else if verdict == "met" && !tested {
				t.Errorf("%s is called met, but %s has no test", clause, number)
			}
		}
	}
}

// testsOf returns the names of the functions in a folder's test files.
func testsOf(t *testing.T, folder string) map[string]bool {
	t.Helper()
	found := make(map[string]bool)
	files, err := filepath.Glob(filepath.Join(folder, "*_test.go"))
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range files {
		for _, f := range functionsOf(t, path) {
			found[f.Name.Name] = true
		}
	}
	return found
}

// functionsOf returns the functions of a Go file, without methods.
func functionsOf(t *testing.T, path string) (functions []*ast.FuncDecl) {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range file.Decls {
		if f, ok := d.(*ast.FuncDecl); ok && f.Recv == nil {
			functions = append(functions, f)
		}
	}
	return functions
}

// claim matches a requirement number in a test's comment.
var claim = regexp.MustCompile(`\bR\d+\b`)

// A test whose comment cites a requirement must be listed in the table.
func TestClaimsAreListed(t *testing.T) {
	listed := make(map[string]string)
	for _, row := range requirement.FindAllStringSubmatch(readText(t, requirements), -1) {
		listed[row[1]] = row[0]
	}

	eachFile(t, "_test.go", func(path string) {
		eachClaim(t, path, func(test, number string) {
			if !strings.Contains(listed[number], "."+test+"`") {
				t.Errorf("%s says that it holds %s, and the table does not", test, number)
			}
		})
	})
}

// eachClaim calls visit for each requirement that a test's comment cites in a file.
func eachClaim(t *testing.T, path string, visit func(test, number string)) {
	t.Helper()
	for _, f := range functionsOf(t, path) {
		if !strings.HasPrefix(f.Name.Name, "Test") {
			continue
		}
		for _, number := range claim.FindAllString(f.Doc.Text(), -1) {
			visit(f.Name.Name, number)
		}
	}
}

// readText returns the content of a file.
func readText(t *testing.T, path string) string {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// namedTest matches a test or fuzz target that a page names, such as `TestChaos`.
var namedTest = regexp.MustCompile("`((?:Test|Fuzz)[A-Z]\\w+)`")

// Every test cited in the docs exists.
func TestNamedTestsExist(t *testing.T) {
	known := make(map[string]bool)
	eachFile(t, "_test.go", func(path string) {
		for _, f := range functionsOf(t, path) {
			known[f.Name.Name] = true
		}
	})

	eachFile(t, ".md", func(page string) {
		for _, name := range namedTest.FindAllStringSubmatch(readText(t, page), -1) {
			if !known[name[1]] {
				t.Errorf("%s names %s, and there is no such test", page, name[1])
			}
		}
	})
}
