package engine

import (
	"fmt"
	"strings"
	"testing"
)

// inSecondPod returns the first worker of a role replica of two Pods.
func inSecondPod(command string) string {
	return fmt.Sprintf(`{%s, env: [{name: GROUP_SIZE, value: "2"}, {name: WORKER_INDEX, value: "1"}, {name: LOCAL, value: "8"}]}`, command)
}

func called(args string) string { return inSecondPod("command: [" + args + "]") }

func script(text string) string { return inSecondPod(fmt.Sprintf("command: [sh, -c, %q]", text)) }

func TestRanks(t *testing.T) {
	const computed = "START=$(( ${WORKER_INDEX:-0} * LOCAL ))\nexec vllm serve m -dp $((GROUP_SIZE * LOCAL)) -dpl $LOCAL -dpa ${ENTRY_ADDRESS} -dpr $START "
	none := Ranks{}
	for containers, want := range map[string]Ranks{
		`{command: [vllm, serve, m]}`:                                            none,
		`{command: [vllm, serve, m, -dp, "1"]}`:                                  none,
		`{command: [vllm, serve, m, --data_parallel_size=4]}`:                    {OnePort, 4, 0},
		`{image: own/vllm, args: [m, -dp=4, --data-parallel-size-l=2]}`:          {OnePort, 4, 0},
		`{command: [vllm, serve, m, -dp=4, --data-parallel-backend=ray]}`:        {OnePort, 4, 0},
		`{command: [vllm, serve, m, -dp=4, -dph, --no-data-parallel-hybrid-lb]}`: {OnePort, 4, 0},
		`{command: [sh, -c, 'exec vllm serve "$@"', sh], args: [m, -dp=4]}`:      {OnePort, 4, 0},
		`{command: [vllm, serve, m, -dp=4, -dpm]}`:                               {PortForEachRank, 4, 0},

		called(`vllm, serve, m, -dp=16, --data-parallel-hybrid-lb`):  {PortForEachPod, 8, 8},
		called(`vllm, serve, m, -dp=16, --data-parallel-multi-port`): {PortForEachRank, 8, 8},
		called(`vllm, serve, m, -dp=16, -dpm, -n=4, -r=3`):           {PortForEachRank, 4, 12},
		called(`vllm, serve, m, -dp=16, -dpl=4, -dpr=12`):            {PortForEachPod, 4, 12},
		called(`vllm, serve, m, -dp=2, -dpe`):                        {PortForEachPod, 1, 1},
		called(`vllm, serve, m, -dp=2, -dpn=$(WORKER_INDEX)`):        {PortForEachPod, 1, 1},
		called(`vllm, serve, m, -dp=16, -dpl=8, -dpr=8, --headless`): none,
		called(`vllm, serve, m, -dp=3, -dph`):                        {PortForEachPod, 0, 1},
		called(`vllm, serve, m, -dp=16, -dph, --config, /c`):         {PortForEachPod, 0, 8},
		called(`vllm, serve, m, -dp=16, --config, /c`):               none,
		called(`vllm, serve, m, -dp=$(SECRET)`):                      none,
		called(`vllm, serve, m, -dp=2000000000`):                     none,
		called(`vllm, serve, m, -dp=16, --enable-elastic-ep`):        none,
		called(`vllm, serve, m, -dp=2, -dpe, --enable-elastic-ep`):   {PortForEachPod, 1, 1},
		called(`/start, -dp=16`):                                     none,

		script(computed + "-dpm"):                     {PortForEachRank, 8, 8},
		script(computed + "-dph $MORE"):               {PortForEachPod, 8, 8},
		script(computed):                              {PortForEachPod, 8, 8},
		script(computed + "--seed 1 $MAYBE_HEADLESS"): none,
		script("vllm serve m -dp 4 --api-key $KEY"):   {OnePort, 4, 0},
		script("vllm serve m -dp 4 $MORE"):            none,
		script("if first; then vllm serve m -dp 4 -dpl 2; else vllm serve m -dp 4 -dpl 2 -dpr 2 --headless; fi"):        {OnePort, 4, 0},
		script("if first; then vllm serve m -dp 4 -dpl 2 -dpr 0; else vllm serve m -dp 4 -dpl 2 -dpr 2 --headless; fi"): none,
		script("if big; then vllm serve m -dp 4; else vllm serve m -dp 2; fi"):                                          none,

		called(`sglang, serve, m, --tp=8`):                                       none,
		called(`sglang, serve, m, --dp=2`):                                       {OnePort, 2, 0},
		called(`sglang, serve, m, --tp=16, --dp-size=16, --enable-dp-attention`): {OnePort, 16, 0},
		called(`sglang, serve, m, --tp=16, --attn-dp-size=4`):                    {OnePort, 4, 0},
		called(`sglang, serve, m, --dp=2, --elastic-ep-backend=nixl`):            none,
		called(`sglang, serve, m, --dp=2, --elastic-ep-backend=none`):            {OnePort, 2, 0},
		called(`llama-server, -m, m, --dp-size=2`):                               none,
	} {
		both := readBoth(t, containers)
		for form, s := range both {
			if got := s.Ranks(); got != want {
				t.Errorf("%s, %s: got %+v, want %+v", containers, form, got, want)
			}
		}
		if whole, reduced := both["whole"].ReplicaPorts(), both["reduced"].ReplicaPorts(); whole != reduced {
			t.Errorf("%s: %d ports are reduced to %d", containers, whole, reduced)
		}
	}
}

