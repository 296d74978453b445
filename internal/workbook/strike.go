package workbook

import "bytes"

// Strike says how much of a cell is struck through (删除线).
type Strike uint8

// Degrees of Strike.
const (
	NotStruck Strike = iota
	Struck
	PartlyStruck
)

// runFonts says in which fonts the runs of a text are written.
type runFonts uint8

const (
	cellFont runFonts = 1 << iota // that of the cell
	plainFont
	struckFont
)

func fontOf(struck bool) runFonts {
	if struck {
		return struckFont
	}
	return plainFont
}

// runIn returns the font of a piece of text in markup, inside or outside an element that strikes it.
func runIn(inStrike bool, text []byte) runFonts {
	switch {
	case len(bytes.TrimSpace(text)) == 0:
		return 0
	case inStrike:
		return struckFont
	}
	return cellFont
}

// withStrike marks a cell by its own font and the fonts of its runs, if it has any.
func (c Cell) withStrike(cellStruck bool, runs runFonts) Cell {
	if runs == 0 || runs&cellFont != 0 {
		runs |= fontOf(cellStruck)
	}
	switch {
	case c.Kind == Empty || runs&struckFont == 0:
	case runs&plainFont == 0:
		c.Strike = Struck
	default:
		c.Strike = PartlyStruck
	}
	return c
}
