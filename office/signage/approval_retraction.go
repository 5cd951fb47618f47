package signage

// afterCorrection returns the published editions that other units keep once an item's own
// unit has approved a draft. If the unit retracts them, none is kept. Otherwise they end no later
// than the draft does. It only shortens or drops editions, so nothing unapproved reaches a screen.
func afterCorrection(editions []*Edition, draft *Edition, retracts bool) (rest []*Edition) {
	if retracts {
		return nil
	}

	for _, old := range editions {
		kept := *old
		if end := earlier(old.Schedule.Until, draft.Schedule.Until); end != old.Schedule.Until {
			if end <= old.Schedule.From {
				continue
			}
			kept.Schedule.Until = end
			kept.ForEver = false
		}
		rest = append(rest, &kept)
	}
	return rest
}
