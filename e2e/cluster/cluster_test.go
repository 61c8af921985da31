package cluster

import (
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestFreePorts(t *testing.T) {
	ports, err := FreePorts(20)
	if err != nil {
		t.Fatal(err)
	}
	slices.Sort(ports)
	if got := len(slices.Compact(ports)); got != 20 {
		t.Errorf("%d different ports, want 20", got)
	}
	for _, port := range ports {
		if err := checkFree("--port", port); err != nil {
			t.Error(err)
		}
	}
}

func TestCheckFree(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close() //nolint:errcheck // Nothing was written.
	used := l.Addr().(*net.TCPAddr).Port
	for port, want := range map[int]string{
		used:  fmt.Sprintf("--port: port %d on 127.0.0.1 is in use", used),
		0:     "--port: 0 is not a port; use one from 1 to 65535",
		70000: "--port: 70000 is not a port; use one from 1 to 65535",
	} {
		if err := checkFree("--port", port); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("port %d: error %v, want prefix %q", port, err, want)
		}
	}
}

func TestUseURL(t *testing.T) {
	hook := func(name string, clientConfig map[string]any) any {
		return map[string]any{"name": name, "clientConfig": clientConfig, "failurePolicy": "Fail"}
	}
	config := func(kind string, hooks ...any) *unstructured.Unstructured {
		return &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "admissionregistration.k8s.io/v1", "kind": kind,
			"metadata": map[string]any{"name": "gangway"}, "webhooks": hooks,
		}}
	}
	service := func(path any) map[string]any {
		s := map[string]any{"name": "gangway-webhook", "namespace": "gangway-system"}
		if path != nil {
			s["path"] = path
		}
		return map[string]any{"service": s, "caBundle": "Q0E="}
	}
	url := func(u string) map[string]any { return map[string]any{"url": u, "caBundle": "Q0E="} }
	tests := map[string]struct{ in, want *unstructured.Unstructured }{
		"all webhooks of a validating configuration": {
			config(validatingKind, hook("a", service("/validate-a")), hook("b", service("/validate-b"))),
			config(validatingKind, hook("a", url("https://127.0.0.1:9443/validate-a")), hook("b", url("https://127.0.0.1:9443/validate-b"))),
		},
		"a mutating configuration without a path": {
			config(mutatingKind, hook("a", service(nil))),
			config(mutatingKind, hook("a", url("https://127.0.0.1:9443/"))),
		},
		"a webhook with a URL": {
			config(mutatingKind, hook("a", url("https://example.com/x"))),
			config(mutatingKind, hook("a", url("https://example.com/x"))),
		},
		"another kind with the same field is not changed": {
			config("Something", hook("a", service("/x"))),
			config("Something", hook("a", service("/x"))),
		},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			if err := useURL(tt.in, 9443); err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(tt.want, tt.in); diff != "" {
				t.Errorf("-want +got:\n%s", diff)
			}
		})
	}
}

func TestStateIsSavedAndLoaded(t *testing.T) {
	dir := t.TempDir()
	if s, err := loadState(dir); s != nil || err != nil {
		t.Fatalf("an empty directory returns %v, %v", s, err)
	}
	want := &state{Ready: true, Ports: map[string]int{"etcd": 1}, Manager: &managerState{Path: "gangway", Args: []string{"--a"}}}
	want.put(process{Name: "etcd", PID: 7, Start: 8, Boot: "b", Log: "old"})
	want.put(process{Name: "etcd", PID: 9, Start: 10, Boot: "b", Log: "new"})
	if err := want.save(dir); err != nil {
		t.Fatal(err)
	}
	got, err := loadState(dir)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, got, cmp.AllowUnexported(process{})); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
	if len(got.Processes) != 1 {
		t.Errorf("%d processes, want 1", len(got.Processes))
	}
}

func TestInvalidStateErrorNamesTheDirectoryToRemove(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, stateFile), []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := loadState(dir); err == nil || !strings.Contains(err.Error(), "remove the directory "+dir) {
		t.Errorf("error %v, want the directory to remove", err)
	}
}

