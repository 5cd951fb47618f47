package e2e

import (
	"context"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"okienko/office/machines"
	"okienko/test/kit/label"
)

// removedText is shown by a window whose machine was removed.
var removedText = label.Start(7, "trouble.removed")

// TestARemovedComputerRejoins removes one of two computers. Its window reports that at once, and
// again after a restart with no member reachable. With a new code it rejoins.
func TestARemovedComputerRejoins(t *testing.T) {
	t.Parallel()
	o := beforeTrouble(t)
	ctx, l, member := o.ctx, o.lab, o.program
	manager := sitAt(t, ctx, l, "admin", "")
	manager.foundsAnOffice("Tab", "Tab", "Right")
	manager.sees(label.Of("admin.state_current"), "F6")
	kiosk := sitAt(t, ctx, l, "kiosk", kioskSettings)
	manager.letsIn(kiosk, manager.address)
	current(t, ctx, member, kiosk.file)

	first := idOf(t, ctx, member, manager.file)
	revoke := exec.CommandContext(ctx, member, "revoke", "-machine", first, "-as", founder, manager.file)
	revoke.Stdin = strings.NewReader(managersPIN + "\n")
	out, err := revoke.CombinedOutput()
	if err != nil {
		t.Fatalf("revoke: %v: %s", err, out)
	}
	kiosk.sees(removedText)
	kiosk.window.Stop()
	manager.window.Stop()
	kiosk.start()
	kiosk.sees(removedText)

	manager.start()
	manager.signsInAsFounder()
	manager.sees(label.Of("admin.state_current"), "F6")
	code := manager.asksForCode("Kiosk", machines.Kiosk)
	kiosk.presses("Return") // from the page for residents to the form
	kiosk.typesCode(code, manager.address)
	manager.compares(kiosk)
	current(t, ctx, member, kiosk.file)
	if second := idOf(t, ctx, member, manager.file); second == first {
		t.Errorf("it is back under its old name %s", first)
	}
	o.opensDay(manager.file)
	o.kiosk = kiosk

	// The terminal asks for the manager's PIN, which a script pipes to it.
	invite := []string{member, "invite", "-name", "Pokoj", "-role", "desk", "-keeps-log=false", "-as", founder, manager.file}
	_, err = l.Start("invite", nil, "sh", append([]string{"-c", `echo "$0" | "$@"`, managersPIN}, invite...)...)
	must(t, err)
	deskFile := o.emptyComputer("Pokoj", deskSettings)
	does(t, ctx, member, "join", "-invitation", said(t, ctx, l.Log("invite"), "(OKIENKO:[0-9A-Z-]+)"), deskFile)
	o.desk = o.opens("desk", deskFile, deskWidth, deskHeight)
	o.servesATicket(manager.file, 1)
}

var kioskLine = regexp.MustCompile(`(m-[0-9a-f]{16})\s+Kiosk\s.*belongs`)

// idOf returns the kiosk's machine ID.
func idOf(t *testing.T, ctx context.Context, member, file string) string {
	t.Helper()
	out, err := exec.CommandContext(ctx, member, "machines", file).CombinedOutput()
	found := kioskLine.FindSubmatch(out)
	if err != nil || found == nil {
		t.Fatalf("machines: %v: %s", err, out)
	}
	return string(found[1])
}
