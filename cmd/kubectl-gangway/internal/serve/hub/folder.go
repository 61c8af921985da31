package hub

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/textfile"
)

// maxFileBytes limits the size of a metadata file in a local directory. The largest real files are the weight indexes
// of models with many experts.
const maxFileBytes = 128 << 20

var (
	// lfsPointer matches the pointer file that a clone without Git LFS has in place of a large file. It captures the
	// real file's size.
	lfsPointer = regexp.MustCompile(`(?s)^version https://git-lfs.*\nsize (\d+)`)
	// shard matches the name of one shard of the weights, such as model-00001-of-00004.safetensors. It captures what
	// all shards have in common: the prefix, the shard count and the extension.
	shard = regexp.MustCompile(`^(.+)-\d+-of-(\d+)(\.\w+)$`)
)

// folder is the path of a local directory that holds a copy of a model's repository.
type folder string

// ReadFolder reads a model's metadata from a local directory. Only the configuration file is required. The result's
// Files include the weights if the directory contains all of their shards, or their index.
func ReadFolder(path string) (*Repository, error) {
	f := folder(path)
	absolute, _ := filepath.Abs(path) // Abs fails only without a working directory, in which case reading the directory fails too.
	r := &Repository{Model: unquoted(filepath.Base(absolute)), IsFolder: true, Files: map[string]int64{}}
	for _, read := range []func(*Repository) error{f.readSizes, f.readConfig, f.readTemplate, f.readIndexes} {
		if err := read(r); err != nil {
			return nil, err
		}
	}
	return r, nil
}

// unquoted returns text with its unprintable characters escaped, but without surrounding quotes.
func unquoted(text string) string { return strings.Trim(strconv.Quote(text), `"`) }

func (f folder) readSizes(r *Repository) error {
	entries, err := os.ReadDir(string(f))
	if err != nil {
		return fmt.Errorf("cannot read the directory %q: %w; specify a directory that contains the model's config.json", f, withoutPath(err))
	}
	for _, entry := range entries {
		// Follow symbolic links, because every file in Hugging Face's cache is one.
		info, err := os.Stat(filepath.Join(string(f), entry.Name()))
		if err != nil || !info.Mode().IsRegular() || strings.HasPrefix(entry.Name(), ".") {
			continue
		}
		r.Files[entry.Name()] = info.Size()
		const maxPointerBytes = 1024
		if info.Size() < maxPointerBytes {
			text, _ := f.read(entry.Name()) // Ignore the error, because any file that matters is read again later.
			if match := lfsPointer.FindSubmatch(text); match != nil {
				r.Files[entry.Name()], _ = strconv.ParseInt(string(match[1]), 10, 64)
			}
		}
	}
	dropIncompleteShards(r.Files)
	return nil
}

// dropIncompleteShards removes each incomplete set of weight shards from the files map, so that the set's size is not
// mistaken for the size of all the weights.
func dropIncompleteShards(files map[string]int64) {
	sets := map[[3]string][]string{}
	for file := range files {
		if match := shard.FindStringSubmatch(file); match != nil {
			set := [3]string(match[1:])
			sets[set] = append(sets[set], file)
		}
	}
	for set, present := range sets {
		if count, _ := strconv.Atoi(set[1]); len(present) < count {
			for _, file := range present {
				delete(files, file)
			}
		}
	}
}

func (f folder) readConfig(r *Repository) (err error) {
	configFiles := r.configFiles()
	i := slices.IndexFunc(configFiles, r.Has)
	if i < 0 {
		return fmt.Errorf("the directory %q has no config.json: copy your model's config.json into it, or specify the base model on Hugging Face, "+
			"as in --like=Qwen/Qwen3-8B", f)
	}
	r.Config, err = f.readObject(configFiles[i])
	return err
}

func (f folder) readTemplate(r *Repository) error {
	if r.Has(TemplateFile) {
		text, err := f.read(TemplateFile)
		r.ChatTemplate = string(textfile.Decode(text))
		return err
	}
	i := slices.IndexFunc(filesWithTemplate, r.Has)
	if i < 0 {
		return nil
	}
	config, err := f.readObject(filesWithTemplate[i])
	r.ChatTemplate = templates(config.Get("chat_template"))
	return err
}

// readIndexes handles weights whose index is in the directory, but whose shards are not all there. It records them in
// r.Files as a single file with the total size from the index.
func (f folder) readIndexes(r *Repository) error {
	for _, whole := range []string{"model.safetensors", "consolidated.safetensors", "pytorch_model.bin"} {
		if !r.Has(whole+".index.json") || r.Files[whole] > 0 {
			continue
		}
		index, err := f.readObject(whole + ".index.json")
		if err != nil {
			return err
		}
		shards := index.Get("weight_map").Map()
		isComplete := len(shards) > 0
		for _, file := range shards {
			isComplete = isComplete && r.Files[file.Str] > 0
		}
		if isComplete {
			continue
		}
		for _, file := range shards {
			delete(r.Files, file.Str)
		}
		r.Files[whole] = index.Get("metadata.total_size").Int()
	}
	return nil
}

func (f folder) readObject(file string) (gjson.Result, error) {
	text, err := f.read(file)
	if err != nil {
		return gjson.Result{}, err
	}
	object, err := parseJSON(text)
	if err == nil && !object.IsObject() {
		err = errors.New("not a JSON object")
	}
	if err != nil {
		return gjson.Result{}, fmt.Errorf("%q is %w: correct it, or copy it from your model again; save it as UTF-8; JSON does not allow comments, single quotes, or trailing commas",
			filepath.Join(string(f), file), err)
	}
	return object, nil
}

func (f folder) read(file string) ([]byte, error) {
	path := filepath.Join(string(f), file)
	opened, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("cannot read %q: %w; copy it to a directory that you can read", path, withoutPath(err))
	}
	defer opened.Close()
	text, err := io.ReadAll(io.LimitReader(opened, maxFileBytes+1))
	switch {
	case err != nil:
		return nil, fmt.Errorf("cannot read %q: %w; copy it from your model again", path, withoutPath(err))
	case len(text) > maxFileBytes:
		return nil, fmt.Errorf("%q is larger than %d MiB, which is too large for metadata: copy it from your model again", path, maxFileBytes>>20)
	}
	return text, nil
}

func withoutPath(err error) error {
	if ofPath, has := errors.AsType[*fs.PathError](err); has {
		return ofPath.Err
	}
	return err
}
