package webhooks

import (
	"context"
	"errors"
	"testing"

	resourcev1 "k8s.io/api/resource/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// deviceClasses serves one DeviceClass and no nodes, unless err is set.
type deviceClasses struct {
	client.Reader
	err error
}

func (d *deviceClasses) List(ctx context.Context, list client.ObjectList, _ ...client.ListOption) error {
	if classes, ok := list.(*resourcev1.DeviceClassList); ok {
		classes.Items = []resourcev1.DeviceClass{{
			Name: "gpus", Spec: resourcev1.DeviceClassSpec{ExtendedResourceName: new("example.com/gpu")},
		}}
	}
	return errors.Join(ctx.Err(), d.err)
}

func TestFailedDRALookupIsRepeated(t *testing.T) {
	expired, cancel := context.WithTimeout(t.Context(), 0)
	defer cancel()
	for name, tc := range map[string]struct {
		ctx  context.Context
		err  error
		want string
	}{
		"the API server fails":          {t.Context(), errors.New("connection reset"), "gpus"},
		"the request has no time left":  {expired, nil, "gpus"},
		"a slow lookup is not repeated": {t.Context(), context.DeadlineExceeded, ""},
	} {
		live := &deviceClasses{err: tc.err}
		c := &clusterReader{live: live}
		c.draClassOf(tc.ctx, "example.com/gpu")
		live.err = nil
		if got := c.draClassOf(t.Context(), "example.com/gpu"); got != tc.want {
			t.Errorf("%s: the next request got the class %q, want %q", name, got, tc.want)
		}
	}
}
