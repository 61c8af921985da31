package webhooks

import (
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// maxErrors and maxWarnings limit the number of errors and warnings in an admission response, to keep it small.
const (
	maxErrors   = 100
	maxWarnings = 20
)

// result converts errors and warnings into a validator's return values. The errors become a single Invalid status with
// one cause per error, up to maxErrors.
func result(kind schema.GroupKind, name string, errs field.ErrorList, warnings []validating.Warning) (admission.Warnings, error) {
	texts := warningTexts(warnings)
	if len(errs) == 0 {
		return texts, nil
	}
	if more := len(errs) - maxErrors; more > 0 {
		errs = append(errs[:maxErrors:maxErrors], field.Invalid(field.NewPath(""), field.OmitValueType{},
			fmt.Sprintf("and %d more errors; correct these first", more)))
	}
	return texts, apierrors.NewInvalid(kind, name, errs)
}

func warningTexts(warnings []validating.Warning) admission.Warnings {
	var texts admission.Warnings
	for _, w := range warnings {
		texts = append(texts, w.String())
	}
	return words.Limit(texts, maxWarnings, "and %d more warnings")
}
