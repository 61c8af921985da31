package weightsmount

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/download"
)

// annotationChoice has a Choice as ASKED/FOUND on a ControllerRevision or a Deployment, beside the commit.
const annotationChoice = "gangway.dev/weights-format"

// annotationWithoutShell has Choice.WithoutShell on a ControllerRevision.
const annotationWithoutShell = "gangway.dev/weights-without-shell"

// Choice says which copy of a repository's weights Pods get. It is zero for those of Gangway 0.4.0, which always took
// the usual one.
type Choice struct {
	// Asked is what the engine's flags have asked for.
	Asked download.Format
	// Found is what the download has reported: Mistral or Usual.
	Found download.Format
	// WithoutShell is false in the revisions of Gangway 0.5.0, whose Pods prepare the files' use with a shell, and whose
	// download has only a part of the engine's access to the hub. A Deployment has that in the version of its defaults.
	WithoutShell bool
}

// RecordedChoice returns the Choice of a ControllerRevision or a Deployment.
func RecordedChoice(o metav1.Object) Choice {
	asked, found, _ := strings.Cut(o.GetAnnotations()[annotationChoice], "/")
	return Choice{Asked: download.Format(asked), Found: download.Format(found), WithoutShell: o.GetAnnotations()[annotationWithoutShell] != ""}
}

// Record stores the Choice on a ControllerRevision or a Deployment. The zero value needs no annotation.
func (c Choice) Record(o *metav1.ObjectMeta) {
	delete(o.Annotations, annotationChoice)
	if c != (Choice{}) {
		metav1.SetMetaDataAnnotation(o, annotationChoice, string(c.Asked+"/"+c.Found))
	}
	if c.WithoutShell {
		metav1.SetMetaDataAnnotation(o, annotationWithoutShell, "true")
	}
}
