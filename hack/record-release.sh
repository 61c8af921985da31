#!/usr/bin/env bash
# Records a release in a folder of its own: its interfaces and links, what its programs store, and what its chart and samples do.
# Usage: make programs build hub-clients need-redis && hack/record-release.sh GIT-REVISION
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
export CGO_ENABLED=0
revision=$(git rev-parse --short=7 --verify "${1:?usage: hack/record-release.sh GIT-REVISION}^{commit}")
record=hack/compatibility/testdata/$revision
if [[ -e $record ]]; then
  echo "error: $revision is already recorded in $record; delete that folder to record it again" >&2
  exit 1
fi
source=$(mktemp -d)
trap 'rm -rf "$source"' EXIT
git archive "$revision" | tar -x -C "$source"
out=$source/.record

go -C hack/programs run . helm
# This also builds the programs of the release.
go -C hack/compatibility run ./record "$source" "$out"
go test -vet=off ./e2e -count=1 -run='^TestRecord' -manager="$source/bin/gangway" -config-dir="$source/config/default" -record="$out"
go test -vet=off ./e2e/download -count=1 -run='^TestRecord' -record="$out"
for test in TestRecordGateway TestRecordCountersInClusterMode TestRecordClients TestRecordTurns TestRecordSwaps TestRecordAliases \
  TestRecordBackgroundResponses TestRecordHeldRollouts TestRecordSchedules TestRecordKueueWorkloads TestRecordClaimTemplates \
  TestRecordStandbyReplicas TestRecordSuspectPods TestRecordPauses TestRecordSaltsAndAuditLog TestRecordAuditDestination \
  TestRecordSettings TestRecordExclusions TestRecordKueueSwaps; do
  go test -vet=off ./cmd/gangway-gateway -count=1 -run="^$test\$" -programs="$source/bin" -record="$out"
done
go test -vet=off ./hack/behavior -count=1 -run='^TestRecord' -release="$source" -record="$out"
mv "$out" "$record"
echo "recorded in $record"
