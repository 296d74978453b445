//go:build !unix

package durable

func readOwner(string) (user, group int) { return 0, 0 }
