package volcano

import (
	"regexp"
	"strings"
)

// boilerplate matches what Volcano puts before its reason: counts of Pods by their state, and the name of some Pod that
// it has tried. A Pod for which it has found a node, in a gang that lacks others, gets a sentence without any reason.
var boilerplate = regexp.MustCompile(`^(\d+/\d+ tasks in gang unschedulable(: )?)?` +
	`(pod group is (not )?ready(, \d+ \w+)*(; Pending: \d+ \w*(, \d+ \w*)*)?)?` +
	`(\. Origin reason is(: | \S+: ))?` +
	`(Pod \S+ can possibly be assigned to \S+, once [^;]*)?`)

// noReason is what Volcano means if it gives no reason. It adds up the requests of a gang before it looks at any node.
const noReason = "Volcano reports insufficient capacity in the cluster or in the queue"

// Reason returns a message about an unschedulable gang or Pod without Volcano's boilerplate. The messages of other
// schedulers stay as they are.
func Reason(message string) string {
	reason := strings.TrimPrefix(message, boilerplate.FindString(message))
	if reason != message && (reason == "" || reason[0] == ';') {
		return noReason + reason
	}
	return reason
}
