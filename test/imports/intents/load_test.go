package intents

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
)

// ofWindows matches the packages whose function bodies are read.
var ofWindows = regexp.MustCompile(`^okienko/(apps|internal/(ui|window))/`)

// listed is a package as the go command describes it.
type listed struct {
	ImportPath, Dir string
	Standard        bool
	GoFiles, Deps   []string
	ImportMap       map[string]string
}

// list returns the programs and all that they import, each package after its imports.
var list = sync.OnceValues(func() (all []listed, err error) {
	cmd := exec.Command("go", "list", "-e", "-deps", "-buildvcs=false", "-json=ImportPath,Dir,Standard,GoFiles,Deps,ImportMap", "okienko/apps/...")
	cmd.Env, cmd.Stderr = append(os.Environ(), "CGO_ENABLED=1"), os.Stderr // windows always need cgo
	out, err := cmd.Output()
	for d := json.NewDecoder(bytes.NewReader(out)); err == nil && d.More(); {
		var p listed
		err = d.Decode(&p)
		all = append(all, p)
	}
	return all, err
})

// source is the windows' code with its types.
type source struct {
	*types.Info
	positions *token.FileSet
	files     map[string][]*ast.File   // by package
	deps      map[string][]string      // by package
	funcs     map[string]*ast.FuncDecl // by full name
}

// load reads the source, each file through edit. It leaves out other modules, which need cgo and
// declare no intent, and so must overlook type errors.
func load(t *testing.T, edit func(path, text string) string) *source {
	t.Helper()
	all, err := list()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}
	s := &source{
		Info:      &types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{}},
		positions: token.NewFileSet(), files: map[string][]*ast.File{}, deps: map[string][]string{}, funcs: map[string]*ast.FuncDecl{},
	}
	loaded := map[string]*types.Package{"unsafe": types.Unsafe}
	for _, p := range all {
		if loaded[p.ImportPath] != nil || !p.Standard && !strings.HasPrefix(p.ImportPath, "okienko/") {
			continue
		}
		files, whole := s.parse(t, p, edit), ofWindows.MatchString(p.ImportPath)
		config := types.Config{IgnoreFuncBodies: !whole, Error: func(error) {}, Importer: importer{loaded, p.ImportMap}}
		var info *types.Info
		if whole {
			info, s.files[p.ImportPath], s.deps[p.ImportPath] = s.Info, files, p.Deps
		}
		loaded[p.ImportPath], _ = config.Check(p.ImportPath, s.positions, files, info)
		s.inspect(p.ImportPath, func(n ast.Node, _ []ast.Node) {
			if d, is := n.(*ast.FuncDecl); is {
				if f, is := s.Defs[d.Name].(*types.Func); is {
					s.funcs[f.FullName()] = d
				}
			}
		})
	}
	return s
}

func (s *source) parse(t *testing.T, p listed, edit func(path, text string) string) (files []*ast.File) {
	t.Helper()
	for _, name := range p.GoFiles {
		text, err := os.ReadFile(filepath.Join(p.Dir, name))
		if err != nil {
			t.Fatal(err)
		}
		path := strings.TrimPrefix(p.ImportPath, "okienko/") + "/" + name
		f, err := parser.ParseFile(s.positions, path, edit(path, string(text)), parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, f)
	}
	return files
}

// inspect visits every node of a package, with the nodes around it from the outermost on.
func (s *source) inspect(pkg string, visit func(n ast.Node, around []ast.Node)) {
	for _, f := range s.files[pkg] {
		ast.PreorderStack(f, nil, func(n ast.Node, around []ast.Node) bool {
			visit(n, around)
			return true
		})
	}
}

func (s *source) where(n ast.Node) string { return s.positions.Position(n.Pos()).String() }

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
