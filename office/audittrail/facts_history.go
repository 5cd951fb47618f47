package audittrail

import "okienko/office/history"

// erasureFacts returns what the audit trail compares before and after clerks' names are erased: the checksum of the file
// of each day that the command lists.
func erasureFacts(o Office, c history.EraseNames) (all []Fact) {
	for _, r := range c.Days {
		if r.Day >= 0 && r.Day < len(o.History.Sealed) {
			seal := o.History.Sealed[r.Day]
			all = append(all, Fact{"history/" + seal.Date, seal.Sum})
		}
	}
	return all
}

// sealFacts returns the checksum of a day's file, which is empty until the day is sealed.
func sealFacts(o Office, date string) []Fact {
	for _, v := range o.History.Sealed {
		if v.Date == date {
			return []Fact{{"history/" + date, v.Sum}}
		}
	}
	return []Fact{{About: "history/" + date}}
}

// statisticsFacts returns the day on which statistics begin.
func statisticsFacts(o Office, _ history.BeginStatistics) []Fact {
	return []Fact{{"office/statistics", o.History.StatisticsBegin}}
}
