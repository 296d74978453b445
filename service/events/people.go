package events

import "gongdi/service/endings"

func (s *Services) peopleEvents() []endings.Event { return nil }
