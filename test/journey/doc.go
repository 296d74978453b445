// Package journey holds end-to-end tests of whole workflows. They run over real HTTP, and against the built program
// where a process has to be killed.
package journey
