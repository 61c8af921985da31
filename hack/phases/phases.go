package main

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
)

// phase is one call of make.
type phase struct {
	name string
	// targets are the arguments of make. Default: the name.
	targets []string
	// after are earlier phases that must have ended, and needs are those that must have passed.
	after, needs []string
	// background phases have no deadlines, and get the CPU time that the others leave.
	background bool
	// programs must be installed on the machine.
	programs []string
	// clusters are the state directories of the local clusters that the phase starts.
	clusters []string
	// network: it adds addresses and network namespaces to the machine.
	network bool
	// suite runs the phase, and so does each other one if PHASES names it.
	suite suite
	// split: make test runs the main scenarios of the phase, and make test-full its other tests.
	split bool
	// prepares: it builds or installs what other phases need.
	prepares bool
	// needsVLLM: only continuous integration must be able to install it, or another Python from micromamba.
	needsVLLM bool

	// choose sets the following fields.

	// named: PHASES has it.
	named bool
	part  part
	// optional: it is no failure if the machine lacks what the phase needs.
	optional bool
	// omitted is the reason why it does not run.
	omitted string
	// earlier is its result in the run that this one continues.
	earlier *entry
}

// tests form two chains, and a third in the background. Tests on a cluster mostly wait, but more than two phases with
// deadlines would overload two cores.
var tests = []phase{
	{name: "unit-short", suite: quickSuite, background: true, programs: []string{"npm", "redis-server", "python3"}},
	{name: "race-build", suite: fullSuite, after: []string{"unit-short"}, background: true, programs: []string{"gcc"}},
	{name: "verify", suite: fullSuite, after: []string{"race-build"}, background: true},
	{name: "lint", suite: fullSuite, after: []string{"verify"}, background: true, programs: []string{"git", "npm"}},
	{name: "lint-python", suite: fullSuite, after: []string{"lint"}, background: true, needsVLLM: true},
	{name: "unit-hack", suite: fullSuite, after: []string{"lint-python"}, background: true, programs: []string{"git"}},

	// Only one cluster at a time can have the Pod addresses of the tests.
	{
		name: "e2e-gangway-gateway", split: true,
		clusters: []string{".cluster-gateway"}, network: true, programs: []string{"ip", "npm", "redis-server", "python3", "chromium"},
	},
	{
		// Without FLAGS it writes no report.
		name: "conformance", targets: []string{"conformance", "FLAGS="}, suite: fullSuite, after: []string{"e2e-gangway-gateway"},
		clusters: []string{".cluster-conformance"}, network: true, programs: []string{"ip"},
	},
	{
		name: "e2e-vllm", suite: fullSuite, after: []string{"conformance"},
		clusters: []string{".cluster-gateway"}, network: true, programs: []string{"ip", "npm", "chromium"}, needsVLLM: true,
	},
	{name: "e2e-engines", suite: fullSuite, after: []string{"e2e-vllm"}, network: true, programs: []string{"ip", "npm", "nginx"}, needsVLLM: true},
	{name: "e2e-download", suite: fullSuite, after: []string{"e2e-engines"}, network: true, programs: []string{squidWithTLS}, needsVLLM: true},

	{name: "e2e", split: true, clusters: []string{".cluster-e2e"}, programs: []string{"prometheus"}},
	{name: "envtest", split: true, after: []string{"e2e"}, programs: []string{"redis-server", "npm"}},
	{name: "behavior", suite: quickSuite, after: []string{"envtest"}},
	{name: "unit-race", suite: fullSuite, after: []string{"behavior", "race-build"}, programs: []string{"gcc", "npm", "redis-server", "python3"}},
	// The simulations mostly use one core, so they run beside the linters.
	{name: "unit-go", suite: fullSuite, after: []string{"unit-race"}, background: true, programs: []string{"npm", "prometheus"}},

	{name: "unit-release", suite: allSuite, after: []string{"unit-hack", "unit-go"}, background: true, programs: []string{"git"}},
	{name: "wasm-rust", suite: allSuite, after: []string{"unit-release"}, background: true},
	{name: "e2e-routers", suite: allSuite, after: []string{"wasm-rust"}, background: true, network: true, needsVLLM: true},
	{name: "e2e-keycloak", suite: allSuite, after: []string{"e2e-routers"}, background: true},
	{name: "docs-test", suite: allSuite, after: []string{"unit-race"}, programs: []string{"npm", "chromium"}},
	{name: "e2e-sglang-ranks", suite: allSuite, after: []string{"e2e-download"}, clusters: []string{".cluster-gateway"}, network: true, programs: []string{"ip"}},
	{name: "e2e-sglang", suite: allSuite, after: []string{"e2e-sglang-ranks"}, clusters: []string{".cluster-gateway"}, network: true, programs: []string{"ip"}},
	{name: "e2e-demo", suite: allSuite, after: []string{"e2e-sglang"}, clusters: []string{".cluster"}, network: true, programs: []string{"ip"}},
	{
		name: "e2e-traefik-gateway", suite: allSuite, after: []string{"e2e-demo"},
		clusters: []string{".cluster-gateway"}, network: true, programs: []string{"ip"},
	},
	{
		name: "conformance-inference", targets: []string{"conformance-inference", "FLAGS="}, suite: allSuite, after: []string{"e2e-traefik-gateway"},
		clusters: []string{".cluster-conformance"}, network: true, programs: []string{"ip"},
	},
	{
		name: "e2e-oldest", suite: allSuite, after: []string{"conformance-inference", "docs-test"},
		clusters: []string{".cluster-e2e", ".cluster-gateway"}, network: true, programs: []string{"ip"},
	},
	{
		name: "e2e-newest", suite: allSuite, after: []string{"e2e-oldest"},
		clusters: []string{".cluster-e2e", ".cluster-gateway"}, network: true, programs: []string{"ip", "prometheus", "redis-server", squidWithTLS},
	},
	{name: "e2e-envoy", suite: allSuite, after: []string{"e2e-newest"}, programs: []string{"npm"}},
	// It writes dist/release, as unit-release does.
	{name: "e2e-installed", suite: allSuite, after: []string{"e2e-envoy", "unit-release"}, network: true, programs: []string{"git", "ip"}},
	// It needs the whole machine.
	{name: "e2e-kind", suite: allSuite, after: []string{"e2e-installed", "e2e-keycloak"}},
	{name: "e2e-quick-start", suite: allSuite, after: []string{"e2e-kind"}},
	{name: "e2e-publish", suite: allSuite, after: []string{"e2e-quick-start"}, programs: []string{"git", "docker-registry"}},
}

