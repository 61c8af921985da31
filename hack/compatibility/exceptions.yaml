# Breaking changes since the last release. For each check: the line that the check reports, and a quotation of the step in
# CHANGELOG.md that tells users what to do.
#
# metrics:
#   gangway_writes_total has the label why: Replace the label `why` with `reason`
