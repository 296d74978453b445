package lifts

import (
	"gongdi/internal/files"
	"gongdi/service/lifts"
)

// Services are those that the routes of this package use.
type Services struct {
	Files *files.Service
	Lifts *lifts.Service
}
