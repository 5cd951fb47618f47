package imports

import (
	"bytes"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
)

const (
	fyne    = "fyne.io/fyne/v2"
	fyneApp = "fyne.io/fyne/v2/app"
	raft    = "github.com/hashicorp/"
	bolt    = "go.etcd.io/bbolt"
	oto     = "github.com/ebitengine/oto"
)

// rules lists what a package may not import, directly or transitively. A trailing slash includes
// subpackages.
var rules = []struct {
	from      string
	forbidden []string
	why       string
}{
	{"okienko/office/", []string{"okienko/cluster", "okienko/apps", "okienko/internal", "okienko/widgets", "okienko/sounds", fyne, raft, bolt}, "the rules stand on nothing of ours"},
	{"okienko/cluster", []string{"okienko/cluster/member", raft, bolt, fyne, "okienko/internal/ui/screen"}, "a client knows nothing of raft or screens"},
	{"okienko/cluster/joining", []string{"okienko/cluster/member", "okienko/office", raft, bolt, fyne}, "how to join is nothing of the log"},
	{"okienko/cluster/blob", []string{"okienko/cluster/member", raft, bolt, fyne}, "files know nothing of the log"},
	{"okienko/cluster/filecache", []string{"okienko/cluster/member", raft, bolt, fyne}, "a screen's files know nothing of raft or drawing"},
	{"okienko/cluster/backup", []string{"okienko/cluster/member", raft, bolt, fyne}, "a backup is nothing of the log's store"},
	{"okienko/cluster/member", []string{fyne, "okienko/apps", "okienko/internal/ui/screen"}, "a member has no screen"},
	{"okienko/apps/member", []string{fyne, "okienko/internal/ui/screen"}, "a member has no screen"},
	{"okienko/apps/watchdog", []string{fyne, raft, bolt}, "what crashes a window or a member must not crash the watchdog"},
	{"okienko/apps/web/", []string{fyne, "okienko/cluster/member", "okienko/cluster/vault", raft, bolt}, "what faces the internet has no screen, no log and no keys"},
	{"okienko/widgets/", []string{"okienko/office", "okienko/cluster", fyneApp}, "widgets draw plain values"},
	{"okienko/sounds", []string{"okienko/", oto}, "sound is computed without a device"},
	{"okienko/internal/text/phrase", []string{"okienko/", fyne}, "a text is plain data"},
	{"okienko/internal/text/spoken", []string{"okienko/sounds", "okienko/internal/devices/speech", "okienko/cluster", fyne}, "text for the ear needs no voice"},
	{"okienko/internal/ui/screen", []string{"okienko/office", "okienko/cluster", "okienko/widgets", "okienko/internal/text/i18n", fyne}, "a screen is plain data"},
	{"okienko/internal/devices/ticket", []string{fyne, "okienko/office", "okienko/cluster"}, "a ticket is drawn from plain words"},
	{"okienko/internal/signage/slide", []string{fyne, "okienko/cluster"}, "a slide is drawn in software, from plain data"},
	{"okienko/internal/signage/media", []string{fyne, "okienko/office", "okienko/cluster", "okienko/internal/signage/media/convert"}, "a screen only decodes"},
	{"okienko/apps/kiosk/flow", []string{fyne, "okienko/cluster", "okienko/widgets"}, "a flow is pure"},
	{"okienko/apps/desk/flow", []string{fyne, "okienko/cluster", "okienko/widgets"}, "a flow is pure"},
	{"okienko/apps/hall/flow", []string{fyne, "okienko/cluster", "okienko/widgets"}, "a flow is pure"},
	{"okienko/apps/hall/flow/player", []string{fyne, "okienko/cluster", "okienko/widgets"}, "a flow is pure"},
	{"okienko/apps/kiosk/view", []string{fyneApp, "okienko/cluster"}, "a view only draws"},
	{"okienko/apps/desk/view", []string{fyneApp, "okienko/cluster"}, "a view only draws"},
	{"okienko/internal/sheets/report", []string{fyne, "okienko/office", "okienko/cluster"}, "what is written is plain tables"},
	{"okienko/internal/ui/page", []string{"okienko/office", "okienko/cluster", "okienko/widgets", fyne}, "a page is plain data"},
	{"okienko/internal/ui/signin", []string{fyne, "okienko/cluster", "okienko/widgets", "okienko/internal/machine/secrets"}, "a flow is pure"},
	{"okienko/internal/window/page/view", []string{fyneApp, "okienko/cluster", "okienko/office"}, "a view only draws"},
	{"okienko/apps/admin/flow", []string{fyne, "okienko/cluster", "okienko/widgets"}, "a flow is pure"},
	{"okienko/apps/admin/flow/setup", []string{fyne, "okienko/cluster", "okienko/widgets", "okienko/internal/machine/config"}, "a flow is pure"},
	{"okienko/apps/admin/flow/staff", []string{fyne, "okienko/cluster", "okienko/widgets", "okienko/internal/machine/secrets"}, "a flow is pure"},
	{"okienko/apps/admin/flow/content", []string{fyne, "okienko/cluster", "okienko/widgets", "okienko/internal/signage/slide", "okienko/internal/signage/media"}, "a flow is pure"},
	{"okienko/apps/admin/flow/screens", []string{fyne, "okienko/cluster", "okienko/widgets", "okienko/internal/signage/source"}, "a flow is pure"},
	{"okienko/apps/admin/flow/audit", []string{fyne, "okienko/cluster", "okienko/widgets"}, "a flow is pure"},
	{"okienko/apps/admin/view", []string{fyneApp, "okienko/cluster"}, "a view only draws"},
	{"okienko/internal/window/firststart/flow", []string{fyne, "okienko/cluster", "okienko/office", "okienko/widgets"}, "a flow is pure"},
	{"okienko/internal/window/firststart/view", []string{fyneApp, "okienko/cluster"}, "a view only draws"},
	{"okienko/internal/window/firststart", []string{fyneApp, "okienko/cluster/member", raft, bolt}, "the member program joins, not the window"},
	{"okienko/internal/window/devicesetup/flow", []string{fyne, "okienko/cluster", "okienko/widgets"}, "a flow is pure"},
	{"okienko/internal/window/devicesetup/view", []string{fyneApp, "okienko/cluster"}, "a view only draws"},
	{"okienko/internal/window/devicesetup", []string{fyneApp, "okienko/cluster/member", raft, bolt}, "a window knows nothing of raft"},
	{"okienko/internal/machine/secrets", []string{"okienko/cluster/member", raft, bolt, fyne, "okienko/apps"}, "PINs and notes need no screen"},
	{"okienko/apps/hall/view", []string{fyneApp, "okienko/cluster"}, "a view only draws"},
}

