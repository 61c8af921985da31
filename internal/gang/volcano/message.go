package volcano

import (
	"regexp"
	"strings"
)

// boilerplate matches the text that Volcano puts before its reason: Pod counts by state, and the name of an arbitrary
// Pod that it has tried. It also matches Volcano's sentence for a Pod that fits on a node while other Pods of its gang
// do not. That sentence contains no reason.
var boilerplate = regexp.MustCompile(`^(\d+/\d+ tasks in gang unschedulable(: )?)?` +
	`(pod group is (not )?ready(, \d+ \w+)*(; Pending: \d+ \w*(, \d+ \w*)*)?)?` +
	`(\. Origin reason is(: | \S+: ))?` +
	`(Pod \S+ can possibly be assigned to \S+, once [^;]*)?`)

// noReason is the explanation to use if Volcano does not give a reason. That happens because Volcano checks a gang's
// total requests before it considers any node.
const noReason = "Volcano reports insufficient capacity in the cluster or in the queue"

// Reason strips Volcano's boilerplate from a message about an unschedulable gang or Pod, and substitutes noReason if no
// reason remains. Messages from other schedulers are returned unchanged.
func Reason(message string) string {
	reason := strings.TrimPrefix(message, boilerplate.FindString(message))
	if reason != message && (reason == "" || reason[0] == ';') {
		return noReason + reason
	}
	return reason
}
