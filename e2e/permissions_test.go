//go:build !kind

package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	auditv1 "k8s.io/apiserver/pkg/apis/audit/v1"
	"k8s.io/component-helpers/auth/rbac/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// permission is a verb that a role of Gangway's ServiceAccount grants on a resource.
type permission struct {
	role     string // kind and name
	resource string // with its API group and subresource, for example deployments.apps/status
	name     string // empty: all objects
	verb     string
}

func (p permission) String() string {
	return strings.TrimSpace(fmt.Sprintf("%s: %s %s %s", p.role, p.verb, p.resource, p.name))
}

// necessary are permissions that may not be in the audit log, but are necessary.
var necessary = sets.New(
	// The admission plugin OwnerReferencesPermissionEnforcement requires them when Gangway creates a Pod, for example.
	"update modelservings.workload.serving.volcano.sh/finalizers",
	"update vllmservices.aiinfra.example.com/finalizers",
	// It also requires this one to set the owner of an existing Deployment.
	"delete deployments.apps",
	// The event recorder uses it only if the same Event occurs twice before the object changes.
	"patch events.events.k8s.io",
)

var checkForbidden = flag.Bool("forbidden", false, "fail if a request of Gangway was forbidden, also if only some tests run")

// wholeSuite reports whether this run includes all tests.
func wholeSuite() bool {
	for _, name := range []string{"test.run", "test.skip", "test.list"} {
		if flag.Lookup(name).Value.String() != "" {
			return false
		}
	}
	return !testing.Short()
}

// checkPermissions compares the permissions of Gangway's ServiceAccount with the requests in the audit log. It
// returns an error that lists the permissions that were not used, and the requests that were forbidden.
func checkPermissions(ctx context.Context) error {
	granted, err := grantedPermissions(ctx)
	if err != nil {
		return err
	}
	used, forbidden, err := readAuditLog(local.AuditLog())
	if err != nil {
		return err
	}
	unused := granted.Difference(used)
	maps.DeleteFunc(unused, func(p permission, _ sets.Empty) bool { return isOfAbsentAPI(p.resource) })
	var errs []error
	// Only variants use some of the permissions.
	if len(unused) > 0 && wholeSuite() && gangwaytesting.AllVariants() {
		errs = append(errs, fmt.Errorf("no test used these permissions; remove them, or add a test that uses them:\n%s", list(unused)))
	}
	if len(forbidden) > 0 {
		errs = append(errs, fmt.Errorf("these requests were forbidden; add the permission to the +kubebuilder:rbac markers, or do not send the request:\n%s", list(forbidden)))
	}
	if len(errs) == 0 {
		fmt.Printf("%d of the %d permissions of Gangway were used, and no request was forbidden\n", len(granted)-len(unused), len(granted))
	}
	return errors.Join(errs...)
}

// isOfAbsentAPI reports whether the cluster of this suite lacks a resource. Only make e2e-kueue has Kueue, and only make e2e-newest
// has the other APIs, but it leaves out the variants.
func isOfAbsentAPI(resource string) bool {
	return strings.HasSuffix(resource, ".kueue.x-k8s.io") || resource == "podgroups.scheduling.k8s.io" || resource == "devicetaintrules.resource.k8s.io"
}

func list[T interface {
	comparable
	fmt.Stringer
}](set sets.Set[T]) string {
	var lines []string
	for item := range set {
		lines = append(lines, "  "+item.String())
	}
	slices.Sort(lines)
	return strings.Join(lines, "\n")
}

// grantedPermissions returns the permissions in all roles that are bound to the ServiceAccount.
func grantedPermissions(ctx context.Context) (sets.Set[permission], error) {
	var inCluster rbacv1.ClusterRoleBindingList
	var inNamespaces rbacv1.RoleBindingList
	for _, bindings := range []client.ObjectList{&inCluster, &inNamespaces} {
		if err := k8s.List(ctx, bindings); err != nil {
			return nil, fmt.Errorf("list the role bindings: %w", err)
		}
	}
	granted := sets.New[permission]()
	add := func(namespace string, ref rbacv1.RoleRef, subjects []rbacv1.Subject) error {
		if !slices.Contains(subjects, rbacv1.Subject{Kind: rbacv1.ServiceAccountKind, Namespace: "gangway-system", Name: "gangway"}) {
			return nil
		}
		var clusterRole rbacv1.ClusterRole
		var role rbacv1.Role
		object, key := client.Object(&clusterRole), client.ObjectKey{Name: ref.Name}
		if ref.Kind == "Role" {
			object, key.Namespace = &role, namespace
		}
		if err := k8s.Get(ctx, key, object); err != nil {
			return fmt.Errorf("get %s %q: %w", ref.Kind, ref.Name, err)
		}
		for _, rule := range slices.Concat(clusterRole.Rules, role.Rules) {
			addRule(granted, ref.Kind+" "+ref.Name, rule)
		}
		return nil
	}
	for _, b := range inCluster.Items {
		if err := add("", b.RoleRef, b.Subjects); err != nil {
			return nil, err
		}
	}
	for _, b := range inNamespaces.Items {
		if err := add(b.Namespace, b.RoleRef, b.Subjects); err != nil {
			return nil, err
		}
	}
	if len(granted) == 0 {
		return nil, errors.New("no role is bound to the ServiceAccount gangway-system/gangway")
	}
	return granted, nil
}

