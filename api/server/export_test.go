package server

var (
	CheckHooks = checkHooks
	FindHooks  = findHooks
)
