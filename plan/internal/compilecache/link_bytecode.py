"""Links the bytecode that an image already contains into the PYTHONPYCACHEPREFIX directory, which is the only argument.

With that variable, Python ignores the image's __pycache__ directories and would compile those modules again. The
kubelet expands variables in this text, so it has no dollar sign.
"""

import os
import sys
from contextlib import suppress
from pathlib import Path

SUFFIX = f".{sys.implementation.cache_tag}.pyc"
NOT_IMPORTED = ("__pycache__", "test", "tests")


def link(destination: str, name: str, folder: int) -> None:
    try:
        os.symlink(destination, name, dir_fd=folder)
    except FileExistsError:
        # The file belongs to another image. Another Pod might be replacing it too.
        with suppress(FileExistsError, FileNotFoundError):
            os.unlink(name, dir_fd=folder)
            os.symlink(destination, name, dir_fd=folder)


def link_files(source: str, target: str) -> None:
    Path(target).mkdir(parents=True, exist_ok=True)
    folder = os.open(target, os.O_RDONLY)
    # The indirection keeps the links short enough to fit in their inodes, so they need no disk blocks.
    link(source, ".pyc", folder)
    for entry in os.scandir(source):
        if entry.name.endswith(SUFFIX):
            link(f".pyc/{entry.name}", entry.name, folder)
    os.close(folder)


def link_tree(root: str, cache: str) -> None:
    for folder, folders, files in os.walk(root):
        if "__pycache__" in folders:
            link_files(f"{folder}/__pycache__", cache + folder)
        elif "__init__.py" in files and folder != root:
            folders.clear()  # Installers compile either all of a package or none of it.
        # This also skips a site-packages directory inside the standard library, which sys.path lists separately.
        folders[:] = [name for name in folders if name.isidentifier() and name not in NOT_IMPORTED]


def main() -> None:
    cache = sys.argv[1]
    roots = [Path(entry) for entry in sys.path if entry.startswith("/") and Path(entry).is_dir()]
    # Installing a package changes the modification time of its parent directory, so these times identify the image.
    image = "".join(f"{root} {root.stat().st_mtime_ns}\n" for root in roots)
    linked = Path(cache, ".image")
    with suppress(FileNotFoundError):
        if linked.read_text() == image:
            return
    linked.parent.mkdir(parents=True, exist_ok=True)
    for root in roots:
        link_tree(str(root), cache)
    linked.write_text(image)


if __name__ == "__main__":
    main()
