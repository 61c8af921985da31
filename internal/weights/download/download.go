// Package download has the script that downloads a model from Hugging Face to a volume, and all that its callers
// must know: its command line, where it puts the files, and how to read what it reports.
//
// The script runs in the user's image, with the client library of that image. Its modules are in the folder script,
// and pack.py makes them small enough for a Pod.
package download

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"
)

// ExitNeedsUser is the exit code of a download that will fail again until someone corrects a name, a token or the
// volume. After any other failure, a later attempt may succeed.
const ExitNeedsUser = 3

// CacheFolder is a folder in the root of the volume for what engines compile. A download creates it, and lets every
// user write to it.
const CacheFolder = "caches"

// PrefixOfSecret begins the variables whose token and proxies the script prefers to those without the prefix.
const PrefixOfSecret = "GANGWAY_SECRET_"

// Task says what the script does.
type Task string

const (
	// ToPVC downloads to a volume of its own.
	ToPVC Task = ""
	// ToNode downloads to a folder of the node, and leaves 15% of that disk free.
	ToNode Task = "ToNode"
	// ToPod downloads to a folder of the Pod.
	ToPod Task = "ToPod"
	// Resolve reports the commit and the size of the files, and checks that they may be read. It needs no volume.
	Resolve Task = "Resolve"
)

// Format chooses between the two copies of the weights that Mistral's repositories have. Request.Include overrides it.
type Format string

const (
	// Usual takes the copy in the format of Hugging Face, if there is one.
	Usual Format = ""
	// HuggingFace is Usual, by the name that a status shows.
	HuggingFace Format = "HuggingFace"
	// Mistral takes Mistral's own copy, if there is one.
	Mistral Format = "Mistral"
	// Auto is Mistral for a repository that has only Mistral's tokenizer, and otherwise Usual.
	Auto Format = "Auto"
)

// mistralSuffix ends the name of a folder with Mistral's copy.
const mistralSuffix = "-mistral"

// Request says which files to download.
type Request struct {
	// Model is the name of a repository, such as Qwen/Qwen3-8B.
	Model string
	// Revision is a branch, a tag or a commit. The default is main.
	Revision string
	// Include has patterns for the names of the files. Without any, the script takes one format of the weights.
	Include []string
	Format  Format
	Task    Task
	// Additional repositories go to the same volume, in the Usual format.
	Additional []Repository
}

// Repository has the fields of a Request that differ for each additional repository.
type Repository struct {
	Model, Revision string
	Include         []string
}

// Path returns the folder of a request whose Revision and Format are those of a Complete report.
func (r Request) Path() string {
	if r.Format == Mistral {
		return Path(r.Model, r.Revision+mistralSuffix, nil)
	}
	return Path(r.Model, r.Revision, r.Include)
}

// Command returns the command of a container that has the root of the volume at mountPath.
func Command(mountPath string, request Request) []string {
	arguments := Repository{Model: request.Model, Revision: request.Revision, Include: request.Include}.arguments()
	arguments["format"], arguments["task"] = request.Format, request.Task
	arguments["mistral_suffix"], arguments["cache_folder"] = mistralSuffix, CacheFolder
	var additional []map[string]any
	for _, r := range request.Additional {
		additional = append(additional, r.arguments())
	}
	if len(additional) > 0 {
		arguments["additional"] = additional
	}
	return []string{"python3", "-c", script(), mountPath, Argument(arguments)}
}

func (r Repository) arguments() map[string]any {
	var folder string
	if IsHubName(r.Model) {
		folder = modelFolder(r.Model)
	}
	return map[string]any{
		"model":         r.Model,
		"revision":      cmp.Or(r.Revision, "main"),
		"include":       append([]string{}, r.Include...),
		"model_folder":  folder,
		"folder_suffix": folderSuffix(r.Include),
	}
}

// Argument returns maps and lists of strings as JSON, for the command of a container.
func Argument(value any) string {
	argument, _ := json.Marshal(value) // Strings always have a JSON form.
	// The kubelet would replace $(HF_TOKEN) in a name with the token. JSON can spell the dollar sign without one.
	return strings.ReplaceAll(string(argument), "$", `\u0024`)
}

// Path returns the folder of a finished download, relative to the root of the volume. Pods and volumes outlive an
// upgrade of Gangway, so the result must never change.
func Path(model, commit string, include []string) string {
	return path.Join(modelFolder(model), commit+folderSuffix(include))
}

// modelFolder has all downloads of one model. The hub forbids "--" in names, so no two models share a folder.
func modelFolder(model string) string {
	return "weights/" + strings.ReplaceAll(model, "/", "--")
}

// folderSuffix separates the downloads of one commit that have different files. The order of patterns has no meaning.
func folderSuffix(include []string) string {
	if len(include) == 0 {
		return ""
	}
	hash := sha256.New()
	for _, pattern := range slices.Compact(slices.Sorted(slices.Values(include))) {
		fmt.Fprintf(hash, "%d:%s", len(pattern), pattern)
	}
	return fmt.Sprintf("-%x", hash.Sum(nil)[:6])
}
