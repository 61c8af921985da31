package exitedcontainers_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/plan/internal/exitedcontainers"
)

func TestContainer(t *testing.T) {
	rule := func(operator corev1.ContainerRestartRuleOnExitCodesOperator) []corev1.ContainerRestartRule {
		return []corev1.ContainerRestartRule{{Action: "Restart", ExitCodes: &corev1.ContainerRestartRuleOnExitCodes{Operator: operator, Values: []int32{42}}}}
	}
	for name, c := range map[string]struct {
		pod                               corev1.RestartPolicy
		own                               corev1.ContainerRestartPolicy
		rules                             []corev1.ContainerRestartRule
		code                              int32
		init, deleted, restartsAll, ended bool
	}{
		"Always":                         {pod: "Always", code: 1},
		"Never":                          {pod: "Never", code: 1, ended: true},
		"Never after success":            {pod: "Never", ended: true},
		"OnFailure after a failure":      {pod: "OnFailure", code: 1},
		"OnFailure after success":        {pod: "OnFailure", ended: true},
		"Never of the container":         {pod: "Always", own: "Never", code: 1, ended: true},
		"Always of the container":        {pod: "Never", own: "Always", code: 1},
		"a rule with the code":           {own: "Never", rules: rule("In"), code: 42},
		"a rule with another code":       {own: "Never", rules: rule("In"), code: 1, ended: true},
		"a rule that excludes the code":  {own: "Never", rules: rule("NotIn"), code: 42, ended: true},
		"a rule that excludes another":   {own: "Never", rules: rule("NotIn"), code: 1},
		"all containers restart":         {pod: "Never", code: 137, restartsAll: true},
		"a sidecar":                      {pod: "Never", own: "Always", init: true, code: 1},
		"an init container that is done": {pod: "Never", init: true},
		"an init container that failed":  {pod: "Never", init: true, code: 1, ended: true},
		"a terminating Pod":              {pod: "Never", code: 143, deleted: true},
	} {
		spec := []corev1.Container{{Name: "logs"}, {Name: "server", RestartPolicyRules: c.rules}}
		if c.own != "" {
			spec[1].RestartPolicy = &c.own
		}
		statuses := []corev1.ContainerStatus{{Name: "server", State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: c.code}}}}
		pod := &corev1.Pod{Spec: corev1.PodSpec{RestartPolicy: c.pod, Containers: spec}, Status: corev1.PodStatus{ContainerStatuses: statuses}}
		if c.init {
			pod.Spec.Containers, pod.Spec.InitContainers, pod.Status = nil, spec, corev1.PodStatus{InitContainerStatuses: statuses}
		}
		if c.deleted {
			pod.DeletionTimestamp = &metav1.Time{}
		}
		if c.restartsAll {
			pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.AllContainersRestarting, Status: corev1.ConditionTrue}}
		}
		if got := exitedcontainers.Container(pod) != nil; got != c.ended {
			t.Errorf("%s: ended is %t, want %t", name, got, c.ended)
		}
	}
}
