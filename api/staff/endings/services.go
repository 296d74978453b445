package endings

import (
	"gongdi/internal/files"
	"gongdi/service/support/endings"
)

// Services holds the services that the routes of this package use.
type Services struct {
	Endings *endings.Service
	Files   *files.Service
}
