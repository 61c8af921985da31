package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/partial"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/types"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

const (
	chartDir = "charts/gangway"
	// imageAnnotation of Chart.yaml tells the template gangway.image the image of the release.
	imageAnnotation = "gangway.dev/image"
	namespace       = "gangway-system"
)

// buildChart returns the chart of a release, for the registry and as a file. `helm package` and `helm push` would put
// the times of files into both, so that a second run could not recognize what the first one has published.
func buildChart(r release, image v1.Hash) (artifact, file, error) {
	metadata, err := chartMetadata(r, image)
	if err != nil {
		return artifact{}, file{}, err
	}
	files, err := readFiles(chartDir)
	if err != nil {
		return artifact{}, file{}, err
	}
	for i, f := range files {
		if f.name == "Chart.yaml" {
			files[i].content = metadata
		}
		files[i].name = "gangway/" + f.name
	}
	content, err := packTar(files, r.time)
	if err != nil {
		return artifact{}, file{}, err
	}
	chart, err := chartArtifact(r.chart, metadata, content)
	return chart, file{name: "gangway-" + r.chart.TagStr() + ".tgz", content: content}, err
}

// packTar returns an archive that depends only on the arguments, and not on the user and the umask of the build.
func packTar(files []file, modified time.Time) ([]byte, error) {
	var out bytes.Buffer
	compressed, err := gzip.NewWriterLevel(&out, gzip.BestCompression)
	if err != nil {
		return nil, err
	}
	w := tar.NewWriter(compressed)
	for _, f := range files {
		header := &tar.Header{Name: f.name, Mode: 0o644, ModTime: modified, Size: int64(len(f.content))}
		if err := w.WriteHeader(header); err != nil {
			return nil, err
		}
		if _, err := w.Write(f.content); err != nil {
			return nil, err
		}
	}
	err = errors.Join(w.Close(), compressed.Close())
	return out.Bytes(), err
}

// chartMetadata returns Chart.yaml with the versions and the image of a release.
func chartMetadata(r release, image v1.Hash) ([]byte, error) {
	text, err := os.ReadFile(filepath.Join(chartDir, "Chart.yaml"))
	if err != nil {
		return nil, err
	}
	metadata := map[string]any{}
	if err := yaml.Unmarshal(text, &metadata); err != nil {
		return nil, err
	}
	metadata["version"], metadata["appVersion"] = r.chart.TagStr(), r.image.TagStr()
	if err := unstructured.SetNestedField(metadata, r.image.Digest(image.String()).Name(), "annotations", imageAnnotation); err != nil {
		return nil, err
	}
	return yaml.Marshal(metadata)
}

// chartArtifact returns a chart as Helm stores it in a registry: Chart.yaml as the configuration, and the archive as the only layer.
func chartArtifact(tag name.Tag, metadata, content []byte) (artifact, error) {
	config, err := yaml.YAMLToJSON(metadata)
	if err != nil {
		return artifact{}, err
	}
	blobs := []v1.Layer{
		static.NewLayer(config, "application/vnd.cncf.helm.config.v1+json"),
		static.NewLayer(content, "application/vnd.cncf.helm.chart.content.v1.tar+gzip"),
	}
	var descriptors []v1.Descriptor
	for _, blob := range blobs {
		descriptor, err := partial.Descriptor(blob)
		if err != nil {
			return artifact{}, err
		}
		descriptors = append(descriptors, *descriptor)
	}
	manifest, err := json.Marshal(v1.Manifest{SchemaVersion: 2, MediaType: types.OCIManifestSchema1, Config: descriptors[0], Layers: descriptors[1:]})
	if err != nil {
		return artifact{}, err
	}
	digest, _, err := v1.SHA256(bytes.NewReader(manifest))
	return artifact{tag: tag, digest: digest, manifest: ociManifest(manifest), blobs: blobs}, err
}

// ociManifest is an encoded manifest that can be pushed.
type ociManifest []byte

func (m ociManifest) RawManifest() ([]byte, error)      { return m, nil }
func (ociManifest) MediaType() (types.MediaType, error) { return types.OCIManifestSchema1, nil }

// installManifest returns the namespace, followed by what the chart installs by default. None of that needs a CRD of
// another project, so one `kubectl apply` installs it in an empty cluster. It leaves the chart in the working directory.
func installManifest(ctx context.Context, chart file) (file, error) {
	content, err := os.ReadFile("config/manager/namespace.yaml")
	if err != nil {
		return file{}, err
	}
	if err := os.WriteFile(chart.name, chart.content, 0o644); err != nil {
		return file{}, err
	}
	objects, err := output(ctx, "helm", "template", "gangway", chart.name, "--namespace="+namespace)
	return file{name: "install.yaml", content: fmt.Appendln(content, objects)}, err
}
