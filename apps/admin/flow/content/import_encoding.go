package content

import (
	"slices"

	"okienko/apps/admin/flow/tableform"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textfile"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// encodingChoice is what the user may choose about the encodings of the last import's text files.
type encodingChoice struct {
	undecoded []ImportedFile // the files that wait for her choice
	isApart   bool           // they must not go into the edited item, which has other content
	opened    ImportedFile   // the import's only file, if it has filled the edited item
}

// encodingChoiceFor returns the choice for the files of an import, which has filled the given number
// of items. isWriting says that the user is editing an unrelated item.
func encodingChoiceFor(files []ImportedFile, filled int, isWriting bool) encodingChoice {
	// A film is no obstacle, since it waits for its subtitles.
	hasContent := func(f ImportedFile) bool { return f.Kind != "" && f.Kind != signage.Film }
	choice := encodingChoice{
		undecoded: slices.DeleteFunc(slices.Clone(files), func(f ImportedFile) bool { return len(f.Sample) == 0 }),
		isApart:   slices.ContainsFunc(files, hasContent) || isWriting,
	}

	if len(files) == 1 && filled == 1 && !isWriting {
		choice.opened = files[0]
	}
	return choice
}

// encodingQuestion asks for the encoding of the first file that the last import could not decode.
// The answer imports all such files again, so that the question about the next file follows.
func (pb *fileControls) encodingQuestion() {
	choice := pb.route.encodings
	if len(choice.undecoded) == 0 {
		return
	}

	first := choice.undecoded[0]
	tableform.AskEncoding(pb.Builder, first.Name, first.Sample, pb.office.plan.Language, func(encoding string) {
		pb.importer.startImport(Import{
			Paths:     builder.Map(choice.undecoded, func(f ImportedFile) string { return f.Path }),
			Encodings: map[string]string{first.Path: encoding},
			isApart:   choice.isApart,
		})
	})
}

// encodingCorrection lets the user read the edited item's file again in another encoding, because
// the file's own label or her first answer may have been wrong.
func (pb *fileControls) encodingCorrection() {
	file := pb.route.encodings.opened
	if file.Encoding == "" {
		return
	}

	readAgain := func(encoding string) {
		pb.importer.startImport(Import{Paths: []string{file.Path}, Encodings: map[string]string{file.Path: encoding}})
	}
	options := builder.OneOf(file.Encoding, readAgain, phrase.Literal, textfile.Encodings(pb.office.plan.Language)...)
	pb.Select("encoding", "table.encoding.field", options).Empty = phrase.Literal(file.Encoding)
}
