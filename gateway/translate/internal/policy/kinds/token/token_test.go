package token

import (
	"testing"

	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/translate/internal/cluster"
	"github.com/gangway-serving/gangway/gateway/translate/internal/cluster/clustertest"
)

func TestOnlyAPolicyThatRefusesIsAGuard(t *testing.T) {
	type outcome struct {
		isGuard, authenticates bool
		invalid, unresolved    string
	}
	for spec, want := range map[string]outcome{
		"requestsPerMinute: 1":                      {isGuard: true},
		"requestsPerMinute: 1, onLimit: warn":       {},
		"apiKeys: {secret: empty}":                  {true, true, "", reasonInvalidKeys},
		"apiKeys: {secret: missing}, onLimit: warn": {true, true, "Invalid", reasonKeysNotFound},
	} {
		c := cluster.New()
		objects := clustertest.Parse(t, clustertest.Gangway("TokenPolicy", "a", spec), clustertest.Manifest("v1", "Secret", "empty", "data: {}"))
		c.Update(objects)
		r := Kind.Translate(c, objects.Policies[0], types.NamespacedName{})
		if got := (outcome{r.IsGuard, r.Authenticates, r.Invalid.Reason, r.Unresolved.Reason}); got != want {
			t.Errorf("%s: got %+v, want %+v", spec, got, want)
		}
	}
}
