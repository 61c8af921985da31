package validating_test

import (
	"flag"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

var layoutSeeds = flag.Int("layouts", 600, "the number of generated layouts")

func eachLayout(t *testing.T, check func(*rand.Rand, layout)) {
	for seed := range uint64(*layoutSeeds) {
		r := rand.New(rand.NewPCG(seed, 0))
		check(r, randomLayout(r))
		if t.Failed() {
			t.Fatalf("seed %d failed", seed)
		}
	}
}

// advice is one alternative that a finding offers, applied to a copy of the layout.
type advice struct {
	*layout
	// own is the template that the finding names, and flag is the first flag that it names.
	own  *podLayout
	flag string
	// words are the submatches of the alternative's regular expression.
	words []string
	// choice varies the numbers that the advice leaves to the user.
	choice int
}

const choices = 16

func (a advice) number(i int) int {
	n, _ := strconv.Atoi(a.words[i])
	return n
}

func (a advice) inAll(edit func(*podLayout)) {
	for i := range a.templates {
		edit(&a.templates[i])
	}
}

func (a advice) set(flag string, value int) {
	a.inAll(func(p *podLayout) { p.flags[flag] = strconv.Itoa(value) })
}

// setProduct splits a product of parallel sizes into a data-parallel size that divides among the Pods, and a tensor-parallel size.
func (a advice) setProduct(product int) {
	data := max(1, a.choice*(a.workers+1))
	if product%data != 0 {
		data = product
	}
	a.set(tensorSize, product/data)
	a.set(pipelineSize, 1)
	a.set(dataSize, data)
}

func (a advice) pass(to *podLayout) {
	for word := range strings.FieldsSeq(a.words[1]) {
		if name, value, isFlag := strings.Cut(word, "="); isFlag {
			to.flags[name] = value
		}
	}
}

func (a advice) fewestGPUs() int {
	return min(a.templates[0].gpus, a.templates[len(a.templates)-1].gpus)
}

// alternatives maps the words of each piece of advice to the edit that a user would make.
var alternatives = []struct {
	pattern *regexp.Regexp
	follow  func(advice)
}{
	{regexp.MustCompile(`remove (?:the|that) flag`), func(a advice) { delete(a.own.flags, a.flag) }},
	{regexp.MustCompile(`: remove (--\S+)`), func(a advice) { delete(a.own.flags, a.words[1]) }},
	{regexp.MustCompile(`replace (?:it|the flag) with (--\S+?)(?:,|$)`), func(a advice) { delete(a.own.flags, a.flag); a.own.flags[a.words[1]] = "" }},
	{regexp.MustCompile(`pass (--.*) in every Pod`), func(a advice) { a.inAll(a.pass) }},
	{regexp.MustCompile(`pass (--\S*) in (?:the entry|worker)`), func(a advice) { a.pass(a.own) }},
	{regexp.MustCompile(`set workerReplicas from \d+ to (\d+)(?: and --nnodes to (\d+))?`), func(a advice) {
		a.workers = a.number(1)
		a.inAll(func(p *podLayout) {
			if a.words[2] != "" && p.hasAny(nodeCount) {
				p.flags[nodeCount] = a.words[2]
			}
		})
	}},
	{regexp.MustCompile(`(?:or|change) workerReplicas$`), func(a advice) { a.workers = a.choice }},
	{regexp.MustCompile(`remove workerReplicas and use \S+=(\d+)`), func(a advice) { a.workers = 0; a.set(tensorSize, a.number(1)) }},
	{regexp.MustCompile(`add a flag such as \S+=(\d+)`), func(a advice) { a.set(tensorSize, a.number(1)) }},
	{regexp.MustCompile(`(?:request|claim) (\d+) (?:in each Pod|instead|GPUs)`), func(a advice) { a.own.gpus = a.number(1) }},
	{regexp.MustCompile(`(?:lower|change) the (?:parallel )?sizes|make it a multiple`), func(a advice) { a.setProduct(a.fewestGPUs() * (a.workers + 1)) }},
	{regexp.MustCompile(`raise the product from \d+ to (\d+)`), func(a advice) { a.setProduct(a.number(1)) }},
	{regexp.MustCompile(`use the same sizes`), func(a advice) {
		for _, size := range []string{tensorSize, pipelineSize, dataSize, attentionSize} {
			delete(a.own.flags, size)
			if a.templates[0].hasAny(size) {
				a.own.flags[size] = a.templates[0].flags[size]
			}
		}
	}},
	{regexp.MustCompile(`use a multiple (?:or a divisor )?of (\d+)`), func(a advice) { a.set(dataSize, a.number(1)*(1+a.choice)) }},
	{regexp.MustCompile(`set --data-parallel-size`), func(a advice) {
		a.choice += 2 // A size of 1 is what the finding objects to.
		a.setProduct(max(2, a.fewestGPUs()*(a.workers+1)))
	}},
	{regexp.MustCompile(`add --data-parallel-size-local`), func(a advice) { a.own.flags[localSize] = strconv.Itoa(1 + a.choice) }},
	{regexp.MustCompile(`raise the role's replicas instead`), func(a advice) { a.set(dataSize, 1) }},
	{regexp.MustCompile(`uses (\S+), so .* give them that flag`), func(a advice) {
		for _, other := range []string{headless, hybrid, multiPort, external, startRank, ownRank} {
			delete(a.own.flags, other)
		}
		a.own.flags[a.words[1]] = a.templates[0].flags[a.words[1]]
	}},
	{regexp.MustCompile(`uses (\S+), so .* remove it from the entry`), func(a advice) { delete(a.templates[0].flags, a.words[1]) }},
}

var namedFlag = regexp.MustCompile(`(?:Invalid value: "|; )(--[a-z-]+)`)

// follow returns the result of each alternative of a finding. If the advice leaves a number open, the user chooses the one that
// leaves the fewest findings.
func follow(l layout, f finding) (results []layout) {
	for _, alternative := range alternatives {
		words := alternative.pattern.FindStringSubmatch(f.text)
		if words == nil {
			continue
		}
		best, fewest, tried := l, math.MaxInt, map[string]bool{l.String(): true}
		for choice := 0; choice < choices && fewest != 0; choice++ {
			a := advice{layout: new(l.clone()), flag: dataAddress, words: words, choice: choice}
			a.own = &a.templates[0]
			if strings.Contains(f.text, "workerTemplate.") {
				a.own = &a.templates[1]
			}
			if named := namedFlag.FindStringSubmatch(f.text); named != nil {
				a.flag = strings.Replace(named[1], "--dp-size", dataSize, 1)
			}
			alternative.follow(a)
			if a.workers == 0 {
				a.templates = a.templates[:1]
			}
			if tried[a.String()] {
				continue
			}
			tried[a.String()] = true
			if count := len(a.findings()); count < fewest {
				best, fewest = *a.layout, count
			}
		}
		results = append(results, best)
	}
	return results
}

func TestFollowingLayoutAdviceEndsWithAWorkingLayout(t *testing.T) {
	eachLayout(t, func(r *rand.Rand, l layout) {
		const maxSteps = 20
		var visited, story []string
		for found := l.findings(); len(found) > 0; found = l.findings() {
			f := oneOf(r, found...)
			story = append(story, l.String(), "    "+f.text)
			results := follow(l, f)
			if len(results) == 0 || slices.Contains(visited, l.String()) || len(visited) == maxSteps {
				t.Errorf("the advice cannot be followed, or does not end:\n%s", strings.Join(story, "\n"))
				return
			}
			visited, l = append(visited, l.String()), oneOf(r, results...)
		}
		if !l.startsAllRanks() {
			t.Errorf("%s has no finding, but does not start each rank once. The steps were:\n%s", l, strings.Join(story, "\n"))
		}
	})
}

func TestUsualLayoutsThatStartAllRanksGetNoRankWarning(t *testing.T) {
	eachLayout(t, func(r *rand.Rand, _ layout) {
		l := usualLayout(r)
		for _, f := range l.findings() {
			if f.rule == "engine-replica-ranks" && l.startsAllRanks() {
				t.Errorf("%s: %s", l, f.text)
			}
		}
	})
}

func TestAdviceToChangeTheWorkersIsComplete(t *testing.T) {
	changesWorkers := regexp.MustCompile(`set workerReplicas from \d+ to \d+( and --nnodes to \d+)?`)
	eachLayout(t, func(_ *rand.Rand, l layout) {
		for _, f := range l.findings() {
			for _, next := range follow(l, finding{text: changesWorkers.FindString(f.text)}) {
				if left := next.findings(); len(left) > 0 {
					t.Errorf("%s: %q leads to %v", l, f.text, left)
				}
			}
		}
	})
}

func TestGPUFindingsAreTheSameForTheDevicePluginAndForClaims(t *testing.T) {
	// A shortage of claimed GPUs is never an error in a new model, because earlier releases accepted it.
	shortage := strings.NewReplacer("engine-gpu-count", "shortage", "claim-gpu-count", "shortage", "device-count", "shortage")
	numbers := regexp.MustCompile(`add a flag such as.*|raise the product.*|; request \d+ in each Pod$`)
	isAboutGPUs := func(verdict string) bool { return verdict == "shortage" || strings.Contains(verdict, "gpu") }
	verdicts := func(l layout) (all []string) {
		for _, f := range l.findings() {
			all = append(all, shortage.Replace(f.rule)+numbers.FindString(f.text))
		}
		slices.Sort(all)
		return all
	}
	eachLayout(t, func(_ *rand.Rand, l layout) {
		l.hasClaims = false
		requested := verdicts(l)
		l.hasClaims = true
		claimed := verdicts(l)
		// With the device plugin, a shortage can be reported before or beside a mistake in the ranks.
		hasBoth := slices.Contains(requested, "shortage") && len(claimed) > 0 && !slices.ContainsFunc(claimed, isAboutGPUs)
		if !hasBoth && !slices.Equal(requested, claimed) {
			t.Errorf("%s: the device plugin gets %q, but claims get %q", l, requested, claimed)
		}
	})
}
