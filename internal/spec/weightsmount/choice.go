package weightsmount

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/weights/download"
)

// annotationChoice has a Choice as ASKED/FOUND on a ControllerRevision or a Deployment, beside the commit.
const annotationChoice = "gangway.dev/weights-format"

// annotationWithoutShell has Choice.WithoutShell on a ControllerRevision.
const annotationWithoutShell = "gangway.dev/weights-without-shell"

// annotationWithoutSubPath records Choice.WithoutSubPath on a ControllerRevision.
const annotationWithoutSubPath = "gangway.dev/weights-without-subpath"

// annotationExtendedCaches records Choice.ExtendedCaches on a ControllerRevision.
const annotationExtendedCaches = "gangway.dev/weights-extended-caches"

// annotationAdditional has Choice.Additional, beside annotationChoice.
const annotationAdditional = "gangway.dev/weights-additional"

// Choice has what decides the files of Pods beside the model's commit. It is zero for the Pods of Gangway 0.4.0, which always
// took the usual copy of the weights.
type Choice struct {
	// Asked is what the engine's flags have asked for.
	Asked download.Format
	// Found is what the download has reported: Mistral or Usual.
	Found download.Format
	// Additional has the commits of weights.additional.
	Additional Commits
	// WithoutShell is false in the revisions of Gangway 0.5.0, whose Pods prepare the files' use with a shell, and whose
	// download has only a part of the engine's access to the hub. A Deployment has that in the version of its defaults.
	WithoutShell bool
	// WithoutSubPath reports whether AvoidSubPaths is applied to the Pods. It is false in revisions from before Gangway 0.8.0, and in
	// those without a hostPath. A Deployment records this in the version of its defaults instead.
	WithoutSubPath bool
	// ExtendedCaches reports whether the Pods can also cache Python's bytecode and FlashInfer's kernels. It is false in revisions from
	// before Gangway 0.8.0, and in those that store the weights in each Pod. A Deployment records this in the version of its defaults.
	ExtendedCaches bool
}

// RecordedChoice returns the Choice of a ControllerRevision or a Deployment.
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
