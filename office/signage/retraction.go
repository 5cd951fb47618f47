package signage

// afterCorrection returns the editions that other units keep once an item's own unit has approved a draft: none if it
// retracts them, and otherwise none for longer than the draft. It only takes away, so nothing unapproved reaches a screen.
func afterCorrection(posts []*Post, draft *Post, retracts bool) (rest []*Post) {
	if retracts {
		return nil
	}
	for _, old := range posts {
		kept := *old
		if end := earlier(old.Schedule.Until, draft.Schedule.Until); end != old.Schedule.Until {
			if end <= old.Schedule.From {
				continue
			}
			kept.Schedule.Until, kept.ForEver = end, false
		}
		rest = append(rest, &kept)
	}
	return rest
}
