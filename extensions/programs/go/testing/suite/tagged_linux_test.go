//go:build slow

package suite_test

import "testing"

func TestTagged(t *testing.T) {}
