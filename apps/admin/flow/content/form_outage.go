package content

import (
	"cmp"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

func topicName(t signage.Topic) phrase.Text {
	return phrase.T("editor.topic." + cmp.Or(string(t), "rest"))
}

// topicChoice asks what an outage affects, such as water. It leaves the title to the user.
func (pb *editorPages) topicChoice() {
	topic := &pb.editor.buffer.Edition.Content.Topic
	pb.Choice("topic", "editor.field.topic", pb.editor.bufferOptions(*topic, builder.Setter(topic), topicName, signage.Topics()...))
}
