package statistics

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// A topic is a group of measures, such as the waiting times. Each tab but the summary shows one topic's table
// and chart, from the figures in m.shown. Two tabs also show related topics: the people's tab has the outcomes
// of their visits, and the waiting tab has a fold with the least used figures.

// addTopic adds the table and the chart of the current topic, and of the topics that share its tab.
func (pb *pageBuilder) addTopic() {
	tab := pb.topic
	outcomes, _ := findTopic(outcomeID)
	hasOutcomes := tab.id == peopleID && pb.hasData(outcomes)
	if hasOutcomes {
		tab.columns = slices.Concat(tab.columns, outcomes.columns)
	}

	table := pb.withShortNames().tableOf(tab)
	pb.Page.LeftShare = 0.66
	pb.Add(pb.tableBlock(tab, table))

	switch pb.topic.id {
	case servingID:
		for _, note := range append(pb.timedFromCall(), pb.notTimed()...) {
			pb.SmallPrint(note)
		}
	case desksID:
		for _, note := range pb.notTimed() {
			pb.SmallPrint(note)
		}
	}

	if !hasOutcomes { // with the outcomes the table needs the whole width, so the chart goes below it
		pb.UseRightColumn()
	}
	pb.addChart("chart", tab, table)
	if tab.id == waitingID {
		queue, _ := findTopic(queueID)
		pb.addChart("chart_"+queueID, queue, pb.tableOf(queue))
		if t := pb.waitMap(); len(t.Rows) > 0 {
			pb.UseColumn(&pb.Page.Bottom)
			pb.addHeatMap("wait_heat", t)
		}
		pb.addRareTopics()
	}
}

func (pb *pageBuilder) addChart(id string, of topic, t screen.Table) {
	if len(t.Chart.Labels) > 0 {
		pb.Add(page.Block{Kind: page.Chart, ID: id, Text: phrase.T("figures.chart." + of.id), Chart: t.Chart})
	}
}

// rareID is the ID of the fold that holds the least used figures.
const rareID = "rare"

// addRareTopics adds the fold of the least used figures below the waiting times.
func (pb *pageBuilder) addRareTopics() {
	var rare []topic
	for _, id := range []string{fairID, estimateID, queueID} {
		if t, _ := findTopic(id); pb.hasData(t) {
			rare = append(rare, t)
		}
	}
	if rare == nil {
		return
	}

	pb.UseColumn(&pb.Page.Bottom)
	pb.Add(page.Block{Kind: page.Fold, ID: rareID, Text: phrase.T("figures.rare"), On: pb.showsRare})
	pb.On(rareID, func(page.Pressed) { pb.showsRare = !pb.showsRare })
	if !pb.showsRare {
		return
	}

	for _, rareTopic := range rare {
		t := pb.withShortNames().tableOf(rareTopic)
		table := pb.tableBlock(rareTopic, t)
		table.FullHeight, table.Filter = true, false
		pb.Heading(rareTopic.name())
		pb.Add(table)
		switch rareTopic.id {
		case fairID:
			pb.addOvertakings()
		case estimateID:
			pb.addChart("chart_"+estimateID, rareTopic, t)
		}
		if rareTopic.id == pb.soughtRare {
			pb.Page.Focus = table.ID
		}
	}
}

func (pb *pageBuilder) addOvertakings() {
	pb.Heading(phrase.T("figures.fair_lead"))
	all := pb.overtakings()
	if all == nil {
		pb.Body(phrase.T("figures.fair_nobody"))
	}
	for _, text := range all {
		pb.Body(text)
	}
}
