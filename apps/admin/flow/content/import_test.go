package content_test

import (
	"testing"

	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
)

func TestImportsArePreparedOnceTheSectionIsOpened(t *testing.T) {
	w := as(t, "zofia")
	w.Send(page.Pressed{ID: "frame_find"}, page.Pressed{ID: page.CloseSearchID}) // the search visits every section
	equal(t, "before the section is opened", w.Preparations, 0)

	for _, entry := range []section.NavItem{section.Content, section.Screens, section.Content} {
		w.Send(page.Pressed{ID: string(entry)})
	}
	equal(t, "after it was opened twice", w.Preparations, 1)
}

func TestACopiedPictureThatIsTooLargeIsRefusedWithTheLimit(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Clipboard = content.Pasted{IsTooLarge: true}
	w.Press("new", "paste")
	w.WantText("ma ponad 200 MB")
}
