//go:build unix

package gpus

import (
	"context"
	"fmt"
	"io"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/gpustest"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// listed answers lists of nodes and Pods at no cost.
type listed struct {
	client.Reader
	cluster *gpustest.Cluster
}

func (l listed) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	switch list := list.(type) {
	case *corev1.NodeList:
		list.Items = l.cluster.Nodes
	case *corev1.PodList:
		list.Items = l.cluster.Pods
	}
	return nil
}

// BenchmarkGPUsAfterTheLists measures all that the command does once it has the objects.
func BenchmarkGPUsAfterTheLists(b *testing.B) {
	for _, nodes := range []int{100, 1000} {
		b.Run(fmt.Sprint("nodes=", nodes), func(b *testing.B) {
			from, o := listed{cluster: gpustest.Large(nodes)}, cli.NewOptions(genericiooptions.IOStreams{Out: io.Discard})
			before := gangwaytesting.CPUTime()
			for b.Loop() {
				c, err := Read(b.Context(), from, "default")
				if err == nil {
					err = write(o, "wide", c)
				}
				if err != nil || len(c.Pools) != 2 {
					b.Fatalf("%d types: %v", len(c.Pools), err)
				}
			}
			gangwaytesting.ReportCPU(b, before)
		})
	}
}
