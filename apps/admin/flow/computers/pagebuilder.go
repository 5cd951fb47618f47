package computers

import (
	"cmp"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/machines"
)

// pageID identifies a page. Its value is also the ID of its entry in the menu, if it has one.
type pageID string

// The pages.
const (
	overview         pageID = "machines"
	viewingScreen    pageID = "screen"
	checking         pageID = "check"
	removing         pageID = "remove"
	markingOff       pageID = "mark"
	markingOn        pageID = "mark_on"
	inviting         pageID = "invite"
	showingCode      pageID = "code"
	comparingDigits  pageID = "compare"
	finishing        pageID = "finish"
	machineReplaced  pageID = "welcomed"
	choosingLocation pageID = "stands"
	choosingNight    pageID = "night"
	rescueIntro      pageID = "lost"
	rescueSurvey     pageID = "survey"
	rescueKey        pageID = "key"
	rescueConfirm    pageID = "agree"
	rescueRunning    pageID = "rescuing"
	rescueResult     pageID = "rescued"
	switchingOff     pageID = "switch_off"
	rollingOut       pageID = "roll_out"
	startingOver     pageID = "start_over"
	mailingOutages   pageID = "technician"
	upgrading        pageID = "upgrade"
	endingTrial      pageID = "end_trial"
	about            pageID = "about"
	changingSecrets  pageID = "secrets"
	checkingKey      pageID = "check_key"
	replacingKey     pageID = "new_key"
	copyingKey       pageID = "new_key_shown"
	retypingKey      pageID = "new_key_check"
	keyConfirmed     pageID = "key_kept"
)

// pages maps each page to the method that builds it and to its chapter of the handbook.
var pages = map[pageID]struct {
	build func(*pageBuilder)
	help  string
}{
	overview:         {(*pageBuilder).overviewPage, "monitoring"},
	viewingScreen:    {(*pageBuilder).screenshotPage, "monitoring"},
	checking:         {(*pageBuilder).checkPage, "check"},
	removing:         {(*pageBuilder).removePage, "removal"},
	markingOff:       {(*pageBuilder).markOffPage, "monitoring"},
	markingOn:        {(*pageBuilder).markOnPage, "monitoring"},
	inviting:         {(*pageBuilder).invitePage, "install"},
	showingCode:      {(*pageBuilder).codePage, "install"},
	comparingDigits:  {(*pageBuilder).comparePage, "install"},
	finishing:        {(*pageBuilder).finishPage, "install"},
	machineReplaced:  {(*pageBuilder).replacedPage, "removal"},
	choosingLocation: {(*pageBuilder).locationPage, "theft"},
	choosingNight:    {(*pageBuilder).nightPage, "night"},
	rescueIntro:      {(*pageBuilder).rescueIntroPage, "disaster"},
	rescueSurvey:     {(*pageBuilder).rescueSurveyPage, "disaster"},
	rescueKey:        {(*pageBuilder).rescueKeyPage, "disaster"},
	rescueConfirm:    {(*pageBuilder).rescueConfirmPage, "disaster"},
	rescueRunning:    {(*pageBuilder).rescueRunningPage, "disaster"},
	rescueResult:     {(*pageBuilder).rescueResultPage, "disaster"},
	switchingOff:     {(*pageBuilder).switchOffPage, "monitoring"},
	rollingOut:       {(*pageBuilder).rollOutPage, "rollout"},
	startingOver:     {(*pageBuilder).startOverPage, "removal"},
	mailingOutages:   {(*pageBuilder).technicianPage, "monitoring"},
	upgrading:        {(*pageBuilder).upgradePage, "upgrade"},
	endingTrial:      {(*pageBuilder).endTrialPage, "upgrade"},
	about:            {(*pageBuilder).aboutPage, "upgrade"},
	changingSecrets:  {(*pageBuilder).secretsPage, "theft"},
	checkingKey:      {(*pageBuilder).checkKeyPage, "backup"},
	replacingKey:     {(*pageBuilder).replaceKeyPage, "backup"},
	copyingKey:       {(*pageBuilder).copyKeyPage, "backup"},
	retypingKey:      {(*pageBuilder).retypeKeyPage, "backup"},
	keyConfirmed:     {(*pageBuilder).keyConfirmedPage, "backup"},
}

