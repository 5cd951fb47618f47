package signage

import (
	"slices"

	"okienko/office/feature"
	"okienko/office/queue"
)

// A consent lets screens show children or their works until a date, Consent.Until. Zero there means that no consent is
// needed. When a consent ends, by its date or by EndConsent, the pictures are erased for good.
//
// Other items may use the same files, and each item holds several editions, each with a consent of its own:
//   - Live is the newest published edition, or nil if the item is not published.
//   - Earlier are older ones, still shown by units (such as a library) that have not approved Live.
//     Published returns Live and Earlier together.
//   - Draft is not published yet.
//   - Before holds the editions that undo returns to. The method allEditions returns all four kinds.
//
// So the end of a consent is first described as an erasure, which State.erase then applies to every edition of every item.

// consentEnds returns when the consent of the item ends, or zero. The published edition decides,
// so that an author alone cannot extend it.
func (i Item) consentEnds() queue.Moment {
	if i.Live != nil && i.Live.Consent.Until != 0 {
		return i.Live.Consent.Until
	}
	for _, e := range i.allEditions() {
		if e.Consent.Until != 0 {
			return e.Consent.Until
		}
	}
	return 0
}

// expiringFiles returns the files that are erased when the item's consent ends. A consent that is only on a draft does
// not cover files published without any, or an author alone could have them erased.
//
// For example, a notice is published with the school's crest and needs no consent. Its draft adds a photograph of a class, and a
// consent until June. If the draft still waits in June, the photograph is erased and the crest stays.
func (i Item) expiringFiles() []File {
	files := i.filesUnderConsent()
	if i.Live == nil || i.Live.Consent.Until != 0 { // the item is unpublished, or was published under the consent
		return files
	}

	for _, e := range i.Published() {
		if e.Consent.Until == 0 {
			files = without(files, e.hasFile)
		}
	}
	return files
}

// olderConsentEnds returns when the first consent ends among the older editions that other units kept, or zero.
func (i Item) olderConsentEnds() (ends queue.Moment) {
	older := i.Earlier.All()
	if i.Before != nil {
		older = slices.Concat(older, i.Before.Earlier.All())
	}
	for _, e := range older {
		ends = earlier(ends, e.Consent.Until)
	}
	return ends
}

func (c Consent) endedBy(at queue.Moment) bool { return c.Until != 0 && c.Until <= at }

// lapsedFiles returns the files whose consent has ended, except those that an approved edition may still show.
//
// For example, the library still shows an old edition with drawings A and B, under a consent until May. The school shows
// a newer one with B alone, under a consent until December. In May only A lapses.
func (i Item) lapsedFiles(now queue.Moment) (files []File) {
	for _, e := range i.allEditions() {
		if e.Consent.endedBy(now) {
			files = append(files, e.Content.Files()...)
		}
	}

	approved := i.Published()
	if approved == nil { // nothing is published now, but undo could bring these back
		approved = i.Before.Published()
	}
	for _, e := range approved {
		if !e.Consent.endedBy(now) {
			files = without(files, e.hasFile)
		}
	}
	return files
}

func (e *Edition) hasFile(f File) bool {
	return slices.ContainsFunc(e.Content.Media, func(m Media) bool { return m.File == f })
}

// publishedUnderConsent returns the files of the editions under a consent that are published, or
// were published before the last change.
func (i Item) publishedUnderConsent() (files []File) {
	for _, e := range i.allEditions() {
		hangs := slices.Contains(i.Published(), e)
		hungBefore := i.Before != nil && slices.Contains(i.Before.Published(), e)
		if e.Consent.Until != 0 && (hangs || hungBefore) {
			files = append(files, e.Content.Files()...)
		}
	}
	return files
}

// erasure describes what is erased when an item's consent ends.
type erasure struct {
	item  Item   // the item whose consent ends
	files []File // the pictures and films to erase

	// wholeEditions is set if the date of the item's own consent has come. Its editions under
	// consent are then erased with their text.
	wholeEditions bool

	// lapsedBy is set if the date of an older edition's consent has come. The editions whose
	// consent has ended by this time are erased.
	lapsedBy queue.Moment

	// byHand is set if no date has come, but an editor has sent EndConsent.
	byHand bool

	// beforePartialErasing is set below feature.PartialErasing, where no edition survives the
	// loss of a picture.
	beforePartialErasing bool

	// ofChosenFiles is set if the editor has picked single files, and so wants to keep the rest
	// of the item.
	ofChosenFiles bool

	// beforeItemPictures is set below feature.ItemPictures, where only galleries and documents can
	// survive the loss of a picture.
	beforeItemPictures bool
}

