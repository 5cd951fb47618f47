package forms

import (
	"slices"
	"strings"

	"okienko/apps/admin/listimport"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// The plan lists the staff. A role is a set of rights: some roles are built in, and an office may
// add its own. A grant gives a person a role, either everywhere or limited to some departments or
// units; see people_grants.go.

// peopleList returns the list of the staff.
func peopleList() List {
	at := func(p *plan.Plan, i int) *plan.Person { return &p.People[i] }
	return listOf(List{
		Path:          "people",
		Kind:          PersonKind,
		Columns:       []string{"person", "role"},
		EmptyKey:      "setup.nothing_yet_people",
		ImportSubject: listimport.People,
		Key:           func(p *plan.Plan, i int) string { return string(p.People[i].ID) },
		Row: func(p *plan.Plan, i int, lang string) page.Row {
			return page.Row{
				ID:     string(p.People[i].ID),
				Text:   NameOrPlaceholder("person", p.People[i].Name),
				Detail: personDetail(p, p.People[i], lang),
			}
		},
		Form: func(p *plan.Plan, i int) []Field {
			f := &form{path: ItemPath("people", i)}
			f.text("name", func(p *plan.Plan) *string { return &at(p, i).Name }).Label = "person_name"

			// Most people have one role. Its fields are then repeated on this form, and the list of roles is folded away,
			// as is every field that is added while f.rare is set.
			if len(at(p, i).Grants) == 1 {
				for _, one := range grantFields(p, i, 0) {
					one.IsMirror = true
					f.fields = append(f.fields, one)
				}
				f.rare = true
			}
			f.nestedList("grants", func(p *plan.Plan, lang string) phrase.Text { return grantsSummary(p, i, lang) })

			f.rare = true
			f.lastDay(func(p *plan.Plan) *calendar.Date { return &at(p, i).LastDay })
			f.selectMany("serves", serviceOptions, func(p *plan.Plan) *[]plan.ServiceID { return &at(p, i).Serves }).EmptyKey = "setup.everything"
			f.rare = len(at(p, i).Weights) == 0
			f.nestedList("weights", weightsSummary(func(p *plan.Plan) *[]plan.Weight { return &at(p, i).Weights }))
			return f.fields
		},
		nested: func(name string, i int) List {
			if name == "grants" {
				return grantsList(i)
			}
			return weightsList(ItemPath("people", i), func(p *plan.Plan) *[]plan.Weight { return &p.People[i].Weights })
		},
	}, func(p *plan.Plan) *[]plan.Person { return &p.People }, func(p *plan.Plan, id string, _ plan.Person) plan.Person {
		return plan.Person{ID: plan.PersonID(id), Grants: []plan.Grant{newGrant(p, firstRole(p))}}
	})
}

// personDetail returns a person's roles, and her last day if she has one.
func personDetail(p *plan.Plan, person plan.Person, lang string) phrase.Text {
	roles := joinOrCount(person.Grants, func(g plan.Grant) string { return i18n.Localize(lang, RoleName(p, g.Role, lang)) })
	if person.LastDay.IsZero() {
		return roles
	}
	return phrase.T("setup.role_until", "Role", i18n.Localize(lang, roles), "Date", calendartext.FormatDate(person.LastDay))
}

// lastDay adds the field for a person's last day. A date without a year that has only just passed
// is in the past, since a manager may well enter it a few days late.
func (f *form) lastDay(at func(*plan.Plan) *calendar.Date) {
	f.add("last_day", Field{
		Role:          LastDay,
		HasCalendar:   true,
		HintKey:       "setup.last_day_hint",
		ParseErrorKey: "setup.fault_date",
		Get:           func(p *plan.Plan) string { return dateOrEmpty(*at(p)) },
		Set: func(p *plan.Plan, text string, c Context) bool {
			if strings.TrimSpace(text) == "" {
				*at(p) = calendar.Date{}
				return true
			}

			typed, ok := calendartext.ParseNearDateTime(text, c.Today)
			if !ok || typed.HasTime {
				return false
			}
			*at(p) = typed.Date
			return true
		},
	})
}

// firstRole returns the role for a new person: manager for the first, to prevent a lock-out, and
// clerk for the rest.
func firstRole(p *plan.Plan) plan.RoleID {
	if len(p.People) == 0 {
		return plan.Manager
	}
	return plan.Clerk
}

// grantsList returns the list of a person's roles, each for some or all departments.
func grantsList(i int) List {
	at := func(p *plan.Plan) *[]plan.Grant { return &p.People[i].Grants }
	path := ItemPath("people", i) + ".grants"

	return listOf(List{
		Path:    path,
		Kind:    "grant",
		Columns: []string{"role", "details"},
		Row: func(p *plan.Plan, j int, lang string) page.Row {
			g := (*at(p))[j]
			row := page.Row{Text: RoleName(p, g.Role, lang), Detail: phrase.T("setup.everywhere")}
			switch {
			case slices.Contains(g.Departments, unchosen), slices.Contains(g.Units, unchosen):
				row.Detail = phrase.T("setup.none_chosen")
			case len(g.Departments) > 0:
				row.Detail = joinOrCount(g.Departments, func(d plan.DepartmentID) string { return DepartmentName(p, d, lang) })
			case len(g.Units) > 0:
				row.Detail = joinOrCount(g.Units, func(id plan.UnitID) string {
					unit, _ := p.Unit(id)
					return unit.Name.In(lang)
				})
			case isScreenRole(p, g.Role):
				row.Detail = phrase.T("setup.all_units")
			}
			return row
		},
		Form: func(p *plan.Plan, j int) []Field { return grantFields(p, i, j) },
	}, at, func(p *plan.Plan, _ string, _ plan.Grant) plan.Grant { return newGrant(p, plan.Clerk) })
}

// grantsSummary names a person's roles, each with its limits.
func grantsSummary(p *plan.Plan, i int, lang string) phrase.Text {
	var roles []string
	for j, g := range p.People[i].Grants {
		row := grantsList(i).Row(p, j, lang)
		roles = append(roles, i18n.Localize(lang, row.Text))
		if len(g.Departments)+len(g.Units) > 0 {
			roles[j] += " (" + i18n.Localize(lang, row.Detail) + ")"
		}
		if g.Books {
			roles[j] = i18n.Localize(lang, phrase.T("setup.with_books", "Role", roles[j]))
		}
		if g.Outages {
			roles[j] = i18n.Localize(lang, phrase.T("setup.with_outages", "Role", roles[j]))
		}
	}

	if roles == nil {
		return countOf(0)
	}
	return phrase.Literal(strings.Join(roles, ", "))
}

// grantFields returns the form of grant j of person i. It has only the fields that suit the role,
// or that have a value already.
func grantFields(p *plan.Plan, i, j int) []Field {
	grant := func(p *plan.Plan) *plan.Grant { return &p.People[i].Grants[j] }
	f := &form{path: ItemPath(ItemPath("people", i)+".grants", j)}
	g := grant(p)
	role := f.selectOne("role", roleOptions, func(p *plan.Plan) *string { return (*string)(&grant(p).Role) })
	role.ChangesOthers = true // another role changes the grant's departments and units too
	role.chooseWithBase = func(base, p *plan.Plan, id string) {
		*grant(p) = withRole(p, *grant(p), storedGrant(base, p.People[i], j), plan.RoleID(id))
	}

	needsDepartments := !isScreenRole(p, g.Role) && !isComputerRole(p, g.Role)
	if needsDepartments || len(g.Departments) > 0 {
		f.departments(grant)
	}
	needsUnits := isScreenRole(p, g.Role) && len(p.Units) > 0
	if needsUnits || len(g.Units) > 0 {
		f.units(grant)
	}

	if p.IsAtFrontOffice(*g) || g.Books {
		f.check("books_everywhere", func(p *plan.Plan) *bool { return &grant(p).Books })
	}

	granted, _ := p.Role(g.Role)
	publishesForUnits := len(g.Units) > 0 && slices.Contains(granted.Rights, plan.PublishContent)
	if publishesForUnits || g.Outages {
		f.check("outages_everywhere", func(p *plan.Plan) *bool { return &grant(p).Outages })
	}
	return f.fields
}

// rolesList returns the list of the roles that the plan defines. The built-in roles are not in it.
func rolesList() List {
	at := func(p *plan.Plan, i int) *plan.Role { return &p.Roles[i] }
	return listOf(List{
		Path:     "roles",
		Kind:     "role",
		Columns:  []string{"role", "details"},
		EmptyKey: "setup.nothing_yet_roles",
		Key:      func(p *plan.Plan, i int) string { return string(p.Roles[i].ID) },
		Row: func(p *plan.Plan, i int, lang string) page.Row {
			return page.Row{
				Text:   NameOrPlaceholder("role", p.Roles[i].Name.In(lang)),
				Detail: phrase.Plural("setup.rights", len(p.Roles[i].Rights)),
			}
		},
		Form: func(_ *plan.Plan, i int) []Field {
			f := &form{path: ItemPath("roles", i)}
			f.name(func(p *plan.Plan) *plan.Names { return &at(p, i).Name })
			f.selectMany("rights", rightOptions, func(p *plan.Plan) *[]plan.Right { return &at(p, i).Rights })
			return f.fields
		},
		neededBy: func(p *plan.Plan, i int) phrase.Text {
			return countReason("setup.stays_role", edit.Uses(p, p.Roles[i].ID))
		},
	}, func(p *plan.Plan) *[]plan.Role { return &p.Roles }, func(_ *plan.Plan, id string, _ plan.Role) plan.Role {
		return plan.Role{ID: plan.RoleID(id)}
	})
}

func rightOptions(*plan.Plan) (all []Option) {
	for _, r := range plan.Rights() {
		all = append(all, Option{ID: string(r), Text: phrase.T("right." + string(r))})
	}
	return all
}

// roleOptions returns the built-in roles and the plan's own.
func roleOptions(p *plan.Plan) (all []Option) {
	for _, r := range plan.UsualRoles() {
		if _, own := ownRole(p, r.ID); !own {
			all = append(all, Option{
				ID:          string(r.ID),
				Text:        phrase.T("usualrole." + string(r.ID)),
				Description: phrase.T("roledoes." + string(r.ID)),
			})
		}
	}

	for _, r := range p.Roles {
		own := Option{ID: string(r.ID), Name: r.Name}
		if !isOwnRole(r) { // once the office has changed its rights, the description may be false
			own.Description = phrase.T("roledoes.it")
		}
		all = append(all, own)
	}
	return all
}

// ownRole returns the role with an ID that p defines itself. It returns false for a built-in or
// unknown role.
func ownRole(p *plan.Plan, id plan.RoleID) (plan.Role, bool) {
	for _, r := range p.Roles {
		if r.ID == id {
			return r, true
		}
	}
	return plan.Role{}, false
}

// RoleName returns the name of a role, or its ID if the role is unknown.
func RoleName(p *plan.Plan, id plan.RoleID, lang string) phrase.Text {
	if own, found := ownRole(p, id); found {
		return phrase.Literal(own.Name.In(lang))
	}
	if _, isBuiltIn := p.Role(id); isBuiltIn {
		return phrase.T("usualrole." + string(id))
	}
	return phrase.Literal(string(id))
}