// only lists which of our packages may import a dependency directly.
var only = map[string][]string{
	"github.com/hashicorp/raft":             {"okienko/cluster/member", "okienko/cluster/member/journal"},
	"github.com/hashicorp/raft-boltdb/v2":   {"okienko/cluster/member"},
	bolt:                                    {"okienko/cluster/member"},
	"filippo.io/age":                        {"okienko/cluster/joining", "okienko/cluster/backup"},
	"golang.org/x/crypto/argon2":            {"okienko/internal/machine/secrets"},
	"golang.org/x/crypto/chacha20poly1305":  {"okienko/internal/machine/secrets"},
	"github.com/cloudflare/circl/group":     {"okienko/cluster/joining"},
	oto + "/v3":                             {"okienko/sounds/device"},
	"github.com/jfreymuth/pulse":            {"okienko/sounds/device"},
	fyneApp:                                 {"okienko/apps/kiosk", "okienko/apps/desk", "okienko/apps/hall", "okienko/apps/admin"},
	"github.com/go-gl/glfw/v3.4/glfw":       {"okienko/apps/desk", "okienko/internal/toolkit/wholescreen", "okienko/internal/toolkit/systemscale", "okienko/internal/toolkit/opengl", "okienko/internal/toolkit/idle", "okienko/internal/toolkit/repaint"},
	"github.com/go-gl/gl/v2.1/gl":           {"okienko/internal/toolkit/repaint"},
	"github.com/skip2/go-qrcode":            {"okienko/internal/devices/ticket", "okienko/internal/signage/slide", "okienko/internal/mail", "okienko/apps/web/site", "okienko/apps/kiosk/view", "okienko/internal/window/page/view"},
	"github.com/nicksnyder/go-i18n/v2/i18n": {"okienko/internal/text/i18n"},
	"github.com/wneessen/go-mail":           {"okienko/internal/mail"},
	"github.com/arran4/golang-ical":         {"okienko/internal/mail/ical"},
	"github.com/mmcdole/gofeed":             {"okienko/internal/signage/source"},
	"github.com/teambition/rrule-go":        {"okienko/internal/signage/source"},
	"go.bug.st/serial":                      {"okienko/internal/devices/printer"},
	"github.com/OpenPrinting/goipp":         {"okienko/internal/devices/printer"},
	"go.yaml.in/yaml/v3":                    {"okienko/internal/machine/config"},
	"github.com/xuri/excelize/v2":           {"okienko/internal/sheets/report", "okienko/internal/sheets/lists", "okienko/internal/sheets/table"},
	"github.com/gen2brain/mpeg":             {"okienko/internal/signage/media"},
	"github.com/klippa-app/go-pdfium":       {"okienko/internal/signage/media/convert"},
	"github.com/go-pdf/fpdf":                {"okienko/internal/sheets/report", "okienko/internal/window/keysheet"},
}