func TestSlotsOfAPortAndPortsOfAReplica(t *testing.T) {
	for args, want := range map[string][2]int{
		`vllm, serve, m, --max-num-seqs=10`:                                     {10, 1},
		`vllm, serve, m, --max-num-seqs=10, -dp=16`:                             {160, 1},
		`vllm, serve, m, --max-num-seqs=10, -dp=16, -dph`:                       {80, 2},
		`vllm, serve, m, --max-num-seqs=10, -dp=16, -dpm`:                       {10, 16},
		`vllm, serve, m, --max-num-seqs=90000, -dp=6`:                           {100000, 1},
		`sglang, serve, m, --max-running-requests=10, --dp-size=2`:              {20, 1},
		`sglang, serve, m, --max-running-requests=10, --tp=4, --attn-dp-size=4`: {10, 1},
	} {
		for form, s := range readBoth(t, `{name: proxy, ports: [{containerPort: 80}]}, `+called(args)) {
			if got := [2]int{s.Size().Slots, s.ReplicaPorts()}; got != want {
				t.Errorf("%s, %s: got %v, want %v", args, form, got, want)
			}
		}
	}
}

func TestAVariableCannotClaimAnyNumberOfPorts(t *testing.T) {
	s := readOne(t, `{command: [vllm, serve, m, -dpm, -dpl=8], env: [{name: GROUP_SIZE, value: "2000000000"}]}`)
	if ports := s.ReplicaPorts(); ports != maxRanks {
		t.Errorf("got %d ports", ports)
	}
}

func TestRanksAreKnownOnlyAtThePortOfTheEngine(t *testing.T) {
	const pod = `{name: proxy, ports: [{containerPort: 8000}]}, {command: [vllm, serve, m, -dp=4, -dpm, --port=%d]}`
	for _, tc := range []struct{ listens, asked, count int32 }{{8200, 8200, 4}, {8200, 8000, 0}, {8200, 9090, 0}, {65534, 65534, 0}} {
		for form, s := range readBoth(t, fmt.Sprintf(pod, tc.listens)) {
			if got := s.RanksAt(tc.asked); got.Count != int(tc.count) {
				t.Errorf("%+v, %s: got %+v", tc, form, got)
			}
		}
	}
}

func TestContradictionsAmongRankFlags(t *testing.T) {
	for args, fix := range map[string]string{
		`vllm, serve, m, -dp=16, -dpm, -dpr=8, -asc=1`:         "",
		`vllm, serve, m, -dp=16, -dpm, -dph`:                   "remove --data-parallel-hybrid-lb",
		`vllm, serve, m, -dp=16, -dpr=8, -dpn=1`:               "remove --data-parallel-rank",
		`vllm, serve, m, -dpm`:                                 "set --data-parallel-size",
		`vllm, serve, m, -dp=2, -dpm`:                          "replace it with --data-parallel-hybrid-lb",
		`vllm, serve, m, -dp=16, -dpm, -asc=2`:                 "remove --api-server-count",
		`vllm, serve, m, -dp=16, -dpm, --port=9250`:            "9250 to 9257",
		`vllm, serve, m, -dp=16, -dpm, --port=9248`:            "",
		`sglang, serve, m, --tp=16, --attn-dp-size=8`:          "",
		`sglang, serve, m, --tp=8, --attn-dp-size=8, --dp=2`:   "remove --dp-size",
		`sglang, serve, m, --tp=8, --attn-dp-size=16`:          "set --tp-size to 16",
		`sglang, serve, m, --dp-size=2, --enable-dp-attention`: "set --tp-size to 2",
	} {
		got := readOne(t, called(args)).RankFlagConflict()
		if (got == nil) != (fix == "") || got != nil && !strings.Contains(got.Fix, fix) {
			t.Errorf("%s: got %+v, want %q", args, got, fix)
		}
	}
}
