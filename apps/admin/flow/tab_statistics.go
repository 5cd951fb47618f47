package flow

import "okienko/apps/admin/flow/section"

func statisticsTab() tab {
	return tab{entries: []section.Entry{section.Statistics}, update: nil, page: nil}
}
