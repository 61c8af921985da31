"""Takes the place of the package of this name. It serves vLLM's /metrics, without adding the http_* metrics."""

from typing import Self

from fastapi import FastAPI, Response
from prometheus_client import CollectorRegistry, generate_latest


class Instrumentator:
    def __init__(self, registry: CollectorRegistry, **_: object) -> None:
        self.registry = registry

    def add(self) -> Self:
        return self

    def instrument(self, app: FastAPI) -> Self:
        return self

    def expose(self, app: FastAPI, response_class: type[Response]) -> None:
        app.get("/metrics")(lambda: response_class(generate_latest(self.registry)))
