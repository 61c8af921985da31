package advicetest

import (
	"errors"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

const (
	prefillHasEFA = `container.resources.limits: {vpc.amazonaws.com/efa: 1}`
	decodeHasEFA  = `container2.resources.limits: {vpc.amazonaws.com/efa: 1}`
)

var networkEntries = []entry{
	{
		rule: "pod-dns-policy", given: given(modelServing, plugin, `role.workerReplicas: 1, container.args.+: -tp=2, pod.hostNetwork: true, pod.dnsPolicy: ClusterFirst`),
		harm: entryIsUnknown, because: "resolver of its node",
		advice: ways{`set it to ClusterFirstWithHostNet`: `pod.dnsPolicy: ClusterFirstWithHostNet`},
	},
	{
		rule: "engine-rdma-unused", given: given(modelServing, twoRoles, sglang, sglangPair, prefillHasEFA), harm: cacheMissesRDMA, because: "forces TCP",
		advice: ways{`request it in both`: decodeHasEFA},
	},
	{
		rule: "engine-rdma-unused", harm: cacheMissesRDMA, because: "forces TCP",
		given: given(modelServing, twoRoles, sglang, sglangPair, `pod.hostNetwork: true, container.securityContext: {privileged: true},
			role2.entryTemplate.spec.hostNetwork: true, container2.securityContext: {privileged: true}`),
		advice: ways{`in both roles, pass --disaggregation-transfer-backend=mooncake for`: `container.args.+: --disaggregation-transfer-backend=mooncake,
			container2.args.+: --disaggregation-transfer-backend=mooncake`},
	},
	{
		rule: "engine-rdma-unused", harm: cacheMissesRDMA, because: "lacks LIBFABRIC",
		given: given(modelServing, twoRoles, plugin, prefillDecode, prefillHasEFA, decodeHasEFA, `container.args.+: `+producer),
		advice: ways{`add "kv_connector_extra_config":{"backends":["LIBFABRIC"]} to --kv-transfer-config`: `container.args.2:
			'--kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_producer","kv_connector_extra_config":{"backends":["LIBFABRIC"]}}'`},
	},
}

var entryIsUnknown = inEachPod(func(_ *world, pod *corev1.Pod) error {
	if pod.Spec.HostNetwork && pod.Spec.DNSPolicy != corev1.DNSClusterFirstWithHostNet {
		return errors.New("it asks the resolver of its node for the entry")
	}
	return nil
})

// cacheMissesRDMA is for nodes that have RDMA.
func cacheMissesRDMA(w *world) error {
	missesRDMA := inEachEngine(func(_ *world, p *process) error {
		_, hasEFA := p.container.Resources.Limits["vpc.amazonaws.com/efa"]
		backend := p.flag("--disaggregation-transfer-backend")
		usesLibfabric := strings.Contains(p.flag("--kv-transfer-config"), `"backends":["LIBFABRIC"]`) ||
			backend == "nixl" && p.env["SGLANG_DISAGGREGATION_NIXL_BACKEND"] == "LIBFABRIC"
		switch {
		case backend == "mooncake_tcp":
			return errors.New("the backend forces TCP")
		case hasEFA && !usesLibfabric:
			return errors.New("on EFA, NIXL lacks LIBFABRIC")
		}
		return nil
	})
	return errors.Join(missesRDMA(w), handoverFails(w))
}
