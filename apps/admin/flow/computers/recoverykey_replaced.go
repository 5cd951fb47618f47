package computers

import (
	"strings"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
)

// Whoever has a trusted member's own key can replace the recovery key in a terminal, without a PIN,
// and then become a manager with the new key. That is how an office gets back in after it has lost
// both PIN and key. It is also how an intruder would take over, so the warning must reach every
// manager, whatever the intruder does as a manager afterwards.

// keyReplacementShownFor is how long the warning waits for a manager, who may be on a long leave.
const keyReplacementShownFor = 90 * 24 * time.Hour

// keyReplacedWarning reports the latest replacement of the recovery key without a PIN. It stays when
// the key is replaced again, and lists everybody who is a manager now.
func (f fleet) keyReplacedWarning() []section.Warning {
	replaced := f.office.keyReplacement
	if replaced.At == 0 || f.now.Since(replaced.At) >= keyReplacementShownFor {
		return nil
	}

	var managers []string
	for _, person := range f.office.plan.People {
		if f.office.plan.MayEverywhere(person.ID, plan.EditPeople) {
			managers = append(managers, person.Name)
		}
	}
	details := []phrase.Text{
		phrase.T("bykey.replaced_effect"),
		phrase.T("bykey.replaced_managers", "Names", strings.Join(managers, ", ")),
		phrase.T("bykey.replaced_remedy"),
	}

	// Each person acknowledges the warning separately, and only for her present PIN. An intruder can
	// give her a PIN and acknowledge it in her name, but she then needs another PIN to get back in.
	pin, _ := (&people.State{PINs: f.office.pins}).PIN(f.env.User)
	notice := machines.Notice{
		Kind:    machines.KeyReplaced,
		Machine: replaced.Machine,
		At:      max(replaced.At, pin.Since),
		For:     string(f.env.User),
	}

	machine, _ := f.office.machine(replaced.Machine)
	warning := section.NewNotice(notice, phrase.T("bykey.replaced", "When", f.dateTime(replaced.At), "Name", machine.Title()),
		remedy("admin.way_new_key", string(replacingKey)),
		section.Link("bykey.do_people", section.People, ""),
		remedy("place.way", string(changingSecrets)),
	)
	warning.Severity = section.Risk
	warning.Detail = phrase.Literal(i18n.LocalizeAll(f.env.Lang, details))
	return []section.Warning{warning}
}
