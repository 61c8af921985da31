package preview

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/cli-runtime/pkg/resource"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
)

var (
	modelServingKind = workloadv1alpha1.GroupVersion.WithKind(workloadv1alpha1.ModelServingKind)
	vllmServiceKind  = aiinfrav1alpha1.GroupVersion.WithKind(aiinfrav1alpha1.VLLMServiceKind)
	autoscalerKind   = gangwayv1alpha1.GroupVersion.WithKind("ModelAutoscaler")
)

// readInput reads the objects that the flags select in the same way as kubectl apply. The objects are not sent to a
// cluster, so it need not know their kinds.
func readInput(options resource.FilenameOptions, stdin io.Reader) ([]*unstructured.Unstructured, error) {
	builder := resource.NewLocalBuilder().Unstructured()
	if slices.Contains(options.Filenames, "-") {
		options.Filenames = slices.DeleteFunc(slices.Clone(options.Filenames), func(name string) bool { return name == "-" })
		builder.Stream(stdin, "standard input")
	}
	if len(options.Filenames) > 0 || options.Kustomize != "" {
		builder.FilenameParam(false, &options)
	}
	return objects(builder)
}

// readDir reads all manifests below a directory. There may be none.
func readDir(dir string) ([]*unstructured.Unstructured, error) {
	info, err := os.Stat(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("--from-dir=%s: there is no such directory; if nothing is deployed yet, use an empty directory", dir)
	case err != nil:
		return nil, fmt.Errorf("--from-dir: %w", err)
	case !info.IsDir():
		return nil, fmt.Errorf("--from-dir=%s: this is not a directory", dir)
	}
	found := false
	err = filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
		found = found || slices.Contains(resource.FileExtensions, filepath.Ext(path))
		return err
	})
	if err != nil || !found {
		return nil, err // The builder requires a file.
	}
	all, err := objects(resource.NewLocalBuilder().Unstructured().Path(true, dir))
	if err != nil {
		return nil, fmt.Errorf("--from-dir=%s: %w", dir, err)
	}
	return all, nil
}

func objects(builder *resource.Builder) ([]*unstructured.Unstructured, error) {
	infos, err := builder.Flatten().Do().Infos()
	if err != nil {
		// The decoder repeats the complete document, or describes its own types.
		message, _, _ := strings.Cut(err.Error(), " in '{")
		message, _, _ = strings.Cut(message, " into Go value")
		if file, found := strings.CutPrefix(message, "unable to decode "); found {
			message = strings.Replace(file, ": ", " is not a manifest: ", 1)
		}
		return nil, errors.New(message + syntaxAdvice(message))
	}
	all := make([]*unstructured.Unstructured, 0, len(infos))
	for _, info := range infos {
		all = append(all, info.Object.(*unstructured.Unstructured))
	}
	return all, checkKinds(all)
}

// syntaxAdvice names the usual causes of the parser's errors.
func syntaxAdvice(message string) string {
	switch {
	case strings.Contains(message, "cannot start any token"):
		return "; indent with spaces instead of tabs, remove Markdown ``` lines, and quote values that start with @ or `"
	case strings.Contains(message, "mapping values are not allowed"), strings.Contains(message, "could not find expected ':'"):
		return "; check the indentation of that line and the previous one, and that each key ends with a colon and a regular space, not a no-break space"
	case strings.Contains(message, "'Kind' is missing"):
		return "; each object, including those in a List, needs a kind and an apiVersion with at most one /"
	case strings.Contains(message, "no Items field"):
		return "; a List cannot contain a List"
	}
	return ""
}

// isPlanned reports whether the command shows what happens to an object.
func isPlanned(obj *unstructured.Unstructured) bool {
	kind := obj.GroupVersionKind()
	return kind == modelServingKind || kind == vllmServiceKind || kind == autoscalerKind
}

// selectPlanned splits the objects into the planned ones, and a description of each other object.
func selectPlanned(all []*unstructured.Unstructured) (planned []*unstructured.Unstructured, others []string, err error) {
	for _, obj := range all {
		if isPlanned(obj) {
			planned = append(planned, obj)
		} else if !isClaim(obj) || !slices.ContainsFunc(all, isPlanned) { // planClaims checks the claims that come with a model.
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

// setNamespace sets the namespace of an object that has none, as kubectl apply does. Only the flag --namespace excludes
// objects with another namespace.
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
