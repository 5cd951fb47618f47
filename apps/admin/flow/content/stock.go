package content

import (
	"slices"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// stock is what the tab knows about the files that the office has.
type stock struct {
	missing   []signage.File
	asked     stockKey
	items     []signage.Item // as they were then
	waiting   bool
	renewing  bool
	renewedAt queue.Moment
}

// stockKey changes whenever the files of the same items are to be checked again.
type stockKey struct {
	writes bool
	period time.Time
}

const (
	checkEvery = 5 * time.Minute
	renewEvery = 6 * time.Hour // members drop a file that no item names after a day
)

// checkFiles looks for lost files, and keeps those of unsaved work in the office. Members take files
// only from a writer, so work that has waited over a weekend gets them back at the sign-in.
func (m *Model) checkFiles() {
	writes := m.win.Forbids(signage.SaveItem{Unit: plan.AnyUnit, Phase: signage.Draft}) == nil
	key := stockKey{writes, m.now.Time().Truncate(checkEvery)}
	if !m.win.Current || m.plan.Revision == 0 || m.stock.waiting || key == m.stock.asked && same(m.signage.Items, m.stock.items) {
		return
	}
	m.stock.asked, m.stock.items = key, m.signage.Items
	check := CheckFiles{Files: slices.Concat(m.signage.Files(), m.drafts.Files())}
	if m.stock.renewing = writes && m.now.Since(m.stock.renewedAt) >= renewEvery; m.stock.renewing {
		check.Renew = m.drafts.Files()
	}
	if len(check.Files) > 0 {
		m.stock.waiting = true
		m.ask(check)
	}
}

func (m *Model) filesChecked(c FilesChecked) {
	m.stock.waiting = false
	if c.Renewed && m.stock.renewing {
		m.stock.renewedAt = m.now
	}
	if !c.Failed {
		m.stock.missing = c.Missing
	}
}

// arrived takes note that the office has some files again.
func (s *stock) arrived(files []signage.File) {
	s.missing = slices.DeleteFunc(slices.Clone(s.missing), func(f signage.File) bool { return slices.Contains(files, f) })
}

// lacksFile reports whether the office has lost a file of a post.
func (m *Model) lacksFile(p *signage.Post) bool {
	return slices.ContainsFunc(p.Content.Media, func(one signage.Media) bool { return slices.Contains(m.stock.missing, one.File) })
}
