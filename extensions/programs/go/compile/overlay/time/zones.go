//go:build js

package time

// The simulated machine has no /usr/share/zoneinfo, so each program carries the database of its Go release.
import _ "time/tzdata"
