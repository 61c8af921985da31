package backendlb

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

func TestEachBackendGetsTheSettingsThatItCanUse(t *testing.T) {
	p := translatetest.Parse(t, translatetest.Gangway("BackendLBPolicy", "a", "sessionPersistence: {}, queue: {}, keepAlive: {}, circuitBreaker: {maxInflightRequests: 3}")).Policies[0]
	change := Kind.Translate(objectindex.New(), p, types.NamespacedName{}).OnBackend
	settingsFor := func(name string, protocol ir.Protocol) *balancing.Settings {
		return change.Apply(policy.Backend{Name: name, Protocol: protocol}).Balancing
	}
	if a, b := settingsFor("a", ir.HTTP1), settingsFor("b", ir.HTTP1); a.Session.Name == b.Session.Name || !a.Queue.FollowsEngines {
		t.Errorf("two backends have %+v and %+v, want a queue and a cookie for each", a, b)
	}
	if got := settingsFor("a", ir.H2C).KeepAlive; got != 30*time.Second {
		t.Errorf("the interval of keep-alives is %s", got)
	}
	if got := settingsFor("a", ir.TCP); *got != (balancing.Settings{MaxInflight: 3}) {
		t.Errorf("a backend for connections has %+v, want only the limit", got)
	}
}

func TestTheQuarantineIsDisabledOnlyExplicitly(t *testing.T) {
	for spec, want := range map[string]bool{"queue: {}": false, "quarantine: {}": false, "quarantine: {enabled: true}": false, "quarantine: {enabled: false}": true} {
		p := translatetest.Parse(t, translatetest.Gangway("BackendLBPolicy", "a", spec)).Policies[0]
		b := Kind.Translate(objectindex.New(), p, types.NamespacedName{}).OnBackend.Apply(policy.Backend{Protocol: ir.HTTP1})
		if got := b.Balancing.NoQuarantine; got != want {
			t.Errorf("with %s, NoQuarantine is %t, want %t", spec, got, want)
		}
	}
}
