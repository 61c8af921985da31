#!/usr/bin/env bash
# Fills bin/oldest with the programs and CRDs of a local cluster in the oldest supported versions of Kubernetes and of
# the Gateway API. Kubernetes comes from the folder KUBERNETES, or else from conda-forge. The rest is that of bin.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
kubernetes=1.30
gateway_api=v1.1.0
programs=(kube-apiserver kube-controller-manager kube-scheduler)
prefix=${XDG_CACHE_HOME:-$HOME/.cache}/gangway/kubernetes-$kubernetes
folder=${KUBERNETES:-$prefix/bin}

is_complete() {
  for program in "${programs[@]}"; do
    [[ $("$folder/$program" --version 2>/dev/null) == *" v$kubernetes."* ]] || return 1
  done
}

if [[ -z ${KUBERNETES:-} ]] && ! is_complete && command -v micromamba >/dev/null; then
  echo "installing Kubernetes $kubernetes in $prefix"
  rm -rf "$prefix"
  micromamba create --yes --quiet --prefix "$prefix" --no-deps --override-channels --channel conda-forge "kubernetes-server=$kubernetes"
fi
if ! is_complete; then
  echo "error: cannot run here: $folder does not have ${programs[*]} of Kubernetes $kubernetes; set KUBERNETES to a folder that has them (https://kubernetes.io/releases/download), or unset it and install micromamba" >&2
  exit 1
fi
go mod download "sigs.k8s.io/gateway-api@$gateway_api"

rm -rf bin/oldest
mkdir -p bin/oldest/{assets,manifests}
ln -s "$PWD"/bin/assets/* bin/oldest/assets
for program in "${programs[@]}"; do
  ln -sf "$(realpath "$folder/$program")" "bin/oldest/assets/$program"
done
ln -s "$PWD"/bin/manifests/{volcano,cert-manager} bin/oldest/manifests
ln -s "$(go env GOMODCACHE)/sigs.k8s.io/gateway-api@$gateway_api/config/crd/standard" bin/oldest/manifests/gateway-api
echo "$("$folder/kube-apiserver" --version), Gateway API $gateway_api"
