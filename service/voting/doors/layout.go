package doors

import (
	"context"
	"fmt"

	"gongdi/model"
	"gongdi/service/document"
)

// MeasureSheet returns the positions of the questions and the signature on a printed paper ballot, so that the console
// can crop its scan. The layout is empty if the positions cannot be reconstructed: for a paper that combines separate
// votes, whose printed order is not stored, and for a scheme's ballot printed by release 0.6.0 or 0.7.0. The console
// then shows the whole scan.
func (s *Service) MeasureSheet(ctx context.Context, sheet *model.Sheet,
	lines []SheetLine) (layout document.BallotLayout, _ error) {
	if len(lines) != 1 {
		return layout, nil
	}
	db, line := s.DB.Read(ctx), lines[0]
	papers, err := s.papersOf(db, []*model.Motion{line.Motion})
	if err != nil {
		return layout, err
	}
	names, err := s.ownerNames(db, line.Homes, sheet.PrintedAt)
	if err != nil {
		return layout, err
	}
	notes, err := s.readLiftNotes(db, line.Motion)
	if err != nil {
		return layout, err
	}
	hasOldSchemeLayout := sheet.IsShort && !sheet.HasLargeBoxes
	if hasOldSchemeLayout && papers.Motions[0].IsScheme {
		return layout, nil
	}
	papers.HasLargeCode = !sheet.HasSmallCode
	papers.IsCompact = !sheet.IsEnlarged
	papers.IsFullLength = !sheet.IsShort
	if sheet.IsShort && !line.Motion.IsOwnersVote() { // The QR code narrows the text of a poll's form.
		if papers.PhoneCode, err = s.phoneCode(ctx, line.Motion); err != nil {
			return layout, err
		}
	}
	voter := sheetVoter{row: line.Voter, homes: line.Homes}
	papers.Voters = append(papers.Voters, voter.toPrinted(sheet.Code, names, notes.forHomes(line.Homes)))
	if layout, err = document.MeasureBallot(papers); err != nil {
		return layout, fmt.Errorf("measure sheet %s: %w", sheet.ID, err)
	}
	return layout, nil
}
