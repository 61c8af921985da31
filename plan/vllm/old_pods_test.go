package vllm

import (
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/route"
)

// afterEdit returns a model whose only Pod is of the spec before an edit. Its name was qwen, and its port 8000.
func afterEdit(edit func(*v1alpha1.VLLMServiceSpec)) Snapshot {
	s := readySnapshot()
	s.VLLMService.Spec.GatewayRef.Models = &[]string{"qwen"}
	s = settleRoute(s)
	old := ownPod("old", time.Hour)
	old.Spec = *s.Deployment.Spec.Template.Spec.DeepCopy()
	s.Pods = []*corev1.Pod{old.Ready(now).Obj()}
	edit(&s.VLLMService.Spec)
	return settleRoute(s)
}

// settleRoute carries out the writes of the Service, the HTTPRoute and the status of one plan.
func settleRoute(s Snapshot) Snapshot {
	observed := s.Route
	s.Route = newSnapshot(s.VLLMService).Route
	s.Route.Service, s.Route.HTTPRoute, s.Route.Claims = observed.Service, observed.HTTPRoute, observed.Claims
	p := Compute(s, now)
	for _, sequence := range p.Sequences {
		for _, a := range slices.Concat(sequence.Stages...) {
			switch o := a.Object.(type) {
			case *corev1.Service:
				s.Route.Service = o
			case *gatewayv1.HTTPRoute:
				s.Route.HTTPRoute = o
			}
		}
	}
	s.VLLMService.Status = p.Status
	return s
}

func expectRouted(t *testing.T, when string, s Snapshot, want ...string) {
	t.Helper()
	var got []string
	for _, m := range s.Route.HTTPRoute.Spec.Rules[0].Matches {
		got = append(got, m.Headers[0].Value)
	}
	if !slices.Equal(got, want) {
		t.Errorf("%s, the HTTPRoute has %q, want %q", when, got, want)
	}
}

func rename(s *v1alpha1.VLLMServiceSpec) {
	s.ModelName, s.GatewayRef.Models = "next", &[]string{"next"}
}

func TestOldPodsKeepTheirName(t *testing.T) {
	s := settleRoute(afterEdit(rename))
	expectRouted(t, "beside an old Pod", s, "next", "qwen")
	s.Pods = nil
	expectRouted(t, "after the last old Pod", settleRoute(s), "next")

	s = afterEdit(rename)
	s.Route.Claims = []route.Claim{{Owner: route.Owner{Namespace: "team", Name: "other", UID: "other"}, Ref: *s.Route.Ref, Models: []string{"qwen"}}}
	s.Route.Claims[0].Tenure.Joining = true
	if held := settleRoute(s).VLLMService.Status.Host.Models; !slices.Equal(held, []string{"next"}) {
		t.Errorf("once another model asks for the old name, the model holds %q", held)
	}

	wrongName := afterEdit(func(s *v1alpha1.VLLMServiceSpec) { s.GatewayRef.Models = &[]string{"next"} })
	expectRouted(t, "without a rename of the engine", wrongName, "next")
}

func TestOldPodsThatLoadAdaptersKeepTheirName(t *testing.T) {
	loadsAdapters := func(edit func(*v1alpha1.VLLMServiceSpec)) Snapshot {
		s := afterEdit(func(*v1alpha1.VLLMServiceSpec) {})
		spec := &s.VLLMService.Spec
		spec.ExtraArgs, spec.Env = []string{"--enable-lora"}, []corev1.EnvVar{{Name: engine.VLLMRuntimeAdapters, Value: "true"}}
		s.Pods[0].Spec = Deployment(s.VLLMService).Spec.Template.Spec
		edit(spec)
		return settleRoute(s)
	}
	expectRouted(t, "after a rename", loadsAdapters(rename), "next", "qwen")
	onlyAdapter := loadsAdapters(func(s *v1alpha1.VLLMServiceSpec) { s.GatewayRef.Models = &[]string{"sql"} })
	expectRouted(t, "once only an adapter is offered", onlyAdapter, "sql")
}

func TestOldPodsKeepTheirPort(t *testing.T) {
	s := afterEdit(func(s *v1alpha1.VLLMServiceSpec) { s.Port = 9000 })
	if port := s.Route.Service.Spec.Ports[0]; port.Port != 9000 || port.TargetPort.String() != s.Pods[0].Spec.Containers[0].Ports[0].Name {
		t.Errorf("beside an old Pod, the Service has %+v", port)
	}
	if again := settleRoute(s); again.Route.Service != s.Route.Service {
		t.Error("the next plan writes the Service again")
	}
	s.Pods = nil
	if port := settleRoute(s).Route.Service.Spec.Ports[0]; port.TargetPort.IntVal != 9000 {
		t.Errorf("after the last old Pod, the Service has %+v", port)
	}
}
