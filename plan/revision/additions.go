package revision

import (
	"encoding/json"
	"fmt"

	"k8s.io/apimachinery/pkg/util/sets"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// hasAdditions reports whether role contains every value that a change has added. The from and to arguments are two
// versions of the same role, before and after that change.
func hasAdditions(role, from, to workloadv1alpha1.Role) bool {
	return valuesOf(role).IsSuperset(valuesOf(to).Difference(valuesOf(from)))
}

// valuesOf returns each value in a role's templates together with its path, such as
// ".entryTemplate.spec.containers[vllm].args[]=-tp=2". Paths do not contain indexes, because plugins insert items into
// lists.
func valuesOf(role workloadv1alpha1.Role) sets.Set[string] {
	// Every role was decoded from JSON, so encoding and decoding it again cannot fail.
	raw, _ := json.Marshal(canonicalRole(&role))
	var tree any
	_ = json.Unmarshal(raw, &tree)
	values := sets.New[string]()
	addValues(values, "", tree)
	return values
}

func addValues(values sets.Set[string], path string, node any) {
	switch node := node.(type) {
	case map[string]any:
		for key, value := range node {
			addValues(values, path+"."+key, value)
		}
	case []any:
		for _, item := range node {
			object, _ := item.(map[string]any)
			name, _ := object["name"].(string)
			addValues(values, path+"["+name+"]", item)
		}
	default:
		values.Insert(fmt.Sprintf("%s=%v", path, node))
	}
}
