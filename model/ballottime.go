package model

import (
	"time"

	"gongdi/model/quantity"
)

// HideTimeOfDay returns the start of the day of t, in Shanghai. Staff see this in place of the time at which a home
// opened or cast its ballot, because the evidence bundle (证据包) lists each choice with its exact time. Lists for staff
// must not be sorted by the exact time either, nor show an id that contains it.
func HideTimeOfDay(t time.Time) time.Time { return quantity.DateOf(t).Start().UTC() }
