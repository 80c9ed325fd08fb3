//go:build js

package atomic

import _ "unsafe"

//go:linkname schedulingPoint runtime.schedulingPoint
func schedulingPoint()
