// Package simulation runs two years of random events and ordinary work in two communities through the API, and
// compares the answers with a small model that shares no code with the services.
//
// # What it checks
//
// After each step it compares rights, the registry, doubts, gates, access, a bundle, the audit log and the overview.
// It checks the home concerned, the others in rotation, and all of them at the end. A run of a fixed seed fails if
// some kind of event never succeeded; that of another seed only logs it.
//
// Each step also moves money:
//   - lifts: shares, gifts, settlements, top-ups, joining later, struck signatures, annulled and restored votes,
//     ballots struck after the seal, and giving up;
//   - collections: pledges, declining, exemptions, corrected amounts and areas, stopped projects, annulled and
//     challenged schemes, ending and reopening;
//   - offers: gifts of money, and labour and goods without a price;
//   - every ledger: payments, expenses and their warnings, refunds, reminders, 我交了, receipts that await their check,
//     bank lists, divided transfers, and payments entered both by hand and from the bank.
//
// The model computes every share, debt, claim and payable refund to the fen, and takes no sum from the server.
// The ledger, the phone, the overview and the papers must agree with it, also on who paid and who is asked to pay.
// No sum of the model depends on what a resident says. Once a debt has changed hands or its promise has changed, an
// earlier 我交了 (I have paid) may or may not pause the request to pay it.
// The model predicts the code of each 409; only an old owners' list and a denial may be refused with any code.
//
// Sales, deaths, paper ballots and lift sheets are dated up to half a year back. From who owned a home and was alive
// on each day, the model derives the doubtful acts, and GET /staff/doubts must list exactly those. The model also
// predicts who may deny an act, which seal must wait, and which strike closes a gate.
//
// Some polls take waiting answers. Owners, tenants and strangers answer, change their answers and claim the same home.
// Before and after the close, clerks accept, refuse and take back, and requests are verified, refused and withdrawn.
// Papers and verified phones replace accepted answers. After each move the turnout, the clerk's list, phone_answers
// and each applicant's state must agree with the model. An answer that was acknowledged must be counted or waiting, or
// ended by a recorded act of a person, by its request's end or by the seal, in either order of the clock's two jobs.
// The fixed seeds must meet all of answerCases.
//
// # What it leaves out
//
// It plays no concurrent requests, assemblies, rival variants, lost or replaced lift votes, housing or maintenance
// funds, or labour with a price. It revises a lift plan only to let a home join. It never strikes a gift,
// confirms no roll correction, and enters each home's sales in their order. No answer waits in a survey, or during a
// sale or death, and an applicant asks for one home under one name. It forgets wrong tries at a home before each poll.
//
// # Running it
//
// A run has about 90 steps, or about 190 with GONGDI_TEST_LONG=1. The flag -v logs how many of the API's writing
// operations succeeded. With -stride=10, everything but money is checked only after every tenth step.
// TestTwoYears plays fixed seeds. To play more histories, or to replay the seed that a failure prints:
//
//	go test ./test/simulation -v -timeout 0 -rapid.checks=500 -rapid.seed=7
//
// A seed produces a different history once the actions change, so scenarios_test.go scripts the histories that seeds
// have found.
package simulation
