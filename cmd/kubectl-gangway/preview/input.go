package preview

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/manifests"
)

var (
	modelServingKind = workloadv1alpha1.GroupVersion.WithKind(workloadv1alpha1.ModelServingKind)
	vllmServiceKind  = aiinfrav1alpha1.GroupVersion.WithKind(aiinfrav1alpha1.VLLMServiceKind)
	autoscalerKind   = gangwayv1alpha1.GroupVersion.WithKind("ModelAutoscaler")
	namespaceKind    = corev1.SchemeGroupVersion.WithKind("Namespace")
)

// readInput reads the objects that -f and -k select. It does not contact the cluster, so the cluster does not need to
// know their kinds.
func (o *options) readInput() ([]*unstructured.Unstructured, error) {
	files := o.files.ToOptions()
	all, kustomizations, err := manifests.ReadInput(files, o.In)
	if err != nil {
		return nil, err
	}
	o.isKustomized = files.Kustomize != "" || len(kustomizations) > 0
	for _, dir := range kustomizations {
		o.note(fmt.Sprintf("%s is a kustomization, so the plan is for kubectl apply -k %[1]s", dir))
	}
	for _, file := range files.Filenames {
		if dir := manifests.KustomizationBeside(file); dir != "" && slices.ContainsFunc(all, isPlanned) {
			o.note(fmt.Sprintf("%s is read without the kustomization beside it; to include that, use -k %s", file, dir))
		}
	}
	return all, checkKinds(all)
}

// readDir reads all manifests under --from-dir. The directory may be empty.
func (o *options) readDir() ([]*unstructured.Unstructured, error) {
	info, err := os.Stat(o.fromDir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("--from-dir=%s: there is no such directory; if nothing is deployed yet, use an empty directory", o.fromDir)
	case err != nil:
		return nil, fmt.Errorf("--from-dir: %w", err)
	case !info.IsDir():
		return nil, fmt.Errorf("--from-dir=%s: this is not a directory", o.fromDir)
	}
	all, kustomizations, err := manifests.ReadDir(o.fromDir, true)
	if err == nil {
		err = checkKinds(all)
	}
	if err != nil {
		return nil, fmt.Errorf("--from-dir=%s: %w", o.fromDir, err)
	}
	if len(kustomizations) > 0 && !o.isKustomized && !o.fromKthena {
		o.note(fmt.Sprintf("the kustomization %s was built, but the input is compared as it is; if it belongs to a kustomization too, use -k", kustomizations[0]))
	}
	return all, nil
}

// isPlanned reports whether the plan command covers an object, which is true for models and ModelAutoscalers.
func isPlanned(obj *unstructured.Unstructured) bool {
	return isModel(obj) || obj.GroupVersionKind() == autoscalerKind
}

// selectPlanned returns the objects that the plan covers, and the kind and name of the objects that it skips. It
// returns an error if the plan would cover nothing.
func selectPlanned(all []*unstructured.Unstructured) (planned []*unstructured.Unstructured, others []string, err error) {
	for _, obj := range all {
		if isPlanned(obj) {
			planned = append(planned, obj)
		} else if !isClaim(obj) || !slices.ContainsFunc(all, isPlanned) { // planClaims checks the DRA claims that accompany a model.
			others = append(others, fmt.Sprintf("%s %q", obj.GetKind(), obj.GetName()))
		}
	}
	if len(planned) > 0 {
		return planned, others, nil
	}
	if len(others) == 0 {
		return nil, nil, errors.New("the input contains no objects; it must contain a ModelServing or a VLLMService")
	}
	return nil, nil, fmt.Errorf("the input contains no ModelServing or VLLMService, only %s", cli.Shorten(others, 3))
}

// setNamespace gives an object the default namespace if it has none, as kubectl apply does. A different namespace is an
// error only if enforced is true, which means that the user passed --namespace.
func setNamespace(obj *unstructured.Unstructured, namespace string, enforced bool) error {
	switch actual := obj.GetNamespace(); {
	case actual == "":
		obj.SetNamespace(namespace)
	case enforced && actual != namespace:
		return fmt.Errorf("%s %q has the namespace %q, but --namespace is %q: remove the flag, or correct one of them",
			obj.GetKind(), obj.GetName(), actual, namespace)
	}
	return nil
}
