package route

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/plan/action"
)

func TestWithFaultsRepeatsTheAPIServersMessage(t *testing.T) {
	out := Decide(readyInput(func(in *Input) { in.HTTPRoute = nil }))
	create := out.Stages[0][0]
	tests := map[string]struct {
		fault  action.Fault
		reason string
		route  string
	}{
		"a name conflict": {
			action.Fault{Action: create, Kind: action.NameConflict, Message: "details"}, "NameConflict", "",
		},
		"the API server rejects the object": {
			action.Fault{Action: create, Kind: action.Refused, Message: "details"}, "CreateFailed", "",
		},
		"an update is retried": {
			action.Fault{Action: action.Action{Verb: action.Update, Object: create.Object}, Kind: action.Transient, Message: "details"},
			"WaitingForGatewayController", "qwen",
		},
		"an update was overwritten": {
			action.Fault{Action: action.Action{Verb: action.Update, Object: create.Object}, Kind: action.Overwritten, Message: "details"},
			"WaitingForGatewayController", "qwen",
		},
		"the fault of another object": {
			action.Fault{Action: action.Action{Verb: action.Create, Object: &corev1.Pod{}}, Kind: action.Refused, Message: "details"},
			"WaitingForGatewayController", "qwen",
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			got := out.WithFaults([]action.Fault{tc.fault})
			if got.Condition.Reason != tc.reason || got.RouteName != tc.route {
				t.Errorf("reason %q and route %q, want %q and %q", got.Condition.Reason, got.RouteName, tc.reason, tc.route)
			}
			if tc.reason != "WaitingForGatewayController" && got.Condition.Message != "details" {
				t.Errorf("message %q, want the API server's message", got.Condition.Message)
			}
		})
	}
}
