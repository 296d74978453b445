// Package dues is a collection's (筹资) part of its estate's ledger: what each home is asked for, has paid and can
// get back, and whose money pays an expense. Package funds applies it to vouchers and pledges; package collection
// creates and ends collections.
package dues

// atOnce is the most ids in one query.
const atOnce = 500
