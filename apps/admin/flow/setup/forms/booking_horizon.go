package forms

import (
	"slices"
	"strconv"

	"okienko/office/plan"
)

// The horizon is how many days ahead residents can book. Each offer of appointments has its own.
// The form with the rules for all appointments has one field that sets the horizon of several
// offers at once, after a drop-down in which the user ticks those offers.

// horizon adds the field for the horizon of all offers.
func (f *form) horizon() {
	added := f.add("horizon", Field{
		Role:          SharedHorizon,
		IsMirror:      true,
		ChangesOthers: true,
		ParseErrorKey: "bookingrules.fault_horizon",
		EmptyKey:      "bookingrules.differs",
	})

	// The getter and setter begin with no offer left out. The page replaces them, since it knows which
	// offers the user has unticked.
	*added = WithoutOffers(*added, nil)
}

// WithoutOffers returns f with a getter and setter for the horizon of every offer that is not in
// unticked. The field is empty while their horizons differ, and emptying it changes none of them.
func WithoutOffers(f Field, unticked []plan.OfferID) Field {
	f.Get = func(p *plan.Plan) string {
		ticked := slices.DeleteFunc(slices.Clone(p.Appointments), func(o plan.Offer) bool { return slices.Contains(unticked, o.ID) })
		if len(OffersByHorizon(ticked)) != 1 {
			return ""
		}
		return strconv.Itoa(ticked[0].Filled().Horizon)
	}

	f.Set = func(p *plan.Plan, text string, _ Context) bool {
		var days int
		isNumber := SetNumber(&days, text, 0)
		if !isNumber || days > plan.MaxHorizon {
			return false
		}

		for i, o := range p.Appointments {
			// The number of days is 0 if the field is empty.
			isChanged := days != 0 && days != o.Filled().Horizon
			if isChanged && !slices.Contains(unticked, o.ID) {
				p.Appointments[i].Horizon = days
			}
		}
		return true
	}

	return f
}

// OffersByHorizon groups offers by their horizon in days.
func OffersByHorizon(offers []plan.Offer) map[int][]plan.Offer {
	groups := make(map[int][]plan.Offer)
	for _, o := range offers {
		days := o.Filled().Horizon
		groups[days] = append(groups[days], o)
	}
	return groups
}
