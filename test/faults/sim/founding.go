package sim

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/machines"
)

// oldReleaseID is the ID of a computer that has the previous release and is never switched on.
// While the register lists it, the office stays at that release's feature level.
const oldReleaseID = "old-desk"

// foundOffice founds the office on a manager's computer and lets the others join, as people do.
func (site *Site) foundOffice() {
	first := site.newComputer(machines.Admin)
	err := os.MkdirAll(site.backupDir(), 0o700)
	if err == nil {
		site.recoveryKey, err = cluster.Found(first.folder(), cluster.Founding{
			Machine: first.name, Addresses: []string{first.address()}, Version: site.version(),
		}, time.Now())
	}
	if err == nil {
		err = first.readID()
	}
	if err != nil {
		site.failf("the office cannot be founded: %w", err)
		return
	}

	site.install(first)
	site.settle()

	roles := slices.Clone(site.settings.Roles)
	for len(roles) < site.settings.Members-1 {
		roles = append(roles, site.anyRole())
	}
	for _, role := range roles {
		site.mustAddMember(site.newComputer(role))
	}

	windowRoles := []machines.Role{machines.Kiosk, machines.Desk, machines.Hall}
	for i := range site.settings.Windows {
		w := site.newWindow(site.newComputer(windowRoles[i%len(windowRoles)]))
		if site.mustAdmit(w.computer, false) {
			site.windows = append(site.windows, w)
			w.open()
		}
	}

	if site.settings.NoFaults {
		return
	}
	kiosk := site.newWindow(site.newComputer(machines.Kiosk))
	if site.mustAdmit(kiosk.computer, false) {
		kiosk.hasNoUser = true
		site.probeKiosk = kiosk
		kiosk.open()
	}
	site.settle()
	site.backUp()
}

// backdateFounding changes the founding command to the previous release's feature level, if the
// settings ask for it.
func (site *Site) backdateFounding(command *machines.FoundOffice) {
	if command == nil || !site.settings.StartsAtOldLevel {
		return
	}
	command.Level = office.Level - 1
	command.Machines = append(command.Machines, machines.Machine{
		ID:        oldReleaseID,
		Name:      oldReleaseID,
		Role:      machines.Desk,
		Key:       strings.Repeat("0", 64),
		Level:     command.Level,
		Processes: []machines.Process{{Place: "desk-1", Life: strings.Repeat("0", 16), Count: 1}},
	})
}

// readID sets the computer's ID from the credentials that the office has given it.
func (c *computer) readID() error {
	creds, err := c.folder().Credentials()
	c.id = creds.Machine
	return err
}

// anyRole returns the role of a new computer that keeps the log.
func (site *Site) anyRole() machines.Role { return site.anyOf(machines.Roles()) }

func (site *Site) version() string { return fmt.Sprintf("1.%d.0", site.release) }

// backupDir returns the folder for all members' backups. It is on no computer, so no fault destroys
// it.
func (site *Site) backupDir() string { return filepath.Join(site.dir, "backups") }
