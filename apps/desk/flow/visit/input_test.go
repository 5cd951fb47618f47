package visit

import (
	"testing"

	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
)

func TestEditLeavesTheSentAnswerAsItWas(t *testing.T) {
	w := part.Window{Dialog: &part.Dialog{Question: question.State{Kind: question.Transfer}}}
	untouched := w.Question
	toggleComesBack(w)
	sent := w.Question
	toggleComesBack(w)
	if w.Question.Equal(sent) {
		t.Error("a later edit has changed the answer that was sent")
	}
	if !w.Question.Equal(untouched) {
		t.Error("a form whose edit was taken back differs from an untouched one")
	}
}

func TestResumedTransferForgetsOnlyThatItStaysHere(t *testing.T) {
	want := transferInput{noteInput: noteInput{Note: "bez zdjęcia"}, ComesBack: true}
	left := want
	left.StaysHere = true
	draft := question.State{Kind: question.Transfer, Input: left}
	if got := draft.Resumed(question.State{Kind: question.Transfer}).Input; got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
