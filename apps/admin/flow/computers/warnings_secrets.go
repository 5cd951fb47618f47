package computers

import (
	"slices"
	"strings"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/office/signage"
)

// After a theft, a manager changes the office's secrets: its key, the PINs and the passwords. This
// file has the page for that, tracks the progress of the change, and warns when a change is
// advisable.

// How long the window reports a removed computer that knew the secrets, and PINs that were switched
// off.
const (
	removalNoticePeriod = 7 * 24 * time.Hour
	pinsOffNoticePeriod = 30 * 24 * time.Hour
)

// secretsState is what the window knows of the office's secrets.
//
// An exposure is the moment at which a manager declared the secrets known to others, as after a
// theft. Exposure.Count is zero if that has never happened. A secret is "old" if it has not been
// replaced since the last exposure.
type secretsState struct {
	exposure          machines.Exposure
	isOfficeKeyOld    bool     // the office's key is still the exposed one
	arePINKeysOld     bool     // a key that protects the PINs is still an exposed one
	notRenewed        []string // the machines for whose sake the exposed key is still trusted
	oldPINs           int
	isMailPasswordOld bool
	isSMSTokenOld     bool
	links             int          // how many of the screens' sources have an address that is kept secret
	keyExpiry         queue.Moment // of the office's key
	pinsOffAt         queue.Moment // when PINs were switched off; zero while they are required
}

func newSecretsState(s *office.State) secretsState {
	secrets := secretsState{
		exposure:  s.Machines.Exposure,
		oldPINs:   s.People.OldPINs(),
		keyExpiry: keyExpiry(s.Machines.Authorities),
	}
	if !s.People.Protected(&s.Queue.Plan) {
		secrets.pinsOffAt = s.People.SwitchedOff
	}

	roots := s.Machines.Authorities // the office's keys, oldest first
	if secrets.exposure.Count == 0 || len(roots) == 0 {
		return secrets
	}

	// The newest key signs new certificates. An exposed key stays in the list, and trusted, for the
	// machines that have not yet renewed their certificates under the newest key.
	secrets.isOfficeKeyOld = s.Machines.IsExposed(roots[len(roots)-1])
	secrets.arePINKeysOld = s.People.Exposed(&s.Machines)
	if len(roots) > 1 && s.Machines.IsExposed(roots[0]) {
		for _, machine := range s.Machines.NotRenewed() {
			secrets.notRenewed = append(secrets.notRenewed, machine.Title())
		}
	}

	// The exposure records the keys under which the mail password and the SMS token were stored at
	// that time. If a key is still the same, nobody has entered a new password or token.
	secrets.isMailPasswordOld = secrets.exposure.MailKey != "" && secrets.exposure.MailKey == s.Bookings.Server.Password.Key
	secrets.isSMSTokenOld = secrets.exposure.SMSKey != "" && secrets.exposure.SMSKey == s.Bookings.SMS.Token.Key
	for _, source := range s.Signage.Sources {
		if signage.IsHint(source.Address) {
			secrets.links++
		}
	}
	return secrets
}

// secretsWarnings returns the warnings about the office's secrets and PINs.
func (f fleet) secretsWarnings() (all []section.Warning) {
	if gone, ok := f.removedWithSecrets(); ok && f.now.Since(gone.Revoked) < removalNoticePeriod {
		name := f.displayName(gone.Title(), f.isNameTaken(gone.Title(), gone.ID))
		text := phrase.T("place.alarm_removed", "Name", name)
		all = append(all, section.NewNotice(removalNotice(gone), text, remedy("place.way", string(changingSecrets))))
	}
	if slices.ContainsFunc(f.secretSteps(), func(step page.Row) bool { return step.Warn }) {
		progress := remedy("computers.do_progress", string(changingSecrets))
		all = append(all, section.NewWarning("secrets", section.Risk, phrase.T("place.alarm_unfinished"), progress))
	}
	if text := f.keyExpiryText(); !text.Empty() {
		all = append(all, section.NewWarning("key_ends", section.Risk, text, remedy("place.way", string(changingSecrets))))
	}
	return append(all, f.pinsWarning()...)
}

func removalNotice(gone machines.Machine) machines.Notice {
	return machines.Notice{Kind: machines.HolderRemoved, Machine: gone.ID, At: gone.Revoked}
}

// pinsWarning reports that PINs were switched off recently. That warning cannot be acknowledged,
// since without PINs anybody could acknowledge it. At other times it warns that without PINs an
// installed Management is open to every account of its computer.
func (f fleet) pinsWarning() []section.Warning {
	switchOn := section.Link("attention.do_pins", section.People, "")
	if at := f.office.secrets.pinsOffAt; at != 0 && f.now.Since(at) <= pinsOffNoticePeriod {
		text := phrase.T("place.pins_off", "Date", f.date(at), "Time", f.clock(at))
		return []section.Warning{section.NewWarning("pins_off", section.Risk, text, switchOn)}
	}

	var names []string
	n := machines.Notice{Kind: machines.OpenWithoutPIN}
	for _, machine := range f.list {
		if machine.Role == machines.Admin && machine.Keys.Windows != "" { // its windows (programs, not the system) have their own key
			names = append(names, machine.Title())
			n.At = max(n.At, machine.Joined)
		}
	}
	if names == nil || f.office.requiresPINs {
		return nil
	}
	return []section.Warning{section.NewNotice(n, phrase.T("accounts.alarm_no_pins", "Names", joinFewNames(names)), switchOn)}
}

