package setup

import "okienko/office/plan"

// The IDs of controls and options that the set-up does not export.
const (
	amongOthers     = "other"
	anyTimeID       = "any"
	everywhereID    = string(plan.AllUnits)
	fileContentID   = "file_holds"
	horizonID       = "rules.horizon"
	horizonOffersID = "rules.horizon_offers"
	idleID          = "idle"
	limitedID       = "limited"
	notOffered      = "resting"
	onFirstPage     = "first"
	resultID        = "result"
	todayID         = "today"
	anywayID        = "anyway"
	backID          = "back"
	changesID       = "changes"
	exampleID       = "example"
	guideID         = "guide"
	holidayID       = "holiday " // and a name
	langID          = "office_language"
	listenID        = "listen"
	moreID          = "more"
	nameID          = "name"
	noCrestID       = "remove_crest"
	pasteID         = "paste"
	removeID        = "remove"
	unitBrandID     = "unit_brand"
	upID            = "up"
	waysID          = "ways"
	weekID          = "copy_monday"
	zoneID          = "zone"
)