// choose returns all phases, with a reason for each one that does not run. Without names, those of the suite run
// that the machine supports. A phase that is named runs whole. The error lists everything that has to be corrected first.
func choose(s suite, names []string, m machine) ([]phase, error) {
	errs := unknown(names)
	chosen := slices.Clone(tests)
	for i := range chosen {
		p := &chosen[i]
		p.named = slices.ContainsFunc(names, p.matches)
		p.optional = !p.named && (p.suite == allSuite || p.needsVLLM && os.Getenv("CI") == "")
		if p.split && !p.named {
			p.part = partOf[s]
		}
		switch reason, missing := m.unsupported(*p), m.missing(*p); {
		case !s.has(*p) && !p.named:
			p.omitted = p.suite.left()
		case len(names) > 0 && !p.named:
			p.omitted = "not in PHASES"
		case reason != "" && (p.named || p.needsVLLM && !p.optional):
			errs = append(errs, fmt.Errorf("%s %s", p.name, reason))
		case reason != "":
			p.omitted = reason
		case missing != "" && p.optional:
			p.omitted = missing
		case missing != "":
			errs = append(errs, fmt.Errorf("%s %s; install that, or choose other phases with PHASES=", p.name, missing))
		}
	}
	return withPreparation(chosen), errors.Join(errs...)
}

func (p phase) matches(name string) bool {
	return p.name == name || name == "unit" && strings.HasPrefix(p.name, "unit-")
}

func (p phase) isLeftToAnotherSuite() bool { return p.omitted == p.suite.left() }

func unknown(names []string) (errs []error) {
	known := []string{"unit"}
	for _, p := range tests {
		known = append(known, p.name)
	}
	for _, name := range names {
		if !slices.Contains(known, name) {
			errs = append(errs, fmt.Errorf("PHASES has %q, which is no phase; use some of: %s", name, strings.Join(known, " ")))
		}
	}
	return errs
}

// withPreparation puts what several phases need before them, because concurrent builds compile common packages twice.
// System packages are installed meanwhile.
func withPreparation(chosen []phase) []phase {
	var preparation []phase
	packages, clusters := phase{name: "packages", prepares: true}, false
	for i := range chosen {
		p := &chosen[i]
		p.after = slices.Concat(p.after, []string{"packages", "test-tools"})
		if p.omitted != "" {
			continue
		}
		for _, program := range p.programs {
			if target := prerequisites[program].target; !slices.Contains(packages.targets, target) {
				packages.targets = append(packages.targets, target)
			}
		}
		if len(p.clusters) > 0 {
			p.needs, clusters = []string{"build", "test-tools"}, true
		}
	}
	if len(packages.targets) > 0 {
		preparation = append(preparation, packages)
	}
	if clusters {
		preparation = append(preparation, phase{name: "build", prepares: true}, phase{name: "test-tools", prepares: true, after: []string{"build"}})
	}
	return append(preparation, chosen...)
}

func (p phase) arguments() []string {
	switch {
	case p.targets != nil:
		return p.targets
	case p.part != "":
		return []string{p.name, "PART=" + string(p.part)}
	default:
		return []string{p.name}
	}
}
