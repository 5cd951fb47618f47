package computers

import (
	"cmp"
	"slices"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
	"okienko/office/plan"
)

// invite is the state of adding a machine. The task has three pages:
//
//   - inviting shows the form. requestCode asks for a code, and the result Invited leads on.
//   - showingCode waits until the new machine presents the code, which JoinRequested reports. An
//     expired code leads back to inviting.
//   - comparingDigits asks whether both screens show the same digits. Once the machine has
//     joined, checkInvitation offers the form for the next one (add_finish.go).
type invite struct {
	name          string
	role          machines.Role
	purpose       machines.DisplayPurpose // of a display; empty until the manager has answered
	staysOn       bool
	staysOnAnswer *bool // the manager's own choice; nil until it is made
	inStaffRoom   bool  // a display will not be in a public place
	isForCopy     bool  // the manager has come to add a computer for a second copy of residents' contacts
	isNext        bool  // the form has opened by itself, after another computer has joined
	copy          secondCopy
	replaces      machines.ID     // the machine to be replaced, if any
	returnTo      section.NavItem // the section that has sent the user here, if any

	isRequested bool // a code has been asked for
	code        Invited
	joinRequest JoinRequested // the machine awaiting confirmation
	isDecided   bool          // the manager has admitted that machine

	answers savedAnswers // the latest answer file of a roll-out
}

// The questions of the form.
const (
	roleID  = "role"
	powerID = "power"
)

// staysOnByDefault is the set of roles whose machines stay switched on in most offices.
var staysOnByDefault = map[machines.Role]bool{machines.Kiosk: true, machines.Hall: true, machines.Admin: true}

// newInvite returns an invitation without a default role, because a wrong role can only be
// corrected by removing the machine.
func newInvite() invite { return invite{staysOn: true} }

func (i *invite) setRole(r machines.Role) {
	i.role = r
	i.proposeStaysOn()
}

func (i *invite) setPurpose(p machines.DisplayPurpose) {
	i.purpose = p
	i.proposeStaysOn()
}

// proposeStaysOn proposes whether the machine stays on, and so stores the office's data. An
// information screen does not, because it often hangs unwatched in another building. The manager's
// own answer takes precedence, except for the roles for which the form does not ask.
func (i *invite) proposeStaysOn() {
	i.staysOn = staysOnByDefault[i.role] && !i.isForInformation()
	if i.staysOnAnswer != nil && !i.role.Confined() {
		i.staysOn = *i.staysOnAnswer
	}
}

func (i invite) isForInformation() bool {
	return i.role == machines.Hall && i.purpose == machines.ForInformation
}

func (i *invite) answerStaysOn(yes bool) {
	i.staysOn = yes
	i.staysOnAnswer = &yes
}

func (i invite) decision(yes bool) DecideJoin {
	return DecideJoin{Invitation: i.code.Invitation, Machine: i.joinRequest.Machine, Accept: yes}
}

// beginAdding opens the form. The role is empty unless the section Online or a warning's button has
// named it.
func (m *Model) beginAdding(role machines.Role) {
	if role != "" {
		m.invite.setRole(role)
	}
	if role == machines.Web {
		m.invite.returnTo = section.Online
	}
	m.show(inviting)
}

// invitePage builds one of the pages that come before the code.
func (pb *pageBuilder) invitePage() {
	switch {
	case pb.invite.replaces != "":
		pb.replacePage()
	case pb.invite.copy.step == copyChoosing:
		pb.holderChoicePage()
	case pb.invite.copy.step == copyRejoining:
		pb.rejoinPage()
	default:
		pb.inviteForm()
	}
}

