package vllm

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"io"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// annotationRecord holds a Deployment's record as JSON, compressed with gzip and encoded with base64. Without
// compression, a large spec could exceed the size limit for annotations. Kubernetes copies the annotation to the
// template's ReplicaSet.
const annotationRecord = "gangway.dev/pod-template"

// maxRecordBytes limits the decompressed size of a record. It has space for two objects of the largest size that etcd
// accepts by default.
const maxRecordBytes = 3 << 20

// record is a Pod template together with the source that it stands for. Any release may have generated the template.
type record struct {
	Source source `json:"source"`
	// Template has neither Kueue's metadata nor the annotations of other clients.
	Template corev1.PodTemplateSpec `json:"template"`

	// annotation is the value that the record was read from, or "" if the record is not stored yet.
	annotation string
}

// readRecord returns the record of a Deployment or a ReplicaSet, or nil if it is missing or damaged.
func readRecord(o metav1.Object) *record {
	r := &record{annotation: o.GetAnnotations()[annotationRecord]}
	text, err := gzip.NewReader(base64.NewDecoder(base64.StdEncoding, strings.NewReader(r.annotation)))
	if err != nil {
		return nil
	}
	data, err := io.ReadAll(io.LimitReader(text, maxRecordBytes))
	if err != nil || json.Unmarshal(data, r) != nil || serverOf(&r.Template.Spec) == nil {
		return nil
	}
	return r
}

// writeTo stores the record in a Deployment's annotations. A record that was read keeps its exact bytes, because
// another release might encode it differently, which would cause a needless write.
func (r *record) writeTo(o *metav1.ObjectMeta) {
	value := r.annotation
	if value == "" {
		// API types can always be encoded, and writes to a buffer cannot fail.
		var packed bytes.Buffer
		text := gzip.NewWriter(&packed)
		_ = json.NewEncoder(text).Encode(r)
		_ = text.Close()
		value = base64.StdEncoding.EncodeToString(packed.Bytes())
	}
	metav1.SetMetaDataAnnotation(o, annotationRecord, value)
}