func TestDirectoryIsLockedOnce(t *testing.T) {
	dir := t.TempDir()
	unlock, err := lock(dir)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := lock(dir); err == nil {
		t.Error("the directory was locked twice")
	}
	unlock()
	again, err := lock(dir)
	if err != nil {
		t.Fatal(err)
	}
	again()
}

func TestUpReportsMissingFiles(t *testing.T) {
	bin, manifests := t.TempDir(), t.TempDir()
	o := Options{StateDir: t.TempDir(), BinDir: bin, ManifestDir: manifests}
	_, _, err := Up(t.Context(), o)
	want := bin + " is missing etcd, kube-apiserver, kube-controller-manager, kube-scheduler, vc-webhook-manager, vc-controller-manager, vc-scheduler, kwok: build with `make tools`"
	if err == nil || err.Error() != want {
		t.Errorf("error %v\nwant %s", err, want)
	}
	o.WithoutVolcano = true
	_, _, err = Up(t.Context(), o)
	want = bin + " is missing etcd, kube-apiserver, kube-controller-manager, kube-scheduler, kwok: build with `make tools`"
	if err == nil || err.Error() != want {
		t.Errorf("error %v\nwant %s", err, want)
	}
	for _, name := range programs {
		if err := os.WriteFile(filepath.Join(bin, name), []byte("#!/bin/sh\necho cannot open the data directory\nexit 3\n"), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	_, _, err = Up(t.Context(), o)
	want = manifests + " is missing the CRDs of volcano: copy them with `make tools`"
	if err == nil || err.Error() != want {
		t.Errorf("error %v\nwant %s", err, want)
	}
}

func TestUpReportsAProgramThatExits(t *testing.T) {
	bin, manifests, dir := t.TempDir(), t.TempDir(), t.TempDir()
	for _, name := range programs {
		if err := os.WriteFile(filepath.Join(bin, name), []byte("#!/bin/sh\necho cannot open the data directory\nexit 3\n"), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range manifestNames {
		if err := os.Mkdir(filepath.Join(manifests, name), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	_, _, err := Up(t.Context(), Options{StateDir: dir, BinDir: bin, ManifestDir: manifests})
	if err == nil {
		t.Fatal("no error")
	}
	for _, want := range []string{"etcd exited", "(exit status 3)", filepath.Join(dir, "logs", "etcd.log"), "cannot open the data directory"} {
		if !strings.Contains(err.Error(), want) {
			t.Errorf("error %q lacks %q", err, want)
		}
	}
	if _, err := Attach(t.Context(), dir); !errors.Is(err, ErrNotRunning) {
		t.Errorf("Attach returns %v, want ErrNotRunning", err)
	}
	if left := marked(dir); len(left) > 0 {
		t.Errorf("processes are still running: %v", left)
	}
}

func TestLogTailHasAHintForKnownErrors(t *testing.T) {
	path := filepath.Join(t.TempDir(), "x.log")
	for content, want := range map[string]string{
		"": "the log " + path + " is empty",
		"1\n2\nlisten tcp 127.0.0.1:1: bind: address already in use\n":      "try again, with other ports",
		"write wal: no space left on device":                                "free some space and try again",
		strings.Repeat("noise\n", 100000) + "accept: too many open files\n": "raise it (ulimit -n 65536",
	} {
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		if got := logTail(path); !strings.Contains(got, want) {
			t.Errorf("tail %q lacks %q", got, want)
		}
	}
}

func TestNodeOptions(t *testing.T) {
	o := NodeOptions{}
	if err := o.complete(); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(NodeOptions{Count: 4, Resources: DefaultResources()}, o); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
	if _, err := o.list(); err != nil {
		t.Error(err)
	}
	for _, count := range []int{-1, maxNodes + 1} {
		bad := NodeOptions{Count: count}
		if err := bad.complete(); err == nil {
			t.Errorf("%d nodes are accepted", count)
		}
	}
	bad := NodeOptions{Resources: map[corev1.ResourceName]string{"cpu": "many"}}
	if _, err := bad.list(); err == nil || !strings.Contains(err.Error(), `resource cpu of the nodes: "many" is not a quantity`) {
		t.Errorf("error %v, want the resource and its value", err)
	}
}
