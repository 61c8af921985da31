package webhooks_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// TestPodTemplateIsValidated creates a ModelServing with each Pod template and compares the invalid fields.
func TestPodTemplateIsValidated(t *testing.T) {
	cluster := sharedCluster(t)
	c, warnings := cluster.recordingClient(t, "")
	ns := cluster.Namespace(t, nil)
	for _, tc := range append(acceptedPodTemplates(), rejectedPodTemplates()...) {
		t.Run(tc.name, func(t *testing.T) {
			if newFields.MatchString(tc.container + tc.spec) {
				kubetest.NeedsKubernetes(t, cluster.Config, "1.37")
			}
			ms := in(ns, valid("sample"))
			ms.Spec.Template.Roles = ms.Spec.Template.Roles[:1]
			ms.Spec.Template.Roles[0].EntryTemplate = tc.template(t)
			err := warnings.dryRunInTime(t, c, ms)
			if err != nil && !apierrors.IsInvalid(err) {
				t.Fatal(err)
			}
			var want []string
			for _, field := range tc.fields {
				want = append(want, "spec.template.roles[0].entryTemplate."+field)
			}
			if diff := cmp.Diff(want, causes(err)); diff != "" {
				t.Errorf("invalid fields (-want +got):\n%s%v", diff, err)
			}
			isAboutVolcano := func(warning string) bool { return strings.Contains(warning, ": Volcano ") }
			if got := slices.DeleteFunc(warnings.take(), isAboutVolcano); len(got) > 0 {
				t.Errorf("unexpected warnings: %q", got)
			}
		})
	}
}
