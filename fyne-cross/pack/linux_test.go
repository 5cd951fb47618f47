//go:build linux

package main

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"okienko/internal/sys/version"
	"okienko/test/kit/suite"
)

// linuxBuilder returns a builder whose compiled programs are all this test's program.
func linuxBuilder(t *testing.T) *builder {
	t.Chdir(filepath.Join("..", ".."))
	t.Setenv(keyVariable, "")
	b := &builder{build: version.Build{Number: "0.3.7", Commit: "1234567"}, work: t.TempDir(), out: t.TempDir()}
	var err error
	if b.products, err = loadProducts(); err != nil {
		t.Fatal(err)
	}
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	for _, app := range b.apps() {
		if err := writeFile(b.programPath(linuxAMD64, app), linuxProduct{}, file{link: self}); err != nil {
			t.Fatal(err)
		}
	}
	return b
}

func (b *builder) linuxPaths(p linuxProduct) (paths []string) {
	for _, f := range slices.Concat(b.programFiles(linuxAMD64, p, "/usr"), p.systemFiles()) {
		paths = append(paths, f.path)
	}
	return paths
}

func TestPackagesShareFilesOnlyIfTheyConflict(t *testing.T) {
	b := linuxBuilder(t)
	for _, one := range b.products {
		for _, other := range b.products {
			p, q := packaged(one), packaged(other)
			if p.Role == q.Role || slices.Contains(p.conflicts(), q.Package()) {
				continue
			}
			for _, path := range b.linuxPaths(p) {
				if slices.Contains(b.linuxPaths(q), path) {
					t.Errorf("%s and %s both hold %s", p.Package(), q.Package(), path)
				}
			}
		}
	}
}

func TestScriptsAndUnitsNameWhatThePackageHolds(t *testing.T) {
	b := linuxBuilder(t)
	for _, one := range b.products {
		p := packaged(one)
		held := append(b.linuxPaths(p), p.Folder+"/handbook/index.html")
		for unit := range strings.FieldsSeq(p.Units()) {
			if !slices.ContainsFunc(held, func(path string) bool { return filepath.Base(path) == unit }) {
				t.Errorf("%s enables %s, and does not hold it", p.Package(), unit)
			}
		}
		for _, f := range slices.Concat(b.programFiles(linuxAMD64, p, "/usr"), p.systemFiles(), p.scripts()) {
			if f.template == "" {
				continue
			}
			text, err := f.content(p)
			if err != nil {
				t.Fatal(err)
			}
			for _, path := range regexp.MustCompile(p.Folder+`/[\w./-]+`).FindAllString(string(text), -1) {
				if !slices.Contains(held, path) {
					t.Errorf("%s of %s names %s, which is not in the package", f.template, p.Package(), path)
				}
			}
			if f.mode == 0o755 {
				check := exec.Command("sh", "-n")
				check.Stdin = strings.NewReader(string(text))
				if out, err := check.CombinedOutput(); err != nil {
					t.Errorf("%s of %s: %s", f.template, p.Package(), out)
				}
			}
		}
	}
}

func TestNoticesAndSBOMNameTheModules(t *testing.T) {
	suite.DependsOnSources(t)
	b := linuxBuilder(t)
	notices, err := b.writeNotices(b.programPath(linuxAMD64, "member"))
	if err != nil {
		t.Fatal(err)
	}
	text, _ := os.ReadFile(notices)
	for _, want := range []string{"EUROPEAN UNION PUBLIC LICENCE", "SIL OPEN FONT LICENSE", "The Go Authors", "github.com/BurntSushi/toml v"} {
		if !strings.Contains(string(text), want) {
			t.Errorf("the notices lack %q", want)
		}
	}

	b.products = b.products[:1]
	if err := b.writeSBOMs(linuxAMD64); err != nil {
		t.Fatal(err)
	}
	var sbom struct{ Components []struct{ PURL string } }
	text, _ = os.ReadFile(filepath.Join(b.out, "okienko-kiosk_0.3.7_linux-amd64.cdx.json"))
	if err := json.Unmarshal(text, &sbom); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"pkg:golang/stdlib@1.", "pkg:golang/github.com/BurntSushi/toml@v"} {
		if !slices.ContainsFunc(sbom.Components, func(c struct{ PURL string }) bool { return strings.HasPrefix(c.PURL, want) }) {
			t.Errorf("the SBOM lacks %s: %v", want, sbom.Components)
		}
	}
}

