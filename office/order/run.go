package order

// Owns reports whether the shift calls c as its own ticket, and not to help another department.
func (sh *Shift) Owns(c *Candidate) bool {
	return percent(sh.Weights, c.Service) > 0 && sh.allows(c) || sh.isReservedHere(c)
}

// run returns the number of priority tickets called in a row by the desks that could have called c.
func (sh *Shift) run(c *Candidate) int {
	if uint(c.Service) >= uint(len(sh.Runs)) || sh.isReservedHere(c) {
		return sh.InARow
	}
	return sh.Runs[c.Service]
}

// Count records that the shift has called c, for Rules.Crowd. The call counts for every service that
// c competed with: the shift's own, or those of the department that it helps. Runs is changed in
// place, so shifts can share it.
func (sh *Shift) Count(c *Candidate) {
	rivals := sh.Weights
	if sh.Helped = percent(sh.Weights, c.Service) == 0 && !sh.isReservedHere(c); sh.Helped {
		rivals = sh.helpWith(c.Service)
	} else {
		sh.InARow = After(sh.InARow, c.Class)
	}
	for service, weight := range rivals[:min(len(rivals), len(sh.Runs))] {
		if weight > 0 {
			sh.Runs[service] = After(sh.Runs[service], c.Class)
		}
	}
}

// helpWith returns the weights of the help that covers a service, or nil.
func (sh *Shift) helpWith(service int) []int64 {
	for i := range sh.Helps {
		if weights := sh.Helps[i].Weights; percent(weights, service) > 0 {
			return weights
		}
	}
	return nil
}
