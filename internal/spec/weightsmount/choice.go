package weightsmount

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/weights/download"
)

// annotationChoice records Choice.Asked and Choice.Found as ASKED/FOUND on a ControllerRevision or a Deployment, next
// to the commit.
const annotationChoice = "gangway.dev/weights-format"

// annotationAdditional records Choice.Additional on a ControllerRevision or a Deployment.
const annotationAdditional = "gangway.dev/weights-additional"

// Choice holds the settings that, together with the model's commit, determine which weight files Pods get. It
// is zero for Pods created by Gangway 0.4.0, which always used the usual format of the weights.
type Choice struct {
	// Asked is the weights format that the engine's flags request.
	Asked download.Format
	// Found is the format that the download reported: Mistral or Usual.
	Found download.Format
	// Additional holds the commits of the repositories in weights.additional.
	Additional Commits
}

// RecordedChoice returns the Choice stored in the annotations of a ControllerRevision or a Deployment.
func RecordedChoice(o metav1.Object) Choice {
	asked, found, _ := strings.Cut(o.GetAnnotations()[annotationChoice], "/")
	return Choice{
		Asked: download.Format(asked), Found: download.Format(found),
		Additional: parseCommits(o.GetAnnotations()[annotationAdditional]),
	}
}

// Record stores the Choice on a ControllerRevision or a Deployment. The zero value needs no annotation.
func (c Choice) Record(o *metav1.ObjectMeta) {
	delete(o.Annotations, annotationChoice)
	if c.Asked != "" || c.Found != "" {
		metav1.SetMetaDataAnnotation(o, annotationChoice, string(c.Asked+"/"+c.Found))
	}
	delete(o.Annotations, annotationAdditional)
	if len(c.Additional) > 0 {
		metav1.SetMetaDataAnnotation(o, annotationAdditional, c.Additional.format())
	}
}
