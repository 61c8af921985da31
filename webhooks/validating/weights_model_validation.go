package validating

import (
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

var ruleWeightsModel = newRule(Rule{
	ID: "weights-model", Effect: Rejects, Field: "spec.weights.model, or spec.modelPath as its default",
	Requirement: "weights requires a Hugging Face model name, such as Qwen/Qwen3-8B",
	Example:     "model: https://huggingface.co/Qwen/Qwen3-8B",
	Fix:         "use the form that the message suggests",
})

const hubNameForm = "use OWNER/NAME: each part can contain up to 96 letters, digits, '_', '-' and '.', " +
	"cannot start or end with '-' or '.', and cannot contain '--' or '..'"

var (
	// hubAddress matches the text before the repository name in a URL of the Hugging Face Hub or a mirror, and in other
	// tools' notations such as hf://.
	hubAddress = regexp.MustCompile(`(?i)^(hf://(models/)?|https?://[^/]+/|([^/@]+@|www\.)?(huggingface|hf)\.co[/:])`)
	// registryAddress matches the start of an OCI image reference: either a scheme, or a host with a dot or port that
	// is followed by two more path segments or by a name and a tag.
	registryAddress = regexp.MustCompile(`(?i)^((oci|docker)://|[-\w]+[.:][-\w.:]+/[^/]+[/:])`)
	// objectStorage matches the object storage URLs from which vLLM can load a model directly.
	objectStorage = regexp.MustCompile(`(?i)^(s3|gs|az)://`)
)

// weightsEntry identifies the part of the spec that names a repository: spec.weights, or an entry in
// spec.weights.additional.
type weightsEntry struct{ path *field.Path }

func (e weightsEntry) String() string { return strings.TrimPrefix(e.path.String(), "spec.") }

func validateWeightsModel(model string, path *field.Path, entry weightsEntry) field.ErrorList {
	switch {
	case model == "":
		return field.ErrorList{ruleWeightsModel.required(path, "add it")}
	case hubToken.MatchString(model):
		return field.ErrorList{ruleWeightsModel.invalid(path, field.OmitValueType{}, "%s", tokenFix)}
	case download.IsHubName(model):
		return nil
	}
	shown := withoutCredentials(model)
	fix := modelFix(strings.TrimSpace(shown), entry)
	if strings.Contains(shown, "***@") {
		fix += "; " + tokenFix
	}
	return field.ErrorList{ruleWeightsModel.invalid(path, shown, "%s", fix)}
}

// modelFix returns advice for a model value that is not a valid Hugging Face repository name.
func modelFix(text string, entry weightsEntry) string {
	address := hubAddress.FindString(text)
	switch {
	case objectStorage.MatchString(text):
		return fmt.Sprintf("the engine loads directly from object storage: remove %s, and give it the URL as its model", entry)
	case engine.IsPath(text), strings.HasPrefix(text, "file://"), strings.HasPrefix(text, "pvc://"):
		return fmt.Sprintf("files on a volume or in the image do not need to be downloaded: remove %s, and give the engine their path", entry)
	case address == "" && registryAddress.MatchString(text):
		return fmt.Sprintf("an OCI image does not need to be downloaded: remove %s, mount it as an image volume, "+
			"and give the engine its path", entry)
	}
	fix := referenceFix(strings.TrimPrefix(text, address), entry)
	if isMirror(address) {
		fix += "; for a mirror, set HF_ENDPOINT in the Secret that weights.secretName references"
	}
	return fix
}

func isMirror(address string) bool {
	u, err := url.Parse(address)
	return err == nil && strings.HasPrefix(u.Scheme, "http") && !slices.Contains([]string{"huggingface.co", "www.huggingface.co", "hf.co"}, u.Hostname())
}

// hubReferences match a repository name followed by a common suffix, such as a revision, tag or file.
var hubReferences = []*regexp.Regexp{
	// The URL of a branch, commit or file on the Hub's website.
	regexp.MustCompile(`^(?P<name>.+?)/(tree|blob|resolve|commit)/(?P<revision>refs/\w+/[^/]+|[^/]+)(/(?P<file>.*))?$`),
	regexp.MustCompile(`^(?P<name>[^@]+)@(?P<revision>.+)$`),
	regexp.MustCompile(`^(?P<name>[^:]+):(?P<tag>[-.\w]+)$`),
	regexp.MustCompile(`^(?P<name>[^/]+/[^/]+)/(?P<file>.+\.gguf)$`),
	regexp.MustCompile(`^(?P<name>.+?)(\.git)?/?$`),
}

// referenceParts splits a model reference into its name, revision, file and tag, using the first pattern in
// hubReferences that matches.
func referenceParts(reference string) map[string]string {
	reference, _, _ = strings.Cut(reference, "?")
	reference, _, _ = strings.Cut(reference, "#")
	if unescaped, err := url.PathUnescape(reference); err == nil {
		reference = unescaped
	}
	parts := map[string]string{}
	for _, form := range hubReferences {
		for i, text := range form.FindStringSubmatch(reference) {
			parts[form.SubexpNames()[i]] = text
		}
		if len(parts) > 0 {
			break
		}
	}
	return parts
}

// referenceFix returns advice on how to split a model reference into the entry's model, revision and include fields.
func referenceFix(reference string, entry weightsEntry) string {
	if strings.HasPrefix(reference, "datasets/") || strings.HasPrefix(reference, "spaces/") {
		return "specify a model, not a dataset or a Space"
	}
	parts := referenceParts(reference)
	if !download.IsHubName(parts["name"]) {
		return hubNameForm
	}
	fix := fmt.Sprintf("use %q", parts["name"])
	if revision := parts["revision"]; revision != "" {
		fix += fmt.Sprintf(", and %s.revision: %q", entry, clip(revision))
	}
	if file := parts["file"]; strings.HasSuffix(file, ".gguf") {
		fix += fmt.Sprintf(", and %s.include: [%q]", entry, clip(file))
	}
	if tag := clip(parts["tag"]); tag != "" {
		fix += fmt.Sprintf(", and %s.include: [%q] for a quantization, or %s.revision: %q for a tag", entry, "*"+tag+"*.gguf", entry, tag)
	}
	return fix
}
