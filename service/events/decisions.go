package events

import "gongdi/service/endings"

func (s *Services) decisionEvents() []endings.Event { return nil }
