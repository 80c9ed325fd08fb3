// Package unused has no tests, and does not compile.
package unused

var _ = missing
