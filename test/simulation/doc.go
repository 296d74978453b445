// Package simulation runs two years of random events and ordinary work in two communities through the API, and compares
// the responses with a small model that shares no code with the services. A second test holds contested votes.
//
// # What it checks
//
// After each step it compares what residents may read, sign and vote on, the registry of homes and owners, disputed
// acts (存疑事项), the conditions for completing project steps (关口), access, an evidence bundle (证据包), the audit log and
// the overview. It checks the home concerned, the others in rotation, and all of them at the end. A run of a fixed seed
// fails if some kind of event never succeeded; that of another seed only logs it.
//
// Each step also moves money:
//   - lifts: cost shares, gifts, settlements, top-ups, joining later, invalidated signatures (作废), annulled and
//     restored votes, ballots invalidated after sealing, and abandoning the lift;
//   - collections (筹资): pledges, declining, exemptions, corrected amounts and areas, stopped projects, annulled and
//     challenged schemes, ending and reopening;
//   - voluntary offers (自愿出资出力): gifts of money, and labour and goods without a price;
//   - every ledger: payments, expenses and their warnings, refunds, reminders, 我交了 (I have paid), receipts that await
//     their check, bank statements, divided transfers, and payments entered both by hand and from the bank.
//
// The model computes every share, debt, refund owed and payable refund to the fen, and takes no sum from the server.
// The ledger, the phone, the overview and the printed papers must agree with it, also on who paid and who is asked to
// pay. A resident's 我交了 does not change what is owed; it only pauses the requests to pay. If the home is then sold or
// its pledge changes, the model allows the pause either to end or to go on. The model predicts the error code of each
// 409 response. The exceptions are importing an old owners' list and an owner's denial of an act (否认), which may be
// refused with any code.
//
// Sales, deaths, paper ballots and lift signatures on paper are dated up to half a year back. From who owned a home and
// was alive on each day, the model derives the disputed acts, and GET /staff/doubts must list exactly those. The model
// also predicts who may deny an act, and which invalidated act blocks a project step.
//
// Some polls accept answers from unverified residents, which wait for a clerk. Owners, tenants and strangers answer,
// change their answers and claim the same home. Before and after voting closes, clerks accept or refuse answers and
// undo that, and binding requests (绑定) are verified, refused and withdrawn. Paper ballots and verified residents'
// ballots replace accepted answers. After each of these actions, the turnout, the clerk's list, phone_answers and each
// applicant's state must agree with the model. An acknowledged answer must be counted or still waiting, unless it was
// ended by a person's recorded act, by the end of its binding request or by the sealing of the poll. That must hold
// whichever background job runs first: the one that seals polls (SealDue) or the one that ends overdue answers
// (EndOverdue). The fixed seeds must produce every situation listed in answerCases.
//
// # The oracle of a vote
//
// Both tests hold every vote to four rules:
//   - No vote is sealed with an open matter. The model counts them from what was done: papers that are printed, logged,
//     unchecked or without a receipt line, differing sheets, waiting answers that could count, waiting roll
//     corrections, doubts, a proposed death or unbinding, and the question whether a voter is a tenant. The vote's page
//     and the refusal of close must name exactly those. At the end of counting the job or a reader must hold, postpone
//     or seal the vote as the model says.
//   - The roll follows the register. After each change of it, the server must propose exactly the differences that the
//     model finds, but none that was refused. Only a colleague applies or refuses them.
//   - Every vote can be brought to its seal, by the ways out of its matters in a random order, or be cancelled.
//   - Each counted ballot is that of somebody on the roll, or of her agent or heir, or in a poll of a tenant where no
//     owner has answered. The model draws the roll itself, and the server must count the same ballot for each head:
//     from the same account, with the same choice.
//
// TestContestedVotes gives each poll or owners' vote a new estate, and draws its troubles in any order, before the
// publication, while it is open, during its counting and in the weeks for which it is postponed:
//   - lists with an organisation's several homes, common rooms, a copied ID number, a shared name, or an owner whom a
//     newer list calls a tenant; and the questions of the roll, which are answered either way and changed;
//   - sales dated before and after the publication, their roll corrections, deaths, heirs, and taking these back;
//   - homes that are added, imported, retired or resized during the vote;
//   - a home's second sheet: an invalid one, a tenant's, or the owner's with the other choice;
//   - papers that are logged, typed, checked, retracted, denied, written off or said not to have come;
//   - an owner and a tenant who answer for one home, on paper, by phone or by a waiting answer;
//   - a seller's and a buyer's waiting answers and proxies on paper, for one vote or for all;
//   - typed numbers that verify the author of a waiting answer, or a stranger until they are taken back.
//
// Its fixed seed must produce everything listed in situations.
//
// # What it leaves out
//
// It plays no concurrent requests, owners' assemblies, rival lift plans, lost or replaced lift votes, housing or
// maintenance funds, or labour with a price. It revises a lift plan only to let a home join. It never invalidates a
// gift, and enters each home's sales in their order. No unverified answer waits in a survey or during a death, and an
// applicant asks for one home under one name. It clears a home's failed binding attempts (核对不符) before each poll.
//
// Its votes have no relatives, representatives other than heirs, scrutineers, co-owners' disputes, extensions or
// outages, and no paper that conflicts with a phone ballot of its own rank. No sheet is an agent's or is corrected, a
// home's second sheet never equals its first, and neither is then denied or retracted. No receipt line is struck. A
// correction that would join or part heads is refused. No home moves to another stairwell or is retired while somebody
// unverified has answered for it, a buyer does nothing before his sale is entered, and no home of an odd list is sold.
// No number is marked as wrong, and one that was taken back is not typed again. Nobody answers its surveys. Whether
// voided or spoiled ballots leave an election undetermined is the one answer that the model takes from the server.
//
// # Running it
//
// A run has about 90 steps, or about 190 with GONGDI_TEST_LONG=1. The flag -v logs how many of the API's writing
// operations succeeded. With -stride=10, everything but money is checked only after every tenth step. Both tests
// play fixed seeds. To play more histories, or to replay the seed that a failure prints, run:
//
//	go test ./test/simulation -v -timeout 0 -rapid.checks=500 -rapid.seed=7
//
// A seed produces a different history once the actions change, so scenarios_test.go scripts the histories that seeds
// have found.
//
// # The shuffle
//
// TestShuffle has no model. It draws one estate's month from a seed: sheets, corrections, phone and waiting answers,
// denials and changes of the register, for an owners' vote, a poll and three surveys. A collection and a lift get
// payments, reversals, expenses and the refunds that their screens offer, and each check is an entry of its own. It
// enters the month on a new server in each of three orders, finishes every open matter in one fixed way, and requires
// equal sealed totals, survey figures and balances. Phone, board, ledger, reports and exports must then show the same
// yuan under the same word. Residents' acts and the clock keep their places, and no entry passes an act that it would
// bar or enable. A failure prints the homes that differ, with their entries. To play further seeds:
//
//	go test ./test/simulation -run TestShuffle -shuffle.seed=100 -shuffle.count=40
//
// It leaves out what still depends on the order. Only a consent survey's base follows the register, so no home joins or
// leaves the audience of the other two. An owner who turns out to be a tenant answers a poll by phone or on paper, not
// both. No clerk refunds to a home before she has entered the reversal of a receipt that is not that home's.
package simulation