func addRule(granted sets.Set[permission], role string, rule rbacv1.PolicyRule) {
	for _, single := range validation.BreakdownRule(rule) {
		resource, subresource, _ := strings.Cut(single.Resources[0], "/")
		p := permission{role, qualified(single.APIGroups[0], resource, subresource), strings.Join(single.ResourceNames, ""), single.Verbs[0]}
		if !necessary.Has(p.verb + " " + p.resource) {
			granted.Insert(p)
		}
	}
}

func qualified(group, resource, subresource string) string {
	if group != "" {
		resource += "." + group
	}
	if subresource != "" {
		resource += "/" + subresource
	}
	return resource
}

// allowedBy matches the reason that the RBAC authorizer gives for a request that it allows.
var allowedBy = regexp.MustCompile(`of (\w+) "([^"]+)" to ServiceAccount`)

// readAuditLog returns the permissions that the requests in an audit log used, each for one object and for all
// objects, and the requests without permission. An API server that restarts forbids everything until it has read the
// roles, so a request does not count if it was allowed afterwards.
func readAuditLog(path string) (used, forbidden sets.Set[permission], err error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, nil, fmt.Errorf("open the audit log: %w", err)
	}
	defer file.Close() //nolint:errcheck // Read only.
	type request struct {
		permission
		namespace string
	}
	used, refused := sets.New[permission](), map[request]permission{}
	for decoder := json.NewDecoder(file); ; {
		var event auditv1.Event
		err := decoder.Decode(&event)
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) { // the API server may be writing the last one
			return used, sets.New(slices.Collect(maps.Values(refused))...), nil
		}
		if err != nil {
			return nil, nil, fmt.Errorf("decode the audit log: %w", err)
		}
		r := request{permission: permission{role: "forbidden", resource: event.RequestURI, verb: event.Verb}}
		if ref := event.ObjectRef; ref != nil {
			r.resource, r.name, r.namespace = qualified(ref.APIGroup, ref.Resource, ref.Subresource), ref.Name, ref.Namespace
		}
		verbs := []string{event.Verb}
		if strings.Contains(event.RequestURI, "sendInitialEvents=true") {
			verbs = append(verbs, "list") // An informer falls back to a plain list if its streamed list fails.
		}
		switch event.Annotations["authorization.k8s.io/decision"] {
		case "forbid":
			refused[r] = r.permission
			continue
		case "allow":
			for _, verb := range verbs {
				r.verb = verb
				delete(refused, r)
			}
		}
		role := allowedBy.FindStringSubmatch(event.Annotations["authorization.k8s.io/reason"])
		if role == nil {
			continue // permitted to all users
		}
		for _, verb := range verbs {
			for _, name := range []string{r.name, ""} {
				used.Insert(permission{role[1] + " " + role[2], r.resource, name, verb})
			}
		}
	}
}

func TestARefusedListCountsUntilItIsAllowedAsAStream(t *testing.T) {
	t.Parallel()
	event := func(verb, resource, query, decision string) string {
		return fmt.Sprintf(`{"verb": %q, "requestURI": "/api/v1/%s?%s", "objectRef": {"resource": %[2]q}, `+
			`"annotations": {"authorization.k8s.io/decision": %[4]q}}`, verb, resource, query, decision)
	}
	path := filepath.Join(t.TempDir(), "audit.log")
	log := event("list", "pods", "", "forbid") + event("watch", "pods", "sendInitialEvents=true", "allow") +
		event("list", "nodes", "", "forbid") + event("watch", "nodes", "", "allow")
	if err := os.WriteFile(path, []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	_, forbidden, err := readAuditLog(path)
	if got, want := list(forbidden), "  forbidden: list nodes"; err != nil || got != want {
		t.Errorf("got %q and the error %v, want %q", got, err, want)
	}
}

func TestMetricsAreReadWithPermission(t *testing.T) {
	t.Parallel()
	body, err := local.ReadMetrics(t.Context(), local.ManagerMetrics())
	if err != nil {
		t.Fatal(err)
	}
	if want := "\nleader_election_master_status{name=\"gangway\"} "; !strings.Contains(body, want) {
		t.Errorf("the metrics do not contain %q:\n%s", want, body)
	}
}
