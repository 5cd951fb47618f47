package windows

import (
	"os"
	"path/filepath"

	"okienko/examples/lesznowola"
	"okienko/internal/machine/config"
	"okienko/internal/machine/identity"
	"okienko/test/kit/lab"
	"okienko/test/kit/loopback"
)

// town is an open office of one Linux machine, which the Windows computers join.
type town struct {
	trial
	*lab.Office
	file string // the machine file
}

func (t trial) town() *town {
	t.Helper()
	o := &town{trial: t, Office: &lab.Office{Lab: t.lab, Programs: built}, file: filepath.Join(t.lab.Dir, "machine.yaml")}
	t.must(os.WriteFile(o.file, []byte("listen: "+loopback.Address()+"\n"), 0o600))
	t.must(os.WriteFile(filepath.Join(t.lab.Dir, "office.yaml"), lesznowola.Office, 0o600))
	o.order("new", "-anyway", "-name", "back office")
	_, err := o.Member(&lab.Machine{ID: "first", File: o.file})
	t.must(err)

	m, err := config.ReadMachine(o.file)
	t.must(err)
	id, _, err := identity.Load(&m)
	t.must(err)
	o.Observer = lab.Observe(id, identity.Members(m))
	t.Cleanup(o.Observer.Close)
	t.must(o.OpenDay(t.step()))
	return o
}

// order runs a subcommand on the Linux machine, and returns its output.
func (o *town) order(args ...string) string {
	o.Helper()
	said, code := o.run("orders", nil, filepath.Join(built, "okienko-member"), append(args, o.file)...)
	if code != 0 {
		o.Fatalf("%q ended with %d: %s", args, code, said)
	}
	return said
}

// answers writes an answer file, and returns the installer's property that names it.
func (o *town) answers(role, settings string, flags ...string) string {
	o.Helper()
	text := o.order(append([]string{"invite", "-name", role, "-role", role, "-places", "2"}, flags...)...)
	text += "name: windows " + role + "\nlisten: " + loopback.Address() + "\n" + settings
	file := filepath.Join(o.lab.Dir, role+"-answers.yaml")
	o.must(os.WriteFile(file, []byte(text), 0o600))
	return "ANSWERS=" + onDriveZ(file)
}
