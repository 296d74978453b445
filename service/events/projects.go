package events

import "gongdi/service/endings"

func (s *Services) projectEvents() []endings.Event { return nil }
