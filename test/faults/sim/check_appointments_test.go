package sim

import (
	"testing"

	"okienko/office/machines"
	"okienko/test/kit/suite"
)

// All computers are lost after an appointment that the backup lacks, and only the second turns up again.
func TestAnAppointmentOutlivesARestore(t *testing.T) {
	t.Parallel()
	roles := []machines.Role{machines.Desk}
	if suite.Whole() {
		roles = append(roles, machines.Kiosk)
	}

	for _, role := range roles {
		script{roles: []machines.Role{role, machines.Kiosk}, play: func(site *Site) {
			site.backUp()
			appointment := site.book()
			site.settle()

			all := site.machines
			site.lose(all...)
			site.restore()
			site.discard(all[0])
			site.discard(all[2])
			all[1].isLost = false
			all[1].boot()
			site.readmitStrays()
			site.settle()

			site.checkAppointments()
			if appointment.id == "" || !site.hasAppointment(appointment) {
				site.failf("the appointment %q is not there", appointment.id)
			}
		}}.run(t, "on a "+string(role))
	}
}
