package gateway

import (
	"net/http"
	"strconv"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

// metric returns the value of one of the engine's own metrics.
func (f *fleet) metric(t *testing.T, pod *corev1.Pod, name string) float64 {
	t.Helper()
	value, found := f.findMetric(t, pod, name)
	if !found {
		t.Fatalf("%s has no metric %s", pod.Name, name)
	}
	return value
}

func (f *fleet) findMetric(t *testing.T, pod *corev1.Pod, name string) (value float64, found bool) {
	t.Helper()
	for line := range strings.Lines(string(f.send(t, pod, http.MethodGet, "/metrics", "").Body)) {
		if strings.HasPrefix(line, f.engine().Name+":"+name+"{") {
			value, err := strconv.ParseFloat(strings.TrimSpace(line[strings.LastIndexByte(line, ' '):]), 64)
			if err != nil {
				t.Fatal(err)
			}
			return value, true
		}
	}
	return 0, false
}
