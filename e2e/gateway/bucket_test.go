package gateway

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	corev1 "k8s.io/api/core/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const bucketUser, bucketKey = "trainer", "theKeyOfTheBucket"

// startBucket runs SeaweedFS with the bucket "models", which has the files of a folder below a name. It returns the endpoint.
func startBucket(t *testing.T, namespace, name, folder string) string {
	t.Helper()
	weed := filepath.Join(root, "bin/bucket/server/bin/weed")
	if _, err := os.Stat(weed); err != nil {
		skipUnlessCI(t, fmt.Errorf("`make need-bucket` installs the S3 server: %w", err))
	}
	// The Service only reserves an address of this machine that Pods reach.
	service := &corev1.Service{
		Namespace: namespace, Name: "bucket", Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 1}}},
	}
	create(t, service)
	freePort := func() string {
		_, port, _ := net.SplitHostPort(gangwaytesting.FreeAddress(t))
		return port
	}
	dir, port := t.TempDir(), freePort()
	args := []string{
		"server", "-dir=" + dir, "-ip=127.0.0.1", "-master.peers=none", "-master.telemetry=false", "-master.volumeSizeLimitMB=512", "-volume.max=16",
		"-volume.minFreeSpace=1GiB", "-filer.localSocket=" + dir + "/filer", "-s3.localSocket=" + dir + "/s3",
		"-s3", "-s3.ip.bind=" + service.Spec.ClusterIP, "-s3.port=" + port, "-s3.port.grpc=" + freePort(), "-s3.port.iceberg=0",
	}
	for _, part := range []string{"master", "volume", "filer"} {
		args = append(args, "-"+part+".port="+freePort(), "-"+part+".port.grpc="+freePort())
	}
	server := exec.CommandContext(t.Context(), weed, args...)
	server.Env = []string{"AWS_ACCESS_KEY_ID=" + bucketUser, "AWS_SECRET_ACCESS_KEY=" + bucketKey, "AWS_EC2_METADATA_DISABLED=true"}
	server.Dir, server.SysProcAttr = dir, &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Wait() }) // The end of the test kills it.

	endpoint := "http://" + net.JoinHostPort(service.Spec.ClusterIP, port)
	put := func(what string, args ...string) {
		gangwaytesting.EventuallyWithin(t, engineWaitLimit, "the S3 server has "+what, func(ctx context.Context) error {
			out, err := exec.CommandContext(ctx, "curl", append(args, "--silent", "--show-error", "--fail", "--noproxy", "*", "--user", bucketUser+":"+bucketKey,
				"--aws-sigv4", "aws:amz:us-east-1:s3", "--header", "x-amz-content-sha256: UNSIGNED-PAYLOAD")...).CombinedOutput()
			if err != nil {
				return fmt.Errorf("%w: %s", err, out)
			}
			return nil
		})
	}
	put("the bucket", "--request", "PUT", endpoint+"/models")
	files, _ := filepath.Glob(filepath.Join(folder, "[^.]*")) // The pattern is valid.
	for _, file := range files {
		put(file, "--upload-file", file, endpoint+"/models/"+name+"/"+filepath.Base(file))
	}
	return endpoint
}
