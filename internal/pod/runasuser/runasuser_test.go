package runasuser

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
)

func TestUserFollowsTheRangesAndIsNeverRoot(t *testing.T) {
	for _, c := range []struct {
		users, groups string
		want          User
	}{
		{"", "", User{65532, 65532}},
		{"5000/100", "", User{5000, 5000}},
		{"5000-5099", "7000-7099,6000/100", User{5000, 7000}},
		{"0/100", "0/100", User{65532, 65532}},
		{"-5/100", "many", User{65532, 65532}},
		{"4294967296/100", "", User{65532, 65532}},
	} {
		annotations := map[string]string{annotationUserRange: c.users, annotationGroupRanges: c.groups}
		if got := In(&corev1.Namespace{Annotations: annotations}); got != c.want {
			t.Errorf("users %q and groups %q give %+v, want %+v", c.users, c.groups, got, c.want)
		}
	}
}
