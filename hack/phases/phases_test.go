package main

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var wholeMachine = machine{"linux", true, networkCapabilities, func(string) bool { return true }, minimumNode}

func TestChoose(t *testing.T) {
	all := func(string) bool { return true }
	onlyApt := func(program string) bool { return program == "apt-get" }
	aptAndNode := func(program string) bool { return program == "apt-get" || program == "npm" }
	noChromium := func(program string) bool { return program != "chromium" }
	noSquid := func(program string) bool { return program != squidWithTLS }
	noRedis := func(program string) bool { return program != "redis-server" }
	root, user := machine{"linux", true, networkCapabilities, aptAndNode, minimumNode}, machine{"linux", false, 0, all, minimumNode}
	for _, tt := range []struct {
		name, phases string // after "-all" or "-full" for those suites
		machine      machine
		want         []string
	}{
		{"root installs what is missing", "", root, []string{"packages()", "tools()", "unit-short()", "e2e-envoy(left to make test-all)", "docs-test(left to"}},
		{"quick", "", root, []string{"e2e() main", "envtest() main", "behavior()", "conformance(left to make test-all)", "lint(left to make test-full)"}},
		{"full", "-full", root, []string{"e2e() rest", "conformance(left to make test-all)", "e2e-vllm() main", "unit-race(left to make test-all)", "unit-short(left to make test)", "docs-test(left to"}},
		{"a phase that is named runs whole", "e2e e2e-vllm conformance", root, []string{"e2e() \n", "e2e-vllm() \n", "conformance()"}},
		{"all", "-all", root, []string{"e2e() \n", "e2e-vllm() \n", "unit-race() \n", "behavior()", "lint()", "docs-test()", "e2e-newest()", "e2e-kind()"}},
		{"all as a user", "-all", user, []string{"docs-test()", "e2e-oldest(requires root"}},
		{"all without Chromium", "-all", machine{"linux", false, 0, noChromium, minimumNode}, []string{"e2e()", "docs-test(needs chromium (Debian"}},
		{"a phase of test-all by its name", "docs-test", user, []string{"docs-test()"}},
		{"named but not installed", "docs-test", machine{"linux", false, 0, noChromium, minimumNode}, []string{"error: docs-test needs chromium"}},
		{"user", "-all", user, []string{"e2e()", "conformance(requires root", "e2e-gangway-gateway(requires root"}},
		{"container", "-all", machine{"linux", true, 1 << 12, all, minimumNode}, []string{"conformance(requires CAP_NET_ADMIN"}},
		{"macOS", "", machine{"darwin", false, 0, all, minimumNode}, []string{"envtest()", "e2e(requires Linux"}},
		{"a user without squid", "", machine{"linux", false, 0, noSquid, minimumNode}, []string{"envtest() main"}},
		{"Valkey in place of Redis", "", machine{"darwin", false, 0, noRedis, minimumNode}, []string{"unit-short()"}},
		{"some phases", "unit lint", user, []string{"unit-go()", "unit-race()", "unit-release()", "lint()", "e2e(not in PHASES)"}},
		{"named but unsupported", "conformance", user, []string{"error: conformance requires root"}},
		{"misspelt", "lnit", user, []string{`error: PHASES has "lnit"`, " lint "}},
		{"missing programs", "-full", machine{"linux", false, 0, aptAndNode, minimumNode}, []string{"error: ", "e2e needs prometheus", "install redis-server)"}},
		{"root without Node.js", "lint", machine{"linux", true, networkCapabilities, onlyApt, 0}, []string{"error: lint needs Node.js 26"}},
		{"Node.js without npm", "lint", machine{"linux", true, networkCapabilities, onlyApt, minimumNode}, []string{"error: lint needs Node.js 26 or later with npm"}},
		{"Debian's Node.js", "", machine{"linux", true, networkCapabilities, all, 18}, []string{"error: unit-short needs Node.js 26 or later instead of 18"}},
		{"a new machine", "", machine{"linux", false, 0, onlyApt, 0}, []string{"error: unit-short needs Node.js 26", " and redis-server, python3 (Debian: "}},
		{"a missing compiler", "race-build", machine{"linux", false, 0, onlyApt, minimumNode}, []string{"error: ", "install gcc libc6-dev"}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Setenv("CI", "")
			s, names := quickSuite, strings.Fields(tt.phases)
			if strings.HasPrefix(tt.phases, "-") {
				s, names = suite("test"+names[0]), names[1:]
			}
			phases, err := choose(goals{s}, names, tt.machine)
			got := ""
			for _, p := range phases {
				got += p.name + "(" + p.omitted + ") " + string(p.part) + "\n"
			}
			if err != nil {
				got = "error: " + err.Error()
			}
			mustContain(t, got, tt.want...)
		})
	}
}

// continuousIntegration returns the phases of .ci/run.
func continuousIntegration(t *testing.T) []phase {
	t.Helper()
	script, err := os.ReadFile("../../.ci/run")
	must(t, err)
	_, names, _ := strings.Cut(string(script), "\nmake ")
	g, err := parseGoals(strings.TrimSpace(names))
	must(t, err)
	phases, err := choose(g, nil, wholeMachine)
	must(t, err)
	return phases
}

