package cmd

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/support/county"
	"gongdi/service/support/identity"
	"gongdi/service/support/settings"
)

type areaCommands struct {
	Add    areaAddCommand    `cmd:"" help:"Add a street, or a community of a street."`
	Rename areaRenameCommand `cmd:"" help:"Rename the county, a street or a community."`
	List   areaListCommand   `cmd:"" help:"Print the county, its streets and their communities."`
}

// withApp opens the database, runs one piece of work and closes it.
func (s *environment) withApp(work func(*app) error) error {
	given, err := s.readSettings()
	if err != nil {
		return err
	}
	h, err := s.openApp(given)
	if err != nil {
		return err
	}
	return errors.Join(explainRefusal(work(h)), h.closeAll())
}

type areaAddCommand struct {
	Code string `arg:"" help:"Nine digits for a street, twelve for a community; it begins with the code above it."`
	Name string `arg:"" help:"Its name."`
}

// Help returns the extra text for `gongdi area add --help`: example command lines.
func (areaAddCommand) Help() string {
	return "Example:\n  gongdi area add 520523002 岩孔街道\n  gongdi area add 520523002001 永丰社区"
}

// Run adds the area.
func (c areaAddCommand) Run(s *environment) error {
	return s.withApp(func(h *app) error {
		area, err := h.Identity.AddArea(s, identity.Console, c.Code, c.Name)
		if err != nil {
			return err
		}
		_, err = fmt.Fprintf(s.out, "added %s %s %s\n", area.Type, area.Code, area.Name)
		return err
	})
}

type areaRenameCommand struct {
	Code string `arg:"" help:"Its code, which stays."`
	Name string `arg:"" help:"Its new name."`
}

// Help returns the extra text for `gongdi area rename --help`: an example command line.
func (areaRenameCommand) Help() string { return "Example:\n  gongdi area rename 520523002 岩孔镇" }

// Run renames the area.
func (c areaRenameCommand) Run(s *environment) error {
	return s.withApp(func(h *app) error {
		area, err := h.Identity.RenameArea(s, identity.Console, c.Code, identity.AreaChange{Name: c.Name})
		if errors.Is(err, fault.ErrNotFound) {
			return fmt.Errorf("there is no area %q; `gongdi area list` prints the codes", c.Code)
		}
		if err != nil {
			return err
		}
		_, err = fmt.Fprintf(s.out, "renamed %s %s to %s\n", area.Type, area.Code, area.Name)
		return err
	})
}

type areaListCommand struct{}

// Help returns the extra text for `gongdi area list --help`: an example command line.
func (areaListCommand) Help() string { return "Example:\n  gongdi area list" }

// Run prints the tree of areas.
func (areaListCommand) Run(s *environment) error {
	s.onlyReads = true
	return s.withApp(func(h *app) error {
		d, err := county.ReadDivision(h.db.Read(s))
		if err != nil {
			return err
		}
		tree, err := h.Identity.Areas(s, model.Caller{Kind: model.StaffSession, AreaCode: d.County.Code})
		if err != nil {
			return err
		}
		out := &printer{to: s.out}
		printAreas(out, tree, "")
		return out.err
	})
}

func printAreas(out *printer, areas []identity.Division, indent string) {
	for _, area := range areas {
		out.printLine("%s%s %s", indent, area.Code, area.Name)
		printAreas(out, area.Parts, indent+"  ")
	}
}

// chooseStreet returns the street (街道) with the given code. If code is empty, it returns the street of GONGDI_AREA
// where that is set, and otherwise the first street.
func (h *app) chooseStreet(ctx context.Context, code string) (model.Area, error) {
	d, err := county.ReadDivision(h.db.Read(ctx))
	if err != nil {
		return model.Area{}, err
	}
	chosen := code != ""
	if !chosen && h.given.IsFixed(settings.Street) {
		code, _, _ = strings.Cut(strings.TrimSpace(h.given.Area), " ")
	}
	for _, street := range d.Streets {
		if street.Code != code && code != "" {
			continue
		}
		if !chosen && d.HasSeveral() {
			slog.WarnContext(ctx, "there are several streets; --area names another", "taken", street.Name)
		}
		return street, nil
	}
	return model.Area{}, fmt.Errorf("there is no street %q; `gongdi area list` prints the codes", code)
}

// warnOfDifferences logs a warning for each difference that County.ListDifferences finds between the settings and the
// database, such as another county or street. The database prevails.
func (h *app) warnOfDifferences(ctx context.Context) error {
	differences, err := h.County.ListDifferences(ctx)
	for _, difference := range differences {
		slog.WarnContext(ctx, "a setting differs from what is stored, which prevails; "+
			"`gongdi area add` and `gongdi area rename` change what is stored", "difference", difference)
	}
	return err
}
