package member

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/peers"
	"okienko/internal/status/feed"
	"okienko/internal/sys/sleep"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/queue"
)

// A new computer normally joins by an invitation from a manager's computer. If none of those is
// left, the recovery key on paper admits one instead. This file runs on the new computer, before it
// has a member. The key decrypts the office's key, so the computer signs its own certificate and
// then registers itself as a client.
//
// The office's key is the private key of its certificate authority, and [joining.Credentials]
// are a machine's credentials. A survey asks every member how much of the log it has. If too few
// voters answer, a rescue (recovery.go) can continue the office from the newest surviving log.

// KeyAdmission holds the parameters for admitting a manager's computer with the recovery key.
type KeyAdmission struct {
	Folder    joining.Folder // of a machine that belongs to no office
	Key       string         // the recovery key, as a person types it
	Name      string         // the machine's display name
	Addresses []string       // where its member will listen
	Version   string         // program version, for display
	At        []string       // where to look for the office

	// Rescue says that the voters that do not answer are gone for good. If the office has no
	// majority without them, it goes on from the newest surviving copy.
	Rescue  bool
	Network cluster.Network // nil means the real network
}

// KeyAdmitted is the result of AdmitWithKey.
type KeyAdmitted struct {
	Credentials joining.Credentials
	Rescued     bool   // the office had no majority
	Lacks       []Lack // what the office uses, and no member that answers can have
}

// Lack is a kind of data that only trusted members store outside the log, so that the recovery key cannot bring it
// back.
type Lack string

// The kinds of data that may be lacking.
const (
	LacksContacts     Lack = "contacts"
	LacksMailPassword Lack = "mail_password"
	LacksSMSToken     Lack = "sms_token"
	LacksPictures     Lack = "pictures"
	LacksPastDays     Lack = "past_days"
)

// NoMajorityError is the cause of a joining.NoMajority refusal.
type NoMajorityError struct {
	Silent []string     // names of the voters that do not answer
	Newest queue.Moment // what happened later is lost by a rescue
	Lacks  []Lack       // what only the silent machines have
}

// Error names the silent voters.
func (e *NoMajorityError) Error() string {
	return "the office stands still without " + strings.Join(e.Silent, ", ")
}

// UpgradingError is the cause of a joining.OfficeTooOld refusal.
type UpgradingError struct {
	Older []string // names of the machines that the level waits for; without any, it waits for a majority
}

// Error names what the upgrade waits for.
func (e *UpgradingError) Error() string {
	return "the upgrade waits for " + cmp.Or(strings.Join(e.Older, ", "), "a majority of the voters")
}

// The timeouts of the steps of AdmitWithKey, and its polling intervals.
const (
	keySurveyTimeout  = 15 * time.Second
	keyStepTimeout    = time.Minute
	keyRescueTimeout  = 2 * time.Minute
	keyPollInterval   = 300 * time.Millisecond
	keySurveyInterval = 5 * time.Second
)

// AdmitWithKey makes this machine a manager's computer of the office that the recovery key opens, and
// stores its credentials. Any one member is enough, even a public one. After an error it can be
// called again.
func AdmitWithKey(ctx context.Context, k KeyAdmission) (KeyAdmitted, error) {
	a := keyAdmission{KeyAdmission: k, pendingReads: make(chan func(*office.State), 1)}
	if err := a.certify(ctx); err != nil {
		return KeyAdmitted{}, err
	}

	a.client = cluster.Open(cluster.ClientConfig{
		Identity: a.identity,
		Members:  cluster.MembersOf(a.result.Credentials),
		News:     a.onUpdate,
	})
	defer a.client.Close()

	if err := a.ensureMajority(ctx); err != nil {
		return KeyAdmitted{}, err
	}
	if err := a.whileOfficeWorks(ctx, a.register, a.shareSecrets, a.findLacks); err != nil {
		return KeyAdmitted{}, err
	}
	return a.result, k.Folder.Keep(a.result.Credentials)
}

