package node

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// numberingIssuer issues the tokens "1", "2" and so on. A real API server issues none that lives less than 10 minutes, so
// these tests have a simulated clock.
type numberingIssuer struct {
	// maxLife is the API server's --service-account-max-token-expiration.
	maxLife time.Duration
	down    atomic.Bool
	issued  atomic.Int32
	last    atomic.Pointer[authenticationv1.TokenRequest]
}

func (i *numberingIssuer) CreateToken(_ context.Context, _ string, request *authenticationv1.TokenRequest, _ metav1.CreateOptions) (*authenticationv1.TokenRequest, error) {
	if i.down.Load() {
		return nil, errors.New("the API server is down")
	}
	i.last.Store(request)
	life := min(seconds(*request.Spec.ExpirationSeconds), i.maxLife)
	return &authenticationv1.TokenRequest{Status: authenticationv1.TokenRequestStatus{
		Token: strconv.Itoa(int(i.issued.Add(1))), ExpirationTimestamp: metav1.NewTime(time.Now().Add(life)),
	}}, nil
}

const year = 365 * 24 * time.Hour

func podWithToken(life time.Duration) *corev1.Pod {
	token := &corev1.ServiceAccountTokenProjection{Path: "token", Audience: "vault", ExpirationSeconds: new(int64(life.Seconds()))}
	return &corev1.Pod{
		Name: "pod", UID: "uid",
		Spec: corev1.PodSpec{
			Containers: []corev1.Container{{VolumeMounts: []corev1.VolumeMount{{Name: "other", MountPath: "/tmp"}, {Name: "account", MountPath: "/secrets"}}}},
			Volumes: []corev1.Volume{{Name: "other"}, {
				Name:      "account",
				Projected: &corev1.ProjectedVolumeSource{Sources: []corev1.VolumeProjection{{}, {ServiceAccountToken: token}}},
			}},
		},
	}
}

// mountedToken is the token of podWithToken.
type mountedToken struct {
	path     string
	stop     func()
	failures atomic.Int32
}

func mountToken(t *testing.T, issuer tokenIssuer, life time.Duration) *mountedToken {
	t.Helper()
	root := t.TempDir()
	m := &mountedToken{path: filepath.Join(root, "secrets/token")}
	stop, err := mountTokens(t.Context(), issuer, podWithToken(life), root, func(error) { m.failures.Add(1) })
	if err != nil {
		t.Fatal(err)
	}
	m.stop = stop
	t.Cleanup(stop)
	return m
}

func (m *mountedToken) expectAfter(t *testing.T, wait time.Duration, want string) {
	t.Helper()
	time.Sleep(wait)
	synctest.Wait()
	if got, err := os.ReadFile(m.path); err != nil || string(got) != want {
		t.Fatalf("after another %s the file has the token %q (%v), want %q", wait, got, err, want)
	}
}

func TestTokensAreRenewedAsByAKubelet(t *testing.T) {
	for name, c := range map[string]struct{ requested, maxLife, renewedAfter time.Duration }{
		"at 80% of a short life":            {10 * time.Minute, year, 8 * time.Minute},
		"at 80% of a life that was limited": {year, time.Hour, 48 * time.Minute},
		"after a day of a long life":        {year, year, 24 * time.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				token := mountToken(t, &numberingIssuer{maxLife: c.maxLife}, c.requested)
				for n := 1; n <= 3; n++ {
					token.expectAfter(t, c.renewedAfter-time.Second, strconv.Itoa(n))
					token.expectAfter(t, time.Second, strconv.Itoa(n+1))
				}
				token.stop()
				token.expectAfter(t, 2*c.renewedAfter, "4")
			})
		})
	}
}

func TestFailedRenewalKeepsTheTokenAndIsTriedAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		issuer := &numberingIssuer{maxLife: year}
		token := mountToken(t, issuer, 10*time.Minute)
		issuer.down.Store(true)
		token.expectAfter(t, 9*time.Minute, "1")
		if token.failures.Load() == 0 {
			t.Error("no failure was reported")
		}
		issuer.down.Store(false)
		token.expectAfter(t, tokenCheckPeriod, "2")
	})
}

func TestRenewalDoesNotChangeAFileThatIsBeingRead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		token := mountToken(t, &numberingIssuer{maxLife: year}, 10*time.Minute)
		open, err := os.Open(token.path)
		if err != nil {
			t.Fatal(err)
		}
		defer open.Close()
		token.expectAfter(t, 8*time.Minute, "2")
		if got, err := io.ReadAll(open); err != nil || string(got) != "1" {
			t.Errorf("the open file has %q (%v), want the first token", got, err)
		}
	})
}

func TestTokenIsRequestedAsTheVolumeSays(t *testing.T) {
	issuer := &numberingIssuer{maxLife: year}
	mountToken(t, issuer, 10*time.Minute)
	want := authenticationv1.TokenRequestSpec{
		Audiences: []string{"vault"}, ExpirationSeconds: new(int64(600)),
		BoundObjectRef: &authenticationv1.BoundObjectReference{APIVersion: "v1", Kind: "Pod", Name: "pod", UID: "uid"},
	}
	if diff := cmp.Diff(want, issuer.last.Load().Spec); diff != "" {
		t.Errorf("request (-want +got):\n%s", diff)
	}
}

func TestMountFailsWithoutAFirstToken(t *testing.T) {
	issuer := &numberingIssuer{}
	issuer.down.Store(true)
	if _, err := mountTokens(t.Context(), issuer, podWithToken(time.Hour), t.TempDir(), nil); err == nil {
		t.Error("the container would start without its token")
	}
}
