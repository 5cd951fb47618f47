package plan

// This file checks the parts of a plan that say who does what: help between departments, weights,
// roles and people.

// checkHelp checks the departments that d helps or can help. They must be other departments of the
// same building, whose residents hear the calls of d's desks.
func (c *checker) checkHelp(path string, d Department) {
	var sameBuilding []Department
	for _, o := range c.plan.Departments {
		if len(d.Helps)+len(d.CanHelp) > 0 && o.Site == d.Site && o.ID != d.ID {
			sameBuilding = append(sameBuilding, o)
		}
	}
	others := idSetOf(sameBuilding, func(d Department) string { return string(d.ID) })

	checkHelped := func(list, at string, id DepartmentID) {
		c.checkUniqueIn(list, at, "help for", string(id))
		c.checkDefined(at, "department of the same building", string(id), others)
		if !c.plan.Heard(d.ID, id) {
			c.report(at, NotHeard, "who waits for %q does not hear it when desks of %q call: let them call into the same halls", id, d.ID)
		}
	}

	for i, h := range d.Helps {
		at := itemPath(path+".helps", i)
		checkHelped(path, at+".department", h.Department)
		c.checkRange(at+".after", h.After, 1, 480, "the wait after which to help must be 1 to 480 minutes")
	}
	for i, id := range d.CanHelp {
		checkHelped(path+".can_help", itemPath(path+".can_help", i), id)
	}
}

// checkWeights checks service weights. Each service may appear only once.
func (c *checker) checkWeights(path string, weights []Weight, services idSet) {
	for i, w := range weights {
		at := itemPath(path+".weights", i)
		c.checkUniqueIn(path, at+".service", "weight of", string(w.Service))
		c.checkDefined(at+".service", "service", string(w.Service), services)
		c.checkRange(at+".percent", w.Percent, 1, 1000, "%d is not allowed: use 1 to 1000 percent; 100 is the usual", w.Percent)
	}
}

func (c *checker) checkRoles() {
	rights := idSetOf(Rights(), func(r Right) string { return string(r) })
	for i, r := range c.plan.Roles {
		path := itemPath("roles", i)
		c.checkID(path+".id", "role", string(r.ID))
		c.requireName(path+".name", r.Name)

		if len(r.Rights) == 0 {
			c.report(path+".rights", NoneListed, "this role allows nothing: list at least one right")
		}
		for j, right := range r.Rights {
			c.checkDefined(itemPath(path+".rights", j), "right", string(right), rights)
		}
	}
}

func (c *checker) checkPeople() {
	p := c.plan
	roles := c.roleIDs()
	problemsBefore := len(c.problems)
	for i, person := range p.People {
		path := itemPath("people", i)
		c.checkUnique(path+".id", "person", string(person.ID))

		if person.Name == "" {
			c.report(path+".name", Missing, "the name is missing: write it as colleagues read it")
		}

		if len(person.Grants) == 0 {
			c.report(path+".grants", NoneListed, "this person may do nothing: give at least one role")
		}
		for j, g := range person.Grants {
			c.checkGrant(itemPath(path+".grants", j), g, roles)
		}

		for j, s := range person.Serves {
			c.checkDefined(itemPath(path+".serves", j), "service", string(s), c.serviceIDs)
		}
		c.checkWeights(path, person.Weights, c.serviceIDs)
	}

	// The office must not lock itself out. This is reported only if the people have no other
	// problem, which could be its cause.
	if len(c.problems) == problemsBefore && len(p.People) > 0 {
		c.checkManagers()
	}
}

// checkManagers checks that somebody without a last day may edit people in all departments.
func (c *checker) checkManagers() {
	leaving := -1 // the index of a manager who has a last day
	for i, person := range c.plan.People {
		if !c.plan.editsAllPeople(person) {
			continue
		}
		if person.LastDay.IsZero() {
			return
		}
		leaving = i
	}

	if leaving < 0 {
		c.report("people", NobodyRuns, "nobody here may change who works here: give somebody the role %q in all departments", Manager)
		return
	}
	c.report(itemPath("people", leaving)+".last_day", NobodyStays,
		"after this day nobody could change who works here: give somebody without a last day the role %q in all departments", Manager)
}

// roleIDs returns the identifiers of the built-in roles and the plan's own.
func (c *checker) roleIDs() idSet {
	var roles []string
	for _, r := range append(UsualRoles(), c.plan.Roles...) {
		if !contains(roles, string(r.ID)) {
			roles = append(roles, string(r.ID))
		}
	}
	return idSetOf(roles, func(id string) string { return id })
}

func (c *checker) checkGrant(path string, g Grant, roles idSet) {
	c.checkDefined(path+".role", "role", string(g.Role), roles)
	for i, d := range g.Departments {
		c.checkDefined(itemPath(path+".departments", i), "department", string(d), c.departmentIDs)
	}
	for i, u := range g.Units {
		if u != "" || !c.atLevel(g.FeatureLevel()) { // "" is the office itself
			c.checkDefined(itemPath(path+".units", i), "unit", string(u), c.unitIDs)
		}
	}
}

// editsAllPeople reports whether a person may edit people in all departments.
func (p *Plan) editsAllPeople(person Person) bool {
	for _, g := range person.Grants {
		role, _ := p.Role(g.Role)
		isEverywhere := len(g.Departments)+len(g.Units) == 0
		if isEverywhere && contains(role.Rights, EditPeople) {
			return true
		}
	}
	return false
}
