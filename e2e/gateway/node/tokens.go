package node

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	// The kubelet renews a token when this share of its life has passed, or when it has this age.
	tokenRenewalShare = 0.8
	maxTokenAge       = 24 * time.Hour
	// tokenCheckPeriod is how often tokens are compared with the clock. A timer for the renewal itself would be late
	// after the machine was suspended.
	tokenCheckPeriod = 5 * time.Second
)

// tokenIssuer is the API server's endpoint for the tokens of the ServiceAccounts in a namespace.
type tokenIssuer interface {
	CreateToken(ctx context.Context, account string, request *authenticationv1.TokenRequest, options metav1.CreateOptions) (*authenticationv1.TokenRequest, error)
}

// tokenFile is the token of a Pod's ServiceAccount in a projected volume.
type tokenFile struct {
	path    string
	account string
	spec    authenticationv1.TokenRequestSpec
	// renewAt is zero until the file has been written.
	renewAt time.Time
}

// mountTokens writes the tokens of a Pod to the root directory of its container, and renews them until stop is called.
// report gets the errors of renewals, which are tried again.
func mountTokens(ctx context.Context, issuer tokenIssuer, pod *corev1.Pod, root string, report func(error)) (stop func(), err error) {
	files := tokenFiles(pod, root)
	if err := renewDueTokens(ctx, issuer, files); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	var renewing sync.WaitGroup
	renewing.Go(func() {
		for sleep(ctx, tokenCheckPeriod) {
			if err := renewDueTokens(ctx, issuer, files); err != nil {
				report(err)
			}
		}
	})
	return func() {
		cancel()
		renewing.Wait()
	}, nil
}

func tokenFiles(pod *corev1.Pod, root string) (files []*tokenFile) {
	for _, mount := range pod.Spec.Containers[0].VolumeMounts {
		// The API server has checked that it exists.
		volume := pod.Spec.Volumes[slices.IndexFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name })]
		if volume.Projected == nil {
			continue
		}
		for _, source := range volume.Projected.Sources {
			if token := source.ServiceAccountToken; token != nil {
				path := filepath.Join(root, mount.MountPath, token.Path)
				files = append(files, &tokenFile{path: path, account: pod.Spec.ServiceAccountName, spec: tokenSpec(pod, token)})
			}
		}
	}
	return files
}

func tokenSpec(pod *corev1.Pod, token *corev1.ServiceAccountTokenProjection) authenticationv1.TokenRequestSpec {
	spec := authenticationv1.TokenRequestSpec{
		ExpirationSeconds: token.ExpirationSeconds,
		BoundObjectRef:    &authenticationv1.BoundObjectReference{APIVersion: "v1", Kind: "Pod", Name: pod.Name, UID: pod.UID},
	}
	if token.Audience != "" {
		spec.Audiences = []string{token.Audience}
	}
	return spec
}

func renewDueTokens(ctx context.Context, issuer tokenIssuer, files []*tokenFile) error {
	var errs []error
	for _, file := range files {
		if !time.Now().Before(file.renewAt) {
			errs = append(errs, file.renew(ctx, issuer))
		}
	}
	return errors.Join(errs...)
}

// renew leaves the old token in place if it fails.
func (f *tokenFile) renew(ctx context.Context, issuer tokenIssuer) error {
	issuedAt := time.Now().Round(0) // The monotonic clock stands still while the machine is suspended.
	issued, err := issuer.CreateToken(ctx, f.account, &authenticationv1.TokenRequest{Spec: f.spec}, metav1.CreateOptions{})
	if err != nil {
		return fmt.Errorf("create a token for ServiceAccount %q: %w", f.account, err)
	}
	if err := replaceFile(f.path, issued.Status.Token); err != nil {
		return fmt.Errorf("write the token of ServiceAccount %q: %w", f.account, err)
	}
	// The API server may give a token a shorter life than was requested.
	life := issued.Status.ExpirationTimestamp.Sub(issuedAt)
	f.renewAt = issuedAt.Add(min(time.Duration(float64(life)*tokenRenewalShare), maxTokenAge))
	return nil
}

// replaceFile writes a file atomically, because the container may be reading it.
func replaceFile(path, content string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil { //nolint:gosec // The container runs as another user.
		return err
	}
	next := path + ".next"
	if err := os.WriteFile(next, []byte(content), 0o644); err != nil { //nolint:gosec // As above.
		return err
	}
	return os.Rename(next, path)
}
