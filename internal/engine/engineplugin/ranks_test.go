package engineplugin_test

import (
	"fmt"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

// expandPair returns the engine's container in the entry Pod and in the worker of a role.
func expandPair(t *testing.T, container, more string) (entry, worker corev1.Container) {
	t.Helper()
	role := expand(t, fmt.Sprintf(`{spec: {plugins: [{name: vllm}], template: {roles: [
		{name: a, workerReplicas: 1, entryTemplate: {spec: {containers: [{name: vllm, image: i, %s}]}}, %s}]}}}`, container, more))[0]
	return role.EntryTemplate.Spec.Containers[0], role.WorkerTemplate.Spec.Containers[0]
}

func TestThePortOfTheSupervisorIsNotTakenForTheEngines(t *testing.T) {
	for container, probed := range map[string]int32{
		`args: [m, -dp=4, -dpm], readinessProbe: {httpGet: {path: /readyz, port: 9256}}`:               9256,
		`args: [m, -dp=4, -dpm, --data-parallel-supervisor-port=8100], ports: [{containerPort: 8100}]`: 8100,
	} {
		entry, worker := expandPair(t, container, "")
		for _, c := range []corev1.Container{entry, worker} {
			if !slices.Contains(c.Args, "--port=8000") || c.Ports[0].ContainerPort != 8000 || c.StartupProbe.HTTPGet.Port.IntVal != probed {
				t.Errorf("%s: got %v, the ports %v and the probe %v", container, c.Args, c.Ports, c.StartupProbe)
			}
		}
	}
}

func TestAWorkerInAScriptGetsProbesOnlyIfItIsKnownToServe(t *testing.T) {
	const serve = `vllm serve m -dp 4 -dpl 2 -dpa $ENTRY_ADDRESS -dpr `
	inShell := func(script string) string { return fmt.Sprintf("command: [sh, -c, %q]", script) }
	for _, tc := range []struct {
		entry, worker string
		serves        bool
	}{
		{serve + "$((WORKER_INDEX * 2)) -dph", "", true},
		{serve + "0", serve + "2", true},
		{serve + "0", serve + "2 --headless", false},
		{"[ $WORKER_INDEX = 0 ] || H=--headless; " + serve + "$START $H", "", false},
	} {
		var template string
		if tc.worker != "" {
			template = "workerTemplate: {spec: {containers: [{name: vllm, image: i, " + inShell(tc.worker) + "}]}}"
		}
		if _, worker := expandPair(t, inShell(tc.entry), template); (worker.ReadinessProbe != nil) != tc.serves {
			t.Errorf("%+v: the worker has the probe %v", tc, worker.ReadinessProbe)
		}
	}
}
