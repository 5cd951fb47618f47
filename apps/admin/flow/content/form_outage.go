package content

import (
	"cmp"

	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

func topicName(t signage.Topic) phrase.Text {
	return phrase.T("editor.topic." + cmp.Or(string(t), "rest"))
}

// outageTitle returns the title that an outage has until one is typed.
func outageTitle(c *signage.Content, t signage.Topic) string {
	if t == signage.OtherTopic {
		return ""
	}
	return localizeFor(c, phrase.T("editor.outage."+string(t)))
}

// topicChoice asks what an outage affects, such as water. The title follows the choice until the
// user types another.
func (pb *editorPages) topicChoice() {
	c := &pb.editor.buffer.Edition.Content
	setTopic := func(t signage.Topic) {
		title := pb.editor.mainText(&c.Title)
		hasOwnTitle := *title != "" && *title != outageTitle(c, c.Topic)
		if !hasOwnTitle {
			*title = outageTitle(c, t)
			delete(pb.editor.buffer.Typed, "title")
		}
		c.Topic = t
	}
	pb.Choice("topic", "editor.field.topic", pb.editor.bufferOptions(c.Topic, setTopic, topicName, signage.Topics()...))
}
