package revision

import (
	"cmp"
	"encoding/json"
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

// decodeKthena reads the data of a ControllerRevision that Kthena created. Without this function, all Pods would be
// recreated when Gangway replaces Kthena. It returns no roles if the data has another format.
func decodeKthena(raw []byte) data {
	var k struct {
		// Spec is the format since Kthena v1.1.
		Spec struct {
			SchedulerName string `json:"schedulerName"`
			Template      data   `json:"template"`
		} `json:"spec"`
		// Data is the format of Kthena before v1.1, which does not store the scheduler. See Inherit.
		Data []roleData `json:"data"`
	}
	if err := json.Unmarshal(raw, &k); err != nil {
		return data{}
	}
	if len(k.Data) > 0 {
		return data{SchedulerName: names.SchedulerVolcano, Roles: k.Data}
	}
	return data{SchedulerName: k.Spec.SchedulerName, Roles: k.Spec.Template.Roles}
}

// sortRoles returns a copy of the template with its roles sorted by name, as Kthena stores them.
func sortRoles(t Template) Template {
	t.Roles = slices.SortedFunc(slices.Values(t.Roles), func(a, b workloadv1alpha1.Role) int {
		return cmp.Compare(a.Name, b.Name)
	})
	return t
}
