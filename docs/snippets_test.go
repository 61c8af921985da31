package docs

import (
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/internal/testing/docpages"
)

// snippet is an object, or a part of one, that a page shows.
type snippet struct {
	page string
	unstructured.Unstructured
}

func (s snippet) String() string { return fmt.Sprintf("%s %q in %s", s.GetKind(), s.GetName(), s.page) }

// manifestBlock matches YAML in a block of its own, and as the input of kubectl apply.
var manifestBlock = regexp.MustCompile("(?s)(?:```yaml|apply -f - <<'END')\n(.*?)\n(?:```|END)")

func readSnippets(t *testing.T) (all []snippet) {
	t.Helper()
	for _, page := range docpages.Pages(t) {
		for _, block := range manifestBlock.FindAllStringSubmatch(page.Text, -1) {
			for document := range strings.SplitSeq(block[1], "\n---\n") {
				s := snippet{page: page.Path}
				if err := yaml.Unmarshal([]byte(document), &s.Object); err != nil {
					t.Fatalf("%s: %v", page.Path, err)
				}
				all = append(all, s)
			}
		}
	}
	if len(all) == 0 {
		t.Fatal("the pages have no manifests")
	}
	return all
}

// references returns the value of a field of the spec as a list. A part of an object can begin within the spec.
func (s snippet) references(field string) (refs []map[string]any) {
	spec, isWhole := s.Object["spec"].(map[string]any)
	if !isWhole {
		spec = s.Object
	}
	switch value := spec[field].(type) {
	case map[string]any:
		refs = append(refs, value)
	case []any:
		for _, item := range value {
			refs = append(refs, item.(map[string]any))
		}
	}
	return refs
}

// isPublicGateway reports whether a name means the second Gateway, which only the page on HTTPS has.
func (s snippet) isPublicGateway(name any) bool {
	return s.page == "guide/https.md" && name == "public"
}

func TestAllPagesUseOneGateway(t *testing.T) {
	for _, s := range readSnippets(t) {
		named := append(s.references("targetRefs"), map[string]any{"kind": s.GetKind(), "name": s.GetName()})
		named = slices.DeleteFunc(named, func(ref map[string]any) bool { return ref["kind"] != "Gateway" })
		for _, ref := range slices.Concat(named, s.references("gatewayRef"), s.references("parentRefs")) {
			if ref["name"] != "llm" && !s.isPublicGateway(ref["name"]) {
				t.Errorf("%s has the Gateway %q; call it llm", s, ref["name"])
			}
		}
	}
}

// A page that defined the Gateway in another way would break the models that a reader has from the other pages.
func TestAllPagesUseTheGatewayOfTheQuickStart(t *testing.T) {
	var sample map[string]any
	if err := yaml.Unmarshal([]byte(readText(t, "../config/samples/llama-cpp/gateway.yaml")), &sample); err != nil {
		t.Fatal(err)
	}
	for _, s := range readSnippets(t) {
		if s.GetKind() == "Gateway" && !s.isPublicGateway(s.GetName()) && !reflect.DeepEqual(s.Object, sample) {
			t.Errorf("%s differs from config/samples/llama-cpp/gateway.yaml", s)
		}
		for _, ref := range slices.Concat(s.references("gatewayRef"), s.references("parentRefs")) {
			if ref["namespace"] != nil {
				t.Errorf("%s looks for the Gateway in the namespace %q; leave the namespace out", s, ref["namespace"])
			}
		}
	}
}

// A reader applies one page after another. A later policy must neither lose to an earlier one, nor overwrite it. Within a page,
// a policy can grow under its name.
func TestThePoliciesOfAllPagesApplyTogether(t *testing.T) {
	claimedBy := map[string]snippet{}
	for _, s := range readSnippets(t) {
		for _, claim := range s.claims() {
			other, isTaken := claimedBy[claim]
			isSameObject := other.page == s.page && other.GetName() == s.GetName()
			if isTaken && !isSameObject {
				t.Errorf("%s and %s are both the %s", other, s, claim)
			}
			claimedBy[claim] = s
		}
	}
}

// claims returns what only one policy or autoscaler can have: its name and its targets.
func (s snippet) claims() (claims []string) {
	for _, ref := range slices.Concat(s.references("targetRefs"), s.references("scaleTargetRef")) {
		kind := ref["kind"]
		if kind == "ModelServing" || kind == "VLLMService" {
			kind = "Service" // A model shares its policy with its Service.
		}
		claims = append(claims, s.GetKind()+" named "+s.GetName())
		if s.GetKind() != "WasmPlugin" {
			claims = append(claims, fmt.Sprintf("%s of %s %s, section %v", s.GetKind(), kind, ref["name"], ref["sectionName"]))
		}
	}
	return claims
}

func TestEveryVLLMServiceNamesItsSize(t *testing.T) {
	for _, s := range readSnippets(t) {
		args := fmt.Sprint(s.references("engineArgs"))
		namesBoth := strings.Contains(args, "maxModelLen") && strings.Contains(args, "maxNumSeqs")
		if s.GetKind() == "VLLMService" && !namesBoth {
			t.Errorf("%s would get a warning; set or omit maxModelLen and maxNumSeqs", s)
		}
	}
}

// The commands of other pages name that policy. The policy of a listener needs another name: applied as clients, it would
// replace the Gateway's policy and open the other listeners.
func TestThePolicyOfTheGatewayHasOneName(t *testing.T) {
	for _, s := range readSnippets(t) {
		for _, ref := range s.references("targetRefs") {
			guardsGateway := s.GetKind() == "TokenPolicy" && ref["kind"] == "Gateway" && ref["sectionName"] == nil
			if guardsGateway && s.GetName() != "clients" {
				t.Errorf("%s is the policy of the Gateway; call it clients", s)
			}
		}
	}
}