// lostFiles returns the files that an edition of an item loses. Other items lose only the files that were published
// under the consent, so that a mere draft cannot erase other people's work. A consent ended by hand takes all its
// files also from published items, and from editions that need a consent themselves.
//
// For example, a teacher's draft under a consent uses a photograph that the library's draft has too. When the consent's
// date comes, the library keeps the photograph, since the teacher's item never published it.
func (e erasure) lostFiles(i Item, edition *Edition) []File {
	isOwn := i.ID == e.item.ID
	if e.beforePartialErasing || isOwn {
		return e.files
	}

	isPublished := i.Live != nil
	needsConsent := edition.Consent.Until != 0
	if e.byHand && (isPublished || needsConsent) {
		return e.files
	}

	published := e.item.publishedUnderConsent()
	return without(e.files, func(f File) bool { return !slices.Contains(published, f) })
}

// remainder returns what is left of an edition of item i: the edition itself, a copy with fewer pictures, or
// nil.
func (e erasure) remainder(i Item, edition *Edition) *Edition {
	if edition == nil || e.takesWholeEdition(i, edition) {
		return nil
	}

	files := e.lostFiles(i, edition)
	if !slices.ContainsFunc(files, edition.hasFile) {
		return edition
	}

	rest := *edition
	rest.Content.Media = without(edition.Content.Media, func(m Media) bool { return slices.Contains(files, m.File) })
	if !e.keepsRest(i, edition, rest.Content) {
		return nil
	}
	// Also reset the cropping and style that were chosen for a lost picture. Older releases leave them.
	if !e.beforeItemPictures {
		rest.Content = edition.Content.withOnlyPictures(rest.Content.Media)
	}
	return &rest
}

// takesWholeEdition reports whether an edition is erased whatever files it has. That happens only
// in the item whose consent ends.
func (e erasure) takesWholeEdition(i Item, edition *Edition) bool {
	if i.ID != e.item.ID {
		return false
	}

	isUnpublished := i.Live == nil
	needsConsent := edition.Consent.Until != 0
	if e.wholeEditions && (isUnpublished || needsConsent) {
		return true
	}
	return edition.Consent.endedBy(e.lapsedBy)
}

// keepsRest reports whether c, the rest of an edition, stays after it has lost a picture. Words under a consent may name the
// child, so they outlive their last picture only by the editor's choice.
//
// For example, a parent withdraws the consent for one photograph, and the editor erases it from the school's gallery.
// The gallery stays with its other pictures. An invitation to the school's fair that had only this photograph stays as
// words, if it needs no consent itself. A notice with nothing but the photograph and a title goes.
func (e erasure) keepsRest(i Item, edition *Edition, c Content) bool {
	isOwn := i.ID == e.item.ID
	switch {
	case e.beforePartialErasing:
		return false
	case e.beforeItemPictures || isOwn && !e.ofChosenFiles:
		// Only a gallery or a document with pictures left stays. Older releases treat all items so. Newer ones still do
		// with the item whose consent ends, unless the editor has picked single files.
		return len(c.Media) > 0 && c.Kind.HasPages()
	case len(c.Media) > 0:
		return c.Kind.TakesPictures()
	case c.Kind == Outage: // from here on no picture is left; the words of an outage always stay
		return true
	case isOwn:
		// The editor chose to keep the words. That does not cover the Earlier editions, since she does not see them.
		return c.StandsWithoutPictures() && !slices.Contains(i.Earlier.All(), edition)
	default: // another item has lost its last picture
		hasWords := c.Text.Own(c.Main())+c.Timing.AsTyped+c.Place != ""
		hasDate := c.At+c.Until != 0
		saysMoreThanTitle := hasWords || hasDate
		return c.StandsWithoutPictures() && saysMoreThanTitle && edition.Consent.Until == 0
	}
}