func TestSumsListOnlyThisVersion(t *testing.T) {
	b := linuxBuilder(t)
	for _, name := range []string{"okienko-desk_0.3.7_amd64.deb", "okienko-desk-0.3.7-1.x86_64.rpm", "okienko-desk_0.3.70_amd64.deb", "SHA256SUMS.asc"} {
		if err := os.WriteFile(filepath.Join(b.out, name), nil, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if err := b.writeSums(); err != nil {
		t.Fatal(err)
	}
	const empty = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855  "
	got, _ := os.ReadFile(filepath.Join(b.out, sumsName))
	if want := empty + "okienko-desk-0.3.7-1.x86_64.rpm\n" + empty + "okienko-desk_0.3.7_amd64.deb\n"; string(got) != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
	if _, err := os.Stat(filepath.Join(b.out, sumsName+".asc")); err == nil {
		t.Error("the signature of an earlier list has stayed")
	}
}

func TestEveryPackageBringsTheCertificateAuthorities(t *testing.T) {
	for _, p := range linuxBuilder(t).products {
		for _, format := range []string{"deb", "rpm"} {
			if !slices.Contains(namesIn(format, packaged(p).depends(linuxAMD64)), "ca-certificates") {
				t.Errorf("the %s of %s could check no server", format, p.Package())
			}
		}
	}
}

func TestOnlyTheDeskStartsAtSignInUnlessAFileForbidsIt(t *testing.T) {
	var entries []byte
	for _, one := range linuxBuilder(t).products {
		for _, f := range packaged(one).systemFiles() {
			if filepath.Dir(f.path) == "/etc/xdg/autostart" {
				text, _ := f.content(packaged(one)) // the count below fails
				entries = append(entries, text...)
			}
		}
	}
	scripts := regexp.MustCompile(`Exec=sh -c "(.*)"`).FindAllStringSubmatch(string(entries), -1)
	if len(scripts) != 1 {
		t.Fatalf("got %q, want one entry", entries)
	}
	dir := t.TempDir()
	for marker, want := range map[string]string{dir: "", dir + "/none": "/usr/lib/okienko/desk/okienko-desk -autostart\n"} {
		script := strings.NewReplacer("/etc/okienko-no-autostart", marker, "exec ", "echo ").Replace(scripts[0][1])
		if got, err := exec.Command("sh", "-c", script).Output(); err != nil || string(got) != want {
			t.Errorf("%s starts %q (%v), want %q", script, got, err, want)
		}
	}
}

func TestOnlyTheHallRecommendsRHVoiceAndOnlyWithAFreeLicence(t *testing.T) {
	for _, product := range linuxBuilder(t).products {
		p := linuxProduct{product: product}
		deb, rpm := strings.Join(namesIn("deb", p.recommends()), ", "), strings.Join(namesIn("rpm", p.recommends()), ", ")
		if strings.Contains(deb, "rhvoice-polish (>= 1.14)") != (p.Role == "hall") || strings.Contains(rpm, "rhvoice") {
			t.Errorf("%s recommends %q and %q, want RHVoice from 1.14 in the hall's deb alone", p.Role, deb, rpm)
		}
	}
}

func TestOnlyTheDeskAndManagementRecommendCUPS(t *testing.T) {
	for _, product := range linuxBuilder(t).products {
		p := linuxProduct{product: product}
		for _, format := range []string{"deb", "rpm"} {
			names := strings.Join(namesIn(format, p.recommends()), ", ")
			if strings.Contains(names, "cups-client") != (p.Role == "desk" || p.Role == "admin") {
				t.Errorf("the %s of %s recommends %q, want cups-client for desk and admin alone", format, p.Role, names)
			}
		}
	}
}
