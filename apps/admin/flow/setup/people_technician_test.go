package setup

import (
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// withRoleAtHand opens the form of a person with a grant, in a town that has a further role.
func withRoleAtHand(t *testing.T, role plan.Role, grant string) *manager {
	p := town()
	p.Units = []plan.Unit{{ID: "culture", Name: plan.Names{PL: "Dom Kultury"}}}
	p.Roles = []plan.Role{role}
	p.People = []plan.Person{
		{ID: "a", Name: "A", Grants: []plan.Grant{{Role: plan.Manager}}},
		{ID: "b", Name: "B", Grants: []plan.Grant{grantOf(grant)}},
	}
	w := newManager(t, p)
	w.open("people")
	w.row("b")
	return w
}

func technicianWith(right plan.Right) plan.Role {
	role := forms.TechnicianRole()
	role.Rights = append(role.Rights, right)
	return role
}

func (w *manager) roleDescription(id string) string {
	rows := w.block(firstGrant + ".role").Rows
	i := slices.IndexFunc(rows, func(r page.Row) bool { return r.ID == id })
	return i18n.Localize("en", rows[i].Detail)
}

func TestBothTechniciansAreDescribed(t *testing.T) {
	w := withRoleAtHand(t, forms.TechnicianRole(), "clerk tax")
	for id, want := range map[string]string{"it": "A manager replaces PINs", "technician": "Does not add computers"} {
		if got := w.roleDescription(id); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q in it", id, got, want)
		}
	}
	w = withRoleAtHand(t, technicianWith(plan.EditPeople), "clerk tax")
	if got := w.roleDescription("it"); got != "" {
		t.Errorf("a role whose rights were changed is described as %q", got)
	}
}

func TestATechnicianIsAskedForDepartmentsOnlyWhereTheyMatter(t *testing.T) {
	for name, c := range map[string]struct {
		role         plan.Role
		stored, want string
		isAsked      bool
	}{
		"a clerk before":       {forms.TechnicianRole(), "clerk tax", "it", false},
		"an editor before":     {forms.TechnicianRole(), "editor @culture", "it", false},
		"a stored limit stays": {forms.TechnicianRole(), "it tax", "it tax", true},
		"he also serves":       {technicianWith(plan.Serve), "manager", "it ?", true},
		"he also publishes":    {technicianWith(plan.PublishContent), "editor @culture", "it ? @culture", true},
	} {
		t.Run(name, func(t *testing.T) {
			w := withRoleAtHand(t, c.role, c.stored)
			w.pick(firstGrant+".role", "it")
			wantGrant(t, w.draft().People[1].Grants[0], c.want)
			if got := w.hasBlock(firstGrant + ".departments"); got != c.isAsked {
				t.Errorf("asked for departments: %v, want %v", got, c.isAsked)
			}
		})
	}
}

func TestTheTechniciansRoleOnlyTriedWidensNothing(t *testing.T) {
	w := withRoleAtHand(t, forms.TechnicianRole(), "clerk tax")
	w.pick(firstGrant+".role", "it")
	w.pick(firstGrant+".role", "supervisor")
	wantGrant(t, w.draft().People[1].Grants[0], "supervisor tax")
}

func TestTheColumnOfDesksSaysThatItHoldsNumbers(t *testing.T) {
	for part, want := range map[string]string{"services": "Desk numbers", "departments": "Desk numbers", "desks": "Desk"} {
		w := newManager(t, town())
		w.open(part)
		isWanted := func(c page.Column) bool { return i18n.Localize("en", c.Header) == want }
		if !slices.ContainsFunc(w.table().Columns, isWanted) {
			t.Errorf("%s: got the columns %+v, want %q among them", part, w.table().Columns, want)
		}
	}
}

// withFirstOffers drafts an office's first two offers.
func withFirstOffers(t *testing.T, p plan.Plan) *manager {
	w := newManager(t, p)
	w.edit(func(p *plan.Plan) {
		forms.SetAccess(p, p, 0, plan.BothWays)
		forms.SetAccess(p, p, 1, plan.BothWays)
	})
	return w
}

func TestTheFirstReviewOfAppointmentsAlarmsNobody(t *testing.T) {
	p := town()
	p.StatusAddress = plan.PageToCome
	w := withFirstOffers(t, p)
	w.open("appointments")
	rows, notes := w.reviewed()
	text := strings.Join(rows, "\n")
	if strings.Count(text, "web address") != 1 || strings.Contains(text, "Weight") || len(notes) > 0 {
		t.Errorf("got the notes %q and the rows\n%s\nwant the address once, and nothing about weights", notes, text)
	}
	for _, r := range w.block(changesTableID).Rows {
		if r.Warn || r.Cells[0].Tone == page.Bad {
			t.Errorf("got the red row %+v", r)
		}
	}
	if got := w.draft().Rules.WeightBooked; got != plan.FairWeightBooked {
		t.Errorf("got the weight %d, want %d", got, plan.FairWeightBooked)
	}
}

func TestTheFirstReviewOfAppointmentsListsATypedWeight(t *testing.T) {
	w := withFirstOffers(t, town())
	w.edit(func(p *plan.Plan) { p.Rules.WeightBooked = 333 })
	w.open("appointments")
	rows, _ := w.reviewed()
	if text := strings.Join(rows, "\n"); !strings.Contains(text, "333") || strings.Contains(text, "web address") {
		t.Errorf("got the rows\n%s\nwant the weight, and nothing about the address", text)
	}
}
