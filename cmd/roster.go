package cmd

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"gongdi/internal/fault"
	"gongdi/internal/workbook"
	"gongdi/model"
	"gongdi/service/registry/importing"
	"gongdi/service/registry/roster"
)

type rosterImportCommand struct {
	File        string   `arg:"" help:"The list: .xlsx, .xls or .csv." type:"existingfile"`
	DryRun      bool     `help:"Report only; store nothing."`
	AcceptValid bool     `help:"Store the sound rows, and the faulty ones that name a home as incomplete."`
	Area        string   `help:"Code of the street; without it that of GONGDI_AREA, or the first one."`
	Estate      string   `help:"Id or name of the estate of a list that names none."`
	Building    string   `help:"Building of a list that names none."`
	Columns     string   `help:"What columns are, by their letters, as JSON."`
	Sheets      string   `help:"Estates of sheets, by their names, as JSON; with {} the sheets' names are taken for them."`
	Replace     bool     `help:"Store a list that changes the owners of most homes of an estate, or nearly doubles them; needs --reason."`
	Reason      string   `help:"Why it replaces them; it goes into the audit log."`
	Overrule    []string `help:"Ids of the homes whose lines also replace what was set by hand; the report prints them."`
	JSON        bool     `help:"Print the report as JSON."`
}

// Help returns the extra text that "gongdi roster import --help" prints.
func (rosterImportCommand) Help() string {
	return `Example:
  gongdi roster import roster.xlsx --dry-run
  gongdi roster import roster.xlsx --accept-valid
  gongdi roster import 1栋.xls --estate 金园小区 --building 1栋 --columns '{"I":"area"}'

With errors and without --accept-valid nothing is stored and the exit code is 1.`
}

// Run imports an owners' list (业主名册) with the rights of the whole street, and prints the report.
func (c rosterImportCommand) Run(s *environment) error {
	s.onlyReads = c.DryRun
	return s.withApp(func(h *app) error { return c.importFile(s, h) })
}

// importFile imports the list and prints the report, which a refused list has too.
func (c rosterImportCommand) importFile(s *environment, h *app) error {
	file, err := os.Open(c.File)
	if err != nil {
		return fmt.Errorf("open the list: %w", err)
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return fmt.Errorf("open the list: %w", err)
	}
	columns, err := importing.ReadColumns(c.Columns)
	if err != nil {
		return err
	}
	sheets, err := importing.ReadSheets(c.Sheets)
	if err != nil {
		return err
	}
	area, err := h.chooseStreet(s, c.Area)
	if err != nil {
		return err
	}
	street := model.Caller{Kind: model.StaffSession, Role: model.RoleStreet, AreaCode: area.Code}
	report, err := h.Imports.ImportRoster(s, street, file, info.Size(), importing.ImportOptions{
		DryRun: c.DryRun, AcceptValid: c.AcceptValid, FileName: filepath.Base(c.File),
		Estate: c.Estate, Building: c.Building, Columns: columns, Replace: c.Replace, Reason: c.Reason,
		Overrule: c.Overrule, Sheets: sheets,
	})
	refused := slices.ContainsFunc(importing.ErrorsWithReport, func(r *fault.Error) bool { return errors.Is(err, r) })
	if err != nil && !refused {
		return err
	}
	return cmp.Or(c.printReport(s, report), err)
}

