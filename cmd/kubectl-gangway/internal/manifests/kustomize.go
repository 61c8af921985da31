package manifests

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/internal/textfile"
)

const kustomizeGroup = "kustomize.config.k8s.io"

// kustomizationKind returns Kustomization or Component for a kustomization file, and "" for any other file. It checks the API group
// because Flux also has a kind named Kustomization, which is often stored in a file named kustomization.yaml.
func kustomizationKind(file string) string {
	if !slices.Contains(konfig.RecognizedKustomizationFileNames(), filepath.Base(file)) {
		return ""
	}
	data, err := os.ReadFile(file)
	var header metav1.TypeMeta
	_ = yaml.Unmarshal(data, &header) // The build reports a syntax error.
	if err != nil || header.APIVersion != "" && header.GroupVersionKind().Group != kustomizeGroup {
		return ""
	}
	return cmp.Or(header.Kind, types.KustomizationKind)
}

// directoryKind returns the kind of a directory's kustomization file, Kustomization or Component. It returns "" if the
// directory has no such file.
func directoryKind(dir string) (kind string) {
	for _, name := range konfig.RecognizedKustomizationFileNames() {
		kind = cmp.Or(kind, kustomizationKind(filepath.Join(dir, name)))
	}
	return kind
}

// KustomizationBeside returns the directory of a manifest if that directory has a kustomization, and otherwise "".
func KustomizationBeside(file string) string {
	if info, err := os.Stat(file); err != nil || info.IsDir() || kustomizationKind(file) != "" || directoryKind(filepath.Dir(file)) == "" {
		return ""
	}
	return filepath.Dir(file)
}

// build is the result of building one kustomization.
type build struct {
	dir     string
	objects []*unstructured.Unstructured
	err     error
	// included lists the resolved directories of all kustomizations that the build has read, including its own.
	included []string
}

// buildOutermost builds the kustomizations that no other kustomization uses as a base or component.
func buildOutermost(dirs []string) (outermost []build, _ error) {
	var all []build
	for _, dir := range dirs {
		if len(dirs) == 1 || directoryKind(dir) != types.ComponentKind {
			all = append(all, kustomize(dir))
		}
	}
	builtBy := map[string]string{}
	for _, b := range all {
		includesIt := func(other build) bool {
			return other.dir != b.dir && other.err == nil && slices.Contains(other.included, resolve(b.dir))
		}
		if slices.ContainsFunc(all, includesIt) {
			continue
		}
		if b.err != nil {
			return nil, b.err
		}
		for _, obj := range b.objects {
			id := fmt.Sprint(obj.GroupVersionKind().GroupKind(), "/", obj.GetNamespace(), "/", obj.GetName())
			if other := cmp.Or(builtBy[id], b.dir); other != b.dir && obj.GetKind() != "Namespace" {
				return nil, fmt.Errorf("the kustomizations %s and %s both produce %s %q, so they cannot be for the same cluster: use only one of these directories",
					other, b.dir, obj.GetKind(), obj.GetName())
			}
			builtBy[id] = b.dir
		}
		outermost = append(outermost, b)
	}
	return outermost, nil
}

func resolve(dir string) string {
	resolved, _, _ := filesys.MakeFsOnDisk().CleanedAbs(dir) // This cannot fail, because the directory was just read.
	return resolved.String()
}

// kustomize builds a directory without running plugins, as kubectl apply -k does. Unlike kubectl, it does not download
// anything, because the user has asked only to read a directory. A remote reference is an error.
func kustomize(dir string) build {
	files := &localFiles{FileSystem: filesys.MakeFsOnDisk()}
	options := krusty.MakeDefaultOptions()
	options.Reorder = krusty.ReorderOptionLegacy
	// Use an absolute path, because kustomize would treat a relative path such as github.com/org/repo as a remote repository.
	resources, err := krusty.MakeKustomizer(options).Run(files, resolve(dir))
	var data []byte
	if err == nil {
		data, err = resources.AsYaml()
	}
	b := build{dir: dir, included: files.kustomizations}
	switch {
	case files.remote != "":
		b.err = fmt.Errorf("the kustomization %s needs %s, which the plan does not download: "+
			"run kubectl kustomize %[1]s -o DIRECTORY/all.yaml, and use that directory instead", dir, files.remote)
	case err != nil:
		b.err = fmt.Errorf("build the kustomization %s: %s; if it needs plugins, Helm or other flags, "+
			"run kustomize build %[1]s -o DIRECTORY/all.yaml with them, and use that directory instead", dir, strings.Join(strings.Fields(err.Error()), " "))
	default:
		b.objects, b.err = decode(newBuilder().Stream(bytes.NewReader(data), dir))
	}
	return b
}

// localFiles is a file system that returns an error for any file that would make kustomize download something. It
// exists because the kustomize library has no option to disable downloads.
type localFiles struct {
	filesys.FileSystem
	kustomizations []string
	// remote is the first remote reference that was found.
	remote string
}

func (f *localFiles) ReadFile(path string) ([]byte, error) {
	data, err := f.FileSystem.ReadFile(path)
	if err != nil {
		return nil, err
	}
	isKustomization := slices.Contains(konfig.RecognizedKustomizationFileNames(), filepath.Base(path))
	if isKustomization {
		f.kustomizations = append(f.kustomizations, filepath.Dir(path))
	}
	if f.remote = cmp.Or(f.remote, remoteInFile(textfile.Decode(data), isKustomization)); f.remote != "" {
		return nil, fmt.Errorf("%s is remote", f.remote)
	}
	return data, nil
}

// pathFields are the fields that can contain a path or URL, in a kustomization or in a built-in plugin's configuration.
var pathFields = []string{
	"resources", "bases", "components", "generators", "transformers", "validators", "crds", "configurations",
	"patchesstrategicmerge", "path", "paths", "files", "env", "envs", "targetfilepath",
}

// remoteReference matches URLs and the short forms of Git repository addresses. In a generator's file list, a URL can follow "key=".
var remoteReference = regexp.MustCompile(`(?i)^(([^=]*=)?[a-z]+://|git::|github\.com[/:]|[a-z][a-z0-9-]*@)`)

// remoteInFile returns a remote reference from a kustomization file or a built-in plugin's configuration, or "" if there is none.
func remoteInFile(data []byte, isKustomization bool) string {
	for decoder := utilyaml.NewYAMLToJSONDecoder(bytes.NewReader(data)); ; {
		var document any
		if decoder.Decode(&document) != nil {
			return "" // The file has ended, or has a syntax error that also stops kustomize.
		}
		if remote := remoteIn(document, isKustomization, false); remote != "" {
			return remote
		}
	}
}

// remoteIn returns a remote reference in a decoded YAML value, or "". isConfig is true inside a kustomization or a plugin's
// configuration, and isPath is true inside one of the pathFields.
func remoteIn(value any, isConfig, isPath bool) (remote string) {
	switch value := value.(type) {
	case string:
		if isPath && !strings.Contains(value, "\n") && remoteReference.MatchString(value) {
			return value
		}
		if isPath { // A plugin can be configured inline.
			return remoteInFile([]byte(value), false)
		}
	case []any:
		for _, item := range value {
			remote = cmp.Or(remote, remoteIn(item, isConfig, isPath))
		}
	case map[string]any:
		isConfig = isConfig || value["apiVersion"] == konfig.BuiltinPluginApiVersion
		for key, item := range value {
			remote = cmp.Or(remote, remoteIn(item, isConfig, isConfig && slices.Contains(pathFields, strings.ToLower(key))))
		}
	}
	return remote
}
