"""How a claim, a node's disk and a Pod's disk differ: in the room that must stay, and in the way out of a failure."""

from __future__ import annotations

import errno
import os
import re
from typing import NamedTuple

from .request import DownloadError, NeedsUserError


class Place(NamedTuple):
    name: str
    # The share of the disk that a download leaves free.
    reserve: float
    if_full: str
    # USER stands for the ID of the user.
    if_denied: str
    if_unfit: str

    def full(self, problem: str) -> DownloadError:
        return NeedsUserError("VolumeFull", f"{problem}. {self.if_full}")

    def failure(self, error: Exception) -> DownloadError | None:
        """Explains an error of the file system, and no other."""
        # Xet is written in Rust, and has the number only in the text of its errors.
        in_text = re.search(r"\(os error (\d+)\)", str(error))
        number = int(in_text[1]) if in_text else getattr(error, "errno", None)
        if number in (errno.ENOSPC, errno.EDQUOT):
            return self.full(f"There is no room left on {self.name}, or in its quota")
        if number in (errno.EACCES, errno.EPERM):
            advice = self.if_denied.replace("USER", str(os.getuid()))
            message = f"User {os.getuid()} cannot write to {self.name} ({error}). {advice}"
        elif number in (errno.EROFS, errno.ENOLCK, errno.ENOSYS, errno.ENOTSUP):
            message = f"Files cannot be written, locked or renamed on {self.name} ({error}). {self.if_unfit}"
        else:
            return None
        return NeedsUserError("VolumeNotWritable", message)


CLAIM = Place(
    name="the volume",
    reserve=0,
    if_full="Enlarge the claim, or delete weights that no model uses",
    if_denied="Set fsGroup in the securityContext of the Pods. Many NFS and CephFS volumes ignore that: "
    "run chown USER on the volume's folder, on its server or as root in weights.jobPod.initContainers, "
    "or set runAsUser to the folder's owner",
    if_unfit="Use a claim with a file system that is not read-only",
)
NODE = Place(
    name="the node's disk",
    # Below this, the kubelet deletes images and evicts Pods.
    reserve=0.15,
    if_full="Delete weights that no model uses from weights.hostPath on this node, or name a folder on a larger disk",
    if_denied="The kubelet creates the folder for root, and ignores fsGroup there. "
    "Run chown USER on the namespace's folder below weights.hostPath on each node, or run the Pods as root",
    if_unfit="Set weights.hostPath to a folder on a disk that is not read-only",
)
POD = Place(
    name="the node's disk",
    reserve=0,
    if_full="Use nodes with larger disks, or set weights.claimName",
    if_denied="Set fsGroup in the securityContext of the Pods",
    if_unfit="Set weights.claimName",
)

# By the task of the request.
PLACES = {"": CLAIM, "ToNode": NODE, "ToPod": POD, "Resolve": POD}
