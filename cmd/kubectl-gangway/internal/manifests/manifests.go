// Package manifests reads Kubernetes objects from files, as kubectl apply does. Unlike kubectl apply -f, it builds the
// kustomizations in a directory and rejects Helm templates, because neither patches nor templates are complete objects.
package manifests

import (
	"bytes"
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

	"github.com/gangway-serving/gangway/internal/textfile"
)

// ReadInput returns the objects that the -f and -k flags select, and the directories of the kustomizations that it built for -f.
func ReadInput(options resource.FilenameOptions, stdin io.Reader) (all []*unstructured.Unstructured, kustomizations []string, _ error) {
	if options.Kustomize != "" {
		all, err := decode(newBuilder().FilenameParam(false, &options))
		return all, nil, err
	}
	for _, name := range options.Filenames {
		objects, built, err := readArgument(name, options.Recursive, stdin)
		if err != nil {
			return nil, nil, err
		}
		all, kustomizations = append(all, objects...), append(kustomizations, built...)
	}
	return all, kustomizations, nil
}

// readArgument reads the objects for one value of -f, which can be a file, a directory, a URL, a glob pattern, or "-"
// for stdin.
func readArgument(name string, recursive bool, stdin io.Reader) (all []*unstructured.Unstructured, kustomizations []string, err error) {
	info, statErr := os.Stat(name)
	switch {
	case name == "-":
		all, err = readStdin(stdin)
	case statErr != nil:
		if matches, _ := filepath.Glob(name); len(matches) > 0 && !slices.Contains(matches, name) {
			return ReadInput(resource.FilenameOptions{Filenames: matches, Recursive: recursive}, stdin)
		}
		all, err = decode(newBuilder().FilenameParam(false, &resource.FilenameOptions{Filenames: []string{name}}))
	case info.IsDir():
		return ReadDir(name, recursive)
	case kustomizationKind(name) != "":
		return ReadDir(filepath.Dir(name), false)
	default:
		all, err = readFile(name)
	}
	return all, nil, err
}

// ReadDir returns the objects in a directory, and the directories of the kustomizations that it built.
func ReadDir(dir string, recursive bool) (all []*unstructured.Unstructured, kustomizations []string, _ error) {
	files, roots, err := walk(dir, recursive)
	if err != nil {
		return nil, nil, err
	}
	builds, err := buildOutermost(roots)
	if err != nil {
		return nil, nil, err
	}
	for _, b := range builds {
		all, kustomizations = append(all, b.objects...), append(kustomizations, b.dir)
	}
	for _, file := range files {
		objects, err := readFile(file)
		if err != nil {
			return nil, nil, err
		}
		all = append(all, objects...)
	}
	return all, kustomizations, nil
}

// walk returns the directories that have a kustomization, and the manifests outside those directories. If dir itself has a
// kustomization, walk returns only dir, because the kustomization decides which files to include.
func walk(dir string, recursive bool) (files, roots []string, _ error) {
	if directoryKind(dir) != "" {
		return nil, []string{dir}, nil
	}
	// The trailing separator makes WalkDir follow dir if it is a symbolic link.
	top := filepath.Clean(dir) + string(filepath.Separator)
	err := filepath.WalkDir(top, func(path string, entry fs.DirEntry, err error) error {
		isInKustomization := slices.ContainsFunc(roots, func(root string) bool { return strings.HasPrefix(path, root+string(filepath.Separator)) })
		switch {
		case err != nil || path == top:
			return err
		case entry.IsDir() && !recursive:
			return filepath.SkipDir
		case entry.IsDir() && directoryKind(path) != "":
			roots = append(roots, path)
		case !entry.IsDir() && !isInKustomization && slices.Contains(resource.FileExtensions, filepath.Ext(path)):
			files = append(files, path)
		}
		return nil
	})
	return files, roots, err
}

func readStdin(stdin io.Reader) ([]*unstructured.Unstructured, error) {
	data, err := io.ReadAll(stdin)
	if err != nil {
		return nil, fmt.Errorf("read standard input: %w", err)
	}
	return decode(newBuilder().Stream(bytes.NewReader(textfile.Decode(data)), "standard input"))
}

func readFile(file string) ([]*unstructured.Unstructured, error) {
	if err := checkNotHelm(file); err != nil {
		return nil, err
	}
	all, err := decode(newBuilder().Path(false, file))
	if err != nil && isTemplate(file) {
		return nil, errors.New(err.Error() + "; if the file is a template, render it first, for example with helm template")
	}
	return all, err
}

func newBuilder() *resource.Builder { return resource.NewLocalBuilder().Unstructured() }

func decode(builder *resource.Builder) ([]*unstructured.Unstructured, error) {
	infos, err := builder.Flatten().Do().Infos()
	if err != nil {
		// Shorten the decoder's message, which can quote the whole document or mention Go types.
		message, _, _ := strings.Cut(err.Error(), " in '{")
		message, _, _ = strings.Cut(message, " into Go value")
		if file, found := strings.CutPrefix(message, "unable to decode "); found {
			message = strings.Replace(file, ": ", " is not a manifest: ", 1)
		}
		return nil, errors.New(message + syntaxAdvice(message))
	}
	all := make([]*unstructured.Unstructured, 0, len(infos))
	for _, info := range infos {
		obj := info.Object.(*unstructured.Unstructured)
		if obj.GroupVersionKind().Group == kustomizeGroup {
			return nil, errors.New(info.Source + " is a kustomization: name it kustomization.yaml, and pass its directory with -k")
		}
		all = append(all, obj)
	}
	return all, nil
}

// syntaxAdvice returns text to append to a parser's error message, which suggests the usual fix. It returns "" for an
// unfamiliar error.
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
