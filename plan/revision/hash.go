package revision

import (
	"bytes"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"strconv"

	"k8s.io/apimachinery/pkg/util/rand"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/plugins"
)

// Hash returns a short hash of data for names and labels. Each collision count gives a different hash
// of the same data.
func Hash(data []byte, collisionCount *int32) string {
	h := fnv.New32a()
	h.Write(data)
	if collisionCount != nil {
		h.Write([]byte(strconv.FormatInt(int64(*collisionCount), 10)))
	}
	return rand.SafeEncodeString(strconv.FormatUint(uint64(h.Sum32()), 10))
}

// roleHashes returns the hash of each role. The roles must be in canonical form.
func roleHashes(t Template) map[string]string {
	all := make(map[string]string, len(t.Roles))
	for i := range t.Roles {
		all[t.Roles[i].Name] = roleHash(t, &t.Roles[i])
	}
	return all
}

func roleHash(t Template, role *workloadv1alpha1.Role) string {
	b, err := canonicalJSON(data{SchedulerName: t.SchedulerName, Plugins: plugins.OfRole(t.Plugins, role.Name), Weights: t.Weights, Roles: []roleData{{
		EntryTemplate: &role.EntryTemplate, WorkerReplicas: role.WorkerReplicas, WorkerTemplate: role.WorkerTemplate,
	}}})
	if err != nil {
		// Every template was decoded from JSON, so encoding it cannot fail.
		panic(fmt.Sprintf("serialize role %q: %v", role.Name, err))
	}
	return Hash(b, nil)
}

// canonicalJSON encodes v with sorted map keys and without empty "resources", which a Container
// encodes even when they are not set. The replacement cannot change a string value, because quotes in
// strings are escaped.
func canonicalJSON(v any) ([]byte, error) {
	b, err := json.Marshal(v)
	if err != nil {
		return nil, fmt.Errorf("serialize template: %w", err)
	}
	return bytes.ReplaceAll(b, []byte(`,"resources":{}`), nil), nil
}

// sortKeys sorts the fields of all JSON objects by name. When the API server patches the metadata of a
// ControllerRevision, it encodes the data in this order. Data in another order would count as changed, and the API
// server would reject every patch, including the garbage collector's patches.
func sortKeys(b []byte) ([]byte, error) {
	d := json.NewDecoder(bytes.NewReader(b))
	d.UseNumber()
	var v any
	if err := d.Decode(&v); err != nil {
		return nil, fmt.Errorf("sort the keys of the template: %w", err)
	}
	b, err := json.Marshal(v)
	if err != nil {
		return nil, fmt.Errorf("sort the keys of the template: %w", err)
	}
	return b, nil
}
