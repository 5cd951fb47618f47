package office_test

import (
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"path"
	"path/filepath"
	"strings"
	"testing"
)

// enumerated holds values by the full name of their type, and by their text in Go.
type enumerated map[string]map[string]any

func (e enumerated) add(of types.Type, value constant.Value) {
	name := types.Unalias(of).String()
	if e[name] == nil {
		e[name] = make(map[string]any)
	}
	e[name][value.ExactString()] = constant.Val(value)
}

// enumerations returns the values that the rules know of each named type. Reflection cannot see
// constants, so it reads the source.
func enumerations(t *testing.T) enumerated {
	s := source{files: token.NewFileSet(), packages: make(map[string]*types.Package)}
	s.info.Types, s.info.Defs = make(map[ast.Expr]types.TypeAndValue), make(map[*ast.Ident]types.Object)
	err := filepath.WalkDir(".", func(dir string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() {
			return err
		}
		if entry.Name() == "testdata" || entry.Name() == "officetest" {
			return fs.SkipDir
		}
		_, err = s.Import(path.Join("okienko/office", filepath.ToSlash(dir)))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	found := make(enumerated)
	for _, object := range s.info.Defs {
		if c, is := object.(*types.Const); is {
			found.add(c.Type(), c.Val())
		}
	}
	// A text without a type of its own that is used as such a type is one of its values too.
	for _, e := range s.info.Types {
		if e.Value != nil && e.Value.Kind() == constant.String {
			found.add(e.Type, e.Value)
		}
	}
	return found
}

// source type-checks the packages of the office. It leaves out the standard library, which takes
// seconds and declares none of their constants.
type source struct {
	files    *token.FileSet
	packages map[string]*types.Package
	info     types.Info
}

func (s *source) Import(name string) (*types.Package, error) {
	dir, ours := strings.CutPrefix(name, "okienko/office")
	if !ours {
		return nil, fs.ErrNotExist
	}
	if p, known := s.packages[name]; known {
		return p, nil
	}
	paths, _ := filepath.Glob("." + dir + "/*.go")
	var files []*ast.File
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(s.files, path, nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		files = append(files, file)
	}
	config := types.Config{Importer: s, Error: func(error) {}}        // with this, it goes on after an error
	s.packages[name], _ = config.Check(name, s.files, files, &s.info) // the compiler reports the real ones
	return s.packages[name], nil
}
