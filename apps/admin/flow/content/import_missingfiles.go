package content

import (
	"slices"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// fileChecker finds out which pictures and films the office has lost. The office's members, the
// computers that store its data, drop a file that no item names. An unsaved draft is no item, so the
// checker also uploads the files of unsaved drafts again from time to time.
type fileChecker struct {
	*fileStatus

	office  *officeView
	out     *outbox
	unsaved *draftStore
}

// fileStatus is what the section knows about the files that the office has.
type fileStatus struct {
	missing    []signage.File
	lastCheck  fileCheckKey
	items      []signage.Item // as they were at the last check
	isChecking bool           // a CheckFiles awaits its result
	isRenewing bool           // the last CheckFiles also uploads the drafts' files
	renewedAt  queue.Moment
}

// fileCheckKey changes whenever the files of the same items are to be checked again.
type fileCheckKey struct {
	writes bool      // the user may write content
	period time.Time // the beginning of the present checkPeriod
}

const (
	checkPeriod = 5 * time.Minute
	renewPeriod = 6 * time.Hour // members drop a file that no item names after a day
)

// checkFiles looks for lost files, and uploads the files of unsaved drafts again before the members
// drop them. Only somebody who may write can upload, so after a weekend the files return when such
// a person signs in.
func (fc *fileChecker) checkFiles() {
	writes := fc.office.env.Forbids(signage.SaveItem{Unit: plan.AnyUnit, Phase: signage.Draft}) == nil

	// The files are checked again when the items change, when a new checkPeriod begins, or when the
	// user's right to write changes. A plan with revision 0 means that the office's state has not
	// arrived.
	key := fileCheckKey{writes, fc.office.now.Time().Truncate(checkPeriod)}
	knowsOffice := fc.office.env.IsConnected && fc.office.plan.Revision != 0
	isChecked := key == fc.lastCheck && isSameSlice(fc.office.signage.Items, fc.items)
	if !knowsOffice || fc.isChecking || isChecked {
		return
	}

	fc.lastCheck = key
	fc.items = fc.office.signage.Items
	check := CheckFiles{Files: slices.Concat(fc.office.signage.Files(), fc.unsaved.drafts.Files())}
	fc.isRenewing = writes && fc.office.now.Since(fc.renewedAt) >= renewPeriod
	if fc.isRenewing {
		check.Renew = fc.unsaved.drafts.Files()
	}

	if len(check.Files) > 0 {
		fc.isChecking = true
		fc.out.request(check)
	}
}

func (fc *fileChecker) onFilesChecked(c FilesChecked) {
	fc.isChecking = false
	if c.Renewed && fc.isRenewing {
		fc.renewedAt = fc.office.now
	}
	if !c.Failed {
		fc.missing = c.Missing
	}
}

// markPresent takes note that the office has some files again.
func (s *fileStatus) markPresent(files []signage.File) {
	s.missing = slices.DeleteFunc(slices.Clone(s.missing), func(f signage.File) bool { return slices.Contains(files, f) })
}

// lacksFile reports whether the office has lost a file of an edition.
func (fc *fileChecker) lacksFile(e *signage.Edition) bool {
	return slices.ContainsFunc(e.Content.Media, func(one signage.Media) bool { return slices.Contains(fc.missing, one.File) })
}
