// Package typedsource reads the programs' source with its types, for the tests that hold the code to a rule.
package typedsource

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"okienko/test/kit/suite"
)

// listedPackage is a package as the go command describes it.
type listedPackage struct {
	ImportPath string            `json:"ImportPath"`
	Dir        string            `json:"Dir"`
	Standard   bool              `json:"Standard"`
	GoFiles    []string          `json:"GoFiles"`
	Deps       []string          `json:"Deps"`
	ImportMap  map[string]string `json:"ImportMap"`
}

// list returns the programs and all that they import, each package after its imports.
var list = sync.OnceValues(func() (all []listedPackage, err error) {
	cmd := exec.Command("go", "list", "-e", "-deps", "-buildvcs=false", "-json=ImportPath,Dir,Standard,GoFiles,Deps,ImportMap", "okienko/apps/...")
	cmd.Env = append(os.Environ(), "CGO_ENABLED=1") // windows always need cgo
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	for d := json.NewDecoder(bytes.NewReader(out)); err == nil && d.More(); {
		var p listedPackage
		err = d.Decode(&p)
		all = append(all, p)
	}
	return all, err
})

// Source is the code of some packages with its types.
type Source struct {
	*types.Info
	Positions *token.FileSet
	Files     map[string][]*ast.File   // by package
	Deps      map[string][]string      // by package
	Funcs     map[string]*ast.FuncDecl // by full name
}

// Load reads the programs' packages that match a pattern, and lets edit change each file's text first. It leaves out
// other modules, since they need cgo. Their absence causes type errors, so all such errors are ignored.
func Load(t *testing.T, packages *regexp.Regexp, edit func(path, text string) string) *Source {
	t.Helper()
	suite.DependsOnSources(t)
	all, err := list()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}

	s := &Source{
		Info:      &types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{}},
		Positions: token.NewFileSet(),
		Files:     map[string][]*ast.File{},
		Deps:      map[string][]string{},
		Funcs:     map[string]*ast.FuncDecl{},
	}

	loaded := map[string]*types.Package{"unsafe": types.Unsafe}
	for _, p := range all {
		isOtherModule := !p.Standard && !strings.HasPrefix(p.ImportPath, "okienko/")
		if loaded[p.ImportPath] != nil || isOtherModule {
			continue
		}

		files := s.parse(t, p, edit)
		isSelected := packages.MatchString(p.ImportPath) // of the others only the declarations are needed
		config := types.Config{IgnoreFuncBodies: !isSelected, Error: func(error) {}, Importer: importer{loaded, p.ImportMap}}
		var info *types.Info
		if isSelected {
			info = s.Info
			s.Files[p.ImportPath] = files
			s.Deps[p.ImportPath] = p.Deps
		}
		loaded[p.ImportPath], _ = config.Check(p.ImportPath, s.Positions, files, info)

		s.Inspect(p.ImportPath, func(n ast.Node, _ []ast.Node) {
			if d, ok := n.(*ast.FuncDecl); ok {
				if f, ok := s.Defs[d.Name].(*types.Func); ok {
					s.Funcs[f.FullName()] = d
				}
			}
		})
	}
	return s
}

// parse parses a package's files after passing their text through edit. Positions use paths
// relative to the repository.
func (s *Source) parse(t *testing.T, p listedPackage, edit func(path, text string) string) (files []*ast.File) {
	t.Helper()
	for _, name := range p.GoFiles {
		text, err := os.ReadFile(filepath.Join(p.Dir, name))
		if err != nil {
			t.Fatal(err)
		}
		path := strings.TrimPrefix(p.ImportPath, "okienko/") + "/" + name
		f, err := parser.ParseFile(s.Positions, path, edit(path, string(text)), parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, f)
	}
	return files
}

// Inspect visits every node of a package, with the nodes around it from the outermost on.
func (s *Source) Inspect(pkg string, visit func(n ast.Node, around []ast.Node)) {
	for _, f := range s.Files[pkg] {
		ast.PreorderStack(f, nil, func(n ast.Node, around []ast.Node) bool {
			visit(n, around)
			return true
		})
	}
}

// Where returns the file, line and column of a node.
func (s *Source) Where(n ast.Node) string { return s.Positions.Position(n.Pos()).String() }

// importer resolves imports among the packages loaded so far. renamed maps the import paths of
// vendored packages.
type importer struct {
	loaded  map[string]*types.Package
	renamed map[string]string
}

func (i importer) Import(path string) (*types.Package, error) {
	if p := i.loaded[cmp.Or(i.renamed[path], path)]; p != nil {
		return p, nil
	}
	return nil, errors.New("left out")
}
