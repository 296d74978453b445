// Package bench benchmarks the core jobs. Each is measured in the same run as a baseline for its physical limit, so
// that machine noise cancels out. Every round runs each variant once, and the reported ratio is the median over the
// rounds.
//
//	go test ./test/bench -run '^$' -bench . -benchtime 1x
//
// With GONGDI_TEST_MYSQL set, the ballots are measured on that server too.
package bench
