package compatibility

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/gcexportdata"
	"golang.org/x/tools/go/packages"
)

const module = "github.com/gangway-serving/gangway"

// private matches the packages that are internal or only for tests.
var private = regexp.MustCompile(`/(internal|e2e|hack|forecasttest)(/|$)`)

// goAPI returns the packages that other programs can import.
func (s source) goAPI() ([]*types.Package, error) {
	list, err := s.run("go", "list", "-f", `{{if and .GoFiles (ne .Name "main")}}{{.ImportPath}}{{end}}`, "./...")
	if err != nil {
		return nil, err
	}
	loaded, err := s.load(0, slices.DeleteFunc(strings.Fields(list), private.MatchString)...)
	var api []*types.Package
	for _, p := range loaded {
		api = append(api, p.Types)
	}
	return api, err
}

// load reads the types of packages from Go's build cache.
func (s source) load(mode packages.LoadMode, patterns ...string) ([]*packages.Package, error) {
	loaded, err := packages.Load(&packages.Config{Dir: string(s), Env: environment(), Mode: mode | packages.NeedName | packages.NeedTypes}, patterns...)
	for _, p := range loaded {
		for _, e := range p.Errors {
			err = errors.Join(err, e)
		}
	}
	return loaded, err
}

func encodeGoAPI(api []*types.Package) ([]byte, error) {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	// With an empty FileSet, the record has no paths of the machine that wrote it.
	err := errors.Join(gcexportdata.WriteBundle(w, token.NewFileSet(), api), w.Close())
	return b.Bytes(), err
}

func decodeGoAPI(recorded []byte) ([]*types.Package, error) {
	r, err := gzip.NewReader(bytes.NewReader(recorded))
	if err != nil {
		return nil, err
	}
	released, err := gcexportdata.ReadBundle(r, token.NewFileSet(), map[string]*types.Package{})
	if err != nil {
		return nil, fmt.Errorf("read the recorded Go API: %w", err)
	}
	return released, nil
}

// goChanges returns the incompatible changes since a result of encodeGoAPI.
func goChanges(recorded []byte, current []*types.Package) ([]string, error) {
	released, err := decodeGoAPI(recorded)
	if err != nil {
		return nil, err
	}
	lines := goDiff(released, current, func(_ string, compatible bool) bool { return !compatible })
	for _, change := range internalChanges(released, current) {
		lines = append(lines, withoutModule(change))
	}
	return lines, nil
}

func goDiff(released, current []*types.Package, selects func(change string, compatible bool) bool) []string {
	var lines []string
	report := apidiff.ModuleChanges(&apidiff.Module{Path: module, Packages: released}, &apidiff.Module{Path: module, Packages: current})
	for _, change := range report.Changes {
		if line := withoutModule(change.Message); selects(line, change.Compatible) {
			lines = append(lines, line)
		}
	}
	slices.Sort(lines)
	return lines
}

func withoutModule(change string) string {
	return strings.TrimPrefix(strings.ReplaceAll(change, module+"/", ""), "./")
}
