package imports

// groups are the folders of the module, each with all that is under it. A package imports only from its own
// group and those before it. internal/README.md and test/README.md say what belongs in theirs.
var groups = []string{
	"office",
	"widgets/fonts",       // plain files, with which text is measured without a toolkit
	"examples/lesznowola", // plain files, which the first start offers
	"internal/sys",
	"internal/text",
	"internal/brand",
	"internal/status",
	"internal/ui",
	"sounds",
	"internal/devices",
	"internal/mail",
	"internal/sheets",
	"internal/signage",
	"cluster",
	"internal/machine",
	"widgets",
	"internal/toolkit",
	"internal/window",
	"apps",
	"fyne-cross",
	"test/kit",
	"test/system",
	"test/faults",
	"test/release",
	"test/bench",
	"test/imports",
	"examples",
	"docs",
}

const (
	fyne = "fyne.io/fyne/v2/..."
	raft = "github.com/hashicorp/... go.etcd.io/bbolt/..."

	// helpers serve tests, but lie beside the code that they stand in for. They may import test/kit.
	helpers = ".../*test .../fake*"
	// product is what the programs are made of.
	product = "... !test/... !examples/... examples/lesznowola/... !.../*test !.../fake*"
)

// rules say what the order of the groups cannot: no package of from imports one of never, even through others.
var rules = []struct {
	from, never set
	why         string
}{
	{product, "test/... " + helpers, "programs contain no test code"},

	{"office/...", "... !office/... " + fyne + " " + raft, "the rules stand on nothing of ours"},
	{"office/feature", "...", "every package may name a feature"},
	{"sounds", "... github.com/ebitengine/oto/...", "sound is computed without a device"},
	{"internal/text/phrase", "...", "a text is plain data"},
	{
		"internal/sys/... internal/brand/... internal/devices/... internal/toolkit/... widgets/... cluster/joining " +
			"internal/ui/screen internal/ui/page internal/window/page/view internal/window/firststart/flow " +
			"apps/admin/report internal/signage/media",
		"office/...", "it works on plain values",
	},
	{"widgets/... internal/toolkit/...", "cluster/...", "it only draws"},
	{"internal/ui/screen", "internal/text/i18n/...", "a screen is translated when it is drawn"},

	{
		product + " !widgets !internal/toolkit/... !internal/window/... " +
			"!apps/admin !apps/desk !apps/hall !apps/kiosk !apps/*/view/... !apps/hall/playout !apps/desk/overlay",
		fyne, "only windows draw",
	},
	{product + " !apps/* !internal/toolkit/application", "fyne.io/fyne/v2/app/...", "only a program opens a window"},
	{
		".../flow/...",
		fyne + " widgets/... !widgets/fonts cluster/... internal/machine/... internal/signage/...",
		"a flow is pure",
	},
	{".../view/...", "cluster/...", "a view only draws"},
	{"apps/kiosk/... apps/hall/...", "internal/window/page/framed internal/window/page/surface", "a public screen has none of the manager's controls"},

	{product + " !cluster/member/... !apps/member/...", "cluster/member/... " + raft, "only a member holds the log"},
	{
		"cluster/member/internal/... !cluster/member/internal/journal !cluster/member/internal/store !cluster/member/internal/transport !cluster/member/internal/fork",
		"cluster/member/... !cluster/member/internal/... " + raft,
		"a service knows the member only by an interface",
	},
	{
		"cluster/member/internal/journal cluster/member/internal/store cluster/member/internal/transport cluster/member/internal/fork",
		"cluster/member cluster/member/internal/service", "a part of the member knows neither the whole nor its services",
	},
	{"cluster/member/internal/standing", "... !cluster/member/internal/logpos", "it judges plain facts"},
	{
		"cluster/... !cluster/member/... !cluster/clustertest",
		"internal/... !internal/sys/... !internal/text/... !internal/status/...",
		"every program contains the client, so it stays light",
	},
	{"cluster/member/... apps/member/...", "internal/ui/...", "a member has no screen"},
	{"apps/web/...", "cluster/vault/... cluster/member/... " + fyne + " " + raft, "what faces the internet has no screen, no log and no keys"},
}

// only lists which of our packages may import a dependency directly.
var only = map[string]set{
	"github.com/hashicorp/raft":             "cluster/member cluster/member/internal/journal cluster/member/internal/store cluster/member/internal/transport cluster/member/internal/fork",
	"github.com/hashicorp/raft-boltdb/v2":   "cluster/member/internal/store",
	"go.etcd.io/bbolt":                      "cluster/member/internal/store",
	"filippo.io/age":                        "cluster/joining cluster/backup",
	"golang.org/x/crypto/argon2":            "internal/machine/secrets",
	"golang.org/x/crypto/chacha20poly1305":  "internal/machine/secrets",
	"github.com/cloudflare/circl/group":     "cluster/joining",
	"github.com/ebitengine/oto/v3":          "sounds/device",
	"github.com/jfreymuth/pulse":            "sounds/device internal/devices/outputs",
	"fyne.io/fyne/v2/app":                   "internal/toolkit/application",
	"github.com/go-gl/glfw/v3.4/glfw":       "apps/desk internal/toolkit/...",
	"github.com/jezek/xgb":                  "apps/admin/clipboard apps/desk/hotkey apps/desk/overlay internal/toolkit/filmpane internal/toolkit/xwindow",
	"github.com/fsnotify/fsnotify":          "internal/window/appshell",
	"github.com/go-gl/gl/v2.1/gl":           "internal/toolkit/repaint",
	"github.com/skip2/go-qrcode":            "internal/devices/ticket internal/signage/slide internal/mail apps/web/site apps/hall/view apps/kiosk/view internal/window/page/framed",
	"github.com/nicksnyder/go-i18n/v2/i18n": "internal/text/i18n",
	"github.com/mholt/acmez/v3":             "apps/web/certify",
	"github.com/wneessen/go-mail":           "internal/mail",
	"github.com/arran4/golang-ical":         "internal/mail/ical",
	"github.com/mmcdole/gofeed":             "internal/signage/source",
	"github.com/teambition/rrule-go":        "internal/signage/source",
	"go.bug.st/serial":                      "internal/devices/printer",
	"github.com/OpenPrinting/goipp":         "internal/devices/cups",
	"go.yaml.in/yaml/v3":                    "internal/machine/config",
	"github.com/xuri/excelize/v2":           "apps/admin/report apps/admin/listimport internal/sheets/table test/kit/realqueues",
	"github.com/gen2brain/mpeg":             "internal/signage/media",
	"github.com/klippa-app/go-pdfium":       "apps/admin/convert",
	"codeberg.org/go-pdf/fpdf":              "apps/admin/report internal/window/keysheet",
}

// keptInInternal stays in internal/ although one program uses it.
const keptInInternal set = "internal/sys/filemap " + // the member's store imports it, and cannot import from apps
	"internal/toolkit/filmpane" // all that relies on the insides of Fyne stands together
