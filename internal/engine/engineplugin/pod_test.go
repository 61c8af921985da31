package engineplugin_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine"
)

// variablesOf leaves out those that have no literal value.
func variablesOf(pod *corev1.PodSpec) string {
	var all []string
	for _, v := range pod.Containers[0].Env {
		if v.ValueFrom == nil {
			all = append(all, v.Name+"="+v.Value)
		}
	}
	return strings.Join(all, " ")
}

// podsOf returns the entry and the worker of a role. pod and container are further fields, in YAML.
func podsOf(t *testing.T, plugin, pod, container string) []*corev1.PodSpec {
	t.Helper()
	role := expand(t, fmt.Sprintf(`spec: {plugins: [{name: %s}], template: {roles: [
  {name: r, workerReplicas: 1, entryTemplate: {spec: {containers: [{name: c, %s}], %s}}}]}}`, plugin, container, pod))[0]
	return []*corev1.PodSpec{&role.EntryTemplate.Spec, &role.WorkerTemplate.Spec}
}

func TestTheNetworkOfTheCache(t *testing.T) {
	const (
		efa, hostDevice = "resources: {limits: {vpc.amazonaws.com/efa: 4}}, ", "resources: {limits: {nvidia.com/hostdev: 1}}, "
		infiniBand      = "resources: {limits: {rdma/ib: 1}}, "
		queue, parts    = "MC_TCP_MAX_QUEUED_TRANSFERS_PER_PEER=65535", "SGLANG_MOONCAKE_MAX_TRANSFER_BATCH_INDICES=64"
		limits, fabric  = queue + " " + parts, "SGLANG_DISAGGREGATION_NIXL_BACKEND=LIBFABRIC"
		same            = "as prefill"
	)
	for name, tc := range map[string]struct{ protocol, prefill, decode, transport, variables string }{
		"no device":             {"SGLang", "", same, "mooncake_tcp", limits},
		"none of a device":      {"SGLang", "resources: {limits: {vpc.amazonaws.com/efa: 0}}", same, "mooncake_tcp", limits},
		"a queue of the user":   {"SGLang", "env: [{name: MC_TCP_MAX_QUEUED_TRANSFERS_PER_PEER, value: '9'}]", "", "mooncake_tcp", "MC_TCP_MAX_QUEUED_TRANSFERS_PER_PEER=9 " + parts},
		"TCP beside a device":   {"SGLang", efa + "args: [--disaggregation-transfer-backend=mooncake_tcp]", same, "mooncake_tcp", limits},
		"TCP by its variable":   {"SGLang", infiniBand + "env: [{name: MC_FORCE_TCP, value: '1'}]", same, "mooncake", "MC_FORCE_TCP=1 " + limits},
		"TCP in a script":       {"SGLang", "command: [sh, -c, sglang serve m --disaggregation-transfer-backend mooncake_tcp]", same, "mooncake_tcp", limits},
		"a file of flags":       {"SGLang", "args: [--config, /c.yaml]", same, "", limits},
		"InfiniBand":            {"SGLang", infiniBand, same, "mooncake", ""},
		"host devices":          {"SGLang", hostDevice, same, "mooncake", ""},
		"two kinds of devices":  {"SGLang", hostDevice, infiniBand, "mooncake", ""},
		"one host device":       {"SGLang", hostDevice, "", "mooncake_tcp", limits},
		"EFA":                   {"SGLang", efa, same, "nixl LIBFABRIC", fabric},
		"EFA with its mount":    {"SGLang", efa + "volumeMounts: [{name: d, mountPath: /dev/infiniband}]", same, "nixl LIBFABRIC", fabric},
		"EFA in one role":       {"SGLang", efa, "", "mooncake_tcp", limits},
		"Mooncake made for EFA": {"SGLang", efa + "env: [{name: MOONCAKE_PROTOCOL, value: efa}]", same, "mooncake", "MOONCAKE_PROTOCOL=efa"},
		"privileged":            {"SGLang", "securityContext: {privileged: true}", same, "mooncake_tcp", limits},

		"vLLM":                      {"vLLM", hostDevice, same, "UCX", ""},
		"vLLM on EFA":               {"vLLM", efa, same, "LIBFABRIC", ""},
		"vLLM with EFA in one role": {"vLLM", efa, "", "UCX", ""},
		"vLLM with dotted keys":     {"vLLM", efa + "args: [--kv-transfer-config.kv_connector=NixlConnector]", same, "LIBFABRIC", ""},
		"vLLM with its own JSON":    {"vLLM", efa + `args: ['--kv-transfer-config={"kv_connector":"NixlConnector"}']`, same, "UCX", ""},
		"vLLM with its own backend": {"vLLM", efa + "args: [--kv-transfer-config.kv_connector_extra_config.backends+=UCX]", same, "", ""},
	} {
		if tc.decode == same {
			tc.decode = tc.prefill
		}
		roles := expand(t, fmt.Sprintf(`spec: {plugins: [{name: %s}], weights: {model: org/m}, gatewayRef: {prefillDecode: {protocol: %s}}, template: {roles: [
  {name: prefill, entryTemplate: {spec: {hostNetwork: true, containers: [{name: c, %s}]}}},
  {name: decode, entryTemplate: {spec: {hostNetwork: true, containers: [{name: c, %s}]}}}]}}`, strings.ToLower(tc.protocol), tc.protocol, tc.prefill, tc.decode))
		for i := range roles {
			pod := &roles[i].EntryTemplate.Spec
			if got := engine.Read(pod).Transport(); got != tc.transport {
				t.Errorf("%s: %s has %q, want %q: %v", name, roles[i].Name, got, tc.transport, pod.Containers[0].Args)
			}
		}
		if got := variablesOf(&roles[0].EntryTemplate.Spec); got != tc.variables {
			t.Errorf("%s: prefill has the variables %q, want %q", name, got, tc.variables)
		}
	}
}

