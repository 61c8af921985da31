package main

import (
	"crypto/sha256"
	"encoding/hex"
	"io/fs"
	"os"
)

// file is a file of the release, or of the chart.
type file struct {
	name    string
	content []byte
}

func (f file) sha256() string {
	sum := sha256.Sum256(f.content)
	return hex.EncodeToString(sum[:])
}

// readFiles returns all files below a folder, with names that are relative to it.
func readFiles(dir string) ([]file, error) {
	var files []file
	root := os.DirFS(dir)
	err := fs.WalkDir(root, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := fs.ReadFile(root, path)
		files = append(files, file{name: path, content: content})
		return err
	})
	return files, err
}
