package plan

import "reflect"

// SameSurroundings reports whether two plans differ at most in their services and offers, and in parts
// that no [Day] reads. A service with equal settings in both then has the same hours and place on every
// date, so a comparison of the plans need not resolve its days.
func SameSurroundings(a, b *Plan) bool {
	// A part that is added to the plan later counts until it is listed here.
	surroundings := func(p Plan) Plan {
		p.Revision = 0
		p.Services = nil
		p.Appointments = nil
		p.Menu = nil
		p.People = nil
		return p
	}
	return reflect.DeepEqual(surroundings(*a), surroundings(*b))
}
