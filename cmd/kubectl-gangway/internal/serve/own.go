package serve

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/hub"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/weightsurl"
)

// localPath matches arguments that begin like a file path, and so cannot be a repository name on the Hugging Face Hub.
var localPath = regexp.MustCompile(`^([./\\~]|[A-Za-z]:[/\\])`)

// checkSource rejects flags that do not apply to the source of the weights, and invalid names in --secret and
// --service-account.
func (r *runner) checkSource(argument string) error {
	w := &r.desired
	for flag, name := range map[string]string{"--secret": w.Secret, "--service-account": w.ServiceAccount} {
		if name != "" && len(validation.IsDNS1123Subdomain(name)) > 0 {
			// Do not print the value, which may be the credential itself.
			return fmt.Errorf("%s is not a valid object name: specify the lowercase name of an object in the model's namespace, as in %[1]s=models", flag)
		}
	}
	switch {
	case w.Source.IsOwn():
		return r.checkOwnSource()
	case localPath.MatchString(argument):
		return fmt.Errorf("the cluster cannot read a directory on this machine: copy it to %s, serve that URL, and specify the directory with --like", weightsurl.Forms)
	case r.like != "":
		return fmt.Errorf("--like applies only to your own weights: remove it, or serve %s", weightsurl.Forms)
	}
	return nil
}

func (r *runner) checkOwnSource() error {
	switch w := &r.desired; {
	case r.like == "":
		return fmt.Errorf("the size and model family of %s are unknown because only the Pods read it: "+
			"specify its base model, as in --like=Qwen/Qwen3-8B, or a directory with its config.json, as in --like=./my-model", w.Source)
	case w.Claim != "" || w.HostPath != "":
		return fmt.Errorf("--claim and --host-path cache downloads from the Hugging Face Hub, but %s does not need a download: remove the flag", w.Source)
	case r.revision != "":
		return errors.New("--revision applies only to weights from the Hugging Face Hub: remove it, and put the version in the URL; " +
			"for a revision of the base model, use --like=OWNER/NAME@REVISION")
	case r.storeToken:
		return fmt.Errorf("--store-token applies only to weights from the Hugging Face Hub, but the Pods read only %s: remove the flag", w.Source)
	case w.Source.Scheme == weightsurl.PVC && w.Secret != "":
		return errors.New("--secret provides credentials for a bucket or a registry, and a claim does not need them: remove the flag")
	}
	return nil
}

// readLike returns the metadata of the model that --like names. It is used in place of the metadata of the user's own
// weights, which only the Pods can read.
func (r *runner) readLike(ctx context.Context) (*model.Model, error) {
	repository, err := r.readFolderOrHub(ctx, strings.TrimSpace(r.like))
	if err != nil {
		return nil, fmt.Errorf("--like: %w", err)
	}
	if repository.IsAdapter() {
		return nil, fmt.Errorf("--like: %s is a LoRA adapter, but the URL must point to a complete model: "+
			"merge the adapter into its base model, and specify the result", repository.Model)
	}
	m, err := model.Describe(repository, model.Task(r.task))
	if err != nil {
		return nil, fmt.Errorf("--like: %w", err)
	}
	return m, nil
}

// readFolderOrHub reads the value of --like from a local directory or from the Hugging Face Hub. Like Transformers, it
// prefers a directory to a repository of the same name.
func (r *runner) readFolderOrHub(ctx context.Context, like string) (*hub.Repository, error) {
	if rest, isInHome := strings.CutPrefix(like, "~/"); isInHome { // Shells do not expand a tilde that follows "=".
		home, _ := os.UserHomeDir()
		like = filepath.Join(home, rest)
	}
	info, err := os.Stat(like)
	switch {
	case err == nil && !info.IsDir() && info.Name() == "config.json":
		return hub.ReadFolder(filepath.Dir(like))
	case err == nil || localPath.MatchString(like):
		return hub.ReadFolder(like)
	}
	if s, err := weightsurl.Parse(like); err != nil || s.IsOwn() {
		return nil, errors.New("the value must be a model on Hugging Face or a local directory: " +
			"copy your model's config.json to a directory, and specify it as in --like=./my-model")
	}
	repository, err := r.readHub(ctx, like)
	if err != nil {
		return nil, fmt.Errorf("%w; for a local directory, use a path, as in --like=./my-model", err)
	}
	return repository, nil
}
