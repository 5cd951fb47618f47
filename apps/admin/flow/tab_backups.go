package flow

import "okienko/apps/admin/flow/section"

func backupsTab() tab {
	return tab{entries: []section.Entry{}, update: nil, page: nil}
}