// The controls that several pages have.
const (
	backID = builder.BackID
	nextID = "next"
	nameID = "name"
)

// Page describes what the section shows now.
func (m Model) Page(w section.Env) page.Page {
	m.fleet = m.withEnv(w)
	return m.buildPage().page
}

// AtHome reports whether the list of computers is shown.
func (m Model) AtHome() bool { return m.nav.AtHome() }

// pageBuilder is a page under construction, with what each of its controls does to the model.
type pageBuilder struct {
	*Model
	*builder.Builder
	page page.Page
}

// buildPage builds the current page. Page shows the result, and onInput uses it to dispatch input.
func (m *Model) buildPage() *pageBuilder {
	current := m.nav.Current()
	pb := &pageBuilder{Model: m}
	pb.Builder = builder.New(&pb.page)
	pages[current].build(pb)

	pb.page.Help = cmp.Or(pb.page.Help, pages[current].help)
	if pb.page.Line.Text.Empty() {
		pb.page.Line = m.statusLine()
	}
	pb.page = m.nav.CompletePage(pb.page, func(pageID) phrase.Text { return phrase.T("frame.computers") })

	if current == overview || current == rescueRunning {
		pb.page.Breadcrumbs = nil
	} else {
		// The first breadcrumb gets an action of its own. The window would otherwise press Back,
		// but that goes only one step back, and some pages lack it.
		pb.page.Breadcrumbs[0].ID = "home"
		pb.Bind(pb.page.Breadcrumbs[0], m.leave)
	}

	pb.bindLinks()
	return pb
}

func (pb *pageBuilder) buttons(all ...screen.Item) { pb.page.Buttons = append(pb.page.Buttons, all...) }

func (pb *pageBuilder) backButton(do func()) screen.Item {
	return pb.Bind(page.Back(backID, phrase.T("admin.do_back"), "arrow-left"), do)
}

func (pb *pageBuilder) backTo(to pageID) screen.Item { return pb.backButton(func() { pb.show(to) }) }

// escapeLeaves lets Esc leave a last page, which has no button for going back.
func (pb *pageBuilder) escapeLeaves() { pb.page.Keys = []screen.Item{pb.backButton(pb.leave)} }

func (pb *pageBuilder) nextButton(label, glyph string, do func()) screen.Item {
	return pb.Bind(page.Forward(nextID, phrase.T(label), glyph), do)
}

// dangerButton is like nextButton, for a step that can do harm. The button is red, and not filled.
func (pb *pageBuilder) dangerButton(label string, do func()) screen.Item {
	b := pb.nextButton(label, "warning", do)
	b.Primary = false
	return b
}

// restricted disables a button if the user may not send the command.
func (f fleet) restricted(b screen.Item, needs office.Command) screen.Item {
	b, _ = f.env.Forbids.Allow(b, needs)
	return b
}

// restrictedWithReason is like restricted, and also shows the reason in the page's status line.
func (pb *pageBuilder) restrictedWithReason(b screen.Item, needs office.Command) screen.Item {
	b, why := pb.env.Forbids.Allow(b, needs)
	pb.page.Line = page.StatusLine{Severity: page.Warning, Text: why}
	return b
}

// onlyField adds the field of a page that has no other.
func (pb *pageBuilder) onlyField(id string, label phrase.Text) *page.Block {
	field := pb.Field(id, label, pb.typed, builder.Setter(&pb.typed))
	field.Error = pb.fieldError
	return field
}

// confirmByName adds a field, and a button that acts only once a name has been typed into it.
func (pb *pageBuilder) confirmByName(name, label string, do func()) {
	pb.onlyField(nameID, phrase.T("admin.field_type_name", "Name", name))
	pb.buttons(pb.dangerButton(label, func() {
		if !machines.SameName(pb.typed, name) {
			pb.reject("admin.line_other_name", "Name", name)
			return
		}
		do()
	}))
}