// keyAdmission is one run of AdmitWithKey.
type keyAdmission struct {
	KeyAdmission
	secret         string                // the parsed recovery key
	entry          machines.AdmitWithKey // the command that registers this machine, without its proof
	identity       *cluster.Identity
	client         *cluster.Client
	pendingReads   chan func(*office.State) // see read
	registerBefore machines.State           // the register before the admission
	outsideLog     []Lack                   // the kinds of data that the office had outside its log at that time
	members        []cluster.Member
	responders     map[machines.ID]cluster.Stored // the members that answered the first survey
	result         KeyAdmitted
}

// certify gets the office's key from any member, and signs this machine's certificate with it.
func (a *keyAdmission) certify(ctx context.Context) (err error) {
	a.secret, _, err = joining.ParseRecoveryKey(a.Key)
	if err != nil {
		return err
	}

	newcomer := joining.Newcomer{Level: office.Level, Version: a.Version}
	if a.Network != nil {
		newcomer.Dial = a.Network.Dial
	}
	register, authority, err := newcomer.ByRecoveryKey(ctx, a.secret, a.At...)
	switch {
	case err != nil:
		return err
	case register.Level < feature.RecoveryKeyCommands:
		return joining.Refuse(joining.OfficeTooOld, "", &UpgradingError{Older: register.Older})
	case register.Level > office.Level:
		return joining.Refuse(joining.Misunderstood, "", errors.New("the office is newer than this program"))
	}

	keys, err := a.Folder.Keys()
	if err != nil {
		return err
	}
	creds := joining.Credentials{
		Office:      register.Office,
		Role:        string(machines.Admin),
		Name:        a.Name,
		Keeps:       true,
		Authorities: register.Authorities,
		Members:     register.Members,
	}
	creds.Machine, err = joining.MachineID(&keys.Machine.PublicKey)
	if err != nil {
		return err
	}

	subject := joining.Subject{Machine: creds.Machine, Role: creds.Role, Office: creds.Office}
	cert, err := authority.Issue(&keys.Machine.PublicKey, subject, time.Now())
	if err != nil {
		return err
	}
	creds.Certificate = cert.Raw
	a.result.Credentials = creds
	a.entry = machines.AdmitWithKey{
		Machine:   machines.ID(creds.Machine),
		Name:      a.Name,
		Key:       cluster.KeyOf(cert),
		Recipient: keys.Recipient,
		Addresses: a.Addresses,
		Level:     office.Level,
		Version:   a.Version,
		Serial:    cert.SerialNumber.Text(16),
		Expires:   queue.At(cert.NotAfter),
	}

	a.identity, err = cluster.NewIdentity(cluster.Proof{Pair: creds.Pair(keys)})
	if err != nil {
		return err
	}
	a.identity.Network = a.Network
	return a.identity.Install(creds)
}

// ensureMajority checks that the office has a majority. If it has none, ensureMajority rescues the
// office if the person has agreed to that, and returns a refusal otherwise.
func (a *keyAdmission) ensureMajority(ctx context.Context) error {
	err := a.readRegister(ctx)
	if err != nil {
		return err
	}

	a.members = append(cluster.MembersOf(a.result.Credentials), cluster.MembersIn(&a.registerBefore)...)
	a.responders, err = a.survey(ctx)
	if !a.Rescue || joining.CodeOf(err) != joining.NoMajority {
		return err
	}

	rescueCtx, cancel := context.WithTimeout(ctx, keyRescueTimeout)
	defer cancel()
	err = cluster.Rescue(rescueCtx, a.identity, &a.registerBefore, a.members, cluster.Newest(a.responders).Machine, a.Key)
	switch {
	case errors.Is(err, cluster.ErrOfficeLives):
		return nil
	case errors.Is(err, cluster.ErrWrongKey):
		return joining.Refuse(joining.WrongKey, "", nil)
	case err != nil:
		return joining.Refuse(joining.NotRescued, "", err)
	}
	a.result.Rescued = true
	return nil
}

