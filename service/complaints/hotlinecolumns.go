package complaints

import (
	"cmp"
	"maps"
	"regexp"
	"slices"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/workbook"
)

// columnNames lists the meanings, such as "phone", that a clerk can assign to a spreadsheet column when importing a
// 12345 hotline file. It maps each name used in the request to its column constant.
var columnNames = map[string]column{
	"ticket": ticketColumn, "text": wordsColumn, "title": titleColumn, "name": nameColumn, "phone": phoneColumn,
	"kind": kindColumn, "place": placeColumn, "estate": estateColumn, "category": categoryColumn, "time": timeColumn,
	"due": dueColumn, "anonymous": anonymousColumn, "public": publicColumn, "state": stateColumn,
	"ignore": ignoredColumn,
}

// repeatableColumns lists the fields of an imported 12345 hotline ticket to which a clerk may assign several
// spreadsheet columns. For any other field, only a row's first non-blank cell is read, so a value in a second column
// could be lost.
var repeatableColumns = []column{timeColumn, dueColumn, anonymousColumn, publicColumn, stateColumn, ignoredColumn}

// likelyColumns are patterns that suggest the meaning of an unknown column heading; the first match wins. They are only
// hints for the clerk, who decides.
var likelyColumns = []struct {
	name string
	form *regexp.Regexp
}{
	{"due", regexp.MustCompile(`时限|期限|截止`)},
	{"", regexp.MustCompile(`答复|回复|办理|处理|承办`)},
	{"phone", regexp.MustCompile(`电话|手机`)},
	{"ticket", regexp.MustCompile(`编号|单号|编码`)},
	{"title", regexp.MustCompile(`主题|标题`)},
	{"text", regexp.MustCompile(`详情|内容|正文|描述`)},
	{"time", regexp.MustCompile(`时间|日期`)},
	{"place", regexp.MustCompile(`地址|地点|位置`)},
	{"name", regexp.MustCompile(`用户|姓名|昵称|人$`)},
}

// nameColumns applies the clerk's column mapping (the argument said) to the headings of a 12345 hotline file, and
// returns the meaning of each mapped column.
func nameColumns(headings []workbook.FoundHeading, said string) (map[workbook.HeadedColumn]column, error) {
	names, err := workbook.ParseColumnNames(said, slices.Sorted(maps.Keys(columnNames)))
	if err != nil {
		return nil, err
	}
	named := map[workbook.HeadedColumn]column{}
	unused := maps.Clone(names)
	taken := map[[2]string]string{} // column letters by sheet and mapped name
	for _, h := range headings {
		letters := workbook.ColumnLetters(h.Index)
		name := cmp.Or(names[h.Sheet+"!"+letters], names[letters])
		if name == "" {
			continue
		}
		delete(unused, letters)
		delete(unused, h.Sheet+"!"+letters)
		key := [2]string{h.Sheet, name}
		if taken[key] != "" && !slices.Contains(repeatableColumns, columnNames[name]) {
			return nil, fault.InvalidField("query.columns", taken[key]+" 列和 "+letters+" 列选了同一种内容，请只保留一列")
		}
		taken[key] = letters
		named[h.HeadedColumn] = columnNames[name]
	}
	if left := slices.Sorted(maps.Keys(unused)); len(left) > 0 {
		return nil, fault.InvalidField("query.columns", left[0]+" 列：表头中没有这一列")
	}
	return named, nil
}

// listUnknownColumns returns the unrecognised columns of a hotline file, which are imported only if the clerk maps
// them.
func listUnknownColumns(headings []workbook.FoundHeading) []workbook.Finding {
	unknown := []workbook.Finding{}
	for _, h := range headings {
		if h.Known {
			continue
		}
		f := workbook.Finding{Sheet: h.Sheet, Row: h.Row, Column: workbook.ColumnLetters(h.Index),
			Cell: workbook.CellName(h.Index, h.Row), Heading: redactReporter(h.Heading, redaction{}),
			Code:    "column_unknown",
			Message: "不认识这一列，说明它是什么内容后才会导入"}
		for _, likely := range likelyColumns {
			if likely.form.MatchString(h.Heading) {
				f.Probably = likely.name
				break
			}
		}
		unknown = append(unknown, f)
	}
	return unknown
}

// listUnreadSheets returns a warning for each worksheet that has headings but yielded no ticket row.
func listUnreadSheets(headings []workbook.FoundHeading, rows []row) (unread []workbook.Finding) {
	done := slicex.ToMap(rows, func(r row) (string, bool) { return r.Sheet, true })
	for _, h := range headings {
		if !done[h.Sheet] {
			unread = append(unread, workbook.Finding{Sheet: h.Sheet, Row: h.Row, Code: "sheet_unread",
				Message: "工作表“" + h.Sheet + "”中没有读到工单；工单应有“工单编号”和“诉求内容”两列"})
		}
		done[h.Sheet] = true
	}
	return unread
}
