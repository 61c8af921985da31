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

// historyLimit is the number of earlier downloads in a status. A Deployment keeps as many ReplicaSets.
const historyLimit = 10

// annotationBytes has Output.Bytes on a ControllerRevision or a Deployment, beside the commit.
const annotationBytes = "gangway.dev/weights-bytes"

// RecordedBytes returns the value of annotationBytes, or 0.
func RecordedBytes(o metav1.Object) int64 {
	bytes, err := strconv.ParseUint(o.GetAnnotations()[annotationBytes], 10, 50)
	if err != nil {
		return 0
	}
	return int64(bytes)
}

// RecordBytes sets annotationBytes, or removes it for 0.
func RecordBytes(o *metav1.ObjectMeta, bytes int64) {
	delete(o.Annotations, annotationBytes)
	if bytes > 0 {
		metav1.SetMetaDataAnnotation(o, annotationBytes, strconv.FormatInt(bytes, 10))
	}
}

// Source returns the fields that say which files are in which place, in a canonical form; nil for nil. With a claim, the
// Secret and the image only say how the files get there. Without one they are a part of each Pod, so a change of them is
// checked and rolled out like one of the files.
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

// SourceHash identifies a Source in annotations, so its result must never change.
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
	data, _ := json.Marshal(value) // API types always have a JSON form.
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:8])
}

// splitRecords returns the record of a spec, which may be new, and those of the other complete downloads.
func splitRecords(in *Input) (own workloadv1alpha1.WeightsStatus, earlier []workloadv1alpha1.WeightsStatus) {
	s, isFound := Source(in.Spec), false
	own = workloadv1alpha1.WeightsStatus{
		Model: s.Model, Revision: s.Revision, Include: s.Include, Additional: additionalStatus(s, ""),
		ClaimName: s.ClaimName, HostPath: s.HostPath, SecretName: s.SecretName, Image: s.Image,
		EngineFormat: string(askedFormat(in)),
	}
	if in.hasKnownFiles() {
		own.EngineFormat = string(in.KnownChoice.Asked)
	}
	for _, r := range in.Records {
		switch {
		case !isFound && in.isOwn(&r):
			own, isFound = r, true
		case r.Commit != "" && len(earlier) < historyLimit:
			r.Failures, r.LastJobTime, r.JobRemoved = 0, nil, false
			earlier = append(earlier, r)
		}
	}
	return own, earlier
}

func isRecordOf(r *workloadv1alpha1.WeightsStatus, source *workloadv1alpha1.WeightsSpec) bool {
	hasSamePlace := r.ClaimName == source.ClaimName && r.HostPath == source.HostPath
	hasSameAdditional := equality.Semantic.DeepEqual(additionalSpec(r), source.Additional)
	return hasFilesOf(r, source) && hasSameAdditional && hasSamePlace && r.SecretName == source.SecretName && r.Image == source.Image
}

func filesOf(r *workloadv1alpha1.WeightsStatus, namespace, commit string) weightsmount.Files {
	spec := &workloadv1alpha1.WeightsSpec{Model: r.Model, Include: r.Include, Additional: additionalSpec(r), ClaimName: r.ClaimName, HostPath: r.HostPath}
	return weightsmount.Files{Spec: spec, Namespace: namespace, Commit: commit, Format: requestedFormat(r), Additional: weightsmount.CommitsOf(r.Additional)}
}

func hasFilesOf(r *workloadv1alpha1.WeightsStatus, source *workloadv1alpha1.WeightsSpec) bool {
	return r.Model == source.Model && r.Revision == source.Revision && slices.Equal(r.Include, source.Include)
}

// commitInAnyPlace returns the commit of the newest download of a spec's files, or "". Whoever moves a model to another
// place, or adds a draft, wants the same model there, also if its branch has moved.
func commitInAnyPlace(records []workloadv1alpha1.WeightsStatus, spec *workloadv1alpha1.WeightsSpec) string {
	source := Source(spec)
	for i := range records {
		if r := &records[i]; r.Commit != "" && hasFilesOf(r, source) {
			return r.Commit
		}
	}
	return ""
}
