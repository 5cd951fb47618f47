package firstpin

import (
	"slices"

	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/people"
	"okienko/office/plan"
)

// The controls of the form.
const (
	managerID = "manager"
	nameID    = "name"
	pinID     = "pin"
	againID   = "again"
	nextID    = "next"
)

// somebodyElse is the choice of a manager whom the plan does not list. No person has this ID.
const somebodyElse plan.PersonID = "+"

// form is what the user has entered. Copies of the model share its slices, so they are replaced and
// never modified.
type form struct {
	chosen     plan.PersonID // the manager; empty until the user chooses
	name       string        // of a manager whom the plan does not list
	pin, again string

	added     []colleague // by hand
	toggled   []string    // the keys of the colleagues whose tick the user has changed
	otherName string      // of the colleague who is about to be added
	otherWork string      // the ID of that colleague's [work]

	wrongField string // the ID of the control that errorText is about
	errorText  phrase.Text
}

func (f *form) reject(id string, why phrase.Text) { f.wrongField, f.errorText = id, why }

// errorOf returns what is wrong with a control's value, or an empty text.
func (f form) errorOf(id string) phrase.Text {
	if f.wrongField != id {
		return phrase.Text{}
	}
	return f.errorText
}

// field adds a text field that is bound to *text.
func (pb *pageBuilder) field(id, label string, text *string) *page.Block {
	field := pb.Field(id, phrase.T(label), *text, func(typed string) {
		*text = typed
		pb.form.wrongField = ""
	})
	field.Error = pb.form.errorOf(id)
	return field
}

// introduce adds what the form and the request for a recovery key have in common.
func (pb *pageBuilder) introduce() {
	pb.page.Title = phrase.T("firstpin.title")
	pb.page.Subtitle = phrase.T("firstpin.why")
	pb.FooterButton(pb.Bind(page.Button(builder.BackID, phrase.T("firstpin.do_later"), ""), pb.putOff), page.BackKey)
}

// keyPage leads to the pages of the section Computers that make a recovery key. The form opens by
// itself once the office has the key.
func (pb *pageBuilder) keyPage() {
	pb.introduce()
	pb.Heading(phrase.T("admin.first_key_lead"))
	pb.Body(phrase.T("firstpin.key_first"))

	makeKey := pb.Bind(page.Button(nextID, phrase.T("signin.do_next"), "arrow-right"), func() {
		pb.putOff()
		pb.awaitsKey = true
		pb.intents = append(pb.intents, section.Open{NavItem: section.Computers, Item: computers.NewKeyItem})
	})
	pb.PrimaryButton(makeKey, page.ForwardKey)
}

// formPage asks for the manager and her PIN, and beside that for the colleagues who get a PIN too.
func (pb *pageBuilder) formPage() {
	pb.introduce()
	pb.page.Bar = phrase.T("firstpin.effect")
	if pb.hasNewKey {
		pb.Add(page.Block{Kind: page.Note, Glyph: "check", Text: phrase.T("admin.key_kept"), Hint: phrase.T("admin.key_kept_where")})
	}

	pb.Heading(phrase.T("firstpin.manager_lead"))
	if len(pb.office.plan.People) > 0 {
		pb.managerChoice()
	}
	if pb.chosenManager() == somebodyElse {
		pb.field(nameID, "firstpin.field_name", &pb.form.name).Required = true
	}
	pin := pb.field(pinID, "pin.field_new", &pb.form.pin)
	pin.Secret, pin.Required, pin.Hint = true, true, phrase.T("pin.rule")
	again := pb.field(againID, "pin.field_again", &pb.form.again)
	again.Secret, again.Required = true, true

	pb.UseRightColumn()
	pb.colleaguesColumn()

	set := page.Button(nextID, phrase.T("firstpin.do_set"), "key")
	pb.PrimaryButton(pb.Bind(set, pb.submit), page.ForwardKey)
}

