package main

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/gangway-serving/gangway/internal/command"
	"github.com/gangway-serving/gangway/internal/kube/cluster"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestManagerDoesNotWriteAfterTheLeaseHasExpired(t *testing.T) {
	o := defaultOptions()
	o.namespace, o.leaseDuration = server.Namespace(t, nil), time.Second
	o.healthProbeBindAddress, o.metricsBindAddress = command.Disabled, command.Disabled
	mgr, err := newManager(server.Config, o)
	if err != nil {
		t.Fatal(err)
	}
	lease := &coordinationv1.Lease{Namespace: o.namespace, Name: leaseName}
	if err := errors.Join(server.Client.Create(t.Context(), lease), mgr.GetClient().Update(t.Context(), lease)); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "writes are rejected", func(ctx context.Context) error {
		service := &corev1.Service{Namespace: o.namespace, GenerateName: "a-", Spec: corev1.ServiceSpec{ClusterIP: corev1.ClusterIPNone}}
		if err := mgr.GetClient().Create(ctx, service); !errors.Is(err, cluster.ErrLeaseExpired) {
			return fmt.Errorf("the write returned %w", err)
		}
		return nil
	})
}

// stuckManager does not stop.
type stuckManager struct{ ctrl.Manager }

func (stuckManager) Start(context.Context) error { select {} }

func TestManagerThatDoesNotStopIsLeft(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := runUntilStopped(ctx, stuckManager{}, time.Millisecond); err == nil || err.Error() != "it did not stop within 1ms" {
		t.Errorf("error = %v", err)
	}
}
