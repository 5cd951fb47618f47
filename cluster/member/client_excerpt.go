package member

import (
	"slices"

	"okienko/office"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/signage"
)

// excerptFor returns the part of the state that an editor's computer may know. It copies only the fields that it
// names, so that whatever is added to the state later stays out. Sharing slices with s is safe, because the rules
// replace them and never change them in place.
func excerptFor(reader machines.ID, s *office.State) *office.State {
	excerpt := &office.State{
		Machines: registerExcerpt(reader, s),
		Signage:  signageExcerpt(&s.Signage),
	}
	excerpt.Queue.Plan = planExcerpt(&s.Queue.Plan)

	for _, pin := range s.People.PINs {
		if _, listed := excerpt.Queue.Plan.Person(pin.Person); listed {
			excerpt.People.PINs = append(excerpt.People.PINs, people.PIN{
				Person:      pin.Person,
				Prepared:    pin.Prepared,
				Protects:    pin.Protects,
				LockedUntil: pin.AttemptsAt(machines.Editor, &s.Queue).LockedUntil,
			})
		}
	}

	for _, session := range s.People.SignedIn {
		if session.Machine == string(reader) {
			excerpt.People.SignedIn = append(excerpt.People.SignedIn, session)
		}
	}

	return excerpt
}

// planExcerpt returns the parts of the plan that slides show, and the people who edit, approve or give PINs.
func planExcerpt(p *plan.Plan) plan.Plan {
	excerpt := plan.Plan{
		Revision:        p.Revision,
		Name:            p.Name,
		Zone:            p.Zone,
		StatusAddress:   p.StatusAddress,
		Hours:           p.Hours,
		Sites:           p.Sites,
		Units:           p.Units,
		Colour:          p.Colour,
		Crest:           p.Crest,
		Roles:           p.Roles,
		Rules:           plan.Rules{LockMinutes: p.Rules.LockMinutes},
		Language:        p.Language,
		CalendarVersion: p.CalendarVersion,
	}

	// Only entries about the whole office, a building or a unit are copied. A clerk's absence names only desks, and so
	// stays out.
	for _, e := range p.Calendar {
		if e.Who.Office || len(e.Who.Sites)+len(e.Who.Units) > 0 {
			excerpt.Calendar = append(excerpt.Calendar, e)
		}
	}

	for _, person := range p.People {
		has := func(r plan.Right) bool { return p.May(person.ID, r, "") }
		if has(plan.WriteContent) || has(plan.PublishContent) || has(plan.EditPeople) {
			excerpt.People = append(excerpt.People, plan.Person{ID: person.ID, Name: person.Name, Grants: person.Grants, LastDay: person.LastDay})
		}
	}

	return excerpt
}

// signageExcerpt returns the screens' content, without what is secret or changes all the time.
func signageExcerpt(s *signage.State) signage.State {
	excerpt := signage.State{
		Items:   s.Items,
		Screens: slices.Clone(s.Screens),
		Sources: slices.Clone(s.Sources),
		Alerts:  s.Alerts,
	}
	excerpt.WebUnits = s.WebUnits

	for i := range excerpt.Screens {
		excerpt.Screens[i].Batch = "" // it changes whenever the screen reports what it has shown
	}
	for i := range excerpt.Sources {
		excerpt.Sources[i].Link = signage.Link{} // the encrypted address, which may give access to a private calendar
	}

	return excerpt
}

// registerExcerpt returns what an editor needs from the register, which is the office's list of its computers: the names
// of screens, the members' addresses, and the public keys with which the editor's program encrypts the address of an
// outside source.
func registerExcerpt(reader machines.ID, s *office.State) machines.State {
	register := &s.Machines
	excerpt := machines.State{
		Office:      register.Office,
		Incarnation: register.Incarnation,
		Proof:       register.Proof,
		Level:       register.Level,
		Recovery:    register.Recovery,
	}

	for _, a := range register.Authorities {
		excerpt.Authorities = append(excerpt.Authorities, machines.Authority{Certificate: a.Certificate})
	}

	for _, m := range register.Machines {
		entry := machines.Machine{
			ID:      m.ID,
			Name:    m.Name,
			Role:    m.Role,
			Revoked: m.Revoked,
			Joined:  m.Joined,
			Level:   m.Level,
			Version: m.Version,
		}
		if m.Keeps { // it keeps the data, so it is a member
			entry.Keeps = true
			entry.StaysOn = m.StaysOn
			entry.Place = m.Place
			entry.Addresses = m.Addresses
			entry.Key = m.Key
			entry.Recipient = m.Recipient
			entry.Copied = m.Copied
		}

		_, isScreen := s.Signage.Screen(signage.ScreenID(m.ID))
		if m.Keeps || isScreen || m.ID == reader {
			excerpt.Machines = append(excerpt.Machines, entry)
		}
	}

	return excerpt
}
