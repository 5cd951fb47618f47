package flow

import "okienko/apps/admin/flow/section"

func computersTab() tab {
	return tab{entries: []section.Entry{section.Computers}, update: nil, page: nil}
}
