package docs

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"sigs.k8s.io/yaml"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const currentCRDs = "../config/crd/bases"

// A page of the reference has a section for each type, with the paths of its fields in the object and a table. That of a
// type without fields has no rows.
var (
	section  = regexp.MustCompile("(?m)^## (\\w+)\n(`.*`)(?s:(.*?))(?:\n\n\\|[^\n]*\n\\|[-|]*\n)((?:\\|.*\n)*)")
	row      = regexp.MustCompile("(?m)^\\| `(\\w+)`<br>(.*?) \\| (.*?) \\| (.*?) \\| (.*?) \\| (.*?) \\|$")
	markup   = strings.NewReplacer("`", "", `\*`, "*", `\|`, "|", "&lt;", "<")
	typeLink = regexp.MustCompile(`\]\((\w+\.md)?#(\w+)\)`)
	since    = regexp.MustCompile(`Since: Gangway (\d+\.\d+\.\d+)`)
)

// field is a field of Gangway's own types, in the reference and in the schema of the CRD.
type field struct {
	path, kind, description, defaultValue, limits, example string
	required                                               bool
	schema                                                 apiextensionsv1.JSONSchemaProps
}

// TestReferenceEqualsExplain compares each field in docs/api with the CRD, whose descriptions kubectl explain prints.
func TestReferenceEqualsExplain(t *testing.T) {
	for _, crd := range readCRDs(t, currentCRDs) {
		for _, f := range fields(t, crd) {
			want := strings.ReplaceAll(f.schema.Description, "`", "")
			got := f.description
			for _, part := range []struct{ label, text, end string }{
				{" Default: ", f.defaultValue, "."}, {" Limits: ", f.limits, "."}, {" Example: ", f.example, ""},
			} {
				if part.text != "" && (part.label != " Limits: " || len(f.schema.Enum) == 0) {
					got += part.label + part.text + part.end
				}
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("%s (-kubectl explain +reference):\n%s", f.path, diff)
			}
			var values []string
			for _, value := range f.schema.Enum {
				values = append(values, strings.Trim(string(value.Raw), `"`))
			}
			if len(values) > 0 && f.limits != strings.Join(values, ", ") {
				t.Errorf("%s: the reference has the values %s, and the CRD %q", f.path, f.limits, values)
			}
		}
	}
}

// TestFieldsAreDocumented requires a description of each field, and an example where its form is not obvious.
func TestFieldsAreDocumented(t *testing.T) {
	overview, err := os.ReadFile("api/README.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, crd := range readCRDs(t, currentCRDs) {
		if kind := crd.Spec.Names.Kind; !strings.Contains(string(overview), "["+kind+"]") {
			t.Errorf("docs/api/README.md has no link to %s", kind)
		}
		for _, f := range fields(t, crd) {
			s := f.schema
			if f.description == "" {
				t.Errorf("%s has no description; add a comment to the field in api/", f.path)
			}
			free := s.Type == "string" || s.XIntOrString || s.AdditionalProperties != nil ||
				s.Items != nil && s.Items.Schema.Type == "string"
			unused := strings.Contains(f.description, "no effect") || strings.HasPrefix(f.path, "ModelServing.spec.plugins.")
			if free && strings.Contains(f.path, ".spec.") && !unused && f.example == "" && f.defaultValue == "" && len(s.Enum) == 0 {
				t.Errorf("%s has no example; add a marker +kubebuilder:example to the field in api/", f.path)
			}
			if s.Example == nil {
				continue
			}
			if err := validate(t, s); err != "" {
				t.Errorf("%s: the example %s is invalid: %s", f.path, s.Example.Raw, err)
			}
		}
	}
}

func validate(t *testing.T, schema apiextensionsv1.JSONSchemaProps) string {
	t.Helper()
	var internal apiextensions.JSONSchemaProps
	if err := apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(&schema, &internal, nil); err != nil {
		t.Fatal(err)
	}
	validator, _, err := validation.NewSchemaValidator(&internal)
	if err != nil {
		t.Fatal(err)
	}
	var value any
	if err := json.Unmarshal(schema.Example.Raw, &value); err != nil {
		t.Fatal(err)
	}
	if errs := validation.ValidateCustomResource(nil, value, validator); len(errs) > 0 {
		return errs.ToAggregate().Error()
	}
	return ""
}

