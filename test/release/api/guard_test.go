package api

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"
)

// sample is a released module in small.
var sample = map[string]string{
	"go.mod": "module okienko\ngo 1.26\n",
	"office/office.go": `package office
const Level = 1
const Places = 7
var Default Ticket
type Number int
type Ticket struct { No Number; Note string; base; hidden int }
type base struct { Since int }
func (t Ticket) Late(limit int) bool { return false }
func (t *Ticket) Close() {}
func Issue(count int, notes ...string) (Ticket, error) { panic(0) }
func First[T ~int | ~string](all []T) T { panic(0) }
type Printer interface { Print(Ticket) }
type Event interface { event() }
type Called struct{}
func (Called) event() {}
`,
	"cluster/cluster.go": `package cluster
import "okienko/internal/status/feed"
type Contact = feed.Contact
type Trouble = feed.Trouble
const Full = feed.Full
func Watch(func(feed.Contact)) {}
`,
	"internal/status/feed/feed.go": `package feed
type Contact struct { Trouble Trouble }
func (Contact) Carried() bool { return false }
type Trouble string
const Full Trouble = "full"
func Unreachable() {}
`,
	"widgets/widgets.go":             "package widgets\nimport \"okienko/office\"\nvar Shown office.Number\n",
	"sounds/sounds.go":               "package sounds\nfunc Play() {}\n",
	"sounds/device/device.go":        "package device\n",
	"sounds/device/mixer_windows.go": "package device\nfunc Mixer() {}\n",
}

// changed returns the sample's API after replacing texts, given in pairs, in its files and their names.
func changed(t *testing.T, pairs ...string) API {
	t.Helper()
	replace, files, same := strings.NewReplacer(pairs...).Replace, fstest.MapFS{}, true
	for name, text := range sample {
		files[replace(name)] = &fstest.MapFile{Data: []byte(replace(text))}
		same = same && replace(name+text) == name+text
	}
	if same && len(pairs) > 0 {
		t.Fatalf("%q changes nothing", pairs)
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	api, err := Read(dir)
	if err != nil {
		t.Fatal(err)
	}
	return api
}

func TestBreakingChangesAreReported(t *testing.T) {
	before := changed(t).Lines()
	for _, c := range []struct{ name, from, to, want string }{
		{"removed function", "func Play", "func play", "sounds.Play: removed"},
		{"rename without an alias", "Number", "Serial", "office.Number: removed"},
		{"retyped variable", "Default Ticket", "Default *Ticket", "office.Default: was var office.Ticket, is var *office.Ticket"},
		{"retyped field", "Note string", "Note int", "office.Ticket.Note: was field string, is field int"},
		{"other underlying type", "Number int", "Number int64", "office.Number: was type int, is type int64"},
		{"field now promoted", "Note string; base; hidden int }\ntype base struct {", "base }\ntype base struct { Note string;", "is promoted field string"},
		{"removed promoted field", "Since int", "", "office.Ticket.Since: removed"},
		{"no longer variadic", "...string", "[]string", "office.Issue: was"},
		{"narrower constraint", "~int | ~string", "~int", "office.First: was"},
		{"changed method", "Late(limit int)", "Late()", "office.Ticket.Late: was method(int) bool, is method() bool"},
		{"pointer receiver", "(t Ticket) Late", "(t *Ticket) Late", "is pointer method(int) bool"},
		{"method added to an interface", "Print(Ticket)", "Print(Ticket); Cut()", "is type interface{Cut; Print}"},
		{"interface sealed", "Print(Ticket)", "Print(Ticket); cut()", "office.Printer: was"},
		{"sealed interface not implemented", "func (Called) event() {}", "", "office.Called: no longer implements office.Event"},
		{"not comparable", "hidden int", "hidden []int", "office.Ticket: no longer comparable"},
		{"constant's value", "Places = 7", "Places = 8", "office.Places: was const untyped int = 7, is const untyped int = 8"},
		{"internal type's method", "Carried", "ViaOthers", "cluster.Contact.Carried: removed"},
		{"internal constant's value", `"full"`, `"disk_full"`, "cluster.Full: was"},
		{"alias made a type of its own", "Contact = feed.Contact", "Contact feed.Contact", "cluster.Watch: was"},
		{"removed on Windows", "func Mixer() {}", "", "sounds/device.Mixer: removed (func()) // only on windows"},
		{"left on Linux only", "sounds/sounds.go", "sounds/sounds_linux.go", "sounds.Play: removed (func()) // only on windows"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := strings.Join(changed(t, c.from, c.to).Broken(before), "\n"); !strings.Contains(got, c.want) {
				t.Errorf("want %q, got:\n%s", c.want, got)
			}
		})
	}
}

func TestCompatibleChangesPass(t *testing.T) {
	before := changed(t).Lines()
	for name, pairs := range map[string][]string{
		"additions":                 {"Note string", "Note string; Desk int", "func Play", "const Loud = 1\nfunc Play"},
		"parameter renamed":         {"limit int", "after int"},
		"rename with an alias":      {"type Number", "// Deprecated: use Serial.\ntype Number = Serial\ntype Serial", "Number", "Serial"},
		"rename of a sealed one":    {"type Event", "type Event = Fact\ntype Fact"},
		"internal package moved":    {"internal/status/feed", "internal/status/news", "feed", "news"},
		"internal type renamed":     {"feed.Contact", "feed.Link", "Contact struct", "Link struct", "(Contact)", "(Link)"},
		"earlier alias added":       {"type Contact =", "type Bond = feed.Contact\ntype Contact ="},
		"unreachable name removed":  {"func Unreachable() {}", ""},
		"value receiver":            {"(t *Ticket) Close", "(t Ticket) Close"},
		"promoted field now direct": {"base; hidden", "Since int; hidden"},
		"sealed interface grows":    {"{ event() }", "{ event(); Kind() }\nfunc (Called) Kind() {}"},
		"new feature level":         {"Level = 1", "Level = 2"},
		"now on every system":       {"mixer_windows", "mixer"},
	} {
		t.Run(name, func(t *testing.T) {
			api := changed(t, pairs...)
			if got := append(api.Broken(before), api.Nameless()...); len(got) > 0 {
				t.Error(strings.Join(got, "\n"))
			}
		})
	}
}

func TestNamelessTypesAreReported(t *testing.T) {
	for _, c := range []struct{ name, from, to, want string }{
		{"internal type", "type Contact = feed.Contact", "", "cluster.Watch uses internal/status/feed.Contact"},
		{"inside an aliased one", "{ Trouble Trouble }", "{ Trouble Trouble; Disks map[string]Disk }\ntype Disk int", "cluster.Contact.Disks uses internal/status/feed.Disk"},
		{"unexported type", "func Play() {}", "type tone int\nfunc Play(*tone) {}", "sounds.Play uses sounds.tone"},
		{"on Windows", "func Mixer() {}", "type line int\nvar Line line", "sounds/device.Line uses sounds/device.line // only on windows"},
		{"internal constant", "func Unreachable() {}", `const Hot Trouble = "hot"`, "cluster.Trouble has the value internal/status/feed.Hot"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := strings.Join(changed(t, c.from, c.to).Nameless(), "\n"); got != c.want {
				t.Errorf("want %q, got:\n%s", c.want, got)
			}
		})
	}
}
