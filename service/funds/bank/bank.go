// Package bank reads banks' statement lists (银行流水), proposes the pledge that each row pays, and enters the rows
// that a clerk has matched as receipts. Begin with ReadBank and EnterBank.
package bank

import "gongdi/service/funds"

// Service imports bank lists.
type Service struct{ *funds.Service }

// atOnce is the most ids in one query.
const atOnce = 500
