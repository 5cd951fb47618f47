package convert

import (
	"archive/zip"
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func partOf(data []byte, name string) []byte {
	return readPartHead(must(zip.NewReader(bytes.NewReader(data), int64(len(data)))), name)
}

func TestADocumentLosesOnlyTheAddressesThatLeadOutside(t *testing.T) {
	for tag, kept := range map[string]bool{
		`<d:object x:href="file:///plan.ods" n="a&amp;b"/>`:     false,
		`<d:object other:href='http&#58;//example.org/'></d:o>`: false,
		`<d:image x:href="../../plan.png"/>`:                    false,
		`<d:image x:href="\\server\plan.png"/>`:                 false,
		`<o:dde-source o:dde-topic="plan"/>`:                    false,
		`<Relationship Target="plan" TargetMode="External"/>`:   false,
		`<Relationship Target="../charts/chart1.xml"/>`:         true,
		`<d:object x:href="./Object 1"/>`:                       true,
		`<c:chart x:href=".."/>`:                                true,
	} {
		text := "<a>zł " + tag + " b</a>"
		inner := must(withoutLinks(zipped("ppt/embeddings/a.docx", string(zipped("_rels/.rels", text))), "pptx"))
		for place, got := range map[string][]byte{
			"flat":     must(withoutLinks([]byte(text), "fodp")),
			"packed":   partOf(must(withoutLinks(zipped("mimetype", "", "Object 1/content.xml", text), "odp")), "Object 1/content.xml"),
			"embedded": partOf(partOf(inner, "ppt/embeddings/a.docx"), "_rels/.rels"),
		} {
			cut := strings.Contains(string(got), `="`+nowhere+`"`) && bytes.HasPrefix(got, []byte("<a>zł <")) && bytes.HasSuffix(got, []byte("> b</a>"))
			if kept && string(got) != text || !kept && !cut {
				t.Errorf("%s, %s, became %s; want its address kept: %t", tag, place, got, kept)
			}
		}
	}
}

func TestObjectsRunOnlyInADocumentWithoutLinks(t *testing.T) {
	// The stand-in's PDF has two pages if objects may run.
	folder := withStandIn(t, document(1, plain), `grep -q 'DisableActiveContent"><value>false' "${1#*file://}/user/registrymodifications.xcu" && r=running
cp "${r:-result}" "$out/document.$target"`)
	must(0, os.WriteFile(filepath.Join(folder, "running"), document(2, plain), 0o600))
	for want, data := range map[int][]byte{1: []byte(`{\rtf1 a}`), 2: zipped("ppt/presentation.xml", "")} {
		if got := imported(t, data); len(got.Files) != want {
			t.Errorf("%s has %d pages, want %d", must(officeFileOf(data)), len(got.Files), want)
		}
	}
	_, err := Import(t.Context(), save(t, "a.pptx", zipped("ppt/presentation.xml", "", "_rels/.rels", "<a b=&c;>")), time.UTC, nil)
	refused(t, err, "a.pptx", saveAsPDF)
}

func TestADocumentThatUnpacksTooLargeIsRefusedWithTheLimit(t *testing.T) {
	withStandIn(t, document(1, plain), `cp result "$out/document.$target"`)
	data := zipped("ppt/presentation.xml", strings.Repeat(" ", maxUnpackedBytes+len(zipSignature)))
	_, err := Import(t.Context(), save(t, "a.pptx", data), time.UTC, nil)
	refused(t, err, "a.pptx", largeDocument)
}

func TestTrackedChangesAreHiddenAndNamed(t *testing.T) {
	folder := withStandIn(t, document(1, plain), `[ "$target" = fodt ] && cp flat "$out/document.fodt"
grep -q 'Changes">false' "$input" && cp result "$out/document.pdf"`)
	must(0, os.WriteFile(filepath.Join(folder, "flat"), []byte(`<i config:name="ShowRedlineChanges">true</i><text:changed-region/>`), 0o600))
	if got := imported(t, zipped("word/document.xml", "")); notes(got) != "changes" {
		t.Errorf("got the notes %q, want one about changes", notes(got))
	}
}
