package chat

import (
	"context"
	"fmt"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/names"
)

var target = Target{Gateway: types.NamespacedName{Namespace: "ai", Name: "llm"}, URL: &url.URL{Scheme: "http", Host: "llm.example.com"}}

// relayTo returns a Relay to a Gateway with one Ready Pod, at whose port a handler listens.
func relayTo(t *testing.T, dataPlane http.HandlerFunc) Relay {
	server := httptest.NewServer(dataPlane)
	t.Cleanup(server.Close)
	ofGateway := map[string]string{names.LabelGateway: "llm"}
	pod := func(name string) *gangwaytesting.PodWrapper {
		return gangwaytesting.WrapPod(&corev1.Pod{
			Namespace: "ai", Name: name, Labels: ofGateway,
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Ports: []corev1.ContainerPort{{Name: "web", ContainerPort: 8080}}}}},
		}, time.Now())
	}
	service := &corev1.Service{Namespace: "ai", Name: "llm", Labels: ofGateway, Spec: corev1.ServiceSpec{
		Selector: ofGateway, Ports: []corev1.ServicePort{{Port: 443, Protocol: "TCP"}, {Port: 80, Protocol: "TCP", TargetPort: intstr.FromString("web")}},
	}}
	return Relay{
		Cluster: "https://cluster", Reader: (&kubetest.Cache{}).Put(service, pod("starting").Starting(time.Now()).Obj(), pod("ready").Ready(time.Now()).Obj()),
		Dial: func(_ context.Context, pod types.NamespacedName, port int32) (net.Conn, error) {
			if pod.Name != "ready" || port != 8080 {
				return nil, fmt.Errorf("nothing listens at %s:%d", pod, port)
			}
			return net.Dial("tcp", server.Listener.Addr().String())
		},
	}
}

func ask(r Relay, recipient string) string {
	request, w := httptest.NewRequest(http.MethodPost, "/chat", strings.NewReader("{}")), httptest.NewRecorder()
	request.Header = http.Header{keyHeader: {"sk-alice"}, recipientHeader: {recipient}, "Authorization": {"Bearer token"}, "Cookie": {"a=b"}}
	r.Serve(w, request, target)
	return fmt.Sprint(w.Code, " ", w.Header().Get("Content-Type"), w.Header().Get("Location"), ": ", strings.TrimSpace(w.Body.String()))
}

func TestOnlyTheKeyAndTheQuestionReachTheGateway(t *testing.T) {
	r := relayTo(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/html")
		fmt.Fprint(w, r.Host, r.URL.Path, " ", r.Header.Get("Authorization"), " ", slices.Sorted(maps.Keys(r.Header)))
	})
	want := "200 text/event-stream: llm.example.com/v1/chat/completions Bearer sk-alice [Authorization Connection Content-Length Content-Type User-Agent]"
	if got := ask(r, r.Recipient(target)); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestThePageLearnsWhichModelHasAnswered(t *testing.T) {
	for _, tc := range []struct {
		header string
		status int
		want   string
	}{
		{modelrouting.RespondingModelHeader, http.StatusOK, "200 text/event-stream: answered-by: small\n\nthe body"},
		{http.TrailerPrefix + modelrouting.RespondingModelHeader, http.StatusOK, "200 text/event-stream: the body\nanswered-by: small"},
		{modelrouting.RespondingModelHeader, http.StatusBadRequest, `502 text/plain; charset=utf-8: The request failed at model "small" (status 400): the body`},
	} {
		r := relayTo(t, func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set(tc.header, "small")
			w.WriteHeader(tc.status)
			fmt.Fprint(w, "the body")
		})
		if got := ask(r, r.Recipient(target)); got != tc.want {
			t.Errorf("got %q, want %q", got, tc.want)
		}
	}
}

func TestAKeyGoesToNoOtherGateway(t *testing.T) {
	r := relayTo(t, func(http.ResponseWriter, *http.Request) { t.Error("the Gateway got a request") })
	for _, recipient := range []string{"", "https://cluster/other/llm", "https://other/ai/llm"} {
		if got := ask(r, recipient); !strings.HasPrefix(got, "409 ") {
			t.Errorf("a key for %q: %s", recipient, got)
		}
	}
}

func TestNoRedirectIsFollowed(t *testing.T) {
	r := relayTo(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/elsewhere" {
			t.Error("the redirect was followed")
			return
		}
		http.Redirect(w, r, "/elsewhere", http.StatusTemporaryRedirect)
	})
	want := `502 text/plain; charset=utf-8: The Gateway redirected the request to "/elsewhere" (status 307), but the chat does not follow redirects.`
	if got := ask(r, r.Recipient(target)); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
