package bundle

import (
	"archive/tar"
	"cmp"
	"compress/gzip"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/kubernetes"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/bundle/redact"
)

// bundle is the content of a support bundle. Objects and Events are collected first, because they reveal which values
// are secrets and must be redacted. Logs are read one at a time while the archive is written.
type bundle struct {
	client   client.Client
	pods     kubernetes.Interface
	clock    clock.PassiveClock
	redactor *redact.Redactor
	files    []file
	logs     []containerLog
	// unreadable lists what could not be read, each with the reason. shortened lists what is included only in part.
	unreadable, shortened []string
}

// file is a file in the archive. It contains either plain text or objects, which are written as YAML.
type file struct {
	name    string
	text    string
	objects []unstructured.Unstructured
}

func newBundle(c client.Client, pods kubernetes.Interface, now clock.PassiveClock) *bundle {
	return &bundle{client: c, pods: pods, clock: now, redactor: redact.New()}
}

func (b *bundle) add(name, text string) { b.files = append(b.files, file{name: name, text: text}) }

// addObjects adds a file that contains the objects, redacted and sorted by namespace and name. It adds nothing if there
// are no objects.
func (b *bundle) addObjects(name string, objects []unstructured.Unstructured) {
	if len(objects) == 0 {
		return
	}
	slices.SortFunc(objects, func(x, y unstructured.Unstructured) int {
		return cmp.Or(cmp.Compare(x.GetNamespace(), y.GetNamespace()), cmp.Compare(x.GetName(), y.GetName()))
	})
	for i := range objects {
		b.redactor.Object(&objects[i])
	}
	if len(objects) > maxObjects {
		b.shortened = append(b.shortened, fmt.Sprintf("%s: only the first %d of %d objects are included", name, maxObjects, len(objects)))
		objects = objects[:maxObjects]
	}
	b.files = append(b.files, file{name: name, objects: objects})
}

// maxObjects is the maximum number of objects in one file of the bundle.
const maxObjects = 500

func (b *bundle) addUnreadable(what string, err error) {
	b.unreadable = append(b.unreadable, what+": "+strings.Join(strings.Fields(err.Error()), " "))
}

// writeTo writes the bundle to out as a .tar.gz archive with all files under folder, and returns the compressed size in
// bytes.
func (b *bundle) writeTo(ctx context.Context, out io.Writer, folder string) (int64, error) {
	counter := &countingWriter{Writer: out}
	compressed := gzip.NewWriter(counter)
	archive := tar.NewWriter(compressed)
	write := func(name, text string) error {
		text = b.redactor.Text(text)
		err := archive.WriteHeader(&tar.Header{
			Typeflag: tar.TypeReg, Name: folder + "/" + name, Mode: 0o600, Size: int64(len(text)), ModTime: b.clock.Now(),
		})
		if err != nil {
			return err
		}
		_, err = io.WriteString(archive, text)
		return err
	}
	for _, f := range b.files {
		text := f.text
		if f.objects != nil {
			var err error
			if text, err = b.marshal(f.objects); err != nil {
				return 0, err
			}
		}
		if err := write(f.name, text); err != nil {
			return 0, err
		}
	}
	if err := b.writeLogs(ctx, write); err != nil {
		return 0, err
	}
	if err := write("README.txt", b.readme()); err != nil {
		return 0, err
	}
	for _, w := range []io.Closer{archive, compressed} {
		if err := w.Close(); err != nil {
			return 0, err
		}
	}
	return counter.size, ctx.Err()
}

// marshal returns the objects as YAML documents, with secrets redacted.
func (b *bundle) marshal(objects []unstructured.Unstructured) (string, error) {
	var out strings.Builder
	for i := range objects {
		text, err := yaml.Marshal(b.redactor.Value(objects[i].Object))
		if err != nil {
			return "", err
		}
		out.WriteString("---\n")
		out.Write(text)
	}
	return out.String(), nil
}

func (b *bundle) readme() string {
	var out strings.Builder
	fmt.Fprintf(&out, "Written by kubectl gangway debug at %s.\n", b.clock.Now().UTC().Format("2006-01-02 15:04:05 MST"))
	out.WriteString(`
status.txt    the status of the model and its components
why.txt       what differs from the spec, why, and what happens next
versions.txt  the versions of Kubernetes, Gangway, Volcano, the Gateway API, and cert-manager
model/        the model's objects, Events, and logs
gangway/      Gangway's own objects, Events, and logs
`)
	for _, section := range []struct {
		title string
		lines []string
	}{
		{"Redacted because they look like secrets", b.redactor.Removed()}, {"Not collected", b.unreadable}, {"Shortened", b.shortened},
	} {
		fmt.Fprintf(&out, "\n%s:\n", section.title)
		for _, line := range section.lines {
			out.WriteString("- " + line + "\n")
		}
		if len(section.lines) == 0 {
			out.WriteString("nothing\n")
		}
	}
	return out.String()
}

type countingWriter struct {
	io.Writer
	size int64
}

func (w *countingWriter) Write(p []byte) (int, error) {
	n, err := w.Writer.Write(p)
	w.size += int64(n)
	return n, err
}
