package setup

// ReviewsFirstOffer reports whether the page shown is the review of a draft with which residents begin to book.
func (m Model) ReviewsFirstOffer() bool {
	return m.nav.Current() == reviewPlace && len(m.base.Appointments) == 0 && len(m.draft.Appointments) > 0
}
