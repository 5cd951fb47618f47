package site

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/noticetext"
)

// noticeItem is one notice for pages/notices.html. It is a noticetext.Item whose texts are marked
// with their languages (see marker).
type noticeItem struct {
	Anchor       string // the id of its heading
	Title        string
	Urgent       bool
	Label        string        // the word before the title of an urgent notice
	Blocks, Easy []noticeBlock // the text, and its easy-to-read version
	EasyHeading  string        // names the language of Easy, if that is not the page's
}

// noticeBlock is a paragraph, list or other part of a notice. Exactly one of its fields is set.
type noticeBlock struct {
	Paragraph, Bullets, Numbers []string
	Heading, Link               string
	Table                       *noticeTable
}

type noticeTable struct {
	NamedBy string // the id of its item's heading
	Lang    string
	Header  []string
	Rows    [][]string
}

// noticeAnchor returns the id of the heading of a page's nth notice, counted from one.
func noticeAnchor(number int) string { return "notice-" + strconv.Itoa(number) }

func (req *request) noticeItem(item noticetext.Item, number int) noticeItem {
	anchor := noticeAnchor(number)
	return noticeItem{
		Anchor: anchor,
		Title:  req.markedLine(item.Title),
		Urgent: item.Urgent,
		Label:  item.Label.Value,
		Blocks: req.noticeBlocks(item.Blocks, anchor),
		Easy:   req.noticeBlocks(item.Easy, anchor),

		EasyHeading: req.easyHeading(item.Easy),
	}
}

// easyHeading returns the heading of an easy-to-read version. Editors write that in one language only.
func (req *request) easyHeading(easy []noticetext.Block) string {
	keys := map[string]string{"pl": "noticepage.easy_in_pl", "en": "noticepage.easy_in_en", "uk": "noticepage.easy_in_uk"}
	for _, block := range easy {
		for _, text := range slices.Concat(block.Lines...) {
			if key, known := keys[text.Lang]; known && text.Lang != req.lang {
				return req.t(key)
			}
		}
	}
	return req.t("slide.easy")
}

func (req *request) noticeBlocks(blocks []noticetext.Block, anchor string) (all []noticeBlock) {
	for _, b := range blocks {
		all = append(all, req.noticeBlock(b, anchor))
	}
	return all
}

func (req *request) noticeBlock(b noticetext.Block, anchor string) noticeBlock {
	var lines []string
	for _, line := range b.Lines {
		lines = append(lines, req.markedLine(line))
	}

	switch b.Kind {
	case noticetext.Heading:
		return noticeBlock{Heading: lines[0]}
	case noticetext.Bullets:
		return noticeBlock{Bullets: lines}
	case noticetext.Numbers:
		return noticeBlock{Numbers: lines}
	case noticetext.Table:
		return noticeBlock{Table: &noticeTable{NamedBy: anchor, Lang: b.Lang, Header: b.Header, Rows: b.Rows}}
	case noticetext.Link:
		return noticeBlock{Link: b.Address}
	}
	return noticeBlock{Paragraph: lines}
}

// markedLine joins a line's texts, and marks those in another language than the page's.
func (req *request) markedLine(line noticetext.Line) string {
	var words strings.Builder
	for _, text := range line {
		words.WriteString(req.marker().text(text.Lang, unmarked(text.Value)))
	}
	return words.String()
}