// survey returns the members that answer, and a refusal unless the office works.
func (a *keyAdmission) survey(ctx context.Context) (map[machines.ID]cluster.Stored, error) {
	ctx, cancel := context.WithTimeout(ctx, keySurveyTimeout)
	defer cancel()
	found, _ := cluster.AwaitLeader(ctx, a.identity, a.members)
	switch {
	case len(found) == 0:
		return nil, joining.Refuse(joining.NobodyThere, "", nil)
	case cluster.Works(found):
		return found, nil
	}

	lacks := lacksOf(&a.registerBefore, found, a.outsideLog)
	cause := &NoMajorityError{
		Silent: a.silentVoters(found),
		Newest: cluster.Newest(found).At,
		Lacks:  lacks,
	}
	return found, joining.Refuse(joining.NoMajority, "", cause)
}

// whileOfficeWorks runs steps that need a majority. It surveys the members meanwhile, and returns the survey's
// refusal if the majority is lost. That may even have happened earlier, since a member misses its leader only
// after contactTimeout. It never rescues the office, because the person has not seen who is silent now.
func (a *keyAdmission) whileOfficeWorks(ctx context.Context, steps ...func(context.Context) error) error {
	var watching sync.WaitGroup
	defer watching.Wait()
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)

	watching.Go(func() {
		for sleep.For(ctx, keySurveyInterval) {
			if _, err := a.survey(ctx); err != nil {
				stop(err)
			}
		}
	})

	for _, step := range steps {
		if err := step(ctx); err != nil {
			if refusal, ok := errors.AsType[*joining.Refusal](context.Cause(ctx)); ok {
				return refusal
			}
			return err
		}
	}
	return nil
}

// silentVoters returns the names of the voters that do not answer, or have lost their data.
func (a *keyAdmission) silentVoters(found map[machines.ID]cluster.Stored) (names []string) {
	for _, id := range cluster.Newest(found).Voters {
		if stored, answers := found[id]; !answers || stored.Lacks {
			m, _ := a.registerBefore.Machine(id)
			names = append(names, cmp.Or(m.Name, string(id)))
		}
	}
	return names
}

// register sends the signed admission. A proof is refused if it was made from an outdated state, and
// is then made again.
func (a *keyAdmission) register(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, keyStepTimeout)
	defer cancel()
	for ; ; sleep.For(ctx, keyPollInterval) {
		command := a.entry
		var recovery string // the public half of the office's recovery key
		var statement []byte
		err := a.read(ctx, func(s *office.State) {
			recovery = s.Machines.Recovery
			statement = s.Machines.KeyStatement(command.Terms())
		})
		if err != nil {
			return err
		}

		if recovery != joining.RecipientOf(a.secret) { // the key was replaced, and the first member to answer had missed that
			return joining.Refuse(joining.WrongKey, "", nil)
		}
		command.Proof, err = cluster.SignWithRecoveryKey(a.secret, statement)
		if err != nil {
			return err
		}

		answer, err := a.client.Do(ctx, command)
		switch {
		case err != nil:
			return joining.Refuse(joining.OfficeBusy, "", err)
		case answer.Refusal == nil:
			return nil
		case answer.Refusal.Code != machines.WrongRecoveryKey:
			return joining.Refuse(cmp.Or(joiningCodes[answer.Refusal.Code], joining.OfficeBusy), "", answer.Refusal)
		}
	}
}

// shareSecrets encrypts the office's secrets to this machine too. Members do that for other
// newcomers, but those that could may be gone.
func (a *keyAdmission) shareSecrets(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, keyStepTimeout)
	defer cancel()
	sender := peers.OwnSender{
		Directory: peers.NewDirectory(a.identity, a.members),
		To:        slices.Sorted(maps.Keys(a.responders)),
		Client:    "key-" + a.client.Name(),
	}

	for ; ; sleep.For(ctx, keyPollInterval) {
		var due []office.Command
		var failed error
		if err := a.read(ctx, func(s *office.State) { due, failed = a.resealCommands(s) }); err != nil {
			return errors.Join(err, sender.Refused)
		}
		if failed != nil {
			return fmt.Errorf("encrypt the office's key to this machine: %w", failed)
		}
		if len(due) == 0 {
			continue
		}
		if isDone := sender.SendAll(ctx, due); isDone {
			return nil
		}
	}
}