func (pb *pageBuilder) inviteForm() {
	pb.page.Title = phrase.T("admin.title_add")
	name := pb.Field(nameID, phrase.T("admin.field_name"), pb.invite.name, builder.Setter(&pb.invite.name))
	name.Empty = phrase.Literal(pb.proposedName(pb.invite.role))
	name.Hint = phrase.T("admin.rename_hint")
	name.Error = pb.fieldError

	pb.roleChoices()
	pb.postSelect()

	if pb.invite.role != machines.Web {
		pb.HeaderButton(pb.Button(string(rollingOut), phrase.T("admin.way_roll_out"), pb.beginRollOut), "")
	}

	var back screen.Item
	if pb.invite.isNext {
		pb.page.Title = phrase.T("admin.title_next")
		back = pb.Bind(page.Back(backID, phrase.T("admin.do_no_more"), "check"), pb.finishAdding)
	} else {
		back = pb.backTo(overview)
	}

	switch {
	case pb.invite.isNext && pb.invite.role == "" && pb.invite.name == "":
		pb.page.Keys = append(pb.page.Keys, back)
		pb.buttons(pb.nextButton("admin.do_no_more", "check", pb.finishAdding))
	case pb.proposesCopy():
		pb.buttons(back)
		pb.copyQuestion()
	default:
		showCode := pb.nextButton("admin.do_code", "arrow-right", func() { pb.answerCopy(withoutCopy) })
		pb.buttons(back, pb.restrictedWithReason(showCode, machines.InviteMachine{}))
	}
}

// ShowsAddForm reports whether the form for a new computer is shown.
func (m Model) ShowsAddForm() bool { return m.nav.Current() == inviting }

// roles returns the roles that the current page offers. An answer file admits no manager's computer,
// which could invite others.
func (pb *pageBuilder) roles() []machines.Role {
	return slices.DeleteFunc(append(machines.Roles(), machines.Web, machines.Editor), func(r machines.Role) bool {
		isManagerByFile := r == machines.Admin && pb.nav.Current() == rollingOut
		return isManagerByFile || r.FeatureLevel() > pb.office.level
	})
}

// roleChoices asks what a new machine is for, and whether it stays on. The web program and an
// editor's computer never store the office's data, so they get only the first question.
func (pb *pageBuilder) roleChoices() {
	pb.Choice(roleID, "admin.field_role", builder.OneOf(pb.invite.role, pb.invite.setRole, roleText, pb.roles()...))
	switch pb.invite.role {
	case machines.Web:
		pb.Body(phrase.T("admin.invite_web"))
		return
	case machines.Editor:
		pb.Body(phrase.T("editing.invite"))
		return
	case machines.Hall:
		pb.purposeChoice()
		pb.SmallPrint(phrase.T("screens.invite_how"))
	}

	// Most information screens are on day and night, so a true answer about power would make them members.
	if pb.invite.isForInformation() {
		pb.Checkbox(powerID, "screens.field_stores", pb.invite.staysOn, pb.invite.answerStaysOn).Hint = phrase.T("screens.stores_hint")
	} else {
		pb.powerChoice()
	}
	pb.locationChoice()
}

// powerChoice asks whether the computer stays on, and says what follows from the answer.
func (pb *pageBuilder) powerChoice() {
	pb.Choice(powerID, "admin.field_power", []builder.Option{
		{Label: phrase.T("admin.power_always"), On: pb.invite.staysOn, Choose: func() { pb.invite.answerStaysOn(true) }},
		{Label: phrase.T("admin.power_sometimes"), On: !pb.invite.staysOn, Choose: func() { pb.invite.answerStaysOn(false) }},
	})
	switch {
	case pb.invite.staysOn && isStaffRole(pb.invite.role):
		pb.SmallPrint(phrase.T("holders.invite_keeper"))
	case pb.invite.staysOn:
		pb.SmallPrint(phrase.T("admin.invite_keeper"))
	case !pb.proposesCopy():
		pb.SmallPrint(phrase.T("admin.invite_guest"))
	}
}

