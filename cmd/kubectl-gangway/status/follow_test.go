package status

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// changingCluster is a mock API server whose ModelServings change after each list.
type changingCluster struct {
	client.WithWatch
	// lists holds the space-separated names that each list returns. One more list interrupts the command.
	lists     []string
	interrupt func()
	forbids   func(client.ObjectList) bool
	// endsWatches is true if each watch ends without an event.
	endsWatches bool
}

func isModelServings(list client.ObjectList) bool {
	_, is := list.(*workloadv1alpha1.ModelServingList)
	return is
}

func (c *changingCluster) authorize(list client.ObjectList) error {
	if c.forbids != nil && c.forbids(list) {
		return apierrors.NewForbidden(schema.GroupResource{Resource: "models"}, "", errors.New("no role"))
	}
	return nil
}

func (c *changingCluster) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	if models, is := list.(*workloadv1alpha1.ModelServingList); is {
		if len(c.lists) == 0 {
			c.interrupt()
			return nil
		}
		for name := range strings.FieldsSeq(c.lists[0]) {
			models.Items = append(models.Items, *gangwaytesting.MakeModelServing(name).Obj())
		}
		c.lists = c.lists[1:]
	}
	return c.authorize(list)
}

func (c *changingCluster) Watch(ctx context.Context, list client.ObjectList, _ ...client.ListOption) (watch.Interface, error) {
	if err := c.authorize(list); err != nil || c.endsWatches {
		return watch.NewEmptyWatch(), err
	}
	w := watch.NewRaceFreeFake()
	go func() {
		defer w.Stop()
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(time.Second):
				w.Modify(&workloadv1alpha1.ModelServing{})
			}
		}
	}()
	return w, nil
}

// follow runs status --all-namespaces --watch in simulated time, and writes both output streams to out.
func (c *changingCluster) follow(t *testing.T, out io.Writer, output string) (err error) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		c.interrupt = cancel
		r := runner{Options: cli.NewOptions(genericiooptions.IOStreams{Out: out, ErrOut: out}), client: c, output: output, allNamespaces: true}
		err = r.follow(ctx, nil)
	})
	return err
}

func TestWatchSeparatesYAMLDocuments(t *testing.T) {
	var out bytes.Buffer
	err := (&changingCluster{lists: []string{"a", "a", "b"}}).follow(t, &out, "yaml")
	if documents := strings.Split(out.String(), "---\n"); err != nil || len(documents) != 2 || !strings.Contains(documents[1], "name: b") {
		t.Errorf("want two documents, got error %v and:\n%s", err, &out)
	}
}

func TestWatchPrintsOnlyNames(t *testing.T) {
	var out bytes.Buffer
	err := (&changingCluster{lists: []string{"a", "a", "b"}}).follow(t, &out, "name")
	if want := "ms/a\nms/b\n"; err != nil || out.String() != want {
		t.Errorf("got %q and error %v, want %q", &out, err, want)
	}
}

// screen records the output for a terminal.
type screen struct {
	bytes.Buffer
	terminal *os.File
}

func (s *screen) Fd() uintptr { return s.terminal.Fd() }

func TestWatchKeepsNotesOnTheScreen(t *testing.T) {
	terminal, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	if err != nil {
		t.Skip(err)
	}
	t.Cleanup(func() { _ = terminal.Close() })
	if !cli.IsTerminal(terminal) {
		t.Skip("/dev/ptmx is not a terminal on this system")
	}
	out := &screen{terminal: terminal}
	c := changingCluster{lists: []string{"", ""}, forbids: func(list client.ObjectList) bool { return !isModelServings(list) }}
	if err := c.follow(t, out, ""); err != nil {
		t.Fatal(err)
	}
	frames := strings.Split(out.String(), clearScreen)
	if last := frames[len(frames)-1]; len(frames) != 3 || !strings.Contains(last, "has no models") || !strings.Contains(last, "may be incomplete") {
		t.Errorf("want both notes in the second of two frames, got %q", frames)
	}
}

func TestWatchNoticesADeletionBetweenTwoWatches(t *testing.T) {
	var out bytes.Buffer
	err := (&changingCluster{lists: []string{"a", ""}, endsWatches: true}).follow(t, &out, "")
	if err != nil || !strings.Contains(out.String(), "ms/a: deleted") {
		t.Errorf("want the deletion, got error %v and:\n%s", err, &out)
	}
}

func TestWatchNeedsPermissionForOneKindOfModel(t *testing.T) {
	var out bytes.Buffer
	err := (&changingCluster{lists: []string{""}, forbids: isModelServings}).follow(t, &out, "")
	if err != nil || !strings.Contains(out.String(), "may be incomplete") {
		t.Errorf("want a note, got error %v and:\n%s", err, &out)
	}
	c := changingCluster{forbids: func(client.ObjectList) bool { return true }}
	if err := c.follow(t, &out, ""); !apierrors.IsForbidden(err) || !strings.HasPrefix(err.Error(), "watch") {
		t.Errorf("without any permission, got error %v", err)
	}
}
