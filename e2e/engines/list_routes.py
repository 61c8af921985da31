"""Runs the module in the first argument, and makes its FastAPI server list all of its routes at /_routes.

/openapi.json would lack the hidden routes, the mounts and the WebSockets.
"""

import ast
import runpy
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

import fastapi
from starlette.responses import JSONResponse
from starlette.routing import Mount
from starlette.types import Receive, Scope, Send

DECORATORS = {"get", "head", "post", "put", "patch", "delete", "websocket"}


def served_routes(routes: Iterable[Any]) -> Iterator[str]:
    """Yields the method and the path of each route."""
    # Newer versions of FastAPI keep an included router as one entry of the list.
    flatten = getattr(fastapi.routing, "iter_route_contexts", iter)
    for route in flatten(routes):
        is_mount = isinstance(getattr(route, "original_route", route), Mount)
        for method in getattr(route, "methods", None) or ["MOUNT" if is_mount else "WEBSOCKET"]:
            yield f"{method} {route.path}"


def declared_routes(package: Path) -> Iterator[str]:
    """Yields the routes in the source of an engine.

    vLLM serves some only on a GPU, with several ranks, or for sound. SGLang's dumper needs a network.
    """
    for file in [*package.glob("entrypoints/**/api_router.py"), *package.glob("srt/entrypoints/http_server.py")]:
        for node in ast.walk(ast.parse(file.read_text())):
            for decorator in getattr(node, "decorator_list", []):
                yield from routes_of(decorator)


def routes_of(decorator: ast.expr) -> list[str]:
    match decorator:
        case ast.Call(ast.Attribute(attr=method), [ast.Constant(path), *_]) if method in DECORATORS:
            return [f"{method.upper()} {path!s}"]
        case ast.Call(ast.Attribute(attr="api_route"), [ast.Constant(path)], [ast.keyword("methods", methods), *_]):
            return [f"{name} {path!s}" for name in ast.literal_eval(methods)]
    return []


def main() -> None:
    module = sys.argv.pop(1)
    serve = fastapi.FastAPI.__call__

    async def serve_with_list(self: fastapi.FastAPI, scope: Scope, receive: Receive, send: Send) -> None:
        if scope.get("path") != "/_routes":
            await serve(self, scope, receive, send)
            return
        package = Path(sys.modules[module.partition(".")[0]].__path__[0])
        routes = {*served_routes(self.routes), *declared_routes(package)}
        await JSONResponse(sorted(routes))(scope, receive, send)

    fastapi.FastAPI.__call__ = serve_with_list  # type: ignore[method-assign]
    # SGLang's plugins change only the modules in sys.modules. Without the plugin's flags, its cache takes all memory.
    runpy.run_module(module, run_name="__main__", alter_sys=True)


if __name__ == "__main__":
    main()
