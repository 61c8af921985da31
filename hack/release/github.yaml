# GoReleaser's configuration for the release on GitHub. The files are built in an earlier run, because the image and the
# chart must be pushed between the two steps. goreleaser.go sets the variables.
version: 2
project_name: gangway
dist: dist/goreleaser
builds: [{skip: true}]
checksum: {disable: true}
changelog: {disable: true}

github_urls:
  api: '{{ envOrDefault "GITHUB_API_URL" "https://api.github.com" }}/'
  upload: '{{ envOrDefault "GITHUB_UPLOAD_URL" "https://uploads.github.com" }}/'

release:
  github: {owner: "{{ dir .Env.GITHUB }}", name: "{{ base .Env.GITHUB }}"}
  target_commitish: "{{ .Env.COMMIT }}"
  prerelease: auto
  header: "{{ .Env.NOTES }}"
  extra_files: [{glob: dist/release/*}]
  # A release is a draft until it has all files. GoReleaser completes a draft, and never opens a published release.
  use_existing_draft: true
  replace_existing_artifacts: true
