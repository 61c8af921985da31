package status

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/client-go/discovery"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/modelstatus"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
)

// environment is an API server with a ModelServing.
type environment struct {
	*testing.T
	*kubetest.APIServer
	namespace string
}

// reconcile creates the objects of the ModelServing and stores its status, as the manager does.
func (e *environment) reconcile() {
	e.Helper()
	ms := gangwaytesting.MakeModelServing("llama").Obj()
	if err := e.Client.Get(e.Context(), client.ObjectKey{Namespace: e.namespace, Name: ms.Name}, ms); err != nil {
		e.Fatal(err)
	}
	observer, err := observe.New(observe.Cluster(e.Client, discovery.NewDiscoveryClientForConfigOrDie(e.Config)))
	if err != nil {
		e.Fatal(err)
	}
	s, err := observer.ModelServing(e.Context(), ms)
	if err != nil {
		e.Fatal(err)
	}
	p := plan.Compute(s, time.Now())
	actions := p.Before
	for _, sequence := range p.Sequences {
		actions = append(actions, slices.Concat(sequence.Stages...)...)
	}
	for _, a := range actions {
		if a.Verb != action.Create {
			continue
		}
		if err := e.Client.Create(e.Context(), a.Object.(client.Object)); err != nil {
			e.Fatal(err)
		}
	}
	ms.Status = p.Status
	if err := e.Client.Status().Update(e.Context(), ms); err != nil {
		e.Fatal(err)
	}
}

// updatePods changes the status of all Pods, as a kubelet does.
func (e *environment) updatePods(change func(*gangwaytesting.PodWrapper)) {
	e.Helper()
	var pods corev1.PodList
	if err := e.Client.List(e.Context(), &pods, client.InNamespace(e.namespace)); err != nil {
		e.Fatal(err)
	}
	for i := range pods.Items {
		w := &gangwaytesting.PodWrapper{Pod: pods.Items[i]}
		if w.Spec.NodeName == "" {
			binding := &corev1.Binding{Target: corev1.ObjectReference{Kind: "Node", Name: "node-0"}}
			if err := e.Client.SubResource("binding").Create(e.Context(), w.Obj(), binding); err != nil {
				e.Fatal(err)
			}
			if err := e.Client.Get(e.Context(), client.ObjectKeyFromObject(w.Obj()), w.Obj()); err != nil {
				e.Fatal(err)
			}
		}
		change(w)
		if err := e.Client.Status().Update(e.Context(), w.Obj()); err != nil {
			e.Fatal(err)
		}
	}
}

// kubeconfig returns the kubeconfig of a user.
func (e *environment) kubeconfig(name string, groups ...string) string {
	e.Helper()
	user, err := e.Environment.AddUser(envtest.User{Name: name, Groups: groups}, nil)
	if err != nil {
		e.Fatal(err)
	}
	config, err := user.KubeConfig()
	if err != nil {
		e.Fatal(err)
	}
	path := filepath.Join(e.TempDir(), "kubeconfig")
	if err := os.WriteFile(path, config, 0o600); err != nil {
		e.Fatal(err)
	}
	return path
}

// createUserRoles creates the ClusterRoles that Gangway installs for users.
func (e *environment) createUserRoles() {
	e.Helper()
	manifest, err := os.ReadFile("../../../config/rbac/user_roles.yaml")
	if err != nil {
		e.Fatal(err)
	}
	for document := range strings.SplitSeq(string(manifest), "\n---\n") {
		role := &rbacv1.ClusterRole{}
		if err := yaml.UnmarshalStrict([]byte(document), role); err != nil {
			e.Fatal(err)
		}
		if err := e.Client.Create(e.Context(), role); err != nil {
			e.Fatal(err)
		}
	}
}

// run runs the command.
func (e *environment) run(ctx context.Context, out, errOut io.Writer, kubeconfig string, args ...string) int {
	o := cli.NewOptions(genericiooptions.IOStreams{Out: out, ErrOut: errOut})
	cmd := NewCommand(o)
	cmd.SilenceErrors, cmd.SilenceUsage = true, true
	o.AddFlags(cmd)
	return cli.Execute(ctx, cmd, append(args, "--kubeconfig="+kubeconfig, "--namespace="+e.namespace), errOut)
}

func (e *environment) output(kubeconfig string, args ...string) string {
	e.Helper()
	var out bytes.Buffer
	if code := e.run(e.Context(), &out, &out, kubeconfig, args...); code != 0 {
		e.Fatalf("%s: exit code %d: %s", args, code, out.String())
	}
	return out.String()
}

// permitted waits until the API server knows the permissions of a new user, and returns the output of the command.
func (e *environment) permitted(kubeconfig string, args ...string) string {
	e.Helper()
	gangwaytesting.Eventually(e.T, "the permissions of a new user", func(ctx context.Context) error {
		if code := e.run(ctx, io.Discard, io.Discard, kubeconfig, args...); code != 0 {
			return fmt.Errorf("exit code %d", code)
		}
		return nil
	})
	return e.output(kubeconfig, args...)
}

