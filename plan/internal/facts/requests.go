package facts

import (
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/words"
)

// IsAwaited reports whether a group is waiting for in-flight requests to finish, according to the given entries of
// status.openRequests.
func IsAwaited(all []workloadv1alpha1.OpenRequestsStatus, group string) bool {
	return slices.ContainsFunc(all, func(o workloadv1alpha1.OpenRequestsStatus) bool { return o.Group == group })
}

// DescribeRequests returns "1 open request", "2 open requests" and so on.
func DescribeRequests(n int32) string {
	return words.Count(int(n), "open request")
}
