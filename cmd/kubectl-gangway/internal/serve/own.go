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
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/source"
)

// localPath matches what cannot be a name on the hub, because it begins as a path does.
var localPath = regexp.MustCompile(`^([./\\~]|[A-Za-z]:[/\\])`)

// checkSource refuses the flags that make no sense for the place of the weights.
func (r *runner) checkSource(argument string) error {
	w := &r.wish
	for flag, name := range map[string]string{"--secret": w.Secret, "--service-account": w.ServiceAccount} {
		if name != "" && len(validation.IsDNS1123Subdomain(name)) > 0 {
			// The value may be the key itself.
			return fmt.Errorf("%s is no name of an object: name one in the model's namespace, in lower case, as in %[1]s=models", flag)
		}
	}
	switch {
	case w.Source.IsOwn():
		return r.checkOwnSource()
	case localPath.MatchString(argument):
		return fmt.Errorf("the cluster cannot read a folder of this machine: copy it to %s, serve that URL, and name the folder with --like", source.Forms)
	case r.like != "":
		return fmt.Errorf("--like describes your own weights: remove it, or serve %s", source.Forms)
	}
	return nil
}

func (r *runner) checkOwnSource() error {
	switch w := &r.wish; {
	case r.like == "":
		return fmt.Errorf("the size and the family of %s are unknown, since only the Pods read it: name its base model, as in --like=Qwen/Qwen3-8B, "+
			"or a folder with its config.json, as in --like=./my-model", w.Source)
	case w.Claim != "" || w.HostPath != "":
		return fmt.Errorf("--claim and --host-path keep a download from the hub, and %s needs none: remove the flag", w.Source)
	case r.revision != "":
		return errors.New("--revision is for weights from the hub: remove it, and put the version into the URL; for a revision of the base model, write --like=OWNER/NAME@REVISION")
	case r.storeToken:
		return fmt.Errorf("--store-token is for weights from the hub, and the Pods read only %s: remove it", w.Source)
	case w.Source.Scheme == source.Claim && w.Secret != "":
		return errors.New("--secret has the key of a bucket or a registry, and a claim needs none: remove it")
	}
	return nil
}

// readLike returns the facts that stand for the user's own weights.
func (r *runner) readLike(ctx context.Context) (*model.Model, error) {
	repository, err := r.readFolderOrHub(ctx, strings.TrimSpace(r.like))
	if err != nil {
		return nil, fmt.Errorf("--like: %w", err)
	}
	if repository.IsAdapter() {
		return nil, fmt.Errorf("--like: %s is a LoRA adapter, and the URL must have a whole model: merge the adapter into its base model, and name the result", repository.Model)
	}
	m, err := model.Describe(repository, model.Task(r.task))
	if err != nil {
		return nil, fmt.Errorf("--like: %w", err)
	}
	return m, nil
}

// readFolderOrHub prefers a folder to a model of the same name, as Transformers does.
func (r *runner) readFolderOrHub(ctx context.Context, like string) (*hub.Repository, error) {
	if rest, isInHome := strings.CutPrefix(like, "~/"); isInHome { // Shells leave a tilde after = as it is.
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
	if s, err := source.Parse(like); err != nil || s.IsOwn() {
		return nil, errors.New("it takes a model on Hugging Face or a local folder: copy the config.json of your model to a folder, and name that, as in --like=./my-model")
	}
	repository, err := r.readHub(ctx, like)
	if err != nil {
		return nil, fmt.Errorf("%w; a local folder is written as in --like=./my-model", err)
	}
	return repository, nil
}
