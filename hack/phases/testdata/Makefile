go:
	CGO_ENABLED=0 go test -vet=off $(TESTFLAGS) sample_test.go

timeout:
	CGO_ENABLED=0 go test -vet=off $(TESTFLAGS) -timeout=1s timeout_test.go

# A goroutine prints after its test has passed.
late:
	$(PASS)
	echo '{"Action": "output", "Test": "TestOne", "Output": "late"}'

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

.PHONY: docker go timeout late first second receive counted mended
