package weightsmount

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/weights/download"
)

// annotationChoice records Choice.Asked and Choice.Found as ASKED/FOUND on a ControllerRevision or a Deployment, next
// to the commit.
const annotationChoice = "gangway.dev/weights-format"

// annotationWithoutShell records Choice.WithoutShell on a ControllerRevision.
const annotationWithoutShell = "gangway.dev/weights-without-shell"

// annotationWithoutSubPath records Choice.WithoutSubPath on a ControllerRevision.
const annotationWithoutSubPath = "gangway.dev/weights-without-subpath"

// annotationExtendedCaches records Choice.ExtendedCaches on a ControllerRevision.
const annotationExtendedCaches = "gangway.dev/weights-extended-caches"

// annotationAdditional records Choice.Additional on a ControllerRevision or a Deployment.
const annotationAdditional = "gangway.dev/weights-additional"

// Choice holds the settings that, together with the model's commit, determine which weight files Pods get and how. It
// is zero for Pods created by Gangway 0.4.0, which always used the usual format of the weights.
type Choice struct {
	// Asked is the weights format that the engine's flags request.
	Asked download.Format
	// Found is the format that the download reported: Mistral or Usual.
	Found download.Format
	// Additional holds the commits of the repositories in weights.additional.
	Additional Commits
	// WithoutShell is true if the Pods do not need a shell to prepare the weights for use. It is false in revisions
	// from Gangway 0.5.0. The Pods of those revisions use a shell, and their download has only part of the engine's
	// access to the Hugging Face Hub. A Deployment records this choice in the version of its defaults instead.
	WithoutShell bool
	// WithoutSubPath is true if AvoidSubPaths is applied to the Pods. It is false in revisions from before Gangway
	// 0.8.0, and in revisions without a hostPath. A Deployment records this in the version of its defaults instead.
	WithoutSubPath bool
	// ExtendedCaches is true if the Pods can also cache Python's bytecode and FlashInfer's kernels. It is false in
	// revisions from before Gangway 0.8.0, and in revisions that store the weights in each Pod. A Deployment records
	// this in the version of its defaults instead.
	ExtendedCaches bool
}

// RecordedChoice returns the Choice stored in the annotations of a ControllerRevision or a Deployment.
func RecordedChoice(o metav1.Object) Choice {
	asked, found, _ := strings.Cut(o.GetAnnotations()[annotationChoice], "/")
	return Choice{
		Asked: download.Format(asked), Found: download.Format(found),
		Additional:     Commits(o.GetAnnotations()[annotationAdditional]),
		WithoutShell:   o.GetAnnotations()[annotationWithoutShell] != "",
		WithoutSubPath: o.GetAnnotations()[annotationWithoutSubPath] != "",
		ExtendedCaches: o.GetAnnotations()[annotationExtendedCaches] != "",
	}
}

// Record stores the Choice on a ControllerRevision or a Deployment. The zero value needs no annotation.
func (c Choice) Record(o *metav1.ObjectMeta) {
	delete(o.Annotations, annotationChoice)
	if c != (Choice{}) {
		metav1.SetMetaDataAnnotation(o, annotationChoice, string(c.Asked+"/"+c.Found))
	}
	delete(o.Annotations, annotationAdditional)
	if c.Additional != "" {
		metav1.SetMetaDataAnnotation(o, annotationAdditional, string(c.Additional))
	}
	if c.WithoutShell {
		metav1.SetMetaDataAnnotation(o, annotationWithoutShell, "true")
	}
	if c.WithoutSubPath {
		metav1.SetMetaDataAnnotation(o, annotationWithoutSubPath, "true")
	}
	if c.ExtendedCaches {
		metav1.SetMetaDataAnnotation(o, annotationExtendedCaches, "true")
	}
}
