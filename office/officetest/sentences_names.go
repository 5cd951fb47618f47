package officetest

import (
	"strconv"
	"time"

	"okienko/office"
	"okienko/office/history"
	"okienko/office/manifest"
	"okienko/office/queue"
)

// nameSentences lists the sentences about past days: erasing clerks' names, and the beginning of statistics.
var nameSentences = []sentence{
	officeSentence(`names are kept for (\d+) months?`, keepNames),
	automaticSentence(`an office file keeps names for (\d+) months?`, keepNames),
	officeSentence(`statistics begin on (\S+)`, func(_ *Script, w []string) office.Command { return history.BeginStatistics{Date: w[0]} }),
	officeSentence(`statistics count all days`, func(*Script, []string) office.Command { return history.BeginStatistics{} }),
	automaticSentence(`a member opens day (\d+)`, func(s *Script, w []string) office.Command {
		s.now = onDay(w[0], parseClock("8:00"))
		return queue.OpenDay{Date: s.now.Time().Format(time.DateOnly), Opens: s.now, Closes: s.now.Add(8 * time.Hour)}
	}),
	automaticSentence(`the day is sealed`, func(s *Script, _ []string) office.Command {
		seal, _, _ := history.File(&s.State.Queue)
		return history.SealDay(seal)
	}),
	automaticSentence(`names leave (\S+)`, func(s *Script, w []string) office.Command {
		var c history.EraseNames
		for day, seal := range s.State.History.Sealed {
			if seal.Date == w[0] {
				made := manifest.Of([]byte(seal.Sum)).Address() // scenarios keep no files
				c.Days = append(c.Days, history.Replacement{Day: day, Erased: int(history.Names), Old: seal.Sum, New: made.String()})
			}
		}
		return c
	}),
}

func keepNames(s *Script, groups []string) office.Command {
	p := s.State.Queue.Plan
	p.Revision++
	p.Rules.KeepNamesMonths, _ = strconv.Atoi(groups[0])
	return queue.AdoptPlan{Plan: p}
}
