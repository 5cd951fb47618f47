package e2e

import (
	"testing"
	"time"

	"okienko/examples/lesznowola"
	"okienko/internal/machine/config"
	"okienko/office/officetest"
	"okienko/office/queue"
	"okienko/test/kit/lab"
)

// BenchmarkLetter measures from a key in the manager's window until the screen shows all that follows
// from it, with the example's 26 services and with 520 services and 300 people. The field is the
// slowest, a service's name, which is also in a list, on a tile and on the paper ticket.
func BenchmarkLetter(b *testing.B) {
	for _, size := range []struct {
		name   string
		copies int
	}{{"small", 1}, {"large", 20}} {
		b.Run(size.name, func(b *testing.B) {
			o := newBenchOffice(b)
			p, err := config.ReadOfficeText("office.yaml", lesznowola.Office)
			o.check(err)
			p = officetest.Staffed(officetest.Large(p, size.copies), 15*size.copies)
			p.Revision++
			o.do(queue.AdoptPlan{Plan: p})
			times{"letter": o.typeAt(o.serviceName(p.Services[0].Name.EN))}.report(b)
		})
	}
}

// serviceName opens a manager's window at the end of the first service's Polish name.
func (o *benchOffice) serviceName(english string) *lab.Display {
	m, err := o.ManagersMachine()
	o.check(err)
	d, _ := o.window("admin", m, deskWidth, deskHeight, nil)
	o.check(d.Shows(o.ctx, "manager", "Stan cywilny"))
	o.check(d.Key(o.ctx, "F5"))
	o.check(d.Shows(o.ctx, "manager", "Serie numer"))
	o.check(d.Key(o.ctx, "Down", "Down", "Down", "Down", "Return")) // services
	o.check(d.Shows(o.ctx, "manager", "po angielsku"))
	o.check(d.TouchText(o.ctx, "manager", english))
	o.check(d.Key(o.ctx, "shift+Tab", "End"))
	o.check(d.WaitStable(o.ctx, "manager"))
	return d
}

// typeAt types a word and deletes it, letter by letter, and returns how long each key took.
func (o *benchOffice) typeAt(d *lab.Display) (took []time.Duration) {
	const word = "zabudowy"
	watch := o.stopwatch(d)
	for n := 0; o.b.Loop(); n++ {
		key := "BackSpace"
		if at := n % (2 * len(word)); at < len(word) {
			key = word[at : at+1]
		}
		took = append(took, last(o.timed(watch, func() error { return watch.Key(key) })).After)
	}
	_, err := d.Picture(o.ctx, "typed")
	o.check(err)
	return took
}
