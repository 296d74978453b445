package server

var CheckHooks = (*Server).checkHooks
