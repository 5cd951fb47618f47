package flow

import "okienko/apps/admin/flow/section"

func onlineTab() tab {
	return tab{entries: []section.Entry{}, update: nil, page: nil}
}
