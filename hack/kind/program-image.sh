#!/usr/bin/env bash
# Makes a container image of programs of this machine and of the libraries that they need:
#   hack/kind/program-image.sh IMAGE FILE...
# The first file is the entrypoint. Files are in /usr/local/bin; a folder keeps its path.
set -euo pipefail
image=$1
shift
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
mkdir -p "$root/usr/local/bin" "$root/tmp"
chmod 1777 "$root/tmp"
for file in "$@"; do
  if [[ -d $file ]]; then
    cp -r --parents "$file" "$root"
  else
    cp -L "$file" "$root/usr/local/bin/"
  fi
  # ldd fails for a program that needs no library. In a folder, it also prints the names of the files, with a colon.
  { find -L "$file" -type f -exec ldd {} + 2>/dev/null || true; } | { grep -o '/[^ ]* ' || true; } | sort -u |
    xargs -r cp -L --parents -t "$root"
done
# A position-independent program, such as conda-forge's traefik, needs the loader although ldd calls it static.
ldd /bin/sh | grep -o '/[^ ]*/ld-[^ ]*' | sort -u | xargs cp -L --parents -t "$root"
# Without its cache, the loader misses libraries outside the default folders, such as those of a compiler in /usr/local.
[[ ! -e /etc/ld.so.cache ]] || cp --parents /etc/ld.so.cache "$root"
tar -C "$root" --owner=0 --group=0 -c . |
  docker import --change "ENTRYPOINT [\"/usr/local/bin/$(basename "$1")\"]" - "$image" >/dev/null
