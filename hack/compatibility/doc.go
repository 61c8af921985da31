// Package compatibility finds changes that break a program or a manifest that was written for the last release.
//
// Each folder of testdata is the record of one release, written by hack/record-release.sh, so the tests need neither
// the Git history nor a build of the release. Earlier releases keep only their stored data, which other packages test.
package compatibility