func (e *environment) contains(output string, wants ...string) {
	e.Helper()
	for _, want := range wants {
		if !strings.Contains(output, want) {
			e.Errorf("%q is missing in:\n%s", want, output)
		}
	}
}

func TestCommand(t *testing.T) {
	server, err := kubetest.StartAPIServer(kubetest.APIServerOptions{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := server.Stop(); err != nil {
			t.Error(err)
		}
	})
	e := &environment{T: t, APIServer: server, namespace: server.Namespace(t, nil)}
	admin := e.kubeconfig("admin", "system:masters")

	e.contains(e.output(admin), fmt.Sprintf("namespace %q has no models", e.namespace))
	ms := model(2).Namespace(e.namespace).UID("").Generation(0).Obj()
	if err := server.Client.Create(t.Context(), ms); err != nil {
		t.Fatal(err)
	}
	e.contains(e.output(admin), "ms/llama   NotReady", "0/2", "Gangway has not processed it yet")
	e.contains(e.output(admin, "ms/llama"), "ms/llama is not Ready", "Gangway: not running", "ServingGroup llama-0 and 1 more", "Missing")

	e.reconcile()
	e.updatePods(func(w *gangwaytesting.PodWrapper) { w.Ready(time.Now()) })
	e.reconcile()
	e.contains(e.output(admin, "ms/llama"), "ms/llama has been Ready for", "2 of 2 ServingGroups are available", "ServingGroup llama-0 and 1 more   Available")
	e.contains(e.output(admin, "--all-namespaces"), "NAMESPACE", e.namespace+"   ms/llama   Ready", "2/2")
	e.contains(e.output(admin, "llama", "-o", "name"), "ms/llama\n")
	var m modelstatus.Model
	if err := json.Unmarshal([]byte(e.output(admin, "llama", "-o", "json")), &m); err != nil {
		t.Fatal(err)
	}
	if m.State != modelstatus.Ready || m.Available != 2 || len(m.Parts) != 2 || len(m.Parts[0].Parts) != 3 {
		t.Errorf("unexpected JSON: %+v", m)
	}

	t.Run("a user who may only read one namespace", func(t *testing.T) {
		e := &environment{T: t, APIServer: server, namespace: e.namespace}
		user := e.kubeconfig("reader")
		// The controller manager aggregates these two into the ClusterRole view.
		e.createUserRoles()
		for _, role := range []string{"system:aggregate-to-view", "gangway-view"} {
			binding := &rbacv1.RoleBinding{
				Name: role, Namespace: e.namespace,
				RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role},
				Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: "reader"}},
			}
			if err := server.Client.Create(t.Context(), binding); err != nil {
				t.Fatal(err)
			}
		}
		e.contains(e.permitted(user, "ms/llama"), "ms/llama has been Ready for", "note: the output may be incomplete because you do not have permission to read leases (cluster scope)\n")
	})

	t.Run("a user who may only read ModelServings", func(t *testing.T) {
		e := &environment{T: t, APIServer: server, namespace: e.namespace}
		role := &rbacv1.Role{Name: "models", Namespace: e.namespace, Rules: []rbacv1.PolicyRule{
			{APIGroups: []string{workloadv1alpha1.GroupName}, Resources: []string{"modelservings"}, Verbs: []string{"get", "list"}},
		}}
		binding := &rbacv1.RoleBinding{
			ObjectMeta: role.ObjectMeta, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: role.Name},
			Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: "planner"}},
		}
		if err := errors.Join(server.Client.Create(t.Context(), role), server.Client.Create(t.Context(), binding)); err != nil {
			t.Fatal(err)
		}
		e.contains(e.permitted(e.kubeconfig("planner")), "ms/llama   Ready", "because you do not have permission to read vllmservices\n")
	})

	t.Run("watch", func(t *testing.T) {
		e := &environment{T: t, APIServer: server, namespace: e.namespace}
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
		defer cancel()
		read, write := io.Pipe()
		exited := make(chan int, 1)
		go func() {
			exited <- e.run(ctx, write, write, admin, "ms/llama", "--watch")
			_ = write.Close()
		}()
		lines := bufio.NewScanner(read)
		until := func(want string) {
			t.Helper()
			var seen []string
			for lines.Scan() {
				if strings.Contains(lines.Text(), want) {
					return
				}
				seen = append(seen, lines.Text())
			}
			t.Fatalf("%q is missing in:\n%s", want, strings.Join(seen, "\n"))
		}
		until("ServingGroup llama-0 and 1 more   Available")
		e.updatePods(func(w *gangwaytesting.PodWrapper) {
			if w.Name == "llama-1-prefill-1-0" {
				w.Waiting("ImagePullBackOff", "no such image").NotReady(time.Now())
			}
		})
		until(" ServingGroup llama-1: ImagePullFailed")
		until(" llama-1 prefill: 1 of 2 Ready")
		if err := server.Client.Delete(t.Context(), ms); err != nil {
			t.Fatal(err)
		}
		until("ms/llama was deleted")
		if code := <-exited; code != 0 {
			t.Errorf("exit code %d, want 0", code)
		}
	})
}
