package plan

// HasOwnWeek reports whether a unit follows neither office nor building on this day, by the plan or by an entry.
func (d Day) HasOwnWeek(id UnitID) bool { return d.ofUnit(id).isApart }

// WithoutAbsences returns a copy of the plan without any desk's absence.
func (p *Plan) WithoutAbsences() *Plan {
	next := *p
	next.Absences = nil
	next.Calendar = without(p.Calendar, func(e CalendarEntry) bool { return e.What == Away })
	return &next
}