// managerChoice adds the drop-down of the plan's people, the managers first.
func (pb *pageBuilder) managerChoice() {
	option := func(id plan.PersonID, label, detail phrase.Text) builder.Option {
		return builder.Option{ID: string(id), Label: label, Detail: detail, On: id == pb.chosenManager(), Choose: func() {
			pb.form.chosen = id
			pb.form.wrongField = ""
		}}
	}

	var managers, others []builder.Option
	for _, person := range pb.office.plan.People {
		name := phrase.Literal(person.Name)
		if pb.office.isManager(person) {
			managers = append(managers, option(person.ID, name, phrase.T("bykey.is_manager")))
		} else {
			others = append(others, option(person.ID, name, phrase.T("bykey.becomes_manager")))
		}
	}
	others = append(others, option(somebodyElse, phrase.T("desk.do.somebody_else"), phrase.T("bykey.new_manager")))

	choice := pb.Select(managerID, "firstpin.field_manager", append(managers, others...))
	choice.Error = pb.form.errorOf(managerID)
}

func (o *officeState) isManager(p plan.Person) bool {
	return o.plan.MayEverywhere(p.ID, plan.EditPeople)
}

// chosenManager returns the user's choice, or else the plan's only manager. It returns somebodyElse
// if the plan lists nobody, and "" if the user has yet to choose.
func (m *Model) chosenManager() plan.PersonID {
	if _, isListed := m.office.plan.Person(m.form.chosen); isListed || m.form.chosen == somebodyElse {
		return m.form.chosen
	}

	managers := slices.DeleteFunc(slices.Clone(m.office.plan.People), func(p plan.Person) bool { return !m.office.isManager(p) })
	switch len(managers) {
	case 0:
		return somebodyElse
	case 1:
		return managers[0].ID
	}
	return ""
}

// managerInForm returns the person who is to get the first PIN. Her ID is empty if the plan does
// not list her.
func (m *Model) managerInForm() plan.Person {
	if id := m.chosenManager(); id != somebodyElse {
		person, _ := m.office.plan.Person(id)
		return person
	}
	return personNamed(&m.office.plan, plan.Tidy(m.form.name))
}

// maxNameBytes is the longest name that people.SetFirstPIN accepts.
const maxNameBytes = 100

// nameError says what is wrong with a person's typed name. It is empty for a good name.
func nameError(name string) phrase.Text {
	switch {
	case name == "":
		return phrase.T("firstpin.no_name")
	case len(name) > maxNameBytes:
		return phrase.T("firstpin.long_name")
	}
	return phrase.Text{}
}

// submit checks the form, and asks for the manager's PIN to be turned into a command.
func (pb *pageBuilder) submit() {
	f := &pb.form
	manager := pb.managerInForm()

	switch {
	case pb.isBusy():
		pb.nav.Warn(phrase.T("sending.busy"))
	case plan.Tidy(f.otherName) != "":
		pb.addColleagueFirst()
	case pb.chosenManager() == "":
		f.reject(managerID, phrase.T("firstpin.no_choice"))
	case !nameError(manager.Name).Empty():
		f.reject(nameID, nameError(manager.Name))
	case !people.PINShape(f.pin):
		f.reject(pinID, phrase.T("pin.short"))
	case people.EasyPIN(f.pin):
		f.reject(pinID, phrase.T("pin.easy"))
	case f.again != f.pin:
		f.reject(againID, phrase.T("pin.differ"))
	default:
		if manager.ID == "" {
			manager.ID = unusedID(&pb.office.plan, manager.Name)
		}
		pb.nav.ClearNotice()
		pb.manager = manager
		pb.handouts = pb.tickedColleagues()
		pb.draw(manager.ID, f.pin)
	}
}

// addColleagueFirst adds the colleague whose name is typed, and says that the PIN is not set yet.
// Enter after a name presses the same button, and more names may follow.
func (m *Model) addColleagueFirst() {
	name := plan.Tidy(m.form.otherName)
	m.addColleague()
	if m.form.otherName == "" {
		m.nav.Inform(phrase.T("firstpin.added_first", "Name", name))
	}
}

// sendFirstPIN sends the manager's PIN, which turns the protection on.
func (m *Model) sendFirstPIN(pin people.SetPIN) {
	c := people.SetFirstPIN{Person: pin.Person, Pepper: pin.Pepper, Salt: pin.Salt, Verifier: pin.Verifier}
	if _, isListed := m.office.plan.Person(pin.Person); !isListed {
		c.Name = m.manager.Name
	}
	m.send(c)
}
