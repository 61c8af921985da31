package behavior

import (
	"flag"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const (
	checkout = "../.."
	// recordFolder is in the record of a release. It has the inputs, and a file for what each chart and scenario gave.
	recordFolder = "behavior"
)

var (
	record  = flag.String("record", "", "write the behavior of a release to a `directory`, see hack/record-release.sh")
	release = flag.String("release", "", "the `directory` with the source and the programs of that release")
)

func TestUnchangedManifestsDoTheSame(t *testing.T) {
	next, lastCommit := releases(t)
	found := differencesSince(t, lastCommit, buildCheckout(t))
	if err := listed(t, "manifests").check(found, next); err != nil {
		t.Errorf("since %s; see \"Keep releases working\" in CONTRIBUTING.md:\n%v", lastCommit, err)
	}
}

// During an upgrade, the data planes of the last release get their configuration from the new control plane.
func TestReleasedDataPlanesAnswerTheSame(t *testing.T) {
	gangwaytesting.Variant(t)
	_, lastCommit := releases(t)
	build := exec.CommandContext(t.Context(), filepath.Join(checkout, "hack/build-release.sh"), lastCommit, "gangway-proxy")
	build.Stderr = t.Output()
	folder, err := build.Output()
	noError(t, err)
	mixed := buildCheckout(t)
	mixed.dataPlane = filepath.Join(strings.TrimSpace(string(folder)), "gangway-proxy")
	noError(t, listed(t, "manifests").cover(differencesSince(t, lastCommit, mixed)))
}

func TestRecordBehavior(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	dir, scenarios := filepath.Join(*record, recordFolder), filepath.Join("testdata", scenariosFile)
	in := readInputs(t, scenarios, filepath.Join(*release, "config/samples"))
	observed := observe(t, versionIn(*release), in)
	writeFile(t, filepath.Join(dir, scenariosFile), readFile(t, scenarios))
	for _, file := range in.samples() {
		writeFile(t, filepath.Join(dir, "samples", file), readFile(t, filepath.Join(in.samplesDir, file)))
	}
	for name, text := range observed {
		writeFile(t, filepath.Join(dir, name+".yaml"), append([]byte("# Written by hack/record-release.sh\n"), text...))
	}
}

// releases returns the changelog of the next release, and the commit of the last one.
func releases(t *testing.T) (next, lastCommit string) {
	t.Helper()
	m := regexp.MustCompile("(?s)\n## (.*?)\n## .*?\nCommit `(\\w+)`").FindSubmatch(readFile(t, filepath.Join(checkout, "CHANGELOG.md")))
	if m == nil {
		t.Fatal("CHANGELOG.md names no commit of a release")
	}
	return string(m[1]), string(m[2])
}

func recordOf(commit string) string {
	return filepath.Join(checkout, "hack/compatibility/testdata", commit)
}

func buildCheckout(t *testing.T) version {
	t.Helper()
	build := exec.CommandContext(t.Context(), "go", "build", "-o", "bin/", "./cmd/gangway", "./cmd/gangway-gateway", "./cmd/gangway-proxy")
	build.Dir, build.Env, build.Stderr = checkout, append(os.Environ(), "CGO_ENABLED=0"), t.Output() // As make build, whose programs then stay.
	noError(t, build.Run())
	return versionIn(checkout)
}

// differencesSince gives the inputs of a release to a later version.
func differencesSince(t *testing.T, commit string, later version) (lines []string) {
	t.Helper()
	dir := filepath.Join(recordOf(commit), recordFolder)
	observed := observe(t, later, readInputs(t, filepath.Join(dir, scenariosFile), filepath.Join(dir, "samples")))
	for _, name := range slices.Sorted(maps.Keys(observed)) {
		var was, is any
		noError(t, yaml.Unmarshal(readFile(t, filepath.Join(dir, name+".yaml")), &was))
		noError(t, yaml.Unmarshal(observed[name], &is))
		lines = append(lines, differences(name, was, is)...)
	}
	return lines
}

// observe returns as YAML what a version makes of each input.
func observe(t *testing.T, v version, in *inputs) map[string][]byte {
	t.Helper()
	observed := map[string][]byte{}
	for name, values := range in.Charts {
		observed["chart-"+name] = stableYAML(t, renderChart(t, v.source, values))
	}
	gangway := install(t, v)
	namespaces := map[string]*namespace{}
	for name := range in.Scenarios {
		namespaces[name] = gangway.apply(t, name, in.manifests(t, name))
	}
	for name, ns := range namespaces {
		ns.runModels(t)
		objects := ns.createdObjects(t) // Before requests, which could make an autoscaler act.
		observed[name] = stableYAML(t, map[string]any{"objects": objects, "answers": ns.answers(t, in.Scenarios[name].Clients, in.Requests)})
	}
	return observed
}

func readFile(t *testing.T, file string) []byte {
	t.Helper()
	content, err := os.ReadFile(file)
	noError(t, err)
	return content
}

// writeFile creates the folder of the file, and returns its path.
func writeFile(t *testing.T, file string, content []byte) string {
	t.Helper()
	noError(t, os.MkdirAll(filepath.Dir(file), 0o755))
	noError(t, os.WriteFile(file, content, 0o644))
	return file
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
