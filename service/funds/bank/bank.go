// Package bank reads bank statements (银行流水), proposes the pledge that each row pays, and enters the rows that a clerk
// has matched as receipts. It also finds payments that may be recorded twice.
// Start with ImportStatement, EnterStatementRows and ListTwins.
package bank

import "gongdi/service/funds"

// Service imports bank statements (银行流水).
type Service struct{ *funds.Service }
