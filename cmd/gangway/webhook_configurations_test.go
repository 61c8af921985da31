package main

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/client-go/discovery"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/config"
	"github.com/gangway-serving/gangway/internal/command"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

type (
	validatingConfiguration = admissionregistrationv1.ValidatingWebhookConfiguration
	mutatingConfiguration   = admissionregistrationv1.MutatingWebhookConfiguration
)

// installConfigurations creates the webhook configurations of the manifests, and deletes them when the test
// ends. They call the Service in the given namespace.
func installConfigurations(t *testing.T, namespace string) (*validatingConfiguration, *mutatingConfiguration) {
	t.Helper()
	objects, err := config.WebhookConfigurations(namespace)
	if err != nil {
		t.Fatal(err)
	}
	for _, object := range objects {
		if err := server.Client.Create(t.Context(), object); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			if err := client.IgnoreNotFound(server.Client.Delete(context.Background(), object)); err != nil {
				t.Error(err)
			}
		})
	}
	return objects[0].(*validatingConfiguration), objects[1].(*mutatingConfiguration)
}

func TestChangedWebhookConfigurationsAreReported(t *testing.T) {
	validating, mutating := installConfigurations(t, namespace)
	p := start(t)
	gangwaytesting.Eventually(t, "ready", p.ready)
	const validatingMetric = `gangway_webhook_configuration_drift{configuration="gangway-validating"} `
	const mutatingMetric = `gangway_webhook_configuration_drift{configuration="gangway-mutating"} `
	gangwaytesting.Eventually(t, "the validating configuration is as installed", p.measures(validatingMetric+"0"))
	gangwaytesting.Eventually(t, "the mutating configuration is as installed", p.measures(mutatingMetric+"0"))

	// change edits the object and returns a function that restores it. Merge patches cause no conflict with
	// Gangway, which writes caBundle.
	change := func(t *testing.T, object client.Object, edit func()) (restore func()) {
		t.Helper()
		key := client.ObjectKeyFromObject(object)
		if err := server.Client.Get(t.Context(), key, object); err != nil {
			t.Fatal(err)
		}
		before := object.DeepCopyObject().(client.Object)
		edit()
		edited := object.DeepCopyObject().(client.Object)
		if err := server.Client.Patch(t.Context(), object, client.MergeFrom(before)); err != nil {
			t.Fatal(err)
		}
		return func() {
			if err := server.Client.Patch(t.Context(), before, client.MergeFrom(edited)); err != nil {
				t.Fatal(err)
			}
		}
	}
	ignore := ptr.To(admissionregistrationv1.Ignore)
	for name, tc := range map[string]struct {
		object client.Object
		edit   func()
		want   string
	}{
		"rule removed": {validating, func() {
			validating.Webhooks[0].Rules[0].Operations = []admissionregistrationv1.OperationType{admissionregistrationv1.Create}
		}, `modelserving.gangway.dev: rules is [{"operations":["CREATE"]`},
		"failure policy":        {validating, func() { validating.Webhooks[2].FailurePolicy = ignore }, `vllmservice.gangway.dev: failurePolicy is "Ignore", want "Fail"`},
		"webhook removed":       {validating, func() { validating.Webhooks = validating.Webhooks[1:] }, "webhook modelserving.gangway.dev does not exist"},
		"all webhooks removed":  {mutating, func() { mutating.Webhooks = nil }, "webhook pod.gangway.dev does not exist"},
		"shorter timeout":       {mutating, func() { mutating.Webhooks[0].TimeoutSeconds = ptr.To[int32](1) }, "timeoutSeconds is 1, want 2 or more"},
		"object selector":       {mutating, func() { mutating.Webhooks[0].ObjectSelector.MatchLabels = map[string]string{"team": "a"} }, "pod.gangway.dev: objectSelector is"},
		"namespace selector":    {mutating, func() { mutating.Webhooks[0].NamespaceSelector.MatchExpressions[0].Values[0] = "default" }, "pod.gangway.dev: namespaceSelector is"},
		"match conditions":      {validating, func() { validating.Webhooks[0].MatchConditions[0].Expression = "false" }, "modelserving.gangway.dev: matchConditions is"},
		"another installation":  {mutating, func() { mutating.Webhooks[0].ClientConfig.Service.Namespace = "other" }, "it calls the Gangway installation in namespace other instead of " + namespace},
		"other path in Service": {mutating, func() { mutating.Webhooks[0].ClientConfig.Service.Path = new("/") }, `the path in clientConfig is "/", want "/mutate--v1-pod"`},
	} {
		t.Run(name, func(t *testing.T) {
			metric := validatingMetric
			if tc.object == client.Object(mutating) {
				metric = mutatingMetric
			}
			restore := change(t, tc.object, tc.edit)
			gangwaytesting.Eventually(t, "the difference is measured", p.measures(metric+"1"))
			if err := p.ready(t.Context()); err != nil {
				t.Errorf("the replica is not ready: %v", err)
			}
			for _, path := range []string{"/readyz/webhook-configurations", "/readyz?verbose"} {
				want := tc.want
				if path == "/readyz?verbose" {
					want = "[-]webhook-configurations failed"
				}
				if _, err := gangwaytesting.Get(t.Context(), "http://"+p.health+path); err == nil || !strings.Contains(err.Error(), want) {
					t.Errorf("%s = %v, want %q", path, err, want)
				}
			}
			restore()
			gangwaytesting.Eventually(t, "the restored configuration is measured", p.measures(metric+"0"))
		})
	}

	t.Run("changes of an installer", func(t *testing.T) {
		defer change(t, mutating, func() {
			mutating.Labels["team"] = "a"
			w := &mutating.Webhooks[0]
			w.TimeoutSeconds = ptr.To[int32](10)
			w.ClientConfig.Service.Name = "renamed"
			w.NamespaceSelector.MatchExpressions[0].Values = []string{namespace, "kube-system"}
		})()
		// The difference in the other configuration is newer.
		defer change(t, validating, func() { validating.Webhooks[0].FailurePolicy = ignore })()
		gangwaytesting.Eventually(t, "the newer change is measured", p.measures(validatingMetric+"1"))
		if err := p.measures(mutatingMetric + "0")(t.Context()); err != nil {
			t.Error(err)
		}
	})

	gangwaytesting.Eventually(t, "the restored configuration is measured", p.measures(validatingMetric+"0"))
	if err := server.Client.Delete(t.Context(), validating); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "the deleted configuration is measured", p.measures(validatingMetric+"1"))
	p.stop(t)
	for _, want := range []string{"it does not exist", "The webhook configuration matches the manifests again", "delete one of the two installations"} {
		if !strings.Contains(p.Stderr.String(), want) {
			t.Errorf("the log does not contain %q", want)
		}
	}
}

