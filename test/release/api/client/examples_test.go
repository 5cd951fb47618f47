package client

import (
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"okienko/test/kit/suite"
)

const checkout = "../../../.."

// withExample lists the packages whose example_test.go shows the API.
var withExample = []string{"cluster", "office", "sounds", "widgets"}

func TestTheExamplesRunInAnotherModule(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	root, err := filepath.Abs(checkout)
	if err != nil {
		t.Fatal(err)
	}

	// The module requires the same versions as ours, so that nothing is downloaded.
	module := t.TempDir()
	goMod := strings.Replace(read(t, mainModule), "module okienko", "module example.com/examples", 1)
	write(t, filepath.Join(module, "go.mod"), goMod+"\nrequire okienko v0.0.0\nreplace okienko => \""+filepath.ToSlash(root)+"\"\n")
	write(t, filepath.Join(module, "go.sum"), read(t, filepath.Join(root, "go.sum")))
	for _, pkg := range withExample {
		write(t, filepath.Join(module, pkg, "example_test.go"), read(t, filepath.Join(root, pkg, "example_test.go")))
	}

	cmd := exec.CommandContext(t.Context(), "go", "test", "-vet=off", "-mod=readonly", "./...")
	cmd.Dir = module
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOEXPERIMENT=")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("the examples fail in another module: %v\n%s", err, out)
	}
}

// A rename changes the examples together with the code, so they would still compile. It leaves the
// old name in the documentation, where this test finds it.
func TestTheExamplesUseEveryListedName(t *testing.T) {
	source := read(t, filepath.Join(example, "main.go"))
	for _, pkg := range withExample {
		source += read(t, filepath.Join(checkout, pkg, "example_test.go"))
	}

	rows := regexp.MustCompile("(?m)^\\| `([a-z/]+)` \\|(.*)").FindAllStringSubmatch(read(t, filepath.Join(checkout, "docs/developers/api.md")), -1)
	if len(rows) == 0 {
		t.Fatal("docs/developers/api.md lists no package")
	}
	for _, row := range rows {
		pkg, names := row[1], row[2]
		if !strings.Contains(source, `"okienko/`+pkg+`"`) {
			t.Errorf("no example imports %s, which is part of the API", pkg)
		}

		// An item that begins with a name is about a declaration of the package itself.
		for _, item := range regexp.MustCompile("(?:^|;) `(\\w+)`").FindAllStringSubmatch(names, -1) {
			if name := path.Base(pkg) + "." + item[1]; !regexp.MustCompile(name + `\b`).MatchString(source) {
				t.Errorf("no example uses %s, which is part of the API", name)
			}
		}

		for _, name := range regexp.MustCompile(`\b[A-Z]\w*`).FindAllString(names, -1) {
			// The name is selected, as in x.Name, or is the key of a field, as in Name: x.
			if !regexp.MustCompile(`\.` + name + `\b|\b` + name + `:`).MatchString(source) {
				t.Errorf("no example uses %s of %s, which is part of the API", name, pkg)
			}
		}
	}
}

func write(t *testing.T, file, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}