func (c rosterImportCommand) printReport(s *environment, r importing.Report) error {
	if c.JSON {
		encoder := json.NewEncoder(s.out)
		encoder.SetIndent("", "  ")
		return encoder.Encode(r)
	}
	out := &printer{to: s.out}
	for _, f := range r.Errors {
		out.printLine("错误 %s", describeFinding(f))
	}
	for _, f := range r.Warnings {
		out.printLine("提示 %s", describeFinding(f))
	}
	for _, e := range r.Estates {
		out.printLine("%s %s：%d 套，%s ㎡，%d 人，待补全 %d 套", e.Community, e.Name, e.Properties, e.Area, e.Heads, e.Incomplete)
		out.printLine("  新增 %d 套，变更 %d 套，不变 %d 套，名册中没有的 %d 套", e.Changes.Created, e.Changes.Updated, e.Changes.Unchanged,
			e.Changes.Missing)
		if e.WithoutDocument > 0 {
			out.printLine("  无证件号码的产权人 %d 位（按房屋计）：凭姓名和证件后六位绑定时，须由社区核实", e.WithoutDocument)
		}
		for _, sentence := range e.Largest {
			out.printLine("  %s", sentence)
		}
		for _, h := range e.Homes {
			if c.DryRun || h.Kind == importing.HomeKept || h.Kind == importing.HomeRemoved {
				out.printLine("    %s", describeHome(h))
			}
		}
	}
	for _, c := range r.RollCorrections {
		out.printLine("%s", c.Message)
	}
	done := "未写入"
	if r.Applied {
		done = "已写入"
	}
	out.printLine("共 %d 行，无误 %d 行，待补全 %d 行，错误 %d 处，提示 %d 处；%s",
		r.Rows, r.Valid, r.Incomplete, len(r.Errors), len(r.Warnings), done)
	return out.err
}

var homeChangeWords = map[string]string{
	importing.HomeCreated: "新增", importing.HomeUpdated: "变更", importing.HomeMissing: "名册中没有",
	importing.HomeKept: "保留手工登记", importing.HomeRemoved: "删除",
}

// describeHome returns one line that describes how the imported list changes a home.
func describeHome(h importing.HomeChange) string {
	words := []string{homeChangeWords[h.Kind] + " " + h.Label}
	for _, d := range h.Differences {
		stored, listed := cmp.Or(d.Stored, "（空）"), cmp.Or(d.Listed, "（空）")
		switch {
		case d.Codes != "" || d.Stored+d.Listed == "":
			words = append(words, d.Name)
		case h.Kind == importing.HomeCreated:
			words = append(words, d.Name+" "+listed)
		case h.Kind == importing.HomeKept:
			words = append(words, d.Name+" "+stored+"，表格里是 "+listed)
		default:
			words = append(words, d.Name+" "+stored+" → "+listed)
		}
	}
	if h.Kind == importing.HomeKept {
		words = append(words, "要以表格为准，加 --overrule "+h.PropertyID)
	}
	return strings.Join(append(words, h.Consequences...), "；")
}

// describeFinding formats an import error or warning as one line: its position, the home, the cell's value and the
// message.
func describeFinding(f workbook.Finding) string {
	var words []string
	if f.Row > 0 {
		words = append(words, fmt.Sprintf("%s 第%d行", f.Sheet, f.Row))
	}
	if f.Column != "" {
		words = append(words, strings.TrimSpace(f.Column+"列"+f.Heading))
	}
	if f.Row > 0 && f.Label != "" {
		words = append(words, f.Estate+f.Label)
	}
	if f.Value != "" {
		words = append(words, "“"+f.Value+"”")
	}
	words = append(words, f.Message)
	if f.Probably != "" {
		words = append(words, "可能是 "+f.Probably)
	}
	return strings.Join(words, " ") + "（" + f.Code + "）"
}

type rosterTemplateCommand struct {
	File string `arg:"" help:"Where to write it, an .xlsx." type:"path"`
}

// Help returns the extra text that "gongdi roster template --help" prints.
func (rosterTemplateCommand) Help() string { return "Example:\n  gongdi roster template 名册.xlsx" }

// Run writes an empty owners' list (业主名册) for the office to fill in.
func (c rosterTemplateCommand) Run(*environment) error {
	file, err := os.OpenFile(c.File, os.O_CREATE|os.O_WRONLY|os.O_EXCL, 0o600)
	if err != nil {
		return fmt.Errorf("write the template: %w", err)
	}
	return errors.Join(roster.Template(file), file.Close())
}