// erase applies an erasure to all items. A published item stays if one of its published editions survives, and an
// unpublished one if its draft does.
func (s *State) erase(e erasure, queueState *queue.State, now queue.Moment) {
	e.beforeItemPictures = !queueState.AtLevel(feature.ItemPictures)

	var surviving []Item
	for _, item := range s.Items {
		var published []*Edition
		for _, edition := range item.Published() {
			if rest := e.remainder(item, edition); rest != nil {
				published = append(published, rest)
			}
		}

		draft := e.remainder(item, item.Draft)
		survivesAsDraft := item.Live == nil && draft != nil
		if published == nil && !survivesAsDraft {
			continue
		}

		losesSomething := func(edition *Edition) bool { return e.remainder(item, edition) != edition }
		if slices.ContainsFunc(item.allEditions(), losesSomething) {
			if !slices.Equal(published, item.Published()) {
				item.Switched = now // what the screens show has changed
			}

			item.Draft = draft
			if draft == nil { // only published editions are left, so drop the draft's phase, note and approvals
				item.Version = Version{Phase: Published, Cancelled: item.Cancelled, OfficeTitle: item.OfficeTitle}
			}

			item.Version = item.withPublished(published)
			current := item.Version
			item.Before = &current // undo must not bring back what was erased
			item.Revision++
		}
		surviving = append(surviving, item)
	}

	s.Items = surviving
}

// itemErasedSooner returns another published item that would lose a file sooner if e were saved in item id, because
// they share the file and e's consent ends earlier. Such a save is refused: the other item may belong to another unit,
// and the shared file may be only the town's crest.
func (s *State) itemErasedSooner(id ItemID, e *Edition) (victim Item, found bool) {
	if e.Consent.Until == 0 {
		return Item{}, false
	}

	item, _ := s.Item(id)
	files := item.filesUnderConsent()
	storedEnd := item.consentEnds()
	ends := earlier(storedEnd, e.Consent.Until)

	affectedFiles := slices.Concat(files, e.Content.Files())
	if ends == storedEnd { // the date stays, so only files that come newly under the consent go sooner
		affectedFiles = without(affectedFiles, func(f File) bool { return slices.Contains(files, f) })
	}

	loses := func(edition *Edition) bool {
		outlastsConsent := edition.Consent.Until == 0 || edition.Consent.Until > ends
		return outlastsConsent && slices.ContainsFunc(affectedFiles, edition.hasFile)
	}
	for _, i := range s.Items {
		if i.ID != id && slices.ContainsFunc(i.Published(), loses) {
			return i, true
		}
	}
	return Item{}, false
}

// EndConsent erases an item that needed consent, or only some of its files, and takes those files from other items. It
// cannot be undone. It can also erase a deleted or withdrawn item that needed no consent; see [Phase.ErasableFrom].
// Other items then keep the files that they share with it.
type EndConsent struct {
	Item  ItemID `json:"item"`
	Files []File `json:"files,omitempty"` // the works of one child; if empty, the whole item. Needs feature.PartialErasing
}

// Kind names the command in the log.
func (EndConsent) Kind() string { return "end_consent" }

// Target returns the item that the command is about.
func (c EndConsent) Target() ItemID { return c.Item }

func (c EndConsent) apply(s *State, queueState *queue.State, now queue.Moment) *queue.Refusal {
	item, known := s.Item(c.Item)
	if !known {
		return refuse(UnknownItem)
	}

	needsConsent := item.consentEnds() != 0
	level, hasErasablePhase := item.Phase.ErasableFrom()
	isErasable := needsConsent || hasErasablePhase && queueState.AtLevel(level)
	if !isErasable {
		return refuse(WrongPhase)
	}

	e := erasure{
		item:                 item,
		files:                item.filesUnderConsent(),
		byHand:               true,
		beforePartialErasing: !queueState.AtLevel(feature.PartialErasing),
	}
	switch {
	case e.beforePartialErasing || len(c.Files) == 0: // the whole item goes; older releases know nothing of Files
		s.Items = remove(s.Items, item.ID)
	case slices.ContainsFunc(c.Files, func(f File) bool { return !slices.Contains(e.files, f) }):
		return refuse(ItemChanged) // a picked file is not among the item's files under consent
	default:
		e.files = c.Files
		e.ofChosenFiles = true
	}
	s.erase(e, queueState, now)
	return nil
}