// TestNewFieldsNameTheirVersion checks the rule in docs/api/README.md with the CRDs of the previous release.
func TestNewFieldsNameTheirVersion(t *testing.T) {
	var chart struct{ Version string }
	readYAML(t, "../charts/gangway/Chart.yaml", &chart)
	released := map[string]apiextensionsv1.JSONSchemaProps{}
	for _, crd := range readCRDs(t, filepath.Join(gangwaytesting.LastRecord(t), "crds")) {
		released[crd.Name] = schemaOf(crd)
	}
	for _, crd := range readCRDs(t, currentCRDs) {
		for _, message := range undated(crd, fields(t, crd), released[crd.Name], chart.Version) {
			t.Error(message)
		}
	}
}

// undated returns an error for each field that is not in the previous release, and whose description does not name the
// next one. Fields of a new kind or of a new field have the same version as that.
func undated(crd apiextensionsv1.CustomResourceDefinition, all []field, released apiextensionsv1.JSONSchemaProps, next string) []string {
	kind := crd.Spec.Names.Kind
	version := since.FindStringSubmatch(schemaOf(crd).Description)
	if version == nil {
		return []string{kind + ` has no version; add the line "Since: Gangway ` + next + `." to its comment in api/`}
	}
	if version[1] == next {
		return nil
	}
	var messages []string
	for _, f := range all {
		parent, name := f.path[:strings.LastIndex(f.path, ".")], f.path[strings.LastIndex(f.path, ".")+1:]
		before, ok := find(released, strings.Split(parent, ".")[1:])
		if !ok {
			continue // The parent is new, too.
		}
		_, ok = before.Properties[name]
		if text := "Since: Gangway " + next; !ok && !strings.Contains(f.description, text) {
			messages = append(messages, f.path+` is new; add "`+text+`." to its comment in api/`)
		}
	}
	return messages
}

func TestUndated(t *testing.T) {
	crd := func(description, properties string) (crd apiextensionsv1.CustomResourceDefinition) {
		text := "spec: {names: {kind: Model}, versions: [{schema: {openAPIV3Schema: {description: '" + description +
			"', properties: {spec: {properties: " + properties + "}}}}}]}"
		if err := yaml.Unmarshal([]byte(text), &crd); err != nil {
			t.Fatal(err)
		}
		return crd
	}
	released := schemaOf(crd("", "{old: {}}"))
	all := []field{
		{path: "Model.spec.old"},
		{path: "Model.spec.new"},
		{path: "Model.spec.new.part"},
		{path: "Model.spec.dated", description: "A field. Since: Gangway 0.2.0."},
	}
	for description, want := range map[string]string{
		"A kind.":                       "Model has no version",
		"A kind. Since: Gangway 0.2.0.": "",
		"A kind. Since: Gangway 0.1.0.": "Model.spec.new is new",
	} {
		got := undated(crd(description, "{old: {}, new: {properties: {part: {}}}, dated: {}}"), all, released, "0.2.0")
		if len(got) > 1 || !strings.HasPrefix(strings.Join(got, ""), want) || want == "" && len(got) > 0 {
			t.Errorf("%q: got %q, want one message that starts with %q", description, got, want)
		}
	}
}

// fields returns the rows that describe a kind in docs/api, and checks that the tables have the same fields as the CRD.
func fields(t *testing.T, crd apiextensionsv1.CustomResourceDefinition) (all []field) {
	t.Helper()
	kind := strings.ToLower(crd.Spec.Names.Kind)
	for _, part := range []string{"spec", "status"} {
		// Policies and AIServices use status types of the Gateway API and Kubernetes, which have no section.
		if _, ok := readSections(t, kind+".md")[kind+part]; ok {
			all = append(all, sectionFields(t, crd, kind+".md", kind+part, part)...)
		}
	}
	if len(all) < 5 {
		t.Errorf("docs/api/%s.md: only %d fields found", kind, len(all))
	}
	return all
}

// typeSection describes one type on a page of the reference.
type typeSection struct{ paths, table string }

// sectionsByPage saves parsing a page again for each of its sections. The tests that use it are not parallel.
var sectionsByPage = map[string]map[string]typeSection{}

