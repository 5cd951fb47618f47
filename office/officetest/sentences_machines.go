package officetest

import (
	"fmt"
	"strings"
	"time"

	"okienko/office"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// aMachine captures the name of a machine. See officeWithMachines for the machines that exist from
// the start.
const aMachine = `(pc\d|boss|door|tv\d?|spare)`

// computerSentences lists the sentences about the register of machines, and about what only trusted ones may read.
// In each, w holds the groups that its pattern has captured.
var computerSentences = []sentence{
	newSentence(`people work here, with a display and a recovery key`, func(s *Script, _ []string) (string, error) {
		c := officeWithMachines
		c.Recovery = paperKey("the").recipient()
		c.Machines = append([]machines.Machine{testMachine("tv", machines.Hall)}, c.Machines...)
		return "", s.foundOffice(c)
	}),
	officeSentence(aMachine+` is admitted by (the|another) recovery key( with a used proof)?`, (*Script).admitWithKey),
	officeSentence(`(\w+)(?:, named (\w+),)? gets the PIN `+digits+` by (the|another) recovery key( with a used proof)?`, (*Script).pinWithKey),
	officeSentence(aMachine+` replaces the recovery key`, func(_ *Script, w []string) office.Command {
		return machines.ReplaceRecoveryKey{Machine: machines.ID(w[0]), Recovery: paperKey("another").recipient()}
	}),
	newSentence(`uses of the recovery key`, (*Script).formatKeyUses),

	officeSentence(aMachine+` reports the hall (\w+)(?: over desk (-?\d+))?`, func(_ *Script, w []string) office.Command {
		c := machines.ReportSetup{Setup: machines.Setup{Machine: machines.ID(w[0]), Hall: w[1]}}
		_, _ = fmt.Sscan(w[2], &c.Setup.Desk) // the desk is optional, and stays 0 without one
		return c
	}),
	officeSentence(`a successor of `+aMachine+` is invited`, func(s *Script, w []string) office.Command {
		return machines.InviteMachine{Invitation: machines.Invitation{
			ID: digestOf(w[0])[:32], Secret: digestOf(w[0]), Replaces: machines.ID(w[0]), Expires: s.now.Add(10 * time.Minute),
		}}
	}),
	officeSentence(aMachine+` joins in place of `+aMachine, func(_ *Script, w []string) office.Command {
		return machines.AdmitMachine{Invitation: digestOf(w[1])[:32], Machine: testMachine(w[0], machines.Hall)}
	}),
	officeSentence(`(tv\d?|spare) is put out`, func(_ *Script, w []string) office.Command {
		return machines.RevokeMachine{Machine: machines.ID(w[0])}
	}),
	newSentence(`set-ups`, (*Script).formatSetups),

	officeSentence(aMachine+` stands in a (public|staff) place`, func(_ *Script, w []string) office.Command {
		return machines.SetPlace{Machine: machines.ID(w[0]), Place: machines.Place(w[1])}
	}),
	officeSentence(aMachine+` stays on`, func(_ *Script, w []string) office.Command {
		return machines.MarkStaysOn{Machine: machines.ID(w[0]), StaysOn: true}
	}),
	officeSentence(`(?:`+aMachine+`|nobody) works at night`, func(_ *Script, w []string) office.Command {
		return machines.SetNight{Machine: machines.ID(w[0])}
	}),
	officeSentence(`acknowledge (\w+)(?: of `+aMachine+`)?(?: for (\w+))?`, func(s *Script, w []string) office.Command {
		return machines.AcknowledgeNotice{Notice: machines.Notice{Kind: machines.NoticeKind(w[0]), Machine: machines.ID(w[1]), At: s.now, For: w[2]}}
	}),
	newSentence(`how many notices are acknowledged`, func(s *Script, _ []string) (string, error) {
		return fmt.Sprint(len(s.State.Machines.Acknowledged)), nil
	}),
	officeSentence(`backups go to (?:(/\S+)|no folder)`, func(_ *Script, w []string) office.Command { return machines.SetBackupFolder{Folder: w[0]} }),
	officeSentence(`letters go to (?:nobody|(\S+))`, func(_ *Script, w []string) office.Command { return machines.SetTechnician{Mail: w[0]} }),
	officeSentence(`letter (\w+) tells of `+aMachine, func(_ *Script, w []string) office.Command {
		return machines.ClaimOutages{Letter: w[0], Outages: []machines.Outage{{Machine: machines.ID(w[1])}}}
	}),
	officeSentence(`letter (\w+) releases `+aMachine, func(_ *Script, w []string) office.Command {
		return machines.ReleaseOutage{Letter: w[0], Outage: machines.Outage{Machine: machines.ID(w[1])}}
	}),
	officeSentence(`start over on `+aMachine, func(_ *Script, w []string) office.Command { return machines.StartOver{Machine: machines.ID(w[0])} }),
	newSentence(`where do backups go`, func(s *Script, _ []string) (string, error) {
		return firstNonEmpty(s.State.Machines.BackupFolder, "nowhere"), nil
	}),
	officeSentence(`backups of `+aMachine+` have moved( away)?`, func(_ *Script, w []string) office.Command {
		return machines.RecordBackupMove{Machine: machines.ID(w[0]), Away: w[1] != ""}
	}),
	officeSentence(aMachine+` has taken a new (\w+)`, func(_ *Script, w []string) office.Command {
		return machines.RecordWebChange{Machine: machines.ID(w[0]), Setting: machines.WebSetting(w[1])}
	}),
	newSentence(`who works at night`, func(s *Script, _ []string) (string, error) {
		return firstNonEmpty(string(s.State.Machines.Night.Machine), "nobody"), nil
	}),
	automaticSentence(`a second clock agrees`, func(*Script, []string) office.Command { return queue.ConfirmTime{} }),
	newSentence(`is the time certain`, func(s *Script, _ []string) (string, error) {
		return fmt.Sprint(s.State.Queue.Certain(s.now) == s.now), nil
	}),
	officeSentence(`support is given by (.+)`, func(_ *Script, w []string) office.Command { return machines.SetSupport{Contact: w[0]} }),
	officeSentence(`the secrets are changed`, func(*Script, []string) office.Command { return machines.ChangeSecrets{} }),
	automaticSentence(`its member changes the secrets`, func(*Script, []string) office.Command { return machines.ChangeSecrets{} }),
	automaticSentence(aMachine+` reports (open keys|new keys|the keys of `+aMachine+`)`, (*Script).reportKeys),

	automaticSentence(aMachine+` shows content`, func(_ *Script, w []string) office.Command {
		return signage.ReportScreen{Machine: signage.ScreenID(w[0]), Panel: signage.UsualPanel, Layout: signage.ContentAlone}
	}),
	officeSentence(`the round of `+aMachine+` begins with (\w+)`, func(_ *Script, w []string) office.Command {
		return signage.OrderRound{Screen: signage.ScreenID(w[0]), Items: []signage.ItemID{signage.ItemID(w[1])}}
	}),
	officeSentence(`the item (\w+) is published`, func(_ *Script, w []string) office.Command {
		edition := signage.Edition{Content: signage.Content{Kind: signage.Notice, Title: signage.Text{PL: w[0]}}, Audience: signage.Audience{Everywhere: true}}
		return signage.SaveItem{Ref: signage.Ref{Item: signage.ItemID(w[0])}, Edition: edition, Phase: signage.Published}
	}),
	officeSentence(`the item (\w+) is (cancelled|restored)`, func(s *Script, w []string) office.Command {
		return signage.CancelItems{Items: []signage.Cancellation{{Ref: s.itemRef(w[0])}}, Restore: w[1] == "restored"}
	}),
	officeSentence(`the item (\w+) is cancelled with the sentence (.+)`, func(s *Script, w []string) office.Command {
		return signage.CancelItems{Items: []signage.Cancellation{{Ref: s.itemRef(w[0]), Remark: w[1]}}}
	}),
	officeSentence(`the library approves the sentence of (\w+)`, func(s *Script, w []string) office.Command {
		return signage.DecideRemarks{Ref: s.itemRef(w[0]), For: []plan.UnitID{"library"}}
	}),
	officeSentence(aMachine+` hangs in the library`, func(s *Script, w []string) office.Command {
		screen, _ := s.State.Signage.Screen(signage.ScreenID(w[0]))
		screen.Settings.Unit = "library"
		return signage.SetScreen{Screen: screen.ID, Settings: screen.Settings}
	}),
	officeSentence(`the web is turned (on|off)`, func(_ *Script, w []string) office.Command { return signage.SetWeb{On: w[0] == "on"} }),
	officeSentence(`the item (\w+) is added to the web`, func(s *Script, w []string) office.Command {
		return signage.AddToWeb{Items: []signage.Ref{s.itemRef(w[0])}}
	}),
	officeSentence(`the calendar (\w+) is at (\S+)`, func(_ *Script, w []string) office.Command {
		return signage.SetSource{Origin: signage.Origin{ID: signage.SourceID(w[0]), Name: w[0], Format: signage.ICalendar, Address: w[1]}}
	}),
	automaticSentence(`the (former )?link of (\w+) is sealed to (\S+)`, (*Script).sealLink),
	newSentence(`the link of (\w+)`, func(s *Script, w []string) (string, error) {
		source, _ := s.State.Signage.Source(signage.SourceID(w[0]))
		return fmt.Sprintf("%s, for %s", source.Address, firstNonEmpty(strings.Join(source.Link.To, " "), "everybody")), nil
	}),
}

func (s *Script) itemRef(id string) signage.Ref {
	item, _ := s.State.Signage.Item(signage.ItemID(id))
	return item.Ref()
}

// testMachine returns a member whose keys are derived from its ID.
func testMachine(id string, role machines.Role) machines.Machine {
	return machines.Machine{ID: machines.ID(id), Role: role, Keeps: true, Key: digestOf(id), Recipient: "age-" + id}
}

// keyProof signs terms with a recovery key. If used is set, it returns the proof of the previous use, which must be
// refused.
func (s *Script) keyProof(key string, used bool, terms []string) []byte {
	known := s.State.Machines
	if used {
		known.KeyProofs-- // in a copy; the signed statement includes this count
	}
	return paperKey(key).sign(known.KeyStatement(terms))
}

func (s *Script) admitWithKey(groups []string) office.Command {
	m := testMachine(groups[0], machines.Admin)
	c := machines.AdmitWithKey{Machine: m.ID, Name: groups[0], Key: m.Key, Recipient: m.Recipient}
	c.Proof = s.keyProof(groups[1], groups[2] != "", c.Terms())
	return c
}

func (s *Script) pinWithKey(groups []string) office.Command {
	person, name, typed, key := groups[0], groups[1], groups[2], groups[3]
	isProofUsed := groups[4] != ""
	pin := SetPIN(plan.PersonID(person), s.State.People.Pepper.ID, typed)
	c := people.SetPINWithKey{Person: pin.Person, Name: name, Pepper: pin.Pepper, Salt: pin.Salt, Verifier: pin.Verifier}
	c.Proof = s.keyProof(key, isProofUsed, c.Terms(s.sender, s.sender))
	return c
}

func (s *Script) formatKeyUses([]string) (string, error) {
	parts := []string{}
	for _, use := range s.State.Machines.KeyUses {
		parts = append(parts, fmt.Sprintf("%s for %s", formatClock(use.At), firstNonEmpty(use.Person, string(use.Machine))))
	}
	return firstNonEmpty(strings.Join(parts, ", "), "none"), nil
}

func (s *Script) formatSetups([]string) (string, error) {
	parts := []string{}
	for _, v := range s.State.Machines.Setups {
		parts = append(parts, fmt.Sprintf("%s shows %s", v.Machine, v.Hall))
	}
	return firstNonEmpty(strings.Join(parts, ", "), "none"), nil
}

func (s *Script) reportKeys(groups []string) office.Command {
	m, _ := s.State.Machines.Machine(machines.ID(groups[0]))
	c := machines.ReportKeys{Machine: machines.ID(groups[0]), Key: m.Key, Recipient: m.Recipient}
	switch groups[1] {
	case "open keys":
		c.Open = true
	case "new keys":
		c.Key, c.Recipient = digestOf(m.Key), m.Recipient+"-new"
	default: // "the keys of" another machine
		other, _ := s.State.Machines.Machine(machines.ID(groups[2]))
		c.Key = other.Key
	}
	return c
}

func (s *Script) sealLink(groups []string) office.Command {
	isFormer := groups[0] != ""
	id := signage.SourceID(groups[1])
	readers := groups[2]

	source, _ := s.State.Signage.Source(id)
	if isFormer {
		source.Address += "/former" // in a copy, so that Was below names another version than the stored one
	}
	c := signage.SealLink{Source: id, Was: source.Version()}
	if readers != "nobody" {
		c.Link = signage.Link{To: strings.Split(readers, ","), Box: []byte("sealed to " + readers)}
	}
	return c
}
