package status

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"time"
)

// writeChanges prints a timestamped line for each name whose state differs between before and after.
func writeChanges(w io.Writer, now time.Time, before, after map[string]string) {
	all := maps.Clone(before)
	maps.Copy(all, after)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		state, exists := after[name]
		if !exists {
			state = "deleted"
		}
		if before[name] != state {
			fmt.Fprintf(w, "%s %s: %s\n", now.Local().Format(time.TimeOnly), name, state)
		}
	}
}
