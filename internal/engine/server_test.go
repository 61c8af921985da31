package engine

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

const official = "image: vllm/vllm-openai:v0.35.0"

// readBoth returns the server of a Pod with some containers, and that of the Pod as a cache keeps it.
func readBoth(t testing.TB, containers string) map[string]*Server {
	t.Helper()
	pod := &corev1.PodSpec{}
	if err := yaml.UnmarshalStrict([]byte("["+containers+"]"), &pod.Containers); err != nil {
		t.Fatal(err)
	}
	reduced := Reduce(pod)
	if again := Reduce(&reduced); !equality.Semantic.DeepEqual(again, reduced) {
		t.Errorf("%s: a second Reduce changes\n%+v to\n%+v", containers, reduced.Containers, again.Containers)
	}
	return map[string]*Server{"whole": Read(pod), "reduced": Read(&reduced)}
}

func readOne(t testing.TB, containers string) *Server {
	t.Helper()
	return readBoth(t, containers)["whole"]
}

func inShell(script string) string {
	return fmt.Sprintf(`{command: [sh, -c, %q], env: [{name: NAME, value: a}]}`, script)
}

func TestContainerAndEngine(t *testing.T) {
	const gpu = "resources: {limits: {nvidia.com/gpu: 1}}"
	for _, tc := range []struct {
		containers string
		index      int
		engine     *Engine
	}{
		{``, 0, nil},
		{`{name: a}, {name: b}`, 0, nil},
		{`{name: proxy}, {name: vllm}`, 1, VLLM},
		{`{name: proxy}, {command: [python3, -m, sglang.launch_server]}`, 1, SGLang},
		{`{name: vllm, command: [sglang, serve]}`, 0, SGLang},
		{`{name: proxy}, {image: "ghcr.io/ggml-org/llama.cpp:server"}`, 1, LlamaCpp},
		{`{image: vllm/vllm-router}`, 0, nil},
		{`{image: vllm/vllm-router}, {` + official + `}`, 1, VLLM},
		{`{name: vllm}, {name: own, ` + gpu + `}`, 1, nil},
		{`{name: exporter, ` + gpu + `}, {name: vllm, ` + gpu + `}`, 1, VLLM},
		{`{name: proxy}, {args: [$(MODEL_PATH)]}`, 1, nil},
	} {
		if s := readOne(t, tc.containers); s.Index != tc.index || s.Engine != tc.engine {
			t.Errorf("%s: got container %d with %+v", tc.containers, s.Index, s.Engine)
		}
	}
}

func TestNames(t *testing.T) {
	const unknown = ""
	// The values are all names that the server accepts: those of the model, and after a "+" those of its adapters.
	for containers, want := range map[string]string{
		`{command: [vllm, serve, org/m]}`:                                                      "org/m +",
		`{` + official + `, args: [--model, org/m]}`:                                           "org/m +",
		`{name: vllm, args: [m, --served-model-name, a, b, --seed, "1"]}`:                      "a b +",
		`{name: vllm, args: [m, --served-model-name=old, --served_model=a]}`:                   "a +",
		`{name: vllm, args: [m, --served-model-name=$(N)], env: [{name: "N", value: a}]}`:      "a +",
		`{command: [sh, -c, 'exec vllm serve "$@"', vllm], args: [m, --served-model-name, a]}`: "a +",
		inShell(`vllm serve m --served-model-name "$NAME" b 2>&1 | tee log`):                   "a b +",
		inShell(`vllm serve m --served-model-name a --api-key $KEY`):                           "a +",

		`{command: [vllm, serve, m, --enable-lora, --lora-modules, sql=/s, x=$(X)]}`:                   "m + sql x",
		`{command: [vllm, serve, m, --lora-modules, '{"name": "sql", "base_model_name": "m"}', x=/x]}`: "m + sql x",
		inShell(`vllm serve m --lora-modules '{"name": "sql", "path": "/s"}'`):                         "m + sql",
		`{command: [vllm, serve, m], env: [{name: VLLM_ALLOW_RUNTIME_LORA_UPDATING, value: "0"}]}`:     "m +",
		`{command: [vllm, serve, m], envFrom: [{}]}`:                                                   "m +",
		`{command: [vllm, serve, m, --enable-lora], envFrom: [{}]}`:                                    unknown,
		`{command: [vllm, serve, m], env: [{name: VLLM_ALLOW_RUNTIME_LORA_UPDATING, value: "true"}]}`:  unknown,
		`{command: [vllm, serve, m], env: [{name: VLLM_LORA_RESOLVER_CACHE_DIR, value: /adapters}]}`:   unknown,
		`{command: [env, VLLM_ALLOW_RUNTIME_LORA_UPDATING=1, vllm, serve, m]}`:                         unknown,
		`{command: [vllm, serve, m, --lora-modules, $(ADAPTER)]}`:                                      unknown,
		`{command: [vllm, serve, m, --lora-modules.name, sql]}`:                                        unknown,

		`{command: [vllm, serve]}`:                                                               unknown,
		`{image: own/vllm, args: [m]}`:                                                           unknown,
		`{args: [--served-model-name=a]}`:                                                        unknown,
		`{name: vllm, command: [/start], args: [--served-model-name=a]}`:                         unknown,
		`{command: [vllm, serve, m, --served-model-name=a, --config, /c]}`:                       unknown,
		`{command: [vllm, serve, m, --served-model-name=$(A)], env: [{name: A, valueFrom: {}}]}`: unknown,
		`{command: [vllm, serve, m, --middleware, own.Rename]}`:                                  unknown,
		`{command: [sglang, serve, m, --served-model-name=a]}`:                                   unknown,
		`{command: [llama-server, -m, m.gguf, --alias, a]}`:                                      unknown,
		`{command: [sh, -c, 'shift; exec vllm serve m "$@"', vllm], args: [x]}`:                  unknown,
		inShell(`vllm serve m --enforce-eager $MORE`):                                            unknown,
		inShell(`if big; then vllm serve a; else vllm serve b; fi`):                              unknown,
	} {
		for form, s := range readBoth(t, containers) {
			names, got := s.NamesAt(8000), unknown
			if names.Refuses("other") {
				got = strings.TrimSpace(strings.Join(names.Base, " ") + " + " + strings.Join(names.Adapters, " "))
			}
			if got != want {
				t.Errorf("%s, %s: got %q, want %q", containers, form, got, want)
			}
			for name := range strings.FieldsSeq(strings.Replace(want, "+", "", 1)) {
				if names.Refuses(name) {
					t.Errorf("%s, %s: refuses %q", containers, form, name)
				}
			}
		}
	}
}

