package podmeta

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

func TestFindRevision(t *testing.T) {
	for name, tc := range map[string]struct {
		owners map[string]types.UID
		want   string
	}{
		"the original name":             {map[string]types.UID{"m-abc": "us"}, "m-abc"},
		"other owners have two names":   {map[string]types.UID{"m-abc": "them", "m-abc-1": "them", "m-abc-2": "us"}, "m-abc-2"},
		"the other object is deleted":   {map[string]types.UID{"m-abc-1": "us"}, "m-abc-1"},
		"only another owner's revision": {map[string]types.UID{"m-abc": "them"}, ""},
		"no revision":                   {nil, ""},
	} {
		rev, err := FindRevision(&metav1.ObjectMeta{UID: "us"}, "m-abc", func(name string) (*appsv1.ControllerRevision, error) {
			if tc.owners[name] == "" {
				return nil, nil
			}
			owners := []metav1.OwnerReference{{UID: tc.owners[name], Controller: new(true)}}
			return &appsv1.ControllerRevision{Name: name, OwnerReferences: owners}, nil
		})
		got := ""
		if rev != nil {
			got = rev.Name
		}
		if err != nil || got != tc.want {
			t.Errorf("%s: got %q and error %v, want %q", name, got, err, tc.want)
		}
	}
}
