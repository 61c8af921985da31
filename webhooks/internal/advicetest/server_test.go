package advicetest

const lwsRank = `container.args.+: --node-rank=$(LWS_WORKER_INDEX)`

var serverEntries = []entry{
	{
		rule: "variable-not-replaced", given: given(modelServing, plugin, twoNodes, gpus(1), lwsRank), harm: doesNotRun, because: "$(LWS_WORKER_INDEX)",
		advice: ways{`use WORKER_INDEX instead`: `container.args.3: --node-rank=$(WORKER_INDEX)`},
	},
	{
		rule: "variable-not-replaced", given: given(vllmService, `spec.extraArgs: [-pp=$(SIZE)]`), harm: doesNotRun, because: "$(SIZE)",
		advice: ways{`set it in env`: `spec.env: [{name: SIZE, value: "1"}]`, `specify the value`: `spec.extraArgs: [-pp=1]`},
	},
	{
		rule: "variable-not-replaced", given: given(modelServing, `container.args.+: -pp=$SIZE`), harm: doesNotRun, because: "$SIZE",
		advice: ways{`write $(SIZE), and set it in env`: `container.args.2: -pp=$(SIZE), container.env: [{name: SIZE, value: "1"}]`},
	},
	{
		rule: "engine-flag-number", given: given(modelServing, `container.args.+: -tp=auto`), harm: doesNotRun, because: `invalid value "auto"`,
		advice: ways{`use a number`: `container.args.2: -tp=1`},
	},
	{
		rule: "engine-command", given: given(modelServing, `container.command: [vllm], container.args.0: --model=Qwen/Qwen3-8B`), harm: doesNotRun, because: "starts no engine",
		advice: ways{`add "serve" after "vllm"`: `container.command: [vllm, serve]`},
	},
	{
		rule: "engine-command", given: given(modelServing, `container.command: [sh, -c], container.args: [vllm serve Qwen/Qwen3-8B, --served-model-name=qwen]`),
		harm: lacksFlag("--served-model-name", "qwen"), because: "--served-model-name",
		advice: ways{`make them part of its script`: `container.args: [vllm serve Qwen/Qwen3-8B --served-model-name=qwen]`},
	},
	{
		rule: "engine-localhost", given: given(vllmService, `spec.extraArgs: [--host=127.0.0.1]`), harm: requestFails(), because: "port 8000",
		advice: ways{`with --host=0.0.0.0`: `spec.extraArgs: [--host=0.0.0.0]`},
	},
	{
		rule: "engine-localhost", given: given(modelServing, `container: `+sglangContainer, `container.command: [sglang, serve], container.args.+: --port=8000`),
		harm: requestFails(), because: "port 8000",
		advice: ways{`pass --host=0.0.0.0`: `container.args.+: --host=0.0.0.0`},
	},
	{
		rule: "engine-other-port", given: given(modelServing, `container.args.+: --port=9000`), harm: requestFails(), because: "port 8000",
		advice: ways{`pass --port=8000`: `container.args.2: --port=8000`},
	},
	{
		rule: "model-not-served", given: given(modelServing, `ref.models: [chat]`), harm: requestFails("chat"), because: "the engine answers 404",
		advice: ways{
			`use "qwen" with aliases: ["chat"]`:         `ref.models: [qwen], ref.aliases: [chat]`,
			`add [--served-model-name, "qwen", "chat"]`: `container.args: [Qwen/Qwen3-8B, --served-model-name, qwen, chat]`,
		},
	},
	{
		rule: "edit-cannot-start", given: given(modelServing), update: lwsRank, harm: doesNotRun, because: "$(LWS_WORKER_INDEX)",
		advice: ways{`use WORKER_INDEX instead`: `container.args.2: --node-rank=$(WORKER_INDEX)`},
	},
}
