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

var (
	requirement = regexp.MustCompile(`(?m)^\| (R\d+) \|.*$`)
	testName    = regexp.MustCompile("`([a-z0-9/]+)\\.(Test\\w+)`")
)

// Each of the 62 requirements has tests that exist and were run, or a reason for having none.
func TestEveryRequirementHasItsTests(t *testing.T) {
	rows := requirement.FindAllStringSubmatch(text(t, "reference/accessibility.md"), -1)
	if len(rows) != 62 {
		t.Fatalf("%d requirements were found", len(rows))
	}
	tests := make(map[string]map[string]bool)
	for i, row := range rows {
		cells := strings.Split(strings.Trim(row[0], "| "), " | ")
		if row[1] != fmt.Sprint("R", i+1) || len(cells) != 5 || cells[2] == "" {
			t.Fatalf("row %d is %s", i+1, row[0])
		}
		listed, result := cells[3], cells[4]
		if listed == "none" && result == "not tested" {
			continue
		}
		names := testName.FindAllStringSubmatch(listed, -1)
		if strings.Count(listed, "`") != 2*len(names) {
			t.Errorf("%s: a name is not written as package.TestName: %s", row[1], listed)
		}
		if result != fmt.Sprintf("%d of %[1]d passed", len(names)) {
			t.Errorf("%s lists %d tests, and its result is %q: run make accessibility", row[1], len(names), result)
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

// testsOf are the names of the test functions of a folder.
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

// functionsOf are the functions of a Go file, without methods.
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
	for _, row := range requirement.FindAllStringSubmatch(text(t, "reference/accessibility.md"), -1) {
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

func eachClaim(t *testing.T, path string, see func(test, number string)) {
	t.Helper()
	for _, f := range functionsOf(t, path) {
		if !strings.HasPrefix(f.Name.Name, "Test") {
			continue
		}
		for _, number := range claim.FindAllString(f.Doc.Text(), -1) {
			see(f.Name.Name, number)
		}
	}
}

func text(t *testing.T, path string) string {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// namedTest is a test or fuzz target that a page names.
var namedTest = regexp.MustCompile("`((?:Test|Fuzz)[A-Z]\\w+)`")

// Every test cited in the docs exists.
func TestNamedTestsExist(t *testing.T) {
	known := make(map[string]bool)
	eachFile(t, "_test.go", func(path string) {
		for _, f := range functionsOf(t, path) {
			known[f.Name.Name] = true
		}
	})
	pages, err := filepath.Glob("*/*.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, page := range pages {
		for _, name := range namedTest.FindAllStringSubmatch(text(t, page), -1) {
			if !known[name[1]] {
				t.Errorf("%s names %s, and there is no such test", page, name[1])
			}
		}
	}
}
