// Package architecture tests the shape of the source tree: layers, table owners and the links of the docs.
package architecture

// root is where each test runs, so that paths read as in the docs. A change of directory in TestMain
// would be hidden from Go's test cache, which would then miss changes to the files that the tests read.
const root = "../.."
