// Package bank reads banks' statement lists (银行流水), proposes the pledge that each row pays, and enters the rows
// that a clerk has matched as receipts. It also finds payments that may be recorded twice.
// Begin with ReadBank, EnterBank and ListTwins.
package bank

import "gongdi/service/funds"

// Service imports bank lists.
type Service struct{ *funds.Service }

// atOnce is the most ids in one query.
const atOnce = 500
