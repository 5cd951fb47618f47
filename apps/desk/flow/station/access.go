package station

import "okienko/office/plan"

// An office with PINs protects the diary's personal data. Until its manager requires PINs, its queue
// is still open: a clerk takes a desk by name, and gives a PIN only when she needs those data.

// IsQueueOpen reports whether the office has PINs, but needs none for the queue.
func (s *Station) IsQueueOpen() bool { return s.Auth.NeedsPIN() && !s.Auth.QueueNeedsPIN() }

// LacksPIN reports whether the clerk runs an open queue, and nobody is signed in with a PIN.
func (s *Station) LacksPIN() bool {
	return s.IsSignedIn() && s.IsQueueOpen() && s.Access().Person == ""
}

// Access says whose rights decide which personal data the window shows.
type Access struct {
	NeedsPIN bool          // if false, everybody has every right
	Person   plan.PersonID // empty if nobody is signed in
}

// Access returns the window's present access. At an open queue, a person counts only while both the
// window and the office have her as signed in.
func (s *Station) Access() Access {
	a := Access{NeedsPIN: s.Auth.NeedsPIN()}
	switch {
	case !s.IsQueueOpen():
		a.Person = s.Seat.Person
	case s.Seat.Reader == s.Auth.SignedInPerson():
		a.Person = s.Seat.Reader
	}
	return a
}

// IsEndedBy reports whether the window must forget what it has decrypted under a, now that next
// applies. That is so after any change, except a sign-in where nobody was signed in.
func (a Access) IsEndedBy(next Access) bool { return a != next && a != Access{NeedsPIN: true} }
