package modelinfo

import (
	"cmp"
	"path"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// ID identifies a model. In GPU accounting, it can also identify another workload that owns Pods, such as a Job.
type ID struct {
	Namespace string `json:"namespace"`
	// Kind is spelled as in a kubectl argument: "ms", "vllm", or another kind such as "job". APIKind returns the
	// spelling used in manifests.
	Kind string `json:"kind"`
	Name string `json:"name"`
}

// The values of ID.Kind for models.
const (
	ModelServing = "ms"
	VLLMService  = "vllm"
)

// kinds maps each short model kind to its API group, its API kind and the label on its Pods.
var kinds = map[string]struct{ group, apiKind, podLabel string }{
	ModelServing: {workloadv1alpha1.GroupName, workloadv1alpha1.ModelServingKind, podmeta.LabelModelServing},
	VLLMService:  {aiinfrav1alpha1.GroupName, aiinfrav1alpha1.VLLMServiceKind, podmeta.LabelVLLMService},
}

// NewID returns an ID, given the kind as spelled in a manifest, such as "ModelServing". A kind that is not a model
// keeps its spelling.
func NewID(apiKind, namespace, name string) ID {
	for short, kind := range kinds {
		if kind.apiKind == apiKind {
			return ID{namespace, short, name}
		}
	}
	return ID{namespace, apiKind, name}
}

// ControllerOf returns the model that controls an object, such as a Service or an HTTPRoute. It returns the zero ID if no model does.
func ControllerOf(object metav1.Object) ID {
	ref := metav1.GetControllerOfNoCopy(object)
	if ref == nil {
		return ID{}
	}
	group := schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).Group // Another project may have a kind of the same name.
	for short, kind := range kinds {
		if kind.group == group && kind.apiKind == ref.Kind {
			return ID{object.GetNamespace(), short, ref.Name}
		}
	}
	return ID{}
}

// IsModel reports whether the ID names a ModelServing or VLLMService.
func (id ID) IsModel() bool { return id.Kind == ModelServing || id.Kind == VLLMService }

// APIKind returns the kind as a manifest spells it, such as "ModelServing".
func (id ID) APIKind() string { return cmp.Or(kinds[id.Kind].apiKind, id.Kind) }

// Group returns the API group of the model's kind, or "" if the ID is not a model.
func (id ID) Group() string { return kinds[id.Kind].group }

// PodLabel returns the key of the Pod label that holds the model's name.
func (id ID) PodLabel() string { return kinds[id.Kind].podLabel }

// Compare orders IDs by namespace, kind and name.
func (id ID) Compare(other ID) int {
	return cmp.Or(cmp.Compare(id.Namespace, other.Namespace), cmp.Compare(id.Kind, other.Kind), cmp.Compare(id.Name, other.Name))
}

// String returns an argument for kubectl, such as "ms/llama".
func (id ID) String() string { return id.Kind + "/" + id.Name }

// SeenFrom formats the ID for a reader in the given namespace. It is like String, but appends the ID's namespace if
// that is different.
func (id ID) SeenFrom(namespace string) string {
	if id.Namespace == namespace {
		return id.String()
	}
	return id.String() + " in namespace " + id.Namespace
}

// Path returns the ID as it appears in the console's URLs, such as "default/ms/llama".
func (id ID) Path() string { return path.Join(id.Namespace, id.Kind, id.Name) }

// Key returns the string by which the data plane identifies a model, such as "ModelServing/default/llama". Proxy Pods
// store it in their Leases, so its format must not change.
func (id ID) Key() string { return id.APIKind() + "/" + id.Namespace + "/" + id.Name }

// ParseKey parses the result of Key. It ignores additional segments, such as the port in a backend's name.
func ParseKey(key string) ID {
	apiKind, rest, _ := strings.Cut(key, "/")
	namespace, rest, _ := strings.Cut(rest, "/")
	name, _, _ := strings.Cut(rest, "/")
	return NewID(apiKind, namespace, name)
}
