package main

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/certs"
	"github.com/gangway-serving/gangway/cmd/internal/outagetest"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/webhooks"
)

// The API server has an open connection to the replica, which it would keep however unready that is. A leader is not
// tested here: it exits when it cannot renew its Lease.
func TestReplicaWithoutAPIServerLeavesAdmissionToAnother(t *testing.T) {
	t.Parallel()
	t.Run("cut network", func(t *testing.T) {
		t.Parallel()
		access := outagetest.NewAccess(t, server)
		p := handsOverAdmission(t, access, access.Cut)
		access.Restore()
		gangwaytesting.Eventually(t, "it is ready again", p.ready)
		gangwaytesting.Eventually(t, "the metric is reset", p.measures(isFresh))
	})
	t.Run("invalid token", func(t *testing.T) {
		gangwaytesting.Variant(t)
		t.Parallel()
		access := outagetest.NewAccess(t, server)
		handsOverAdmission(t, access, access.RevokeToken)
	})
}

const isFresh = "gangway_stale_seconds 0\n"

// handsOverAdmission returns a replica that the fault has made stale.
func handsOverAdmission(t *testing.T, access *outagetest.Access, fault func()) *program {
	file, own := filepath.Join(t.TempDir(), "kubeconfig"), server.Namespace(t, nil)
	if err := os.WriteFile(file, access.KubeConfig, 0o600); err != nil {
		t.Fatal(err)
	}
	p := start(t, "--kubeconfig="+file, "--namespace="+own, "--watch-namespaces="+own, "--leader-elect=false", "--webhook-host=127.0.0.1")
	gangwaytesting.Eventually(t, "it is ready", p.ready)
	secret := &corev1.Secret{}
	if err := server.Client.Get(t.Context(), client.ObjectKey{Namespace: own, Name: certs.SecretName}, secret); err != nil {
		t.Fatal(err)
	}
	certificate := newTestCertificate(t)
	other := startReplica(t, certificate, signAs("other"))
	certificate.ca = append(certificate.ca, secret.Data["ca.crt"]...)
	service := outagetest.StartNetwork(t, p.webhook)
	admit := configureWebhook(t, service.Address+webhooks.PathPod, certificate)
	// Its webhook for Pods refuses a ConfigMap, or leaves it unsigned.
	gangwaytesting.Eventually(t, "the API server calls it", func(ctx context.Context) error {
		_, _ = admit(ctx)
		unused := p.measures(`controller_runtime_webhook_requests_total{code="200",webhook="` + webhooks.PathPod + `"} 0`)
		return errors.Join(p.measures(isFresh)(ctx), gangwaytesting.Equal(false, unused(ctx) == nil))
	})

	service.SetEndpoints(other.address)
	fault()
	gangwaytesting.Eventually(t, "it is not ready", func(ctx context.Context) error {
		err := p.ready(ctx)
		return gangwaytesting.Equal(true, err != nil && strings.Contains(err.Error(), "[-]api-server"))
	})
	if replica, err := admit(t.Context()); err != nil || replica != "other" {
		t.Errorf("the request was admitted by %q with the error %v, want the other replica and no error", replica, err)
	}
	if p.measures(isFresh)(t.Context()) == nil {
		t.Error("the metric says that it is fresh")
	}
	return p
}
