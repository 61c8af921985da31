// Package download provides the Python script that downloads a model from the Hugging Face Hub to a volume. It also
// defines everything that callers need to know about the script: its command line, where it puts the files, and the
// format of its reports.
//
// The script runs in the user's image, and uses that image's Hugging Face client library. Its modules are in the script
// directory, and pack.py shrinks them so that they fit in a Pod spec.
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

// ExitNeedsUser is the exit code of a download that will keep failing until the user corrects a name, a token or the
// volume. After any other failure, a later attempt may succeed.
const ExitNeedsUser = 3

// CacheFolder is the directory, in the root of the weights volume, in which engines store their compilation caches. A
// download creates it and makes it writable for all users.
const CacheFolder = "caches"

// PrefixOfSecret is the prefix of the environment variables that come from the download's Secret. The script prefers a
// token or proxy setting with this prefix to the unprefixed variable.
const PrefixOfSecret = "GANGWAY_SECRET_"

// Task selects where the download script stores the files, or that it only resolves a revision.
type Task string

const (
	// ToPVC downloads to a PersistentVolumeClaim.
	ToPVC Task = ""
	// ToNode downloads to a directory on the node, and leaves 15% of that disk free.
	ToNode Task = "ToNode"
	// ToPod downloads to a directory in the Pod's own storage.
	ToPod Task = "ToPod"
	// Resolve reports the revision's commit and the size of the files, and checks that the files are accessible. It
	// does not need a volume.
	Resolve Task = "Resolve"
)

// Format selects which copy of the weights to download from a Mistral repository, which can contain them in two
// formats. Request.Include overrides the Format.
type Format string

const (
	// Usual selects the weights in the Hugging Face format, if the repository has them.
	Usual Format = ""
	// HuggingFace selects the same files as Usual. It is the name that appears in a status.
	HuggingFace Format = "HuggingFace"
	// Mistral selects the weights in Mistral's own format, if the repository has them.
	Mistral Format = "Mistral"
	// Auto acts like Mistral if the repository has only Mistral's tokenizer, and like Usual otherwise.
	Auto Format = "Auto"
)

// mistralSuffix is appended to the name of a directory that contains weights in Mistral's format.
const mistralSuffix = "-mistral"

// Request specifies which files the script downloads.
type Request struct {
	// Model is the name of a Hugging Face repository, such as Qwen/Qwen3-8B.
	Model string
	// Revision is a branch, a tag or a commit. The default is main.
	Revision string
	// Include lists patterns for the names of the files to download. If it is empty, the script downloads the weights
	// in a single format.
	Include []string
	Format  Format
	Task    Task
	// Additional lists further repositories to download to the same volume, in the Usual format.
	Additional []Repository
}

// Repository specifies one of the additional repositories of a Request. Its fields have the same meaning as in Request.
type Repository struct {
	Model, Revision string
	Include         []string
}

// Path returns the directory that contains the downloaded files, relative to the root of the volume. The request's
// Revision and Format must be the Commit and Format of a Complete report.
func (r Request) Path() string {
	if r.Format == Mistral {
		return Path(r.Model, r.Revision+mistralSuffix, nil)
	}
	return Path(r.Model, r.Revision, r.Include)
}

// Command returns the container command that runs the download script. The container must mount the root of the volume
// at mountPath.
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

// Argument encodes a value made of maps, lists and strings as JSON that is safe to use in a container's command.
func Argument(value any) string {
	argument, _ := json.Marshal(value) // Encoding strings cannot fail.
	// Use the JSON escape for dollar signs, because the kubelet would otherwise expand $(HF_TOKEN) in a name to the
	// token.
	return strings.ReplaceAll(string(argument), "$", `\u0024`)
}

// Path returns the directory of a finished download, relative to the root of the volume. Pods and volumes outlive a
// Gangway upgrade, so the result must never change between releases.
func Path(model, commit string, include []string) string {
	return path.Join(modelFolder(model), commit+folderSuffix(include))
}

// modelFolder returns the directory that contains all downloads of one model. The Hugging Face Hub forbids "--" in
// names, so two models cannot share a directory.
func modelFolder(model string) string {
	return "weights/" + strings.ReplaceAll(model, "/", "--")
}

// folderSuffix returns a hash of the include patterns, or "" if there are none, so that downloads of different files
// from one commit get different directories. The order of the patterns does not matter.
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
