package suite_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// The rules in rules_test.go forbid a plain test anything unsteady: whatever depends on the
// machine's speed, its programs, the date or unseeded chance. This file finds such uses in the
// syntax of the test files, without types, and follows calls into a package's helpers.

// needsVirtualTime matches what depends on the machine's speed or on the date, except in virtual time.
var needsVirtualTime = regexp.MustCompile(`^(time\.(Now|Since|Until|Sleep|After|AfterFunc|NewTimer|NewTicker|Tick)|context\.With(Timeout|Deadline)(Cause)?` +
	`|clustertest\.(New|Prepare|PrepareRoles|Machine|Found|FoundTuned|Watch|Eventually)|(onlineoffice|mailtest)\.Start\w*|virtual\.(Listen|Serve\w*))$`)

// alwaysUnsteady matches real sockets, what the machine has, and chance without a seed.
var alwaysUnsteady = regexp.MustCompile(`^(net\.(Listen|Dial)(Packet|Timeout|TCP|UDP)?|tls\.(Listen|Dial)|httptest\.New\w*Server|(pushtest|fakeprinter)\.(Start\w*|Listen)` +
	`|exec\.LookPath|os\.Gete?uid|user\.Current|time\.Local|rand\.(N|Int\w*|Uint\w*|\w*Float\d+|Perm|Shuffle))$`)

// everywhere are the programs that "make test-all" itself needs.
var everywhere = []string{"go", "sh"}

// testPackage is the test files of a folder. Methods are known by their name alone, after a dot.
type testPackage struct {
	tests    []*ast.FuncDecl
	declared map[string][]ast.Node // functions and variables
}

func testPackages(t *testing.T) map[string]*testPackage {
	all := make(map[string]*testPackage)
	eachFile(t, "_test.go", func(dir string, file *ast.File) {
		if all[dir] == nil {
			all[dir] = new(testPackage)
		}
		all[dir].add(file)
	})
	if len(all) == 0 {
		t.Fatal("no package has tests")
	}
	return all
}

// eachFile parses the checkout's files whose names have a suffix.
func eachFile(t *testing.T, suffix string, visit func(dir string, file *ast.File)) {
	err := fs.WalkDir(os.DirFS(checkout), ".", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() && (path == "build" || path == ".git" || entry.Name() == "testdata") {
			return fs.SkipDir
		}
		if err != nil || !strings.HasSuffix(path, suffix) {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(checkout, path), nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		visit(filepath.ToSlash(filepath.Dir(path)), file)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func isTest(name string) bool {
	return strings.HasPrefix(name, "Test") && name != "TestMain" || strings.HasPrefix(name, "Fuzz")
}

func (p *testPackage) add(file *ast.File) {
	if p.declared == nil {
		p.declared = make(map[string][]ast.Node)
	}
	for _, d := range file.Decls {
		switch d := d.(type) {
		case *ast.FuncDecl:
			name := d.Name.Name
			if d.Recv != nil {
				name = "." + name
			} else if isTest(name) {
				p.tests = append(p.tests, d)
			}
			p.declared[name] = append(p.declared[name], d)
		case *ast.GenDecl:
			for _, spec := range d.Specs {
				if v, is := spec.(*ast.ValueSpec); is {
					p.declared[v.Names[0].Name] = append(p.declared[v.Names[0].Name], v)
				}
			}
		}
	}
}

// unsteadyIn returns something unsteady that a test uses, also through its package's helpers. A system test may use anything.
func (p *testPackage) unsteadyIn(test *ast.FuncDecl) string {
	if len(test.Body.List) > 0 {
		if first, is := test.Body.List[0].(*ast.ExprStmt); is {
			if call, is := first.X.(*ast.CallExpr); is && slices.Contains([]string{"suite.System", "suite.Real", "suite.Search"}, nameOf(call.Fun)) {
				return ""
			}
		}
	}
	s := search{testPackage: p, seen: make(map[visit]bool)}
	s.walk(test.Body, false)
	return s.found
}

// visit is a helper's name, and whether it is reached inside virtual time.
type visit struct {
	name    string
	virtual bool
}

// search walks a test and its helpers until it finds something unsteady.
type search struct {
	*testPackage
	seen  map[visit]bool
	found string
}

func (s *search) walk(code ast.Node, virtual bool) {
	ast.Inspect(code, func(n ast.Node) bool {
		if s.found != "" {
			return false
		}
		switch n := n.(type) {
		case *ast.CallExpr:
			if !virtual && s.entersVirtualTime(n.Fun) {
				s.walk(n, true)
				return false
			}
			s.found = outsideProgram(n)
		case *ast.SelectorExpr:
			if name := nameOf(n); alwaysUnsteady.MatchString(name) || !virtual && needsVirtualTime.MatchString(name) {
				s.found = name
			}
			s.follow(visit{"." + n.Sel.Name, virtual})
			s.walk(n.X, virtual)
			return false
		case *ast.Ident:
			s.follow(visit{n.Name, virtual})
		}
		return true
	})
}

// follow walks the declarations of a name, unless it has done so before.
func (s *search) follow(v visit) {
	if !s.seen[v] {
		s.seen[v] = true
		for _, d := range s.declared[v.name] {
			s.walk(d, v.virtual)
		}
	}
}

// entersVirtualTime reports whether a function takes another and runs it in virtual time.
func (p *testPackage) entersVirtualTime(called ast.Expr) bool {
	if name := nameOf(called); name == "virtual.Test" || name == "synctest.Test" {
		return true
	}
	helper, is := called.(*ast.Ident)
	return is && slices.ContainsFunc(p.declared[helper.Name], func(d ast.Node) bool {
		f, is := d.(*ast.FuncDecl)
		return is && (mentions(f, "virtual.Test") || mentions(f, "synctest.Test")) &&
			slices.ContainsFunc(f.Type.Params.List, func(p *ast.Field) bool { _, is := p.Type.(*ast.FuncType); return is })
	})
}

// outsideProgram returns the program that a call starts by its name, unless every machine has it.
func outsideProgram(call *ast.CallExpr) string {
	at, starts := map[string]int{"exec.Command": 0, "exec.CommandContext": 1}[nameOf(call.Fun)]
	if !starts {
		return ""
	}
	if name := textOf(call.Args[at]); !slices.Contains(everywhere, name) {
		return name
	}
	return ""
}

// textOf returns the value of a string literal, or "".
func textOf(n ast.Node) (text string) {
	if literal, is := n.(*ast.BasicLit); is {
		text, _ = strconv.Unquote(literal.Value)
	}
	return text
}

func mentions(code ast.Node, name string) (found bool) {
	ast.Inspect(code, func(n ast.Node) bool {
		found = found || nameOf(n) == name
		return !found
	})
	return found
}

// nameOf returns a name such as "time.Now", or "".
func nameOf(n ast.Node) string {
	if s, is := n.(*ast.SelectorExpr); is {
		if x, is := s.X.(*ast.Ident); is {
			return x.Name + "." + s.Sel.Name
		}
	}
	return ""
}
