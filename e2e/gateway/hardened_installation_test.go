package gateway

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/e2e/internal/apiaudit"
)

// defaultChart equals the kustomizations that the suite installs without -hardened.
func defaultChart() cluster.GangwayOptions {
	return cluster.GangwayOptions{HelmArgs: []string{"--set=gateway.enabled=true"}}
}

func hardenedChart(namespaces ...string) cluster.GangwayOptions {
	o := defaultChart()
	o.HelmArgs = append(o.HelmArgs, "--values=charts/gangway/values-hardened.yaml", "--set=watchNamespaces={"+strings.Join(namespaces, ",")+"}")
	return o
}

// watchedNamespaces is enough for make e2e-hardened. Each namespace adds a watch for each kind to each program.
const watchedNamespaces = 14

// watched contains the namespaces of the tests with -hardened, which must exist before the chart is installed.
var watched namespacePool

type namespacePool struct {
	names []string
	taken atomic.Int32
}

func (p *namespacePool) create(ctx context.Context) error {
	for range watchedNamespaces {
		ns := &corev1.Namespace{GenerateName: "gateway-"}
		if err := k8s.Create(ctx, ns); err != nil {
			return fmt.Errorf("create a watched namespace: %w", err)
		}
		p.names = append(p.names, ns.Name)
	}
	return nil
}

// take returns an unused namespace. The namespace outlasts the test, because Gangway would lose its RoleBindings with it.
func (p *namespacePool) take(t testing.TB, labels map[string]string) string {
	t.Helper()
	taken := int(p.taken.Add(1))
	if taken > len(p.names) {
		t.Fatalf("all %d watched namespaces are taken; select fewer tests with -run, or raise watchedNamespaces", len(p.names))
	}
	name := p.names[taken-1]
	edit(t, &corev1.Namespace{Name: name}, func(ns *corev1.Namespace) {
		for key, value := range labels {
			metav1.SetMetaDataLabel(&ns.ObjectMeta, key, value)
		}
	})
	t.Cleanup(func() { deleteWorkloads(t, name) })
	return name
}

// logPositions contains an offset in the audit log and in each log of the manager and the control plane. For other
// files, the offset is 0.
type logPositions map[string]int64

func programLogs() []string {
	// Glob fails only for a malformed pattern.
	logs, _ := filepath.Glob(filepath.Join(local.Dir(), "logs", controlPlane.Namespace+"-"+controlPlane.Name+"-*.log"))
	return append(logs, local.ManagerLog())
}

func endOfLogs(t *testing.T) logPositions {
	t.Helper()
	positions := logPositions{}
	for _, path := range append(programLogs(), local.AuditLog()) {
		info, err := os.Stat(path)
		if err != nil {
			t.Fatal(err)
		}
		positions[path] = info.Size()
	}
	return positions
}

// denials returns an error if, after the positions, the API server has forbidden a request from the manager or the control
// plane, or one of them has logged that. Only their logs show the reads that package watchscope refuses to send.
func (p logPositions) denials() error {
	var errs []error
	for _, user := range []string{apiaudit.Manager, apiaudit.ControlPlane} {
		used, forbidden, err := apiaudit.Read(local.AuditLog(), p[local.AuditLog()], user)
		switch {
		case err != nil:
			return err
		case len(forbidden) > 0:
			errs = append(errs, fmt.Errorf("these requests of %s were forbidden:\n%s", user, apiaudit.List(forbidden)))
		case len(used) == 0:
			errs = append(errs, fmt.Errorf("the audit log has no request of %s", user))
		}
	}
	logs := programLogs()
	if len(logs) == 1 {
		errs = append(errs, errors.New("there is no log of the control plane"))
	}
	for _, path := range logs {
		log, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		for line := range bytes.Lines(log[p[path]:]) {
			if bytes.Contains(bytes.ToLower(line), []byte("forbidden")) {
				errs = append(errs, fmt.Errorf("%s: %s", path, line))
				break
			}
		}
	}
	return errors.Join(errs...)
}
