package workbook

import "slices"

// mergedRanges tracks a sheet's merged ranges, and finds those that cover each row as the rows are read in order.
type mergedRanges struct {
	waiting []Range
	active  []Range
	sorted  bool
}

// addRange adds a merged range, and ignores an invalid one.
func (m *mergedRanges) addRange(r Range) error {
	if r.Top < 1 || r.Left < 1 || r.Bottom < r.Top || r.Right < r.Left || r.Left > maxColumns {
		return nil
	}
	if len(m.waiting) >= maxMerges {
		return tooLarge("合并单元格太多：一个工作表最多 %d 万处，请取消合并后再上传", maxMerges/10_000)
	}
	m.waiting = append(m.waiting, r)
	return nil
}

// coversColumn reports whether any of the ranges includes a column (from 0).
func coversColumn(ranges []Range, column int) bool {
	return slices.ContainsFunc(ranges, func(r Range) bool { return r.Left <= column+1 && column+1 <= r.Right })
}

// rangesAt returns the merged ranges that cover a row. Rows must be requested in ascending order.
func (m *mergedRanges) rangesAt(row int) []Range {
	if !m.sorted {
		slices.SortStableFunc(m.waiting, func(a, b Range) int { return a.Top - b.Top })
		m.sorted = true
	}
	m.active = slices.DeleteFunc(m.active, func(r Range) bool { return r.Bottom < row })
	for len(m.waiting) > 0 && m.waiting[0].Top <= row {
		r := m.waiting[0]
		m.waiting = m.waiting[1:]
		if r.Bottom >= row && len(m.active) < maxColumns { // more ranges than columns cannot fit side by side
			m.active = append(m.active, r)
		}
	}
	if len(m.active) == 0 {
		return nil
	}
	return slices.Clone(m.active)
}
