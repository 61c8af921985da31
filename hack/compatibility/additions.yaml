# The exported Go names that are new since the last release. Each must be kept for ever, so each needs a reason.
- names: [plan/vllm.Snapshot.RunningTemplates]
  reason: The VLLMService planner is a pure function of its Snapshot, and needs the old Pods' exact template to revert a rollout.