// running returns the arguments of make for each phase that runs tests.
func running(phases []phase) (calls []string) {
	for _, p := range phases {
		if p.omitted == "" && !p.prepares {
			calls = append(calls, strings.Join(p.arguments(), " "))
		}
	}
	return calls
}

func TestSuitesThatAreNamedTogetherRunEachPhaseOnce(t *testing.T) {
	want := []string{
		"verify", "compatibility", "lint", "manual", "unit-short", "simulations",
		"lint-python", "e2e-gangway-gateway", "e2e-vllm PART=main", "behavior", "e2e", "envtest", "unit-go", "unit-hack", "proxy-race",
	}
	if got := running(continuousIntegration(t)); !slices.Equal(got, want) {
		t.Errorf(".ci/run has\n%q, want\n%q", got, want)
	}
}

func TestContinuousIntegrationGoesOnOnlyAfterMakeCheckHasPassed(t *testing.T) {
	check, err := choose(goals{checkSuite}, nil, wholeMachine)
	must(t, err)
	cheap := []string{"verify", "compatibility", "lint", "manual", "unit-short", "simulations"}
	if got := running(check); !slices.Equal(got, cheap) {
		t.Errorf("make check has %q, want %q", got, cheap)
	}
	for _, p := range continuousIntegration(t) {
		for _, name := range cheap {
			if !p.prepares && !slices.Contains(cheap, p.name) && !slices.Contains(p.needs, name) {
				t.Errorf("%s runs although %s has failed", p.name, name)
			}
		}
	}
}

func TestAPhaseRunsItsPrerequisiteOnlyIfNoSuiteDoes(t *testing.T) {
	for names, wantSkipped := range map[string]bool{"": true, "unit-go": false, "unit-short unit-go": true, "unit": true} {
		phases, err := choose(goals{fullSuite}, strings.Fields(names), wholeMachine)
		must(t, err)
		call := command(phases[slices.IndexFunc(phases, func(p phase) bool { return p.name == "unit-go" })])
		if slices.Contains(call, "--assume-old=unit-short") != wantSkipped {
			t.Errorf("with PHASES=%q, the command is %q", names, call)
		}
	}
}

func TestTheNightlyWorkflowHasWhatContinuousIntegrationLeavesOut(t *testing.T) {
	workflow, err := os.ReadFile("../../.github/workflows/nightly.yaml")
	must(t, err)
	for _, p := range continuousIntegration(t) {
		hasVariants := p.suite == quickSuite || p.name == "unit-go"
		isLeftOut := p.omitted != "" || p.part != "" || hasVariants
		if isLeftOut && p.name != "race-build" && !strings.Contains(string(workflow), "- "+p.name+"\n") {
			t.Errorf("add %s to the targets of nightly.yaml", p.name)
		}
	}
}

func TestTheManualHasEachPhase(t *testing.T) {
	page, err := os.ReadFile("../../docs/testing.md")
	must(t, err)
	for _, p := range tests {
		if !strings.Contains(string(page), "`"+p.name+"`") {
			t.Errorf("add %s to docs/testing.md", p.name)
		}
	}
}

func TestOnlyContinuousIntegrationMustHaveVLLM(t *testing.T) {
	for ci, wantOptional := range map[string]bool{"": true, "true": false} {
		t.Setenv("CI", ci)
		phases, err := choose(goals{allSuite}, nil, wholeMachine)
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range []string{"lint-python", "e2e-vllm", "e2e-engines"} {
			if p := phases[slices.IndexFunc(phases, func(p phase) bool { return p.name == name })]; p.omitted != "" || p.optional != wantOptional {
				t.Errorf("with CI=%s, %s is optional: %v, and omitted for %q", ci, name, p.optional, p.omitted)
			}
		}
		if _, err := choose(goals{fullSuite}, nil, machine{"linux", false, 0, func(string) bool { return true }, minimumNode}); (err == nil) != wantOptional {
			t.Errorf("with CI=%s, a user who cannot run vLLM gets the error %v", ci, err)
		}
	}
}

// The runner ignores a dependency on a later phase or on an unknown one.
func TestPhasesAreOrderedTargetsOfTheMakefile(t *testing.T) {
	included, err := filepath.Glob("../make/*.mk")
	if err != nil {
		t.Fatal(err)
	}
	var makefile []byte
	for _, path := range append(included, "../../Makefile") {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		makefile = append(makefile, text...)
	}
	var earlier []string
	for _, p := range withPreparation(slices.Clone(tests)) {
		for _, name := range slices.Concat(p.after, p.needs) {
			if !slices.Contains(earlier, name) {
				t.Errorf("%s waits for %s, which is no earlier phase", p.name, name)
			}
		}
		for _, target := range p.arguments() {
			if !strings.Contains(target, "=") && !strings.Contains(string(makefile), "\n"+target+":") {
				t.Errorf("%s: the Makefile has no target %q", p.name, target)
			}
		}
		if !p.prepares && !slices.Contains(suites, p.suite) {
			t.Errorf("%s is in no suite", p.name)
		}
		if listed := regexp.MustCompile(`\n` + p.name + `:.*## `); p.name != "packages" && !listed.Match(makefile) {
			t.Errorf("make help-all does not list the target %s; describe it after ##", p.name)
		}
		earlier = append(earlier, p.name)
	}
}

func mustContain(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("%q is missing in:\n%s", part, text)
		}
	}
}
