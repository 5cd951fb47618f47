package signage

import (
	"slices"

	"okienko/office/queue"
)

// consentEnds returns when the consent of the item ends, or zero. The published edition decides,
// so that an author alone cannot extend it.
func (i Item) consentEnds() queue.Moment {
	if i.Live != nil && i.Live.Consent.Until != 0 {
		return i.Live.Consent.Until
	}
	for _, p := range i.posts() {
		if p.Consent.Until != 0 {
			return p.Consent.Until
		}
	}
	return 0
}

// expiringFiles returns the files that go at consentEnds. A draft's consent does not reach those
// that were published without any, or an author alone could have them erased.
func (i Item) expiringFiles() []File {
	if i.Live == nil || i.Live.Consent.Until != 0 {
		return i.filesUnderConsent()
	}
	return without(i.filesUnderConsent(), i.Live.has)
}

func (p *Post) has(f File) bool {
	return slices.ContainsFunc(p.Content.Media, func(m Media) bool { return m.File == f })
}

// erase removes the editions of an item that need consent, and those of any item that have one of
// the files. An item stays if its published edition does, or else its newest.
func (s *State) erase(id ItemID, files []File) {
	var kept []Item
	for _, i := range s.Items {
		goes := func(p *Post) bool {
			return p != nil && (i.ID == id && p.Consent.Until != 0 || slices.ContainsFunc(files, p.has))
		}
		if goes(i.Live) || i.Live == nil && (i.ID == id || goes(i.Draft)) {
			continue
		}
		if slices.ContainsFunc(i.posts(), goes) {
			if goes(i.Draft) {
				i.Version = Version{Phase: Published, Live: i.Live}
			}
			same := i.Version
			i.Before, i.Revision = &same, i.Revision+1
		}
		kept = append(kept, i)
	}
	s.Items = kept
}

// endangered returns a published item that would be erased sooner than it will be now, if a post
// were saved in another. Its unit may not be the sender's, and the file may be only a crest.
func (s *State) endangered(id ItemID, p *Post) (victim Item, found bool) {
	if p.Consent.Until == 0 {
		return Item{}, false
	}
	item, _ := s.Item(id)
	files, was := item.filesUnderConsent(), item.consentEnds()
	ends := earlier(was, p.Consent.Until)
	sooner := slices.Concat(files, p.Content.Files())
	if ends == was {
		sooner = without(sooner, func(f File) bool { return slices.Contains(files, f) })
	}
	for _, i := range s.Items {
		if i.ID != id && i.Live != nil && earlier(i.Live.Consent.Until, ends) != i.Live.Consent.Until && slices.ContainsFunc(sooner, i.Live.has) {
			return i, true
		}
	}
	return Item{}, false
}

// EndConsent erases an item that needed consent, and every edition that has one of its files. It cannot be undone.
type EndConsent struct {
	Item ItemID `json:"item"`
}

// Kind names the command in the log.
func (EndConsent) Kind() string { return "end_consent" }

// Target returns the item that the command is about.
func (c EndConsent) Target() ItemID { return c.Item }

func (c EndConsent) apply(s *State, _ *queue.State, _ queue.Moment) *queue.Refusal {
	item, known := s.Item(c.Item)
	switch {
	case !known:
		return refuse(UnknownItem)
	case item.consentEnds() == 0:
		return refuse(WrongPhase)
	}
	s.Items = remove(s.Items, item.ID)
	s.erase(item.ID, item.filesUnderConsent())
	return nil
}