func TestSecondInstallationDoesNotStart(t *testing.T) {
	installConfigurations(t, "first")
	got := runWith(t, runManager, "--kubeconfig="+kubeconfig(t), "--namespace=second", "--log-level=error",
		"--webhook-bind-address="+gangwaytesting.FreeAddress(t), "--health-probe-bind-address="+gangwaytesting.FreeAddress(t), "--metrics-bind-address="+gangwaytesting.FreeAddress(t))
	want := outcome{Code: command.ExitFailed, Stderr: fmt.Sprintf("error: webhook configuration %s belongs to the Gangway installation in namespace first, and a cluster can have only one: "+
		"delete this installation in namespace second, or delete the other one and apply the manifests of this one again\n", "gangway-validating")}
	if got != want {
		t.Errorf("outcome = %+v, want %+v", got, want)
	}
}

// TestAPIServerCountsFailedAdmissionRequests checks the metric of the alert GangwayAdmissionErrors.
func TestAPIServerCountsFailedAdmissionRequests(t *testing.T) {
	installConfigurations(t, namespace) // Their Service does not exist.
	api, err := discovery.NewDiscoveryClientForConfig(server.Config)
	if err != nil {
		t.Fatal(err)
	}
	series := regexp.MustCompile(`(?m)^apiserver_admission_webhook_rejection_count{.*name="modelserving\.gangway\.dev",.*rejection_code="5..",`)
	gangwaytesting.Eventually(t, "the failed request is counted", func(ctx context.Context) error {
		if err := server.Client.Create(ctx, gangwaytesting.Sample().Obj(), client.DryRunAll); err == nil {
			return errors.New("the API server has not called the webhook")
		}
		metrics, err := api.RESTClient().Get().AbsPath("/metrics").DoRaw(ctx)
		if err == nil && !series.Match(metrics) {
			return fmt.Errorf("the API server has no series %s", series)
		}
		return err
	})
}
