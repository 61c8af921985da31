package preview

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/localwebhooks"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/memoryclient"
	"github.com/gangway-serving/gangway/webhooks"
)

// validate runs Gangway's validating webhooks locally on an applied object, as if the cluster contained the objects in
// source, and returns their errors and warnings.
func validate(ctx context.Context, a applied, source memoryclient.Source) (errs, warnings []string, _ error) {
	view := memoryclient.New(source)
	if err := assumePlatform(ctx, view, []*unstructured.Unstructured{a.after}); err != nil {
		return nil, nil, err
	}
	usesKueue, err := isKueueEnabled(a, source)
	if err != nil {
		return nil, nil, err
	}
	response, err := localwebhooks.Validate(ctx, localwebhooks.Request{Object: a.after, Old: a.before, Source: view, Options: webhooks.Options{Kueue: usesKueue}})
	if response.Rejection != nil {
		errs = reasons(*response.Rejection)
	}
	return errs, response.Warnings, err
}