func TestAdaptersThatAreLoadedLater(t *testing.T) {
	for form, s := range readBoth(t, `{command: [vllm, serve, m, --lora-modules=a=/a], env: [{name: VLLM_LORA_RESOLVER_CACHE_DIR, value: /all}]}`) {
		if want := (Names{Base: []string{"m"}, Adapters: []string{"a"}, Others: OthersLoaded}); !reflect.DeepEqual(s.Names(), want) {
			t.Errorf("%s: got %+v, want %+v", form, s.Names(), want)
		}
	}
}

func TestWhatAServerLacksBesideAnotherRevision(t *testing.T) {
	other := Names{Base: []string{"second"}, Adapters: []string{"sql"}}
	// A question mark follows a name that the server only may lack.
	for containers, want := range map[string]string{
		`{command: [vllm, serve, first]}`:                                          "second sql typo",
		`{command: [vllm, serve, first, --enable-lora], envFrom: [{}]}`:            "second sql",
		`{command: [env, VLLM_ALLOW_RUNTIME_LORA_UPDATING=1, vllm, serve, first]}`: "second sql?",
		`{name: vllm, command: [/start], args: [--served-model-name=first]}`:       "second? sql?",
		`{command: [vllm, serve, --config, /c]}`:                                   "sql?",
		`{command: [sglang, serve, first]}`:                                        "",
	} {
		names := readOne(t, containers).Names()
		var got []string
		for _, name := range []string{"first", "second", "sql", "typo"} {
			if names.Lacks(name, other) {
				got = append(got, name)
			} else if names.MayLack(name, other) {
				got = append(got, name+"?")
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: lacks %q, want %q", containers, got, want)
		}
	}
}

func TestNamesBehindASidecarAreUnknown(t *testing.T) {
	for form, s := range readBoth(t, `{ports: [{containerPort: 80}]}, {command: [vllm, serve, m], ports: [{containerPort: 8000}]}`) {
		if s.NamesAt(80).Refuses("other") || !s.NamesAt(8000).Refuses("other") {
			t.Errorf("%s: the sidecar has %+v, and the engine %+v", form, s.NamesAt(80), s.NamesAt(8000))
		}
	}
}

func TestWeights(t *testing.T) {
	const mounted = "env: [{name: MODEL_PATH, value: /w}]"
	for containers, want := range map[string]string{
		`{command: [vllm, serve, org/m, --revision=v2]}`:                                      "org/m@v2",
		`{command: [vllm, serve, $(MODEL_PATH)/a], ` + mounted + `}`:                          "/w/a",
		`{command: [vllm, serve, own], ` + mounted + `}`:                                      "own",
		`{command: [/start], ` + mounted + `}`:                                                "/w",
		`{command: [python3, -m, sglang.launch_server, --model-path=m]}`:                      "m",
		`{command: [llama-server, -m, m.gguf]}`:                                               "m.gguf",
		`{name: proxy, ports: [{containerPort: 80}]}, {args: [--model-id, m, $(MODEL_PATH)]}`: "m",
		`{command: [python3, -m, own]}`:                                                       "",
		`{command: [vllm, serve, $(SECRET)]}`:                                                 "",
		`{command: [vllm, serve, m, --revision=$(SECRET)]}`:                                   "",
	} {
		for form, s := range readBoth(t, containers) {
			if got := s.Weights(); got != want {
				t.Errorf("%s, %s: got %q, want %q", containers, form, got, want)
			}
		}
	}
}

func TestWeightsOnAVolume(t *testing.T) {
	const volumes = `[{name: claim, persistentVolumeClaim: {claimName: c}}, {name: image, image: {reference: "m:2"}},
		{name: node, hostPath: {path: /data}}, {name: nfs, nfs: {server: s, path: /all}}, {name: empty, emptyDir: {}}]`
	for mounts, want := range map[string]string{
		`{name: claim, mountPath: /models/}`:                                   "claim:c/m",
		`{name: claim, mountPath: /models/m, subPath: v2}`:                     "claim:c/v2",
		`{name: image, mountPath: /models/m}, {name: nfs, mountPath: /models}`: "image:m:2/",
		`{name: node, mountPath: /models}`:                                     "node:/data/m",
		`{name: nfs, mountPath: /models}`:                                      "nfs:s/all/m",
		`{name: empty, mountPath: /models}`:                                    "/models/m",
		`{name: claim, mountPath: /model}`:                                     "/models/m",
	} {
		pod := &corev1.PodSpec{}
		text := fmt.Sprintf(`{containers: [{command: [vllm, serve, /models/m], volumeMounts: [%s]}], volumes: %s}`, mounts, volumes)
		if err := yaml.UnmarshalStrict([]byte(text), pod); err != nil {
			t.Fatal(err)
		}
		if whole, reduced := Read(pod).Weights(), Read(new(Reduce(pod))).Weights(); whole != want || reduced != want {
			t.Errorf("%s: got %q, and %q from a cache, want %q", mounts, whole, reduced, want)
		}
	}
}

func TestOldPodsKeepTheirPort(t *testing.T) {
	vllm := func(port int, more string) string {
		return fmt.Sprintf(`{command: [vllm, serve, m, --port=%d], ports: [%s{containerPort: %[1]d}]}`, port, more)
	}
	proxy := func(port int) string { return fmt.Sprintf(`{ports: [{containerPort: %d}]}, `, port) }
	for name, tc := range map[string]struct {
		old, newest string
		want        int32
	}{
		"no change":             {vllm(9000, ""), vllm(9000, ""), 9000},
		"the engine's":          {vllm(8000, "{containerPort: 5600}, "), vllm(9000, ""), 8000},
		"its metrics had 9000":  {vllm(8000, "{containerPort: 9000}, "), vllm(9000, ""), 8000},
		"a proxy's":             {proxy(80) + vllm(8000, ""), proxy(9000) + vllm(8000, ""), 80},
		"a proxy is added":      {vllm(8000, ""), proxy(9000) + vllm(8000, ""), 8000},
		"the engine is local":   {proxy(80) + `{command: [vllm, serve, m, --host=localhost], ports: [{containerPort: 8000}]}`, vllm(9000, ""), 80},
		"that of the same name": {`{ports: [{containerPort: 1}, {name: api, containerPort: 2}]}`, `{ports: [{name: api, containerPort: 9000}]}`, 2},
		"flags that mislead":    {`{command: [vllm, serve, m], ports: [{containerPort: 7}]}`, vllm(9000, ""), 7},
		"none was declared":     {`{name: own}`, vllm(9000, ""), 8000},
		"none is ever declared": {`{name: own}`, `{name: own}`, 9000},
	} {
		for form, s := range readBoth(t, tc.old) {
			if got := s.RequestPort(9000, readOne(t, tc.newest)); got != tc.want {
				t.Errorf("%s, %s: got %d, want %d", name, form, got, tc.want)
			}
		}
	}
}

func TestServersOfAModel(t *testing.T) {
	ms := &workloadv1alpha1.ModelServing{}
	if err := yaml.UnmarshalStrict([]byte(`spec:
  weights: {model: org/m}
  plugins: [{name: demo-pod-tweaks, scope: {roles: [decode]}, config: {env: [{name: NAME, value: tweaked}]}}]
  gatewayRef: {prefillDecode: {protocol: vLLM}}
  template:
    roles:
    - name: prefill
      entryTemplate: &pod {spec: {containers: [{command: [vllm, serve, $(MODEL_PATH), --served-model-name=$(NAME), -tp=$(GROUP_SIZE)], env: [{name: NAME, value: own}]}]}}
    - {name: decode, entryTemplate: *pod, workerTemplate: *pod, workerReplicas: 1}`), ms); err != nil {
		t.Fatal(err)
	}
	m := ModelOf(ms)
	m.Commit = "abc"
	describe := func(s *Server) string {
		return fmt.Sprint(s.Phase, " ", s.TakesRequests, s.Names().Base, s.Layout().WorldSize, " ", s.Weights())
	}
	const folder = " /gangway/volume/weights/org--m/abc"
	for want, s := range map[string]*Server{
		"prefill false [own] 1" + folder:    m.Entry(&m.Roles[0]),
		"decode true [tweaked] 2" + folder:  m.Entry(&m.Roles[1]),
		"decode false [tweaked] 2" + folder: m.Worker(&m.Roles[1]),
	} {
		if got := describe(s); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
