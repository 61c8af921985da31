package route

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestEachModelGetsEachPathWithinTheOldestLimits(t *testing.T) {
	in := readyInput()
	in.paths = []string{"/v1", "/tokenize"}
	want := map[string]bool{}
	for i := range 64 {
		in.Models = append(in.Models, fmt.Sprint(i))
		want[fmt.Sprint(i, " PathPrefix /v1")], want[fmt.Sprint(i, " PathPrefix /tokenize")] = true, true
	}
	rules, got := HTTPRoute(in).Spec.Rules, map[string]bool{}
	for _, rule := range rules {
		if len(rules) > 16 || len(rule.Matches) > 8 {
			t.Fatalf("one of %d rules has %d matches", len(rules), len(rule.Matches))
		}
		for _, m := range rule.Matches {
			got[fmt.Sprintf("%s %s %s", m.Headers[0].Value, *m.Path.Type, *m.Path.Value)] = true
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestAnnotationsFollowTheGatewayRef(t *testing.T) {
	plain, open := readyInput(), readyInput()
	open.paths, open.removeTransferParams = []string{"/v1", "/"}, true
	opened, changed, specChanged := httpRouteUpdate(open, HTTPRoute(plain))
	want := map[string]string{"gangway.dev/operator-paths": "Open", "gangway.dev/transfer-params": "Remove"}
	if diff := cmp.Diff(want, opened.Annotations); diff != "" || !changed || specChanged {
		t.Errorf("changed: %t, the spec too: %t\n%s", changed, specChanged, diff)
	}
	opened.Annotations["team"] = "a"
	if closed, changed, _ := httpRouteUpdate(plain, opened); !changed || !cmp.Equal(closed.Annotations, map[string]string{"team": "a"}) {
		t.Errorf("without the fields, the annotations are %v", closed.Annotations)
	}
}
