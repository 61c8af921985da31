#!/usr/bin/env bash
# Runs ruff and mypy on all Python of the repository, in the environment of vLLM.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
config=e2e/python/pyproject.toml
run() { e2e/vllm/run.sh env -u PYTHONPATH "$@"; }

# Like git, ruff leaves out what .gitignore lists.
mapfile -t files < <(run ruff check --config "$config" --show-files | grep '\.py$')
run ruff check --config "$config" "${files[@]}"
run ruff format --config "$config" --diff "${files[@]}"

# The folders site of both engines have modules of the same names.
mapfile -t sglang < <(printf '%s\n' "${files[@]}" | grep /e2e/sglang/site/)
mapfile -t others < <(printf '%s\n' "${files[@]}" | grep -v /e2e/sglang/site/)
run mypy --config-file "$config" "${others[@]}"
run mypy --config-file "$config" "${sglang[@]}"
