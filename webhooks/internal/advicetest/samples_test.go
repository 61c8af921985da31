package advicetest

import (
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// sample is an object in one of Gangway's own manifests.
type sample struct {
	unstructured.Unstructured
	file string
}

func (s sample) isModel() bool { return s.GetKind() == "ModelServing" || s.GetKind() == "VLLMService" }

func (s sample) hasKeys() bool {
	_, found, _ := unstructured.NestedMap(s.Object, "spec", "apiKeys")
	return found
}

// readSamples returns the objects of all files that a new user applies. Those in a folder named invalid are meant to fail.
func readSamples(t *testing.T) (all []sample) {
	root, files := os.DirFS("../../.."), []string{"README.md"}
	for _, folder := range []string{"config/samples", "hack/demo", "hack/tour", "examples"} {
		err := fs.WalkDir(root, folder, func(file string, _ fs.DirEntry, err error) error {
			if name := filepath.Base(file); name == "node_modules" || name == "invalid" {
				return fs.SkipDir
			}
			if filepath.Ext(file) == ".yaml" {
				files = append(files, file)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, file := range files {
		text, err := fs.ReadFile(root, file)
		if err != nil {
			t.Fatal(err)
		}
		documents := strings.Split(string(text), "\n---\n")
		if filepath.Ext(file) == ".md" {
			documents = nil
			for _, block := range regexp.MustCompile("(?s)```yaml\n(.*?)```").FindAllStringSubmatch(string(text), -1) {
				documents = append(documents, strings.Split(block[1], "\n---\n")...)
			}
		}
		for _, document := range documents {
			s := sample{file: file}
			if err := yaml.Unmarshal([]byte(document), &s.Unstructured); err != nil {
				t.Fatalf("%s: %v", file, err)
			}
			s.SetNamespace("")
			all = append(all, s)
		}
	}
	return all
}

// neighbor returns a sample that another one refers to, from its own folder if that has one.
func neighbor(all []sample, of sample, matches func(sample) bool) map[string]any {
	isNear := func(s sample) bool { return matches(s) && filepath.Dir(s.file) == filepath.Dir(of.file) }
	for _, test := range []func(sample) bool{isNear, matches} {
		if i := slices.IndexFunc(all, test); i >= 0 {
			return all[i].Object
		}
	}
	return nil
}

// besideGatewayOf adds the Gateway with HTTPS, its keys and its issuer, if the folder of a sample has them.
func (w *world) besideGatewayOf(all []sample, of sample) *world {
	near := slices.DeleteFunc(slices.Clone(all), func(s sample) bool { return filepath.Dir(s.file) != filepath.Dir(of.file) })
	ofKind := func(kind string) map[string]any {
		return neighbor(near, of, func(s sample) bool { return s.GetKind() == kind })
	}
	if ofKind("Issuer") == nil {
		return w
	}
	w.document["gateway"], w.document["issuer"] = ofKind("Gateway"), ofKind("Issuer")
	if of.isModel() {
		w.document["policy"] = ofKind("TokenPolicy")
	}
	return w.edited("gateway.spec.gatewayClassName: class")
}

// meant has the rule that a sample is meant to break.
var meant = map[string]string{
	"config/samples/policies/wasmplugin.yaml": "policy-target", // It is for the HTTPRoute that the reader of its page has written.
}

// asked has what the first lines of a sample ask of the installation.
var asked = map[string]string{"config/samples/production/model.yaml": classStore}

// Each sample is applied beside the samples that it refers to, with Gangway's own Gateway and Volcano as it is installed.
func TestSamplesGetNoWarning(t *testing.T) {
	all := readSamples(t)
	ofGangway := slices.DeleteFunc(slices.Clone(all), func(s sample) bool { return !s.isModel() && s.GroupVersionKind().Group != "gangway.dev" })
	if len(ofGangway) < 30 {
		t.Fatalf("only %d samples were found", len(ofGangway))
	}
	for _, s := range ofGangway {
		t.Run(s.file+"/"+s.GetName(), func(t *testing.T) {
			w := newWorld(t, `cluster: {volcanoActions: "enqueue, allocate, backfill", volcanoPlugins: [priority, gang, predicates, proportion]}`)
			w.document["model"] = s.Object
			if !s.isModel() {
				w.document["policy"] = s.Object
				target := cmp.Or(w.value("policy.spec.targetRefs.0.name"), w.value("policy.spec.scaleTargetRef.name"))
				set(w.document, []string{"model"}, nil)
				if model := neighbor(all, s, func(m sample) bool { return m.isModel() && m.GetName() == target }); model != nil {
					w.document["model"] = model
					if s.GetKind() == "TokenPolicy" {
						w.document["otherPolicy"] = neighbor(all, s, sample.hasKeys)
					}
				}
			}
			if name := w.value("ref.name"); name != nil {
				w = w.edited("ref.namespace: null, gateway.metadata.name: " + name.(string))
			}
			w = w.besideGatewayOf(all, s)
			if edit := asked[s.file]; edit != "" {
				w = w.edited(edit)
			}
			if claim := neighbor(all, s, func(c sample) bool {
				return c.GetKind() == "PersistentVolumeClaim" && c.GetName() == w.value("spec.weights.claimName")
			}); claim != nil {
				w.document["claim"] = claim
			}
			said := w.admit()
			for _, c := range said {
				if c.rule != meant[s.file] {
					t.Error(c)
				}
			}
			if rule := meant[s.file]; rule != "" && said.messageOf(rule) == "" {
				t.Errorf("the sample no longer breaks %q: remove it from meant", rule)
			}
			if s.isModel() {
				if err := cmp.Or(apiServerRefuses(w), apiServerWarns(w)); err != nil {
					t.Error(err)
				}
			}
		})
	}
}
