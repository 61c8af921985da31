package weights

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

// historyLimit is how many earlier downloads status.weights keeps. A Deployment keeps the same number of ReplicaSets by
// default.
const historyLimit = 10

// annotationBytes stores the size of the weights (Output.Bytes) on a ControllerRevision or a Deployment, next to the
// commit.
const annotationBytes = "gangway.dev/weights-bytes"

// RecordedBytes returns the size of the weights that RecordBytes stored in an object's annotations, or 0 if it is
// missing or invalid.
func RecordedBytes(o metav1.Object) int64 {
	bytes, err := strconv.ParseUint(o.GetAnnotations()[annotationBytes], 10, 50)
	if err != nil {
		return 0
	}
	return int64(bytes)
}

// RecordBytes stores the size of the weights in an object's annotations. It removes the annotation if bytes is 0.
func RecordBytes(o *metav1.ObjectMeta, bytes int64) {
	delete(o.Annotations, annotationBytes)
	if bytes > 0 {
		metav1.SetMetaDataAnnotation(o, annotationBytes, strconv.FormatInt(bytes, 10))
	}
}

// Source returns a canonical copy of the fields that determine which files are stored in which location. It returns nil
// if spec is nil. With a PersistentVolumeClaim, the Secret and the image only affect how the files get there, so they
// are omitted. Without a claim they are part of each Pod, so a change to them is checked and rolled out like a change
// of the files.
func Source(spec *workloadv1alpha1.WeightsSpec) *workloadv1alpha1.WeightsSpec {
	if spec == nil {
		return nil
	}
	source := &workloadv1alpha1.WeightsSpec{
		Model:      spec.Model,
		Revision:   cmp.Or(spec.Revision, "main"),
		ClaimName:  spec.ClaimName,
		Include:    canonicalPatterns(spec.Include),
		Additional: canonicalAdditional(spec.Additional),
	}
	if spec.ClaimName == "" {
		source.HostPath, source.SecretName, source.Image = spec.HostPath, spec.SecretName, spec.Image
	}
	return source
}

func canonicalPatterns(include []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(include)))
}

// SourceHash returns a hash of a spec's Source. The hash is stored in annotations, so the result for a given spec must
// never change.
func SourceHash(spec *workloadv1alpha1.WeightsSpec) string {
	s := Source(spec)
	parts := []string{s.Model, s.Revision, s.ClaimName}
	if s.ClaimName == "" {
		parts = append(parts, s.HostPath, s.SecretName, s.Image)
	}
	if len(s.Additional) > 0 {
		parts = append(parts, hash(s.Additional))
	}
	return hash(append(parts, s.Include...))
}

func hash(value any) string {
	data, _ := json.Marshal(value) // API types can always be marshaled.
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:8])
}

// splitRecords divides status.weights into the record for the spec's weights, which it creates if necessary, and up to
// historyLimit records of other completed downloads.
func splitRecords(in *Input) (own workloadv1alpha1.WeightsStatus, earlier []workloadv1alpha1.WeightsStatus) {
	s, isFound := Source(in.Spec), false
	own = workloadv1alpha1.WeightsStatus{
		Model: s.Model, Revision: s.Revision, Include: s.Include, Additional: additionalStatus(s, nil),
		ClaimName: s.ClaimName, HostPath: s.HostPath, SecretName: s.SecretName, Image: s.Image,
		EngineFormat: string(askedFormat(in)),
	}
	if in.hasKnownFiles() {
		own.EngineFormat = string(in.KnownChoice.Asked)
	}
	for _, r := range in.Records {
		switch {
		case !isFound && in.matchesSpec(&r):
			own, isFound = r, true
		case r.Commit != "" && len(earlier) < historyLimit:
			r.Failures, r.LastJobTime, r.JobRemoved = 0, nil, false
			earlier = append(earlier, r)
		}
	}
	return own, earlier
}

func isRecordOf(r *workloadv1alpha1.WeightsStatus, source *workloadv1alpha1.WeightsSpec) bool {
	hasSameLocation := r.ClaimName == source.ClaimName && r.HostPath == source.HostPath
	hasSameAdditional := equality.Semantic.DeepEqual(additionalSpec(r), source.Additional)
	return hasFilesOf(r, source) && hasSameAdditional && hasSameLocation && r.SecretName == source.SecretName && r.Image == source.Image
}

func filesOf(r *workloadv1alpha1.WeightsStatus, namespace, commit string) weightsmount.Files {
	spec := &workloadv1alpha1.WeightsSpec{Model: r.Model, Include: r.Include, Additional: additionalSpec(r), ClaimName: r.ClaimName, HostPath: r.HostPath}
	return weightsmount.Files{Spec: spec, Namespace: namespace, Commit: commit, Format: requestedFormat(r), Additional: weightsmount.CommitsOf(r.Additional)}
}

func hasFilesOf(r *workloadv1alpha1.WeightsStatus, source *workloadv1alpha1.WeightsSpec) bool {
	return r.Model == source.Model && r.Revision == source.Revision && slices.Equal(r.Include, source.Include)
}

// commitInAnyLocation returns the commit of the newest download of a spec's files, regardless of where they were
// stored, or "". A user who moves a model to another volume or adds a draft model wants the same weights as before,
// even if the branch has moved.
func commitInAnyLocation(records []workloadv1alpha1.WeightsStatus, spec *workloadv1alpha1.WeightsSpec) string {
	source := Source(spec)
	for i := range records {
		if r := &records[i]; r.Commit != "" && hasFilesOf(r, source) {
			return r.Commit
		}
	}
	return ""
}
