go:
	CGO_ENABLED=0 go test -vet=off $(TESTFLAGS) sample_test.go

# It fails if it runs twice.
first:
	mkfifo pipe

# These two end only if they run at the same time.
second: first
	echo hello >pipe

receive:
	cat pipe

docker:
	echo "error: cannot run here: it needs Docker" >&2; exit 1

# These two print the result of one test, as go test -json does.
PASS := echo '{"Action": "pass", "Test": "TestOne"}'

counted:
	echo run >>dist/runs
	$(PASS)

mended:
	test -e dist/mended
	$(PASS)

.PHONY: docker go first second receive counted mended
