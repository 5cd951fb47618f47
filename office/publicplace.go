package office

import (
	"slices"

	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A member that stands in a public place, such as a kiosk in the hall, could be stolen or tampered
// with. It stores the log like any member, but it is not trusted with secrets, and may not send
// automatic commands that change people, rights or other machines.

// checkAutomatic refuses an automatic command (Envelope.Own) that its member may not send. No other member checks the
// leader's commands on their way into the log, so the rules do.
func (s *State) checkAutomatic(e Envelope) *queue.Refusal {
	if !s.Queue.AtLevel(feature.PublicPlaces) {
		return nil
	}

	m, known := s.Machines.Machine(machines.ID(e.Origin))
	isUntrusted := known && !m.Trusted()
	if isUntrusted && s.needsTrust(m.ID, e.Command) && s.Machines.HasTrustedMember() {
		return &queue.Refusal{Code: NotAllowed, Facts: map[string]string{"role": string(m.Role)}}
	}

	if c, ok := e.Command.(queue.AdoptPlan); ok && s.ChangesWhoMay(c.Plan) {
		return &queue.Refusal{Code: NotSignedIn}
	}
	return nil
}

// checkDemotion refuses to mark a member as standing in a public place while it is the only trusted member that can
// decrypt some secret, since nobody could pass the secret on afterwards. Package machines makes the same check for the
// office's key.
func (s *State) checkDemotion(c Command) *queue.Refusal {
	set, ok := c.(machines.SetPlace)
	if !ok || set.Place != machines.PublicPlace {
		return nil
	}

	recipientLists := [][]string{s.People.Pepper.To, s.People.DayKey.To}
	for _, source := range s.Signage.Sources {
		recipientLists = append(recipientLists, source.Link.To)
	}

	for _, recipients := range recipientLists {
		cannotPassOn := func(m machines.Machine) bool { return !m.SharesSecrets() || !m.Opens(recipients) }
		holders := slices.DeleteFunc(s.Machines.Present(), cannotPassOn)
		if len(holders) == 1 && holders[0].ID == set.Machine && set.Place.Fits(holders[0].Role) {
			return &queue.Refusal{Code: machines.LastHolder, Facts: map[string]string{"machine": string(set.Machine)}}
		}
	}
	return nil
}

// needsTrust reports whether only a trusted member may send c automatically.
func (s *State) needsTrust(sender machines.ID, c Command) bool {
	row, listed := rowByKind[c.Kind()]
	return !listed || row.needsTrust(s, sender, c)
}

// trustRule reports whether only a trusted member may send a command automatically. The rules apply
// it to the log, so changing a command's rule needs a feature level.
type trustRule func(s *State, sender machines.ID, c Command) bool

func anyMember(*State, machines.ID, Command) bool { return false }

func trusted(*State, machines.ID, Command) bool { return true }

// trustedForOthers lets any member report on itself.
func trustedForOthers(_ *State, sender machines.ID, c Command) bool { return !isAbout(sender, c) }

// trustedAfterFirstPlan lets the first plan come from any member's file.
func trustedAfterFirstPlan(s *State, _ machines.ID, _ Command) bool { return s.Queue.Plan.Revision > 0 }

// trustedUnlessReplaced lets any member revoke a machine that a manager has had replaced.
func trustedUnlessReplaced(s *State, _ machines.ID, c Command) bool {
	revoke, ok := c.(machines.RevokeMachine)
	return !ok || !s.Machines.Relieved(revoke.Machine)
}

// ChangesWhoMay reports whether p would switch PINs off, or change the people, the roles, LockMinutes or
// KeepNamesMonths of a protected office. An office file may not do so, since it needs no PIN.
func (s *State) ChangesWhoMay(p plan.Plan) bool {
	accessSettings := func(p plan.Plan) string {
		rules := plan.Rules{LockMinutes: p.Rules.LockMinutes, KeepNamesMonths: p.Rules.KeepNamesMonths}
		return jsonText(plan.Plan{People: p.People, Roles: p.Roles, Rules: rules.Filled()})
	}

	isGuarded := s.People.Guarded(&s.Queue.Plan)
	switch {
	case !s.People.Protected(&s.Queue.Plan):
		return false
	case !s.People.Protected(&p), isGuarded && !s.People.Guarded(&p):
		return true
	case !isGuarded && !s.Queue.AtLevel(feature.FirstPINEverywhere):
		return false
	}
	return accessSettings(p) != accessSettings(s.Queue.Plan)
}
