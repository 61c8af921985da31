"""Lets vLLM import its models for GPUs in one process, without a GPU. The models cannot compute."""

import importlib.abc
import importlib.machinery
import os
import sys
from collections.abc import Sequence
from types import ModuleType
from unittest import mock

# Transformers decides on its first import which libraries there are, and must not see the stand-ins.
import transformers  # noqa: F401

# Only kernels and the readers of images and sounds use these.
ABSENT = {"cutlass", "cuda", "quack", "torchaudio", "torchvision", "tilelang", "timm", "cv2"}


class Anything(type):
    """The type of each member of an absent library, which can be called, extended, and asked for further members."""

    def __getattr__(cls, name: str) -> "Anything":
        if name.startswith("__"):
            raise AttributeError(name)
        return Anything(name, (), {})

    def __getitem__(cls, parameter: object) -> "Anything":
        return cls

    def __call__(cls, *args: object, **kwargs: object) -> object:
        return mock.MagicMock()


class AbsentLibraries(importlib.abc.MetaPathFinder, importlib.abc.Loader):
    def find_spec(
        self, name: str, path: Sequence[str] | None, target: ModuleType | None = None
    ) -> importlib.machinery.ModuleSpec | None:
        if name.partition(".")[0] not in ABSENT:
            return None
        return importlib.machinery.ModuleSpec(name, self, is_package=True)

    def exec_module(self, module: ModuleType) -> None:
        library = Anything(module.__name__, (), {})
        vars(module)["__getattr__"] = lambda name: getattr(library, name)


def install() -> None:
    os.environ.setdefault("VLLM_LOGGING_LEVEL", "ERROR")
    from vllm.model_executor.models import registry

    sys.meta_path.append(AbsentLibraries())
    # vLLM would start another Python for each class of models, and keep the result in the installation.
    registry._LazyRegisteredModel.inspect_model_cls = lambda m: registry._ModelInfo.from_model_cls(m.load_model_cls())