func TestDataParallelRanksHaveAsLongAsTheProbe(t *testing.T) {
	const ranks, timeout = "args: [m, --data_parallel_size, '2'], ", "VLLM_ENGINE_READY_TIMEOUT_S="
	for container, want := range map[string]string{
		"args: [m]":                       "",
		"args: [m, -dp=1]":                "",
		ranks:                             timeout + "3600",
		"args: [m, --api-server-count=2]": timeout + "3600",
		"args: [m, --config, /c.yaml]":    timeout + "3600",
		ranks + "startupProbe: {initialDelaySeconds: 5, failureThreshold: 720}": timeout + "7205",
		ranks + "envFrom: [{secretRef: {name: token}}]":                         timeout + "3600",
		ranks + "envFrom: [{prefix: APP_, configMapRef: {name: settings}}]":     timeout + "3600",
		// The user has decided, or may have.
		ranks + "env: [{name: VLLM_ENGINE_READY_TIMEOUT_S, value: '5'}]":        timeout + "5",
		ranks + "envFrom: [{configMapRef: {name: settings}}]":                   "",
		"command: [sh, -c, 'VLLM_ENGINE_READY_TIMEOUT_S=5 vllm serve m -dp 2']": "",
	} {
		if got := variablesOf(podsOf(t, "vllm", "", container)[0]); got != want {
			t.Errorf("%s: got %q, want %q", container, got, want)
		}
	}
}

func TestTheStartupProbeRunsEverySecondUnlessTheUserHasDecided(t *testing.T) {
	for container, want := range map[string]struct{ period, failures int32 }{
		"": {1, 3600},
		"readinessProbe: {httpGet: {path: /ping, port: 8000}}":    {1, 3600},
		"readinessProbe: {exec: {command: [check]}}":              {10, 360},
		"startupProbe: {periodSeconds: 30, failureThreshold: 20}": {30, 20},
	} {
		for _, plugin := range []string{"vllm", "sglang"} {
			got := podsOf(t, plugin, "", "args: [m], "+container)[0].Containers[0].StartupProbe
			if got.PeriodSeconds != want.period || got.FailureThreshold != want.failures {
				t.Errorf("%s with %q: got %v, want %v", plugin, container, got, want)
			}
		}
	}
}

func TestPodsOnTheNetworkOfTheHostFindTheirEntry(t *testing.T) {
	for fields, want := range map[string]corev1.DNSPolicy{
		"":                                      "",
		"hostNetwork: true":                     corev1.DNSClusterFirstWithHostNet,
		"hostNetwork: true, dnsPolicy: Default": corev1.DNSDefault,
	} {
		for _, pod := range slices.Concat(podsOf(t, "vllm", fields, "args: [m]"), podsOf(t, "sglang", fields, "args: [m]")) {
			if pod.DNSPolicy != want {
				t.Errorf("%s: got %q, want %q", fields, pod.DNSPolicy, want)
			}
		}
	}
}

func TestOtherUsersThanRootGetAHome(t *testing.T) {
	const (
		vllm, sglang   = "image: vllm/vllm-openai, args: [org/m], ", "image: mirror.example/lmsysorg/sglang, args: [org/m], "
		user, readOnly = "securityContext: {runAsUser: 1000}", "securityContext: {readOnlyRootFilesystem: true}"
		vllmHome       = "XDG_CACHE_HOME=/var/cache/vllm HOME=/var/cache/vllm"
	)
	for name, tc := range map[string]struct{ plugin, pod, container, variables, mounts string }{
		"root":                 {"vllm", "", vllm, "", ""},
		"a user of the Pod":    {"vllm", user, vllm, "USER=vllm " + vllmHome, "/var/cache/vllm"},
		"root in its Pod":      {"vllm", user, vllm + "securityContext: {runAsUser: 0}", "", ""},
		"a user of SGLang":     {"sglang", "", sglang + user, "USER=sglang XDG_CACHE_HOME=/var/cache/sglang HOME=/var/cache/sglang", "/var/cache/sglang"},
		"a read-only root":     {"vllm", "", vllm + readOnly, vllmHome, "/tmp /var/cache/vllm"},
		"another image":        {"vllm", user, "image: own, args: [org/m]", "", ""},
		"a home of their own":  {"vllm", user, vllm + "env: [{name: HOME, value: /data}]", "HOME=/data USER=vllm", ""},
		"a cache of their own": {"vllm", user + ", volumes: [{name: vllm-cache}]", vllm + "volumeMounts: [{name: vllm-cache, mountPath: /.cache}]", "USER=vllm", "/.cache"},
	} {
		for _, pod := range podsOf(t, tc.plugin, tc.pod, tc.container) {
			var mounts []string
			for _, m := range pod.Containers[0].VolumeMounts {
				if !slices.ContainsFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == m.Name }) {
					t.Errorf("%s: there is no volume %s", name, m.Name)
				}
				if m.MountPath != engine.SharedMemoryPath {
					mounts = append(mounts, m.MountPath)
				}
			}
			if got := variablesOf(pod); got != tc.variables || strings.Join(mounts, " ") != tc.mounts {
				t.Errorf("%s: got %q and %v, want %q and [%s]", name, got, mounts, tc.variables, tc.mounts)
			}
		}
	}
}
