package people

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A manager is a person who may edit people everywhere. PINs apply only while a manager without a
// last day has one, so this file makes sure that the plan lists such a person.

// KeepingManagers returns next with the present managers who have a PIN, if next would otherwise
// leave a protected office without any. It is for plans whose author did not know these managers,
// such as an office file. A guarded office has stricter rules for files, and gets next unchanged.
func (s *State) KeepingManagers(current *plan.Plan, next plan.Plan) plan.Plan {
	if !s.ProtectedButForQueue(current) || s.Protected(&next) {
		return next
	}

	grants := managerGrants(&next)
	next.People = slices.Clone(next.People)
	for _, pin := range s.PINs {
		manager, _ := current.Person(pin.Person)
		if !current.IsPermanentManager(manager.ID) {
			continue
		}

		// The file may list her already, in another role or under another ID.
		i := slices.IndexFunc(next.People, func(p plan.Person) bool { return p.ID == manager.ID })
		if i < 0 {
			i = slices.IndexFunc(next.People, func(p plan.Person) bool { return p.Name == manager.Name })
		}
		if i < 0 {
			i = len(next.People)
			next.People = append(next.People, plan.Person{})
		}

		next.People[i].ID = manager.ID
		next.People[i].Name = manager.Name
		next.People[i].LastDay = calendar.Date{}
		if !next.MayEverywhere(manager.ID, plan.EditPeople) {
			next.People[i].Grants = slices.Concat(next.People[i].Grants, grants)
		}
	}
	return next
}

// makeManager adopts a plan in which the person may edit people everywhere and has no last day,
// unless that is so already. newName is set only for a person who must be added to the plan.
func makeManager(id plan.PersonID, newName string, scene Scene) ([]queue.Event, *queue.Refusal) {
	index := slices.IndexFunc(scene.Plan.People, func(p plan.Person) bool { return p.ID == id })
	isInPlan := index >= 0
	isMeantAsNew := newName != ""

	switch {
	case isInPlan == isMeantAsNew: // the plan has changed since the person was chosen
		return nil, refuse(queue.UnknownPerson, "person", string(id))
	case scene.Plan.IsPermanentManager(id):
		return nil, nil
	}

	next := *scene.Plan
	next.People = slices.Clone(next.People)
	if !isInPlan {
		index = len(next.People)
		next.People = append(next.People, plan.Person{ID: id, Name: newName})
	}
	next.People[index].LastDay = calendar.Date{}
	if !next.MayEverywhere(id, plan.EditPeople) {
		next.People[index].Grants = slices.Concat(next.People[index].Grants, managerGrants(scene.Plan))
	}

	// A new office has its manager before it has a plan. Its first plan keeps her; see KeepingManagers.
	if next.Revision == 0 && scene.Queue.AtLevel(feature.ProtectedData) {
		scene.Plan.People = next.People
		return nil, nil
	}

	next.Revision++
	_, events, refusal := scene.Queue.Apply(queue.AdoptPlan{Plan: next}, scene.At)
	return events, refusal
}

// managerGrants returns a grant of the Manager role. If the plan has redefined that role without EditPeople, it
// returns the grants of the first person who may edit people.
func managerGrants(p *plan.Plan) []plan.Grant {
	if role, _ := p.Role(plan.Manager); !slices.Contains(role.Rights, plan.EditPeople) {
		for _, person := range p.People {
			if p.MayEverywhere(person.ID, plan.EditPeople) {
				return person.Grants
			}
		}
	}
	return []plan.Grant{{Role: plan.Manager}}
}
