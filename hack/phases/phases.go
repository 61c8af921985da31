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
	// rest, if set, is the suite that runs the tests outside the main part of the phase.
	rest suite
	// cheap: make check runs it too.
	cheap bool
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

// tests begin with the cheap phases. The phases with deadlines then form two chains. Tests on a cluster mostly
// wait, but more than two phases with deadlines would overload two cores.
var tests = []phase{
	{name: "verify", suite: fullSuite, cheap: true, background: true},
	{name: "compatibility", suite: fullSuite, cheap: true, background: true, programs: []string{"git"}},
	{name: "lint", suite: fullSuite, cheap: true, after: []string{"compatibility"}, background: true, programs: []string{"git", "npm"}},
	{name: "manual", suite: checkSuite, cheap: true, after: []string{"verify", "lint"}},
	{name: "unit-short", suite: quickSuite, cheap: true, after: []string{"verify", "lint"}, background: true, programs: []string{"npm", "redis-server", "python3"}},

	{name: "simulations", suite: fullSuite, cheap: true, after: []string{"verify", "lint"}, background: true},
	{name: "race-build", suite: allSuite, after: []string{"unit-short"}, background: true, programs: []string{"gcc"}},
	{name: "lint-python", suite: fullSuite, after: []string{"lint"}, background: true, needsVLLM: true},

	// Only one cluster at a time can have the Pod addresses of the tests.
	{
		name: "e2e-gangway-gateway", suite: quickSuite, rest: fullSuite,
		clusters: []string{".cluster-gateway"}, network: true, programs: []string{"ip", "npm", "redis-server", "python3", "chromium"},
	},
	{
		// Without FLAGS it writes no report.
		name: "conformance", targets: []string{"conformance", "FLAGS="}, suite: allSuite, after: []string{"e2e-gangway-gateway"},
		clusters: []string{".cluster-conformance"}, network: true, programs: []string{"ip"},
	},
	{
		name: "e2e-vllm", suite: fullSuite, rest: allSuite, after: []string{"conformance"},
		clusters: []string{".cluster-gateway"}, network: true, programs: []string{"ip", "npm", "chromium"}, needsVLLM: true,
	},
	{name: "behavior", suite: quickSuite, after: []string{"e2e-vllm"}},
	{name: "unit-race", suite: allSuite, after: []string{"behavior", "race-build"}, programs: []string{"gcc", "npm", "redis-server", "python3"}},
	{name: "e2e-engines", suite: allSuite, after: []string{"unit-race"}, network: true, programs: []string{"ip", "npm", "nginx"}, needsVLLM: true},
	{name: "e2e-download", suite: allSuite, after: []string{"e2e-engines"}, network: true, programs: []string{squidWithTLS}, needsVLLM: true},
	{name: "e2e-audit", suite: allSuite, after: []string{"e2e-download"}, network: true, programs: []string{"ip"}, needsVLLM: true},

	{name: "e2e", suite: quickSuite, rest: fullSuite, clusters: []string{".cluster-e2e"}, programs: []string{"prometheus"}},
	{name: "envtest", suite: quickSuite, rest: fullSuite, after: []string{"e2e"}, programs: []string{"redis-server", "npm"}},
	// In the background, the simulations would get so little CPU time beside the chains that they would time out.
	{name: "unit-go", suite: fullSuite, after: []string{"e2e"}, needs: []string{"unit-short", "simulations"}, programs: []string{"git", "npm", "prometheus"}},
	{name: "unit-hack", suite: fullSuite, after: []string{"unit-go"}, needs: []string{"compatibility"}, programs: []string{"git"}},
	{name: "proxy-race", suite: fullSuite, after: []string{"unit-hack"}, programs: []string{"gcc", "npm", "redis-server"}},

	{name: "unit-release", suite: allSuite, after: []string{"unit-hack"}, background: true, programs: []string{"git"}},
	{name: "wasm-rust", suite: allSuite, after: []string{"unit-release"}, background: true},
	{name: "e2e-routers", suite: allSuite, after: []string{"wasm-rust"}, background: true, network: true, needsVLLM: true},
	{name: "e2e-keycloak", suite: allSuite, after: []string{"e2e-routers"}, background: true},
	{name: "soak", suite: allSuite, after: []string{"e2e-keycloak"}, background: true},
	{name: "envtest-race", suite: allSuite, after: []string{"envtest", "race-build"}, programs: []string{"gcc", "redis-server", "npm", squidWithTLS}},
	{name: "docs-test", suite: allSuite, after: []string{"envtest-race"}, programs: []string{"npm", "chromium"}},
	{name: "e2e-sglang-ranks", suite: allSuite, after: []string{"e2e-audit"}, clusters: []string{".cluster-gateway"}, network: true, programs: []string{"ip"}},
	{name: "e2e-sglang", suite: allSuite, after: []string{"e2e-sglang-ranks"}, clusters: []string{".cluster-gateway"}, network: true, programs: []string{"ip", "npm"}},
	{
		name: "e2e-kueue", suite: allSuite, after: []string{"e2e-sglang"},
		clusters: []string{".cluster-gateway"}, network: true, programs: []string{"ip", "python3"},
	},
	{
		name: "e2e-hardened", suite: allSuite, after: []string{"e2e-kueue"},
		clusters: []string{".cluster-gateway"}, network: true, programs: []string{"ip", "python3", "redis-server"}, needsVLLM: true,
	},
	{name: "e2e-demo", suite: allSuite, after: []string{"e2e-hardened"}, clusters: []string{".cluster"}, network: true, programs: []string{"ip"}},
	{
		name: "e2e-traefik-gateway", suite: allSuite, after: []string{"e2e-demo"},
		clusters: []string{".cluster-gateway"}, network: true, programs: []string{"ip", "npm", "chromium"},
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
	{name: "e2e-kind", suite: allSuite, after: []string{"e2e-installed", "soak"}},
	{name: "e2e-quick-start", suite: allSuite, after: []string{"e2e-kind"}},
	{name: "e2e-publish", suite: allSuite, after: []string{"e2e-quick-start"}, programs: []string{"git", "docker-registry"}},
}

// choose returns all phases, with a reason for each one that does not run. Without names, those of the goals run
// that the machine supports. A phase that is named runs whole. The error lists everything that has to be corrected first.
func choose(g goals, names []string, m machine) ([]phase, error) {
	errs := unknown(names)
	chosen := slices.Clone(tests)
	for i := range chosen {
		p := &chosen[i]
		p.named = slices.ContainsFunc(names, p.matches)
		p.optional = p.isOptional()
		part, isGoal := g.partOf(*p)
		if p.named {
			// The runner tells make that a needed phase is done. If that phase is not named too, make has to run it.
			p.needs = slices.DeleteFunc(slices.Clone(p.needs), func(name string) bool { return !slices.ContainsFunc(names, phase{name: name}.matches) })
		} else {
			p.part = part
		}
		switch reason, missing := m.unsupported(*p), m.missing(*p); {
		case !isGoal && !p.named:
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
	phases := withPreparation(chosen)
	if slices.Contains(g, checkSuite) {
		putCheapFirst(phases)
	}
	return phases, errors.Join(errs...)
}

// putCheapFirst lets a slip fail a run in minutes. A costly phase starts only if all cheap phases have passed, and a cheap
// phase only if the cheap phases that it waits for have passed.
func putCheapFirst(phases []phase) {
	for _, first := range phases {
		if !first.cheap || first.omitted != "" {
			continue
		}
		for i := range phases {
			p := &phases[i]
			isCostly := !p.cheap && !p.prepares
			if isCostly || slices.Contains(p.after, first.name) {
				p.needs = slices.Concat(p.needs, []string{first.name})
			}
		}
	}
}

func (p phase) isOptional() bool {
	switch {
	case p.named:
		return false
	case p.needsVLLM:
		return os.Getenv("CI") == ""
	default:
		return p.suite == allSuite
	}
}

func (p phase) matches(name string) bool {
	return p.name == name || name == "unit" && strings.HasPrefix(p.name, "unit-")
}

func (p phase) isLeftToAnotherSuite() bool { return p.omitted == p.suite.left() }

// otherPart returns the suite that runs what this run leaves out of a split phase.
func (p phase) otherPart() suite {
	if p.part == mainPart {
		return p.rest
	}
	return p.suite
}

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
	packages := phase{name: "packages", prepares: true}
	var checks, clusters bool
	for i := range chosen {
		p := &chosen[i]
		tools := "test-tools"
		if p.cheap {
			tools = "check-tools"
		}
		p.after = slices.Concat(p.after, []string{"packages", "build", tools})
		if p.omitted != "" {
			continue
		}
		for _, program := range p.programs {
			if target := prerequisites[program].target; !slices.Contains(packages.targets, target) {
				packages.targets = append(packages.targets, target)
			}
		}
		checks = checks || p.name == "verify" || p.name == "lint"
		if len(p.clusters) > 0 {
			p.needs, clusters = slices.Concat(p.needs, []string{"build", "test-tools"}), true
		}
	}
	var preparation []phase
	if len(packages.targets) > 0 {
		preparation = append(preparation, packages)
	}
	if checks || clusters {
		preparation = append(preparation, phase{name: "build", prepares: true})
	}
	if checks {
		preparation = append(preparation, phase{name: "check-tools", prepares: true, after: []string{"build"}})
	}
	if clusters {
		preparation = append(preparation, phase{name: "test-tools", prepares: true, background: true, after: []string{"build", "check-tools"}})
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
