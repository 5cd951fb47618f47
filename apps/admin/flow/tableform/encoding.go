package tableform

import (
	"okienko/internal/text/phrase"
	"okienko/internal/text/textfile"
	"okienko/internal/ui/builder"
)

// AskEncoding asks in which encoding a file is written, and passes the answer to choose. It shows
// the sample in the code page of lang, the office's language, and lists the other readings below.
func AskEncoding(b *builder.Builder, fileName string, sample []byte, lang string, choose func(encoding string)) {
	previews := textfile.Previews(sample, lang)
	first := previews[0]
	yes := b.Button("encoding_yes", phrase.T("table.encoding.yes"), func() { choose(first.Encoding) })
	b.Warning(phrase.T("table.encoding.ask", "File", fileName, "Words", first.Text), yes)

	others := builder.Map(previews[1:], func(p textfile.Preview) builder.Option {
		return builder.Option{
			ID:     "=" + p.Encoding,
			Label:  phrase.Literal(p.Text),
			Detail: phrase.Literal(p.Encoding),
			Choose: func() { choose(p.Encoding) },
		}
	})
	b.Select("encoding_other", "table.encoding.if_not", others).Empty = phrase.T("table.encoding.choose")
}
