package view_test

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/backups"
	"okienko/apps/admin/flow/computers"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/plan"
)

// replaceScenes returns the pages about computers that are off, or are replaced.
func replaceScenes() map[string]flow.Model {
	dead := health()
	dead.TolerableFailures, dead.Machines[1].Reachable = 0, false
	running := computers.Programs{
		Running: []remote.Status{{Machine: "m-1", Program: "admin"}, {Machine: "m-5", Program: "desk"}},
		Gone:    map[machines.ID]time.Duration{"m-2": 25 * time.Minute, "m-4": 66 * time.Hour},
	}

	books := town()
	books.Queue.Plan.Appointments = make([]plan.Offer, 1)
	marked := town()
	marked.Machines.Machines[2].StaysOn = false
	stopped := feed.Contact{Awaits: "Biletomat przy wejściu"}

	twins := town()
	next := twins.Machines.Machines[1]
	next.ID = "m-9"
	twins.Machines.Machines = append(twins.Machines.Machines, next)
	twins.Machines.Replacements = []machines.Replacement{{Old: "m-2", New: next.ID}}

	branch := town()
	display := &branch.Machines.Machines[2]
	display.Keeps, display.StaysOn, display.OutsideAddress = false, false, "urzad.example.pl:17411"

	alone := town()
	alone.Machines.Machines = alone.Machines.Machines[:1]
	failed := backups.Made{Problem: "make a backup in /mnt/kopie/okienko: too little space is left on the disk: 120 MB are free, and the backup needs 35 MB and leaves 300 MB to the office's data"}

	return map[string]flow.Model{
		"key-ends":        window(townWithEndingKey(), health(), press("secrets")),
		"replace-awaited": window(twins, health(), feed.Contact{Awaits: next.Name, AwaitsOld: true}, feed.Tick{Now: morning.Add(time.Minute)}),
		"mark":            window(town(), dead, pick("m-3"), press("stays_on")),
		"keep-on":         window(marked, dead, pick("m-3")),
		"remove-stopped":  window(town(), health(), stopped, pick("m-2"), press("remove")),
		"last-seen":       window(town(), dead, running, pick("m-2")),
		"technician":      window(town(), health(), press("technician"), write("technician_mail", "informatyk"), press("next")),
		"start-over":      window(alone, health(), press("start_over")),
		"start-over-fail": window(alone, health(), press("start_over"), write("name", alone.Machines.Machines[0].Name), press("next"), failed),
		"replace":         window(town(), dead, pick("m-2"), press("replace")),
		"replace-far":     window(branch, health(), pick("m-3"), press("replace")),
		"add-far":         addFar("urzad.example.pl:174110", press("next")),
		"add-far-file":    addFar("urzad.example.pl:17411", press("save_answers"), computers.FileSaved{Path: "/home/anna/Dokumenty/okienko-answers-hall-filia.yaml"}),
		"add-far-code":    addFar("urzad.example.pl:17411", press("next"), computers.Invited{Code: "7KF-2MQ-X4D", QR: "OKIENKO:", Expires: morning.Add(10 * time.Minute)}),
		"remove-needed":   window(town(), dead, pick("m-3"), press("remove")),
		"awaited":         window(town(), health(), stopped, feed.Tick{Now: morning.Add(time.Minute)}),
		"switch-off-one":  window(books, health(), press("switch_off")),
	}
}

// addFar fills in the form for a display in another building, and then sends further messages.
func addFar(address string, then ...flow.Msg) flow.Model {
	form := window(town(), health(), press("add"), write("name", "Filia"), choose("role", 2), choose("purpose", 1),
		press("far"), write("outside_address", address))
	return after(form, then...)
}

func townWithEndingKey() *office.State {
	key, template := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)), &x509.Certificate{NotAfter: morning.Time().AddDate(0, 11, 0)}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		panic(err)
	}
	s := town()
	s.Machines.Authorities = []machines.Authority{{Certificate: der}}
	return s
}
