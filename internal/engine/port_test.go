package engine

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

func TestPort(t *testing.T) {
	with := func(ports ...int32) (all []corev1.Container) {
		for _, p := range ports {
			all = append(all, corev1.Container{Ports: []corev1.ContainerPort{{ContainerPort: p}}})
		}
		return all
	}
	for name, tc := range map[string]struct {
		pod  corev1.PodSpec
		want int32
	}{
		"none":         {corev1.PodSpec{}, 8000},
		"the same":     {corev1.PodSpec{Containers: with(5600, 8000)}, 8000},
		"others":       {corev1.PodSpec{Containers: with(8100, 5600), InitContainers: with(9090)}, 8100},
		"in a sidecar": {corev1.PodSpec{Containers: with(8100), InitContainers: with(8000)}, 8000},
	} {
		if got := Read(&tc.pod).RequestPort(8000, nil); got != tc.want {
			t.Errorf("%s: got %d, want %d", name, got, tc.want)
		}
	}
}

func TestPortOfOldPodsThatDeclareNone(t *testing.T) {
	entry := func(route Route, c corev1.Container) *Server {
		c.Command = []string{"/start"}
		role := workloadv1alpha1.Role{EntryTemplate: workloadv1alpha1.PodTemplateSpec{Spec: corev1.PodSpec{Containers: []corev1.Container{c}}}}
		return Model{Route: route}.Entry(&role)
	}
	ports := []corev1.ContainerPort{{ContainerPort: 9000}}
	for name, tc := range map[string]struct {
		route  Route
		newest corev1.Container
		want   int32
	}{
		"the edit only declares the port that the route names": {Route{Port: 9000}, corev1.Container{Ports: ports}, 9000},
		"it also changes the command":                          {Route{Port: 9000}, corev1.Container{Ports: ports, Args: []string{"--listen=:9000"}}, 8000},
		"the route follows the declared port":                  {Route{}, corev1.Container{Ports: ports}, 8000},
	} {
		if got := entry(tc.route, corev1.Container{}).RequestPort(9000, entry(tc.route, tc.newest)); got != tc.want {
			t.Errorf("%s: got %d, want %d", name, got, tc.want)
		}
	}
}

func TestBootstrapPort(t *testing.T) {
	const flag = "--disaggregation-bootstrap-port"
	for _, tc := range []struct {
		args       []string
		annotation string
		want       int
		unreadable string
	}{
		{want: 8998},
		{args: []string{flag, "9001"}, want: 9001},
		{args: []string{flag + "=9001", flag + "=9002"}, want: 9002},
		{args: []string{"sglang serve \\\n  " + flag + " \\\n  '9001'; echo"}, want: 9001},
		{args: []string{flag + "=$(PORT)"}, want: 8998, unreadable: "$(PORT)"},
		{args: []string{flag + "=$(PORT)"}, annotation: "9003", want: 9003},
		{annotation: "70000", want: 8998, unreadable: "70000"},
		{annotation: "0", want: 8998, unreadable: "0"},
	} {
		template := &workloadv1alpha1.PodTemplateSpec{
			Metadata: &workloadv1alpha1.PodMetadata{Annotations: map[string]string{AnnotationBootstrapPort: tc.annotation}},
			Spec:     corev1.PodSpec{Containers: []corev1.Container{{Args: tc.args}}},
		}
		if got, unreadable := BootstrapPort(template); got != tc.want || unreadable != tc.unreadable {
			t.Errorf("%v: got %d and %q", tc, got, unreadable)
		}
	}
}