// postSelect asks at which post the computer will serve, if there are several. A post is one of the
// plan's kiosks, halls or units. The answer becomes part of the name, by which the new computer
// finds its post without asking.
func (pb *pageBuilder) postSelect() {
	posts := pb.postNames(pb.invite.role, pb.invitedPurpose())
	if len(posts) < 2 || pb.lacksPurpose() {
		return
	}

	options := builder.Map(posts, func(post string) builder.Option {
		choose := func() { pb.invite.name = pb.nameForPost(pb.invite.name, post, posts) }
		return builder.Option{ID: post, Label: phrase.Literal(post), Choose: choose}
	})

	// The name "Kiosk – Side entrance" selects the post "Side entrance", not "Entrance".
	longestMatch := -1
	for i, post := range posts {
		if machines.NameHas(pb.invite.name, post) && (longestMatch < 0 || len(post) > len(posts[longestMatch])) {
			longestMatch = i
		}
	}
	if longestMatch >= 0 {
		options[longestMatch].On = true
	}

	question := pb.Select("post", "computers.field_post", options)
	question.Empty = phrase.T("computers.post_asked")
	question.Hint = phrase.T("computers.post_hint")
}

// nameForPost returns the typed name changed so that it mentions post and none of the other posts.
// For example, choosing the post "First floor" turns "Kiosk – Entrance" into "Kiosk – First floor".
func (f fleet) nameForPost(typed, post string, posts []string) string {
	const dash = " – "
	words := strings.Fields(typed)

	// One post's name may contain another's, so the longest is looked for first.
	longestFirst := slices.SortedFunc(slices.Values(posts), func(a, b string) int { return len(b) - len(a) })
	for _, old := range longestFirst {
		n := len(strings.Fields(old))
		for i := 0; i+n <= len(words); i++ {
			if !machines.NameHas(strings.Join(words[i:i+n], " "), old) {
				continue
			}
			if old == post {
				return strings.Join(words, " ")
			}

			// The 2 in "Entrance 2" only distinguished this computer from another at the old post,
			// so it is removed too.
			if typed == f.freeName(strings.Join(words[:i+n], " ")) {
				words = words[:i+n]
			}
			words = slices.Delete(words, i, i+n)
		}
	}

	if own := strings.Trim(strings.Join(words, " "), " –"); own != "" {
		return f.freeName(own + dash + post)
	}
	return f.freeName(post)
}

// postNames returns the names of the posts at which a machine can serve. The queue is shown in a
// hall, and information for the office itself or for a unit. A display without a purpose may do
// either.
func (f fleet) postNames(role machines.Role, purpose machines.DisplayPurpose) (all []string) {
	add := func(names plan.Names) {
		if name := names.In(f.env.Lang); name != "" {
			all = append(all, name)
		}
	}

	if role == machines.Kiosk {
		for _, k := range f.office.plan.Kiosks {
			add(k.Name)
		}
	}
	if role != machines.Hall {
		return all
	}

	if purpose == machines.ForInformation {
		add(f.office.plan.Name)
	} else {
		for _, h := range f.office.plan.Halls {
			add(h.Name)
		}
	}
	if purpose != machines.ForQueue {
		for _, u := range f.office.plan.Units {
			add(u.Name)
		}
	}
	return all
}

// invitation returns the Invite that the form describes.
func (m *Model) invitation(name string) Invite {
	i := m.invite
	return Invite{
		Replaces:   i.replaces,
		Name:       name,
		Role:       i.role,
		StoresData: i.staysOn || i.copy.isAgreed,
		StaysOn:    i.staysOn,
		Location:   m.invitedLocation(),
		Purpose:    m.invitedPurpose(),
	}
}

func (m *Model) invitedName() string {
	return cmp.Or(strings.TrimSpace(m.invite.name), m.proposedName(m.invite.role))
}

// requestCode validates the form and asks for a code.
func (m *Model) requestCode() {
	name := m.invitedName()
	nameErr := m.nameError(name, "")

	switch {
	case m.invite.isRequested: // a code is on its way already
	case m.invite.role == "":
		m.warn("admin.line_no_role")
	case m.lacksPurpose():
		m.warn("screens.line_no_purpose")
	case m.invite.replaces == "" && !nameErr.Empty():
		m.invite.copy = secondCopy{} // back to the form, which has the field
		m.reject(nameErr.Key)
	default:
		m.invite.isRequested = true
		m.invite.name = name
		m.requestAndWait(m.invitation(name))
	}
}
