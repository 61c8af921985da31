// Package chat relays messages from the console's chat to a model, through the model's Gateway.
package chat

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/modellist"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/plan/route"
)

// Target identifies where to send a model's chat requests.
type Target struct {
	Gateway types.NamespacedName
	// URL is the model's address. A wildcard in its hostname is replaced with a concrete name.
	URL *url.URL
	// Model is the model name to put in requests.
	Model string
}

// TargetOf returns the chat target of a model. If the model has none, the error explains why and, where possible, how
// to fix that.
func TargetOf(m modellist.Model) (Target, error) {
	in, _ := route.For(m.Object)
	if in.Ref == nil {
		return Target{}, errors.New("it is not attached to a Gateway; add a gatewayRef")
	}
	address, err := url.Parse(strings.Replace(m.Address, "*", "llm", 1))
	if err != nil || address.Host == "" {
		return Target{}, fmt.Errorf("its Gateway does not serve it: %s", m.Phase.Message)
	}
	t := Target{Gateway: types.NamespacedName{Namespace: in.Ref.Namespace, Name: in.Ref.Name}, URL: address}
	if len(in.Models) > 0 {
		t.Model = in.Models[0]
	} else {
		t.Model = cmp.Or(servedName(m.Object), m.Name)
	}
	return t, nil
}

// servedName returns the name under which the engine serves the model, or "" if the spec does not reveal it.
func servedName(model client.Object) string {
	switch m := model.(type) {
	case *aiinfrav1alpha1.VLLMService:
		return m.Spec.ModelName
	case *workloadv1alpha1.ModelServing:
		for _, role := range engineplugin.Expand(m).Spec.Template.Roles {
			if role.Name != engine.RequestRole(m) || len(role.EntryTemplate.Spec.Containers) == 0 {
				continue
			}
			if served := engine.Read(&role.EntryTemplate.Spec).Names().Base; len(served) > 0 {
				return served[0]
			}
		}
	}
	return ""
}

// Port returns the port of the Gateway listener, which is the port in the URL or the default port of its scheme.
func (t Target) Port() int32 {
	if port, err := strconv.ParseUint(t.URL.Port(), 10, 16); err == nil {
		return int32(port)
	}
	if t.URL.Scheme == "https" {
		return 443
	}
	return 80
}
