package content

import (
	"okienko/apps/admin/flow/tableform"
	"okienko/internal/ui/builder"
)

// encodingQuestion asks for the encoding of the first file that the last import could not decode.
// The answer imports all such files again, so that the question about the next file follows.
func (pb *fileControls) encodingQuestion() {
	files := pb.route.undecoded
	if len(files) == 0 {
		return
	}

	first := files[0]
	tableform.AskEncoding(pb.Builder, first.Name, first.Sample, pb.office.plan.Language, func(encoding string) {
		pb.importer.startImport(Import{
			Paths:     builder.Map(files, func(f ImportedFile) string { return f.Path }),
			Encodings: map[string]string{first.Path: encoding},
		})
	})
}
