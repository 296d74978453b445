package committees

import (
	"gongdi/internal/files"
	"gongdi/service/committees"
	"gongdi/service/projects"
)

// Services holds the services that the routes of this package use.
type Services struct {
	Committees *committees.Service
	Files      *files.Service
	Projects   *projects.Service
}
