package events

import "gongdi/service/endings"

func (s *Services) placeEvents() []endings.Event { return nil }
