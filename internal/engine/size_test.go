package engine

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

func expectSlots(t *testing.T, written string, want int, containers ...corev1.Container) {
	t.Helper()
	pod := &corev1.PodSpec{Containers: containers}
	got := Read(pod).Size()
	if got.Slots != want {
		t.Errorf("%.200s: got %+v, want %d slots", written, got, want)
	}
	if reduced := Read(new(Reduce(pod))).Size(); reduced != got {
		t.Errorf("%.200s: %+v is reduced to %+v", written, got, reduced)
	}
}

func TestFlagsOfContainers(t *testing.T) {
	for written, want := range map[string]int{
		`{args: [--max-num-seqs, "8"]}`:                     8,
		`{command: [vllm, serve, m, --max_num_seqs=1_024]}`: 1024,
		`{args: [--max-num-seqs=8, --max-num-seq, "65"]}`:   65,
		`{args: [--max-num-seqs=2000000000]}`:               100000,
		`{args: [--max-num-seqs]}`:                          0,
		`{args: [--max-num-batched-tokens=8]}`:              0,
		`{args: [--chat-template, "say --max-num-seqs 8"]}`: 0,

		`{args: [--max-num-seqs=$(B)], env: [{name: A, value: "8"}, {name: B, value: $(A)}]}`: 8,
		`{args: [--max-num-seqs=8, --max-num-seqs=$(A)], env: [{name: A, valueFrom: {}}]}`:    0,
		`{args: [sh, -c, "vllm --max-num-seqs ${A:-8}"], envFrom: [{}]}`:                      0,
		`{command: [sh, -c, 'exec vllm serve "$@"', sh], args: [--max-num-seqs=8]}`:           8,

		`{args: [--max-num-seqs=8, -dp, "4", --data-parallel-size-local=2]}`:         32,
		`{args: [--max-num-seqs=8, -dp, "4", -dpl, "2", --data-parallel-hybrid-lb]}`: 16,
		`{args: [--max-num-seqs=8, -dp, "4", --data-parallel-rank=$(RANK)]}`:         8,
		`{args: [--max-num-seqs=8, --data-parallel-size=$(RANKS)]}`:                  0,
		`{args: [--max-running-requests=8, --dp-size=2]}`:                            16,
		`{args: [--max-running-requests=8, --dp-size=2, --enable-dp-attention]}`:     8,

		`{args: [-c, "4096", -np, "4"]}`:                                             4,
		`{command: [/app/llama-server, --parallel, "-1"]}`:                           0,
		`{env: [{name: LLAMA_ARG_N_PARALLEL, value: "6"}]}`:                          6,
		`{args: [--parallel, "4"], env: [{name: LLAMA_ARG_N_PARALLEL, value: "6"}]}`: 4,
		`{command: [mpirun, -np, "8", serve, llama]}`:                                0,

		`{command: [curl, --parallel, "2"]}, {args: [--max-num-seqs=8]}`: 8,
		`{args: [--max-num-seqs=4]}, {args: [--max-num-seqs=8]}`:         0,
	} {
		var containers []corev1.Container
		if err := yaml.UnmarshalStrict([]byte("["+written+"]"), &containers); err != nil {
			t.Fatal(err)
		}
		expectSlots(t, written, want, containers...)
	}
}

func TestFlagsInScripts(t *testing.T) {
	doubling := "A=x\n" + strings.Repeat("A=$A$A\n", 100)
	for script, want := range map[string]int{
		"ray start --head && vllm serve m \\\n  --max-num-seqs \\\n  '8'; sleep 1":        8,
		"# don't use --max-num-seqs 4\nvllm serve --max-num-seqs=8 # or --max-num-seqs 2": 8,
		`vllm serve --x '{"a": "b; #c"}' --max-num-seqs "$SEQS" 2>&1 | tee log`:           16,
		"vllm serve --max-num-seqs ${SEQS:-8} -dp ${RANKS:-2}":                            32,
		"export N=4; FLAGS=\"--port 80 --max-num-seqs $N\"\nvllm serve $FLAGS":            4,
		"vllm serve --max-num-seqs $((SEQS * 2))":                                         0,
		"vllm serve --max-num-seqs $(cat /etc/seqs)":                                      0,
		"if big; then vllm --max-num-seqs 64; else vllm --max-num-seqs 8; fi":             0,
		"if big; then N=64; else N=8; fi; vllm --max-num-seqs $N":                         0,
		"curl --parallel -O a -O b; LLAMA_ARG_N_PARALLEL=3 llama-server":                  3,
		doubling + "vllm serve $A --max-num-seqs 8":                                       8,
	} {
		expectSlots(t, script, want, corev1.Container{
			Command: []string{"/bin/bash", "-ec"}, Args: []string{script}, Env: []corev1.EnvVar{{Name: "SEQS", Value: "16"}},
		})
	}
}