// removedWithSecrets returns the last removed machine that knew the present secrets.
func (f fleet) removedWithSecrets() (last machines.Machine, ok bool) {
	for _, machine := range f.office.machines {
		// A display knows the secrets only if it keeps the office's data.
		knew := machine.Trusted() && (machine.Keeps || machine.Role != machines.Hall)
		if knew && machine.Revoked > max(f.office.secrets.exposure.At, last.Revoked) {
			last = machine
			ok = f.office.level >= feature.ChangingSecrets // below that level the secrets cannot be changed
		}
	}
	return last, ok
}

// secretSteps returns a row for each step of the last change of secrets. An unfinished step has
// Warn set.
func (f fleet) secretSteps() []page.Row {
	secrets := f.office.secrets
	if secrets.exposure.Count == 0 {
		return nil
	}

	const stillOpen = true
	var rows []page.Row

	// step adds the row of one step. If open is set, the step is unfinished and the row shows todo.
	step := func(what string, open bool, todo phrase.Text) {
		row := page.Row{ID: what, Glyph: "check", Text: phrase.T("place.step." + what), Detail: phrase.T("place.step_done")}
		if open {
			row.Glyph = "clock"
			row.Warn = true
			row.Detail = todo
		}
		rows = append(rows, row)
	}

	switch {
	case secrets.isOfficeKeyOld && f.office.recovery == "":
		step("key", stillOpen, phrase.T("place.todo_recovery"))
	case len(secrets.notRenewed) > 0:
		step("key", stillOpen, phrase.T("place.todo_renew", "Names", joinFewNames(secrets.notRenewed)))
	default:
		step("key", secrets.isOfficeKeyOld, phrase.T("place.todo_holder"))
	}

	if secrets.arePINKeysOld {
		step("pins", stillOpen, phrase.T("place.todo_holder"))
	} else {
		step("pins", secrets.oldPINs > 0, phrase.Plural("place.todo_pins", secrets.oldPINs))
	}

	// A display that has moved to a public place must erase the key that decrypted the secrets.
	var erasing []string
	for _, machine := range f.list {
		if machine.MustErase() {
			erasing = append(erasing, machine.Title())
		}
	}
	if len(erasing) > 0 {
		step("erase", stillOpen, phrase.T("place.todo_erase", "Names", joinFewNames(erasing)))
	}

	if secrets.exposure.MailKey != "" {
		step("mail", secrets.isMailPasswordOld, phrase.T("place.todo_mail"))
	}
	if secrets.exposure.SMSKey != "" {
		step("sms", secrets.isSMSTokenOld, phrase.T("place.todo_sms"))
	}
	if secrets.links > 0 { // only their owners know which are secret, so this stays advice
		rows = append(rows, page.Row{
			ID:     "links",
			Glyph:  "info",
			Text:   phrase.T("place.step.links"),
			Detail: phrase.T("place.todo_links"),
		})
	}
	return rows
}

// joinFewNames joins the first names of a list, and replaces the rest with an ellipsis.
func joinFewNames(names []string) string {
	const maxNames = 3
	if len(names) > maxNames {
		names = append(names[:maxNames:maxNames], "…")
	}
	return strings.Join(names, ", ")
}

func (pb *pageBuilder) secretsPage() {
	pb.page.Title = phrase.T("place.way")
	pb.page.Focus = backID
	pb.page.LeftShare = 0.42 // of the page's width
	pb.Heading(phrase.T("place.change_lead"))
	pb.Body(phrase.T("place.change_how"))
	pb.Body(phrase.T("place.change_pins"))

	change := pb.Bind(page.Button(nextID, phrase.T("place.do_change"), "key"), func() {
		if !pb.isAsking("place.line_sure") { // the first press only warns, since the change costs everybody a new PIN
			pb.warn("place.line_sure")
			return
		}
		pb.sendWithNotice(changingSecrets, phrase.T("place.line_begun"), machines.ChangeSecrets{})
	})
	pb.buttons(pb.backTo(overview), pb.restrictedWithReason(change, machines.ChangeSecrets{}))

	pb.UseRightColumn()
	if text := pb.keyExpiryText(); !text.Empty() {
		pb.Add(page.Block{Kind: page.Note, ID: "key_ends", Severity: page.Warning, Glyph: "key", Text: text})
	}
	removed, knowsSecrets := pb.removedWithSecrets()
	if knowsSecrets {
		pb.Add(page.Block{Kind: page.Note, ID: "known", Severity: page.Warning, Glyph: "key", Text: phrase.T("place.still_known", "Name", removed.Title())})
	}

	if at := pb.office.secrets.exposure.At; at > 0 {
		pb.SmallPrint(phrase.T("place.changed_at", "Date", pb.date(at), "Time", pb.clock(at)))
		if !knowsSecrets { // the steps of a change before the removal protect nothing
			pb.Add(page.Block{Kind: page.List, ID: "steps", FullHeight: true, Rows: pb.secretSteps()})
		}
	}
}
