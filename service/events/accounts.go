package events

import "gongdi/service/endings"

func (s *Services) accountEvents() []endings.Event { return nil }
