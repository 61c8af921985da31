package serve

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/manifest"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/weightsurl"
)

// secretForms describes the credentials Secret for each kind of bucket, and for an image registry. At least one of the
// Secret's keys must match the regular expression in the key field. The kind and arguments fields are what to pass to
// kubectl create secret to create such a Secret.
var secretForms = map[weightsurl.Scheme]struct {
	key             *regexp.Regexp
	kind, arguments string
}{
	weightsurl.S3: {
		regexp.MustCompile(`^(AWS|RUNAI_STREAMER)_`), "generic",
		`--from-literal=AWS_ACCESS_KEY_ID="$AWS_ACCESS_KEY_ID" --from-literal=AWS_SECRET_ACCESS_KEY="$AWS_SECRET_ACCESS_KEY"`,
	},
	weightsurl.Google: {
		regexp.MustCompile(`^` + regexp.QuoteMeta(manifest.GoogleKey) + `$`), "generic",
		`--from-file=` + manifest.GoogleKey + `="$GOOGLE_APPLICATION_CREDENTIALS"`,
	},
	weightsurl.Azure: {
		regexp.MustCompile(`^AZURE_`), "generic",
		`--from-literal=AZURE_STORAGE_ACCOUNT_NAME="$AZURE_STORAGE_ACCOUNT_NAME" --from-literal=AZURE_STORAGE_ACCOUNT_KEY="$AZURE_STORAGE_ACCOUNT_KEY"`,
	},
	weightsurl.Image: {
		regexp.MustCompile(`^\.docker(configjson|cfg)$`), "docker-registry",
		`--docker-server="$REGISTRY" --docker-username="$REGISTRY_USER" --docker-password="$REGISTRY_PASSWORD"`,
	},
}

// readPVC reads the access modes of the PersistentVolumeClaim that holds the user's own weights. They determine how
// many nodes can mount it.
func (r *runner) readPVC(ctx context.Context, c *manifest.Cluster) error {
	if r.desired.Source.Scheme != weightsurl.PVC {
		return nil
	}
	var claim corev1.PersistentVolumeClaim
	err := r.client.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: r.desired.Source.Holder}, &claim)
	c.ClaimModes = claim.Spec.AccessModes
	return ifAllowed("the claim", err)
}

// checkAccess returns an error if an object that the Pods need to reach their weights is missing, because the Pods
// would wait forever. A dry run gets notes instead, because its manifest may be applied later.
func (r *runner) checkAccess(ctx context.Context, c *manifest.Choices) error {
	missing, err := r.missingAccess(ctx, c)
	if len(missing) > 0 && !r.dryRun {
		return errors.New(strings.Join(missing, "; and "))
	}
	c.Notes = append(c.Notes, missing...)
	return err
}

// missingAccess returns a message for each ServiceAccount, PersistentVolumeClaim or Secret that the Pods need to reach
// their weights, and that is known to be missing from the namespace. It also reports a Secret without suitable
// credentials.
func (r *runner) missingAccess(ctx context.Context, c *manifest.Choices) (missing []string, _ error) {
	isMissing := func(name string, obj client.Object) (bool, error) {
		err := r.client.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: name}, obj)
		return apierrors.IsNotFound(err), ifAllowed(name, err)
	}
	form, secret := secretForms[c.Source.Scheme], &corev1.Secret{}
	create := r.kubectl(c.Namespace, "create", "secret", form.kind, c.Secret) + " " + form.arguments
	for _, needed := range []struct {
		isNeeded        bool
		kind, name, fix string
		object          client.Object
	}{
		{c.ServiceAccount != "", "ServiceAccount", c.ServiceAccount, "create it, or correct --service-account", &corev1.ServiceAccount{}},
		{c.Source.Scheme == weightsurl.PVC, "PersistentVolumeClaim", c.Source.Holder, "correct the URL or --namespace", &corev1.PersistentVolumeClaim{}},
		{c.Source.IsOwn() && c.Secret != "", "Secret", c.Secret, "correct --secret, or run " + create, secret},
	} {
		if !needed.isNeeded {
			continue
		}
		lacks, err := isMissing(needed.name, needed.object)
		if err != nil {
			return nil, err
		}
		if lacks {
			missing = append(missing, fmt.Sprintf("the namespace %s has no %s %q: %s", c.Namespace, needed.kind, needed.name, needed.fix))
		}
	}
	// If a ServiceAccount provides the identity, the Secret may contain only the proxy URL with its password.
	needsKey := c.EnvSecret == "" || c.ServiceAccount == "" || !c.Network.SecretHasProxy
	if needsKey && secret.Name != "" && !slices.ContainsFunc(slices.Collect(maps.Keys(secret.Data)), form.key.MatchString) {
		missing = append(missing, fmt.Sprintf("the Secret %q does not contain credentials for %s://: specify another with --secret, or delete it and run %s",
			c.Secret, c.Source.Scheme, create))
	}
	return missing, nil
}
