// Package simulation runs two years of random events and ordinary work through the API, and compares the
// answers with a small model that shares no code with the services. docs/develop/building.md lists its flags.
package simulation
