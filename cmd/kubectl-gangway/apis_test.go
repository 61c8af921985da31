package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// restoreCRDs installs the current CRDs again when the test ends.
func restoreCRDs(t *testing.T) {
	t.Helper()
	root, err := gangwaytesting.Root()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.InstallCRDFiles(t, filepath.Join(root, "config/crd/bases")) })
}

// A server of an earlier version must not ignore a field that the plugin sets.
func TestOlderAPI(t *testing.T) {
	restoreCRDs(t)
	ns := createSample(t)
	crd := &apiextensionsv1.CustomResourceDefinition{}
	if err := server.Client.Get(t.Context(), client.ObjectKey{Name: "modelservings.workload.serving.volcano.sh"}, crd); err != nil {
		t.Fatal(err)
	}
	before := crd.DeepCopy()
	delete(crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"].Properties["rolloutStrategy"].Properties, "paused")
	if err := server.Client.Patch(t.Context(), crd, client.MergeFrom(before)); err != nil {
		t.Fatal(err)
	}
	args := []string{"pause", "ms/sample", "-n", ns}
	gangwaytesting.Eventually(t, "the older API", func(context.Context) error {
		if run(t, append(args, "--dry-run=server")...).Code == 0 {
			return fmt.Errorf("the field still exists")
		}
		return nil
	})
	run(t, args...).expectError(t, args, 1, `the cluster's API for ModelServings does not have the field spec.rolloutStrategy.paused`, "upgrade Gangway")
}

func TestClusterWithoutGangway(t *testing.T) {
	restoreCRDs(t)
	for _, name := range []string{"modelservings.workload.serving.volcano.sh", "vllmservices.aiinfra.example.com"} {
		crd := &apiextensionsv1.CustomResourceDefinition{Name: name}
		if err := server.Client.Delete(t.Context(), crd); err != nil {
			t.Fatal(err)
		}
		// A CRD that still terminates would be restored, and then vanish. The deletion of its objects is not waited for.
		release := client.RawPatch(types.MergePatchType, []byte(`{"metadata": {"finalizers": null}}`))
		gangwaytesting.Eventually(t, "the deletion of "+name, func(ctx context.Context) error {
			if err := server.Client.Patch(ctx, crd, release); !apierrors.IsNotFound(err) {
				return errors.Join(errors.New("it still exists"), err)
			}
			return nil
		})
	}
	const want = "Gangway is not installed"
	gangwaytesting.Eventually(t, "the end of the APIs", func(context.Context) error {
		for _, name := range []string{"ms/sample", "vllm/sample"} {
			if got := run(t, "restart", name); !strings.Contains(got.Stderr, want) {
				return fmt.Errorf("stderr: %s", got.Stderr)
			}
		}
		return nil
	})
	for _, c := range commands() {
		if args, ok := c.with("ms/NAME", "ms/sample"); ok {
			run(t, args...).expectError(t, args, c.errorCode(), want)
		}
	}
}
