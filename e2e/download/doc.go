// Package download tests the script of internal/weights/download with Hugging Face's real clients, and without a cluster.
//
// Each run is as restricted as a Job's container can be: it is process 1, its user is unknown and has no home, and
// all but the volume is read-only. That needs Linux and root. Run the tests with make e2e-download.
package download
