apiVersion: v2
name: gangway
description: Kubernetes operator and inference gateway for serving large language models with vLLM and SGLang
type: application
# The next release. `make publish` takes both versions from the Git tag.
version: 0.10.0
# The default tag of the image.
appVersion: dev
kubeVersion: ">=1.30.0-0"
