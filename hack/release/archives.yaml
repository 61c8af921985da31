# GoReleaser's configuration for the archives of kubectl gangway and the manifest for krew. goreleaser.go sets the variables.
version: 2
project_name: kubectl-gangway
dist: dist/goreleaser
snapshot:
  version_template: '{{ trimprefix .Env.VERSION "v" }}'
checksum: {disable: true} # checksums.txt also lists the files that GoReleaser does not build.

# Targets cannot be templates, so each platform has its own build.
builds:
- &build
  id: linux-amd64
  targets: [linux_amd64]
  skip: '{{ not (contains .Env.PLATFORMS "linux/amd64") }}'
  main: ./cmd/kubectl-gangway
  env: [CGO_ENABLED=0]
  flags: [-trimpath, -buildvcs=false]
  # The commit is a flag, because Go does not find it in a Git worktree.
  ldflags:
  - -s -w
  - -X=github.com/gangway-serving/gangway/internal/command.release={{ .Env.VERSION }}
  - -X=github.com/gangway-serving/gangway/internal/command.commit={{ .Env.COMMIT }}
  mod_timestamp: "{{ .Env.SECONDS_SINCE_EPOCH }}" # GoReleaser 2.11 ignores the mtime of builds_info.
  hooks:
    post: go -C hack/image run ./cmd/notices {{ .Os }} {{ .Arch }} ./cmd/kubectl-gangway "{{ .Path }}" dist/goreleaser/{{ .Os }}-{{ .Arch }}
- {<<: *build, id: linux-arm64, targets: [linux_arm64], skip: '{{ not (contains .Env.PLATFORMS "linux/arm64") }}'}
- {<<: *build, id: darwin-amd64, targets: [darwin_amd64], skip: '{{ not (contains .Env.PLATFORMS "darwin/amd64") }}'}
- {<<: *build, id: darwin-arm64, targets: [darwin_arm64], skip: '{{ not (contains .Env.PLATFORMS "darwin/arm64") }}'}
- {<<: *build, id: windows-amd64, targets: [windows_amd64], skip: '{{ not (contains .Env.PLATFORMS "windows/amd64") }}'}
- {<<: *build, id: windows-arm64, targets: [windows_arm64], skip: '{{ not (contains .Env.PLATFORMS "windows/arm64") }}'}

# Fixed owners, modes and times make the archives reproducible.
archives:
- &archive
  id: unix
  ids: [linux-amd64, linux-arm64, darwin-amd64, darwin-arm64]
  name_template: "{{ .ProjectName }}_{{ .Env.VERSION }}_{{ .Os }}_{{ .Arch }}"
  builds_info: &executable {owner: root, group: root, mode: 0755, mtime: "{{ .Env.TIME }}"}
  files:
  - &license {src: LICENSE, info: &text {owner: root, group: root, mode: 0644, mtime: "{{ .Env.TIME }}"}}
  - &notices {src: "dist/goreleaser/{{ .Os }}-{{ .Arch }}", dst: ., info: *text}
  - {src: hack/release/kubectl_complete-gangway, strip_parent: true, info: *executable}
- <<: *archive
  id: windows
  ids: [windows-amd64, windows-arm64]
  formats: [zip]
  files: [*license, *notices]

krews:
- name: gangway
  repository: {name: unused} # Without a name, GoReleaser writes no manifest.
  homepage: https://github.com/{{ .Env.GITHUB }}
  url_template: https://github.com/{{ .Env.GITHUB }}/releases/download/{{ .Env.VERSION }}/{{ .ArtifactName }}
  short_description: Deploy and manage LLM inference with Gangway
  description: |
    Shows the state of models that Gangway runs on the cluster, explains why a Pod is missing,
    previews what a change does to running Pods, and restarts, scales and reverts models.
  caveats: |
    To complete arguments with the Tab key, link the plugin once more:
      ln -s kubectl-gangway "${KREW_ROOT:-$HOME/.krew}/bin/kubectl_complete-gangway"