func TestNoForbiddenImports(t *testing.T) {
	deps := list(t, "{{.ImportPath}} {{join .Deps \" \"}}")
	for _, r := range rules {
		found := false
		for from, to := range deps {
			if from != strings.TrimSuffix(r.from, "/") && (!strings.HasSuffix(r.from, "/") || !strings.HasPrefix(from, r.from)) {
				continue
			}
			found = true
			for _, bad := range reached(from, to, r.forbidden) {
				t.Errorf("%s reaches %s, but %s", from, bad, r.why)
			}
		}
		if !found {
			t.Errorf("the rule for %s is about no package", r.from)
		}
	}
}

func TestExternalImportsAreConfined(t *testing.T) {
	for from, imports := range list(t, "{{.ImportPath}} {{join .Imports \" \"}}") {
		for _, i := range imports {
			if allowed, ruled := only[i]; ruled && !slices.Contains(allowed, from) {
				t.Errorf("%s imports %s: only %v may", from, i, allowed)
			}
		}
	}
}

// reached returns the forbidden packages among the dependencies.
func reached(from string, to, forbidden []string) []string {
	var bad []string
	for _, dep := range to {
		for _, f := range forbidden {
			own := dep == from || f == "okienko/" && strings.HasPrefix(dep, from+"/")
			// The fonts are plain files, with which flows measure text.
			if !own && (dep != "okienko/widgets/fonts" || f != "okienko/widgets") && (dep == f || strings.HasPrefix(dep, strings.TrimSuffix(f, "/")+"/")) {
				bad = append(bad, dep)
			}
		}
	}
	return bad
}

// list asks the go command about every package of ours.
func list(t *testing.T, format string) map[string][]string {
	t.Helper()
	cmd := exec.Command("go", "list", "-tags", "x11,hashicorpmetrics,no_animations,no_emoji,no_metadata", "-f", format, "okienko/...")
	cmd.Env = append(os.Environ(), "CGO_ENABLED=1") // windows always need cgo
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go list: %v\n%s", err, stderr.String())
	}
	found := make(map[string][]string)
	for line := range strings.Lines(string(out)) {
		words := strings.Fields(line)
		found[words[0]] = words[1:]
	}
	return found
}

func TestProgramsContainNoTestCode(t *testing.T) {
	deps := list(t, "{{.ImportPath}} {{join .Deps \" \"}}")
	for _, app := range []string{"admin", "desk", "hall", "kiosk", "member", "watchdog", "web"} {
		program := "okienko/apps/" + app
		if bad := reached(program, deps[program], []string{"okienko/test"}); len(bad) > 0 || len(deps[program]) == 0 {
			t.Errorf("%s reaches %d packages, and among them %v", program, len(deps[program]), bad)
		}
	}
}