// resealCommands returns the commands for shareSecrets, or none while s lacks the admission.
func (a *keyAdmission) resealCommands(s *office.State) ([]office.Command, error) {
	if entry, _ := s.Machines.Machine(a.entry.Machine); entry.Serial != a.entry.Serial {
		return nil, nil
	}

	authority, err := cluster.OpenOffice(&s.Machines, a.Key)
	if err != nil {
		return nil, err
	}
	sealed, err := authority.SealKey(s.Machines.KeyRecipients()...)
	newest := s.Machines.Authorities[len(s.Machines.Authorities)-1]
	return append(resealAllSecrets(s, a.secret), machines.SealAuthority{Sealed: sealed, Since: newest.Since}), err
}

// findLacks fills in result.Lacks, and the name under which this machine was registered.
func (a *keyAdmission) findLacks(ctx context.Context) error {
	return a.read(ctx, func(s *office.State) {
		if entry, known := s.Machines.Machine(a.entry.Machine); known {
			a.result.Credentials.Name = entry.Name // with a number, if the name was taken
		}
		a.result.Lacks = lacksOf(&s.Machines, a.responders, dataOutsideLog(s))
	})
}

// lacksOf returns the kinds of data that are out of reach. That is all of held, unless one of the
// members in found holds the office's secrets.
func lacksOf(listed *machines.State, found map[machines.ID]cluster.Stored, held []Lack) []Lack {
	for id := range found {
		if m, _ := listed.Machine(id); m.SharesSecrets() {
			return nil
		}
	}
	return held
}

// dataOutsideLog returns the kinds of data that the office uses and stores outside its log.
func dataOutsideLog(s *office.State) (held []Lack) {
	password := s.Bookings.Server.Password
	token := s.Bookings.SMS.Token
	isContactKey := func(key string) bool { return key != password.Key && key != token.Key }
	if slices.ContainsFunc(s.Bookings.Keys(), isContactKey) {
		held = append(held, LacksContacts)
	}
	if !password.IsZero() {
		held = append(held, LacksMailPassword)
	}
	if !token.IsZero() {
		held = append(held, LacksSMSToken)
	}
	if len(s.Signage.Files()) > 0 {
		held = append(held, LacksPictures)
	}
	if len(s.History.Sealed) > 0 && dayKeepersOf(&s.Machines) != nil {
		held = append(held, LacksPastDays)
	}
	return held
}

// readRegister fills in registerBefore and outsideLog. It waits until the client's state has the
// office's present key, because a member without a leader sends its log from the last snapshot on,
// and a rescue that an earlier key has signed would be refused.
func (a *keyAdmission) readRegister(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, keyStepTimeout)
	defer cancel()

	authorities := a.result.Credentials.Authorities
	isPresent := func(one machines.Authority) bool {
		return bytes.Equal(one.Certificate, authorities[len(authorities)-1])
	}

	for ; ; sleep.For(ctx, keyPollInterval) {
		err := a.read(ctx, func(s *office.State) {
			a.outsideLog = dataOutsideLog(s)
			a.registerBefore = s.Machines
			a.registerBefore.Machines = slices.Clone(s.Machines.Machines)
			a.registerBefore.Authorities = slices.Clone(s.Machines.Authorities)
		})
		if err != nil || slices.ContainsFunc(a.registerBefore.Authorities, isPresent) {
			return err
		}
	}
}

// read calls f with the client's state, and waits until f has returned. The state may be read only
// in the client's callback, so f is handed to onUpdate. After an error, the admission is over.
func (a *keyAdmission) read(ctx context.Context, f func(*office.State)) error {
	ctx, cancel := context.WithTimeout(ctx, keyStepTimeout)
	defer cancel()

	done := make(chan struct{})
	a.pendingReads <- func(s *office.State) {
		f(s)
		close(done)
	}
	a.client.Refresh()
	select {
	case <-done:
		return nil
	case <-ctx.Done():
		return joining.Refuse(joining.OfficeBusy, "", context.Cause(ctx))
	}
}

// onUpdate is the client's callback. It runs the pending read, if there is one.
func (a *keyAdmission) onUpdate(update feed.Update) {
	select {
	case f := <-a.pendingReads:
		f(update.State)
	default:
	}
}
