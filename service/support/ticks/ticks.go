// Package ticks lets a clerk tick (打勾) or untick items on the checklist of a vote or survey. The ticks are stored on
// the vote's or survey's own row.
package ticks

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/model"
	"gongdi/model/rule/way"
)

// Change ticks or unticks one checklist item.
type Change struct {
	Code   way.LineCode
	Done   bool
	Places int      // number of places where the notice is posted; 0 leaves it unchanged
	Photos []string // file IDs of photos of the posted notice, added to the stored ones
}

// Verb returns the audit log verb for the change: "tick" or "untick".
func (c Change) Verb() string {
	if c.Done {
		return "tick"
	}
	return "untick"
}

// PhotosOf returns the key under which the photos of a vote's or survey's posted notice are attached.
func PhotosOf(id string) model.About { return model.About{Type: "checklist_posting", ID: id} }

// byClerk lists the checklist items that a clerk can tick by hand. The others are derived from stored data.
var byClerk = []way.LineCode{way.PostNotice, way.PrintPapers, way.TellGroup, way.EnterPapers, way.TellOwners}

// Apply ticks or unticks one item of a vote's or survey's checklist, and returns all ticks as JSON for the caller to
// store. It attaches the change's photos. The item "post the notice" keeps its first date when it is ticked again, and
// loses its photos when it is unticked.
func Apply(tx *gorm.DB, caller model.Caller, id string, stored way.Ticks, c Change, now time.Time) (string, error) {
	if !slices.Contains(byClerk, c.Code) {
		return "", fault.UnknownCode("path.code", "清单上没有可以手工打勾的这一项", byClerk)
	}
	isPosting := c.Code == way.PostNotice
	if (c.Places > 0 || len(c.Photos) > 0) && (!isPosting || !c.Done) {
		return "", fault.InvalidField("body", "只有登记张贴时才填写处数、上传照片")
	}
	if !c.Done {
		if isPosting {
			if err := files.Discard(tx, PhotosOf(id)); err != nil {
				return "", err
			}
		}
		return encode(stored.With(c.Code, nil))
	}
	tick := way.Tick{StaffID: caller.ID, At: now}
	if isPosting && stored.Has(c.Code) {
		tick = stored[c.Code]
	}
	if c.Places > 0 {
		tick.Places = c.Places
	}
	if err := files.Attach(tx, caller, PhotosOf(id), c.Photos, "body.file_ids"); err != nil {
		return "", err
	}
	return encode(stored.With(c.Code, &tick))
}

func encode(ticks way.Ticks) (string, error) {
	text, err := json.Marshal(ticks)
	if err != nil {
		return "", fmt.Errorf("encode ticks: %w", err)
	}
	return string(text), nil
}