// readSections returns the sections of a page in docs/api by their anchors.
func readSections(t *testing.T, page string) map[string]typeSection {
	t.Helper()
	if known, ok := sectionsByPage[page]; ok {
		return known
	}
	sections := map[string]typeSection{}
	for _, match := range section.FindAllStringSubmatch(readText(t, "api/"+page), -1) {
		sections[strings.ToLower(match[1])] = typeSection{paths: match[2], table: match[4]}
	}
	sectionsByPage[page] = sections
	return sections
}

// sectionFields returns the rows of the section that describes the object at a path, and those of the sections that it links to.
func sectionFields(t *testing.T, crd apiextensionsv1.CustomResourceDefinition, page, anchor, path string) (all []field) {
	t.Helper()
	described := readSections(t, page)[anchor]
	if !strings.Contains(described.paths, "`"+path+"`") {
		t.Fatalf("docs/api/%s#%s is missing or does not describe %s; run make generate", page, anchor, path)
	}
	parent, _ := find(schemaOf(crd), strings.Split(path, "."))
	rows := row.FindAllStringSubmatch(described.table, -1)
	if len(rows) != len(parent.Properties) {
		t.Errorf("%s describes %d fields of %s, but the CRD has %d", page, len(rows), path, len(parent.Properties))
	}
	for _, cells := range rows {
		schema, ok := parent.Properties[cells[1]]
		if !ok {
			t.Errorf("%s describes %s.%s, which is not in the CRD", page, path, cells[1])
		}
		f := field{
			path: crd.Spec.Names.Kind + "." + path + "." + cells[1], kind: cells[2], description: markup.Replace(cells[3]),
			defaultValue: markup.Replace(cells[4]), limits: markup.Replace(cells[5]), example: markup.Replace(cells[6]),
			schema: schema,
		}
		f.kind, f.required = strings.CutSuffix(f.kind, ", required")
		if f.required != slices.Contains(parent.Required, cells[1]) {
			t.Errorf("%s: required is %t in the reference, but not in the CRD", f.path, f.required)
		}
		all = append(all, f)
		switch target := typeLink.FindStringSubmatch(f.kind); {
		case target == nil:
		case target[1] == "":
			all = append(all, sectionFields(t, crd, page, target[2], path+"."+cells[1])...)
		default:
			all = append(all, sectionFields(t, crd, target[1], target[2], path+"."+cells[1])...)
		}
	}
	return all
}

// A type that two kinds share has one section. GatewayReference is a different type in each kind.
func TestReferencePrintsNoSectionTwice(t *testing.T) {
	pages := map[typeSection]string{}
	for _, crd := range readCRDs(t, currentCRDs) {
		page := strings.ToLower(crd.Spec.Names.Kind) + ".md"
		for anchor, described := range readSections(t, page) {
			if other, ok := pages[described]; ok {
				t.Errorf("%s#%s repeats a section of %s; link to it in hack/reference/kind.tpl", page, anchor, other)
			}
			pages[described] = page
		}
	}
}

// find returns the schema of the objects at a path. Those in a list or a map have the path of the list or map.
func find(schema apiextensionsv1.JSONSchemaProps, path []string) (apiextensionsv1.JSONSchemaProps, bool) {
	for _, name := range path {
		child, ok := schema.Properties[name]
		if !ok {
			return child, false
		}
		if schema = child; schema.Items != nil {
			schema = *schema.Items.Schema
		}
		if schema.AdditionalProperties != nil {
			schema = *schema.AdditionalProperties.Schema
		}
	}
	return schema, true
}

func schemaOf(crd apiextensionsv1.CustomResourceDefinition) apiextensionsv1.JSONSchemaProps {
	return *crd.Spec.Versions[len(crd.Spec.Versions)-1].Schema.OpenAPIV3Schema
}

func readCRDs(t *testing.T, dir string) []apiextensionsv1.CustomResourceDefinition {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "*.yaml"))
	if err != nil || len(files) == 0 {
		t.Fatalf("no CustomResourceDefinition in %s: %v", dir, err)
	}
	all := make([]apiextensionsv1.CustomResourceDefinition, len(files))
	for i, file := range files {
		readYAML(t, file, &all[i])
	}
	return all
}

func readYAML(t *testing.T, file string, into any) {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if err := yaml.Unmarshal(b, into); err != nil {
		t.Fatalf("read %s: %v", file, err)
	}
}
