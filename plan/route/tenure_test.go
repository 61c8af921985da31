package route

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

func TestAHostStaysWithTheFirstOnIt(t *testing.T) {
	ready := metav1.Condition{Type: workloadv1alpha1.ConditionRouteReady}
	on := func(host, listener string) []metav1.Condition {
		in := ForModelServing(modelServing())
		in.Ref.Host, in.Ref.SectionName = host, listener
		return []metav1.Condition{ready, *HostClaimed(in, 1, epoch.Time)}
	}
	for name, tc := range map[string]struct {
		generation int64
		observed   []metav1.Condition
		olderOwns  bool
	}{
		"created on the host":     {1, nil, true},
		"scaled":                  {2, on(ref.Host, "http"), true},
		"from an earlier release": {7, []metav1.Condition{ready}, true},
		"gets a gatewayRef":       {2, nil, false},
		"from another host":       {2, on("other.example.com", "http"), false},
		"from another listener":   {2, on(ref.Host, "https"), false},
	} {
		// The clock of the manager is behind that of the API server, the same, or ahead.
		for _, skew := range []time.Duration{-time.Minute, 0, time.Minute} {
			older, younger := modelServing(), modelServing()
			older.Generation, older.Status.Conditions = tc.generation, tc.observed
			younger.Namespace, younger.CreationTimestamp = "zoo", metav1.NewTime(epoch.Add(time.Hour))
			ms, other := younger, older
			for pass := range 6 {
				in := ForModelServing(ms)
				in.Installed, in.Gateway, in.Claims = true, gatewayOf(listenerOf("http")), []Claim{ForModelServing(other).Claim()}
				out := Decide(in)
				if want := (ms == older) == tc.olderOwns; (out.RouteName != "") != want {
					t.Errorf("%s, skew %s, pass %d: %s has %v, want a route: %t", name, skew, pass, ms.Namespace, out.Condition, want)
				}
				ms.Status.Conditions = []metav1.Condition{*out.Condition, *HostClaimed(in, ms.Generation, younger.CreationTimestamp.Add(skew))}
				ms, other = other, ms
			}
		}
	}
}

func TestStoredClaimsKeepTheirMeaning(t *testing.T) {
	ms, since := modelServing(), metav1.NewTime(epoch.Add(time.Hour))
	ms.Status.Conditions = []metav1.Condition{{
		Type: "HostClaimed", Message: `asks for host "llm.example.com" on listener "http" of Gateway infra/llm`, LastTransitionTime: since,
	}}
	if got := HostClaimed(ForModelServing(ms), 2, since.Add(time.Hour)); !got.LastTransitionTime.Equal(&since) {
		t.Errorf("got %v, want the time %v", got, since)
	}
}

func TestTheRecordedClaimDecidesTheTenure(t *testing.T) {
	ms, since := modelServing(), metav1.NewTime(epoch.Add(time.Hour))
	ms.Status.Host = Decide(ForModelServing(ms)).Host
	ms.Status.Conditions = []metav1.Condition{{Type: ConditionHostClaimed, Message: "noise", LastTransitionTime: since}}
	if got := ForModelServing(ms).Tenure; got != (Tenure{Since: since}) {
		t.Errorf("on the same host: got %+v", got)
	}
	ms.Spec.GatewayRef.Host = "other.example.com"
	if got := ForModelServing(ms).Tenure; !got.Joining {
		t.Errorf("on another host: got %+v", got)
	}
}
