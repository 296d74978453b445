package events

import "gongdi/service/endings"

func (s *Services) estateEvents() []endings.Event { return nil }
