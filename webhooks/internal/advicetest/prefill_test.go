package advicetest

const (
	producer = `'--kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_producer"}'`
	consumer = `'--kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_consumer"}'`
	// connectors follows twoRoles, in place of the plugin.
	connectors = `container.args.+: ` + producer + `, container2.args.+: ` + consumer
	sglangPair = `ref.prefillDecode: {protocol: SGLang}`
	routerRole = `{name: router, entryTemplate: {spec: {containers: [{name: router, image: "registry.example/router:1", ports: [{containerPort: 8000}]}]}}}`
)

var prefillEntries = []entry{
	{
		rule: "prefill-protocol", given: given(modelServing, twoRoles, plugin, `ref.prefillDecode: {}`), harm: handoverFails, because: "does not call prefill",
		advice: ways{`use vLLM`: prefillDecode},
	},
	{
		rule: "prefill-roles", given: given(modelServing, twoRoles, plugin, prefillDecode, `role.name: first`), harm: handoverFails, because: "no pair",
		advice: ways{`add that role`: `roles.+: {name: prefill, entryTemplate: ` + vllmTemplate + `}`, `set the field: use one of "first"`: `ref.prefillDecode.prefillRole: first`},
	},
	{
		rule: "prefill-front-role", given: given(modelServing, twoRoles, plugin, prefillDecode, `ref.role: prefill`), harm: handoverFails, because: "no pair",
		advice: ways{`remove it`: `ref.role: null`},
	},
	{
		rule: "prefill-min-prompt", given: given(modelServing, twoRoles, sglang, sglangPair, `ref.prefillDecode.minPromptBytes: 100`), harm: handoverFails, because: "short prompts",
		advice: ways{`remove minPromptBytes`: `ref.prefillDecode.minPromptBytes: null`},
	},
	{
		rule: "prefill-connector", given: given(modelServing, twoRoles, prefillDecode, `container2.args.+: `+consumer), harm: handoverFails, because: "no connector",
		advice: ways{`add --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_producer"}`: `container.args.+: ` + producer},
	},
	{
		rule: "prefill-offloading", harm: handoverFails, because: "replaced the connector",
		given:  given(modelServing, twoRoles, plugin, prefillDecode, `container.args.+: --kv-offloading-size=16`),
		advice: ways{`remove that flag`: `container.args.2: null`},
	},
	{
		rule: "prefill-bootstrap-port", harm: handoverFails, because: "bootstrap port 8998",
		given: given(modelServing, twoRoles, sglang, sglangPair,
			`cluster.variables: {PORT: "9000"}, container.envFrom: [{configMapRef: {name: ports}}], container.args.+: --disaggregation-bootstrap-port=$(PORT)`),
		advice: ways{
			`write the number in the flag`:               `container.args.2: --disaggregation-bootstrap-port=9000`,
			`in the annotation sglang.ai/bootstrap-port`: `role.entryTemplate.metadata.annotations: {sglang.ai/bootstrap-port: "9000"}`,
		},
	},
	{
		rule: "prefill-running-pods", given: given(modelServing, twoRoles, connectors), update: prefillDecode, harm: handoverFails, because: "no pair",
		stays: ways{`kubectl gangway restart`: `role.entryTemplate.metadata.annotations: {kubectl.kubernetes.io/restartedAt: now}`},
	},
	{
		rule: "prefill-gateway", given: given(modelServing, twoRoles, plugin, prefillDecode, otherGateway), harm: handoverFails, because: "does not call prefill",
		advice: ways{`use Gangway's own Gateway`: ownGateway},
	},
	{
		rule: "prefill-idle-role", given: given(modelServing, twoRoles, plugin), harm: engineIdles, because: "role decode",
		advice: ways{
			`set prefillDecode: {protocol: vLLM}; or`: prefillDecode,
			`remove role "decode"`:                    `role2: null`,
		},
	},
	{
		rule: "prefill-idle-role", given: given(modelServing, twoRoles, sglang, `role2.name: decoder, ref.role: prefill`), harm: engineIdles, because: "role decoder",
		advice: ways{
			`set prefillDecode: {protocol: SGLang, decodeRole: decoder} instead of gatewayRef.role`: `ref.prefillDecode: {protocol: SGLang, decodeRole: decoder}, ref.role: null`,
		},
	},
	{
		rule: "prefill-idle-role", given: given(modelServing, twoRoles), harm: engineIdles, because: "role decode",
		advice: ways{
			`set prefillDecode: {protocol: vLLM} and add the plugin vllm`: prefillDecode + `, ` + plugin,
			`set gatewayRef.role to a router role`:                        `roles.+: ` + routerRole + `, ref.role: router`,
		},
	},
	{
		rule: "engine-protocol", given: given(modelServing, twoRoles, plugin, sglangPair), harm: handoverFails, because: "protocol SGLang",
		advice: ways{`use vLLM`: prefillDecode, `change the plugin`: sglang},
	},
	{
		rule: "engine-transfer-backend", given: given(modelServing, twoRoles, sglang, sglangPair, `container.resources.limits: {rdma/ib: 1}`), harm: handoverFails, because: "backends differ",
		advice: ways{`set --disaggregation-transfer-backend in both roles`: `container.args.+: --disaggregation-transfer-backend=mooncake_tcp, container2.args.+: --disaggregation-transfer-backend=mooncake_tcp`},
	},
}
