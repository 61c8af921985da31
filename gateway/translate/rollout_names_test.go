package translate

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
)

// startWith adds a Pod of a spec with the command, args and envFrom of a container. The route has the model "first" as well.
func (r *rollout) startWith(container, model string, flags ...string) {
	var c corev1.Container
	r.parse(container, &c)
	r.edit(model, 8000, append(flags, c.Args...)...)
	models, host := &[]string{model}, &workloadv1alpha1.HostStatus{Models: []string{model, "first"}}
	if r.kind == aiinfrav1alpha1.VLLMServiceKind {
		v := r.VLLMServices[0]
		v.Spec.Command, v.Spec.EnvFrom = c.Command, c.EnvFrom
		v.Spec.GatewayRef.Models, v.Status.Host = models, (*aiinfrav1alpha1.HostStatus)(host)
	} else {
		ms := r.ModelServings[0]
		own := &ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0]
		own.Command, own.EnvFrom = c.Command, c.EnvFrom
		ms.Spec.GatewayRef.Models, ms.Status.Host = models, host
	}
	r.start()
}

// expectReceivers checks which of an old and a new Pod get the requests for a name.
func (r *rollout) expectReceivers(name, want string) {
	r.t.Helper()
	addresses := []string{"10.0.0.1:8000", "10.0.0.2:8000"}
	for _, b := range r.translate().Backends {
		var got []string
		for i, pod := range []string{"old", "new"} {
			if b.Balancing == nil || modelrenames.OfBackend(b.Balancing, addresses).Servers(modelrenames.Name{Model: name}).Has(addresses[i]) {
				got = append(got, pod)
			}
		}
		if strings.Join(got, " ") != want {
			r.t.Errorf("%s sends %q to %q, want %q", b.Name, name, got, want)
		}
	}
}

const nameFromSecret = "{args: [--served-model-name=$(NAME)], envFrom: [{secretRef: {name: names}}]}"

func TestAPodThatListsAnAdapterComesBeforeOneThatMayHaveIt(t *testing.T) {
	for name, container := range map[string]string{
		"envFrom":              "{envFrom: [{secretRef: {name: bucket}}]}",
		"a wrapper":            "{command: [/start]}",
		"a file":               "{args: [--config=/vllm.yaml]}",
		"a name from a Secret": nameFromSecret,
	} {
		t.Run(name, func(t *testing.T) {
			eachKindOfRollout(t, func(r *rollout) {
				r.startWith(container, "first", "--enable-lora", "--lora-modules=sql=/sql")
				r.startWith(container, "first", "--enable-lora", "--lora-modules=math=/math")
				r.expectReceivers("sql", "old")
				r.expectReceivers("math", "new")
				r.expectReceivers("first", "old new")
			})
		})
	}
}

func TestAPodWithAHiddenNameGetsTheOldNameUnlessTheSpecDropsIt(t *testing.T) {
	for model, want := range map[string]string{"first": "old new", "second": "old"} {
		t.Run(model, func(t *testing.T) {
			eachKindOfRollout(t, func(r *rollout) {
				r.startWith("{}", "first")
				r.startWith(nameFromSecret, model)
				r.expectReceivers("first", want)
			})
		})
	}
}
