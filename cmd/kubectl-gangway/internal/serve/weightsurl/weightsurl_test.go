package weightsurl

import (
	"strings"
	"testing"
)

var sum = "@sha256:" + strings.Repeat("0a", 32)

func TestURLs(t *testing.T) {
	for text, want := range map[string]struct {
		Source
		name string
	}{
		"s3://models/tuned/support-8b":           {Source{S3, "models", "tuned/support-8b"}, "support-8b"},
		" S3://models/support@2/\r\n":            {Source{S3, "models", "support@2"}, "support@2"},
		"gs://my_models":                         {Source{Google, "my_models", ""}, "my_models"},
		"az://models/2026-01-01T10:00/Qwen2.5":   {Source{Azure, "models", "2026-01-01T10:00/Qwen2.5"}, "Qwen2.5"},
		"pvc://models/my model":                  {Source{PVC, "models", "my model"}, "my-model"},
		"oci://registry.example:5000/a/b:3":      {Source{Image, "registry.example:5000/a/b:3", ""}, "b"},
		"oci://b:3" + sum:                        {Source{Image, "b:3" + sum, ""}, "b"},
		"oci://registry.example/b" + sum + "//m": {Source{Image, "registry.example/b" + sum, "m"}, "b"},
	} {
		got, err := Parse(text)
		if again, _ := Parse(got.String()); err != nil || got != want.Source || again != got || got.Name() != want.name {
			t.Errorf("%q is %#v with the name %q, and then %#v; the error is %v", text, got, got.Name(), again, err)
		}
	}
	for _, text := range []string{"Qwen/Qwen3-8B", "Qwen/Qwen3-8B@refs/pr/1", "hf://Qwen/Qwen3-8B", "https://huggingface.co/Qwen/Qwen3-8B?a=b", "C:/models"} {
		if got, err := Parse(text); err != nil || got.IsOwn() {
			t.Errorf("%q is %#v, %v; want it left to the hub", text, got, err)
		}
	}
}

func TestBadURLs(t *testing.T) {
	for want, texts := range map[string][]string{
		"is unknown":            {"abfss://SECRET@account/model", "file:///models", "docker://a/b"},
		"contains quotes":       {`"s3://a/b"`, `'pvc://a/b'`, "“s3://a/b”", `s3://a/b"`, `s3://"a"/b`},
		"two slashes":           {"s3:/id:SECRET@a/b", "pvc:///a"},
		"key in a Secret":       {"s3://id:SECRET@a/b", "s3://id:SE/CRET+SECRET@a", "gs://SECRET@a", "az://a/b?sig=SECRET", "oci://me:SECRET@registry.example/a" + sum},
		"indicates a":           {"s3://a/$(SECRET)", "pvc://a/${SECRET}", "oci://a:$SECRET"},
		"type it again":         {`pvc://a\b`, "s3://a/*", "s3://a/b\x1b[2J", "s3://a/b\nc", "s3://a/\u200bb", "s3://a/\xff"},
		"a bucket name":         {"s3://", "s3://id:SECRET/b", "s3://minio:9000/a/b"},
		"PersistentVolume":      {"pvc://", "pvc://Models/a"},
		"valid image reference": {"oci://", "oci://registry.example/SECRET:3", "oci://a:3/models/b:4:5"},
		"normalized path":       {"pvc://a/../etc", "s3://a//b", "oci://a:3//./b"},
		"specify the directory": {"s3://a/b/model.safetensors", "s3://a/model.tar.gz", "pvc://a/config.json"},
	} {
		for _, text := range texts {
			if _, err := Parse(text); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "SECRET") {
				t.Errorf("%q: the error is %v, want %q without the secret", text, err, want)
			}
		}
	}
}
