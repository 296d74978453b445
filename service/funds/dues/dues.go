// Package dues computes a collection's (筹资) part of its estate's ledger: the amount that each home is asked for, has
// paid and can get back, and which collection's money pays an expense. Package funds applies this to vouchers and
// pledges; package collection creates and ends collections.
package dues
