# The exported Go names that are new since the last release. Each must be kept for ever, so each needs a reason.
