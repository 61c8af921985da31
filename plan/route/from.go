package route

import (
	"fmt"
	"maps"
	"strconv"
	"strings"

	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/plan/names"
)

// For returns the part of an Input that follows from a ModelServing or VLLMService itself, and false for an
// object of another kind.
func For(obj any) (Input, bool) {
	switch o := obj.(type) {
	case *workloadv1alpha1.ModelServing:
		return ForModelServing(o), true
	case *aiinfrav1alpha1.VLLMService:
		return ForVLLMService(o), true
	default:
		return Input{}, false
	}
}

// ForModelServing returns the part of an Input that follows from ms itself. The caller adds what it observes
// in the cluster.
func ForModelServing(ms *workloadv1alpha1.ModelServing) Input {
	in := Input{
		Owner: Owner{
			APIVersion: workloadv1alpha1.GroupVersion.String(),
			Kind:       workloadv1alpha1.ModelServingKind,
			Namespace:  ms.Namespace,
			Name:       ms.Name,
			UID:        ms.UID,
			Created:    ms.CreationTimestamp,
		},
		Backend: Backend{Managed: true},
		Labels: map[string]string{
			names.LabelManagedBy:    names.ManagedByGangway,
			names.LabelModelServing: ms.Name,
		},
	}
	ref := workloadv1alpha1.GatewayReference{}
	if ms.Spec.GatewayRef != nil {
		ref = *ms.Spec.GatewayRef
		in.Ref = newRef(ref.Namespace, ms.Namespace, ref.Name, ref.SectionName, ref.Host)
		in.Tenure = tenureOf(&ms.ObjectMeta, in.Ref, ms.Status.Host, ms.Status.Conditions)
		in.past = pastOf(in.Tenure, ms.Status.Host, ms.Status.Conditions, ms.Generation)
		if ptr.Deref(ms.Spec.Replicas, 1) > 0 {
			in.ScaleToZero = ref.ScaleToZero
		}
		in.Models, in.AllowedNamespaces = ptr.Deref(ref.Models, nil), ptr.Deref(ref.AllowedNamespaces, nil)
		in.addAliases(ref.Aliases)
		in.weight, in.fallback = ref.Weight, ref.Fallback
		in.paths = ptr.Deref(ref.Paths, nil)
		in.removeTransferParams = ref.TransferParams == workloadv1alpha1.TransferParamsRemove
		in.cors = ref.CORS
		if t := ref.Timeouts; t != nil {
			in.Timeouts = newTimeouts(t.Request, t.BackendRequest)
		}
	}
	requestRole := engine.RequestRole(ms)
	in.Backend.Selector = map[string]string{
		names.LabelModelServing: ms.Name,
		names.LabelRole:         requestRole,
		names.LabelEntry:        names.EntryValue,
	}
	if role := findRole(ms, requestRole); role != nil {
		in.Backend.ContainerPorts = engineplugin.EntryPorts(ms, role)
	} else {
		in.Invalid = fmt.Sprintf("gatewayRef.role %q is not a role of the ModelServing; use one of %s, or omit it to use the first role",
			requestRole, roleNames(ms))
	}
	in.Backend.Port = names.DefaultPort
	if len(in.Backend.ContainerPorts) > 0 {
		in.Backend.Port = in.Backend.ContainerPorts[0]
	}
	if ref.Port != nil {
		in.Backend.Port = *ref.Port
	}
	return in
}

// ForVLLMService returns the part of an Input that follows from v itself.
func ForVLLMService(v *aiinfrav1alpha1.VLLMService) Input {
	in := Input{
		Owner: Owner{
			APIVersion: aiinfrav1alpha1.GroupVersion.String(),
			Kind:       aiinfrav1alpha1.VLLMServiceKind,
			Namespace:  v.Namespace,
			Name:       v.Name,
			UID:        v.UID,
			Created:    v.CreationTimestamp,
		},
		Backend: Backend{
			Selector: map[string]string{names.LabelVLLMService: v.Name},
			Port:     v.Spec.Port,
		},
		Labels: map[string]string{
			names.LabelManagedBy:   names.ManagedByGangway,
			names.LabelVLLMService: v.Name,
		},
		UserLabels: maps.Clone(v.Spec.Labels),
	}
	if in.Backend.Port == 0 {
		in.Backend.Port = names.DefaultPort
	}
	if ref := v.Spec.GatewayRef; ref != nil {
		in.Ref = newRef(ref.Namespace, v.Namespace, ref.Name, ref.SectionName, ref.Host)
		record := (*workloadv1alpha1.HostStatus)(v.Status.Host)
		in.Tenure = tenureOf(&v.ObjectMeta, in.Ref, record, v.Status.Conditions)
		in.past = pastOf(in.Tenure, record, v.Status.Conditions, v.Generation)
		if ptr.Deref(v.Spec.Replicas, 1) > 0 {
			in.ScaleToZero = (*workloadv1alpha1.ScaleToZero)(ref.ScaleToZero)
		}
		in.Models, in.AllowedNamespaces = ptr.Deref(ref.Models, nil), ptr.Deref(ref.AllowedNamespaces, nil)
		in.addAliases(ref.Aliases)
		in.weight, in.fallback = ref.Weight, ref.Fallback
		in.paths = ptr.Deref(ref.Paths, nil)
		in.removeTransferParams = ref.TransferParams == aiinfrav1alpha1.TransferParamsRemove
		in.cors = (*workloadv1alpha1.GatewayCORS)(ref.CORS)
		if t := ref.Timeouts; t != nil {
			in.Timeouts = newTimeouts(t.Request, t.BackendRequest)
		}
	}
	return in
}

func newRef(namespace, ownNamespace, name, sectionName, host string) *Ref {
	if namespace == "" {
		namespace = ownNamespace
	}
	return &Ref{Namespace: namespace, Name: name, SectionName: sectionName, Host: host}
}

// findRole returns nil if there is no such role, which admission rejects.
func findRole(ms *workloadv1alpha1.ModelServing, wanted string) *workloadv1alpha1.Role {
	for i := range ms.Spec.Template.Roles {
		if wanted == ms.Spec.Template.Roles[i].Name {
			return &ms.Spec.Template.Roles[i]
		}
	}
	return nil
}

func roleNames(ms *workloadv1alpha1.ModelServing) string {
	quoted := make([]string, 0, len(ms.Spec.Template.Roles))
	for _, r := range ms.Spec.Template.Roles {
		quoted = append(quoted, strconv.Quote(r.Name))
	}
	return strings.Join(quoted, ", ")
}
