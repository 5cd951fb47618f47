package signage

import (
	"unicode/utf8"

	"okienko/office/queue"
)

// ContentLevel is the feature level of outages, styles, longer texts, wider tables and the town's own look.
const ContentLevel = 11

// WideLevel is the feature level of tables with a column for each month, and of what a table omits.
const WideLevel = 14

// ColumnsAt returns how many columns a table may have at a feature level.
func ColumnsAt(level int) int {
	switch {
	case level >= WideLevel:
		return MaxWideColumns
	case level >= ContentLevel:
		return MaxTableColumns
	}
	return MaxColumns
}

func levelOfColumns(n int) int {
	if n > MaxTableColumns {
		return WideLevel
	}
	return contentLevelIf(n > MaxColumns)
}

// CaptionLevel is the feature level of long cells, and of the lines around a source's table.
const CaptionLevel = 15

// CellLengthAt returns how many characters a cell in a table's rows may have at a feature level.
func CellLengthAt(level int) int {
	if level >= CaptionLevel {
		return MaxLongCell
	}
	return MaxCell
}

// UpkeepLevel is the feature level of what keeps screens true: an item that stays by choice, a date shown as typed,
// a unit's closed days, an item's author, and the Receipt.
const UpkeepLevel = 15

// FootnoteLevel is the feature level of the text below a table.
const FootnoteLevel = 16

// CropLevel is the feature level of a notice's picture that fills its area.
const CropLevel = 16

// RetractionLevel is the feature level from which a deleted item can be erased at once, and its own unit can take
// an earlier edition off the screens of others.
const RetractionLevel = 16

// RoomLevel is the feature level of a door's number on a map.
const RoomLevel = 14

func contentLevelIf(used bool) int {
	if used {
		return ContentLevel
	}
	return 0
}

// FeatureLevel returns the level that the content's kind, shape and length need, or zero.
func (c Content) FeatureLevel() int {
	long := false
	for _, v := range Variants() {
		long = long || utf8.RuneCountInString(c.Text.Own(v)) > MaxText
	}
	return contentLevelIf(long || c.Kind == Outage || c.Shape == Progress || c.Shape == League)
}

// FeatureLevel returns the level that the table's width and its longest cell need, or zero.
func (g Grid) FeatureLevel() int {
	for _, row := range g.Rows {
		for _, cell := range row {
			if utf8.RuneCountInString(cell) > MaxCell {
				return CaptionLevel
			}
		}
	}
	return levelOfColumns(len(g.Header))
}

// FeatureLevel returns the level that the number of columns needs, or zero.
func (o Origin) FeatureLevel() int { return levelOfColumns(len(o.Columns)) }

// checkerAt returns a checker with the limits of the log's level, so that old logs replay as they did.
func checkerAt(queueState *queue.State) checker {
	return checker{
		beforeContentLevel: !queueState.AtLevel(ContentLevel),
		beforeWideLevel:    !queueState.AtLevel(WideLevel),
		beforeCaptionLevel: !queueState.AtLevel(CaptionLevel),
	}
}

func (check *checker) maxColumns() int {
	if check.beforeWideLevel {
		return check.limitAtLevel(MaxColumns, MaxTableColumns)
	}
	return MaxWideColumns
}

func (check *checker) maxCellLength() int {
	if check.beforeCaptionLevel {
		return MaxCell
	}
	return MaxLongCell
}

// limitAtLevel returns oldLimit below ContentLevel, and newLimit from that level on.
func (check *checker) limitAtLevel(oldLimit, newLimit int) int {
	if check.beforeContentLevel {
		return oldLimit
	}
	return newLimit
}
