"""Validates audit records against the schemas of OpenTelemetry's semantic conventions for generative AI.

The input is a JSON object that maps names to the attributes of records. The output describes each violation. The script
runs in Phoenix's environment, which has pydantic models that are generated from the schemas.
"""

import importlib.metadata
import importlib.util
import json
import sys
from collections.abc import Iterator
from types import ModuleType

from pydantic import BaseModel, ValidationError


def load_models() -> ModuleType:
    """Loads only the file with the models, because importing the phoenix package takes many seconds."""
    path = importlib.metadata.distribution("arize-phoenix").locate_file("phoenix/trace/gen_ai/__generated__/models.py")
    spec = importlib.util.spec_from_file_location("models", str(path))
    if spec is None or spec.loader is None:
        raise SystemExit(f"cannot load {path}")
    module = sys.modules["models"] = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


models = load_models()
ATTRIBUTES: dict[str, type[BaseModel]] = {
    "gen_ai.input.messages": models.InputMessages,
    "gen_ai.output.messages": models.OutputMessages,
    "gen_ai.system_instructions": models.SystemInstructions,
    "gen_ai.tool.definitions": models.ToolDefinitions,
}
# The schemas accept a malformed part or tool as a generic one, so each standard type is also validated on its own.
STANDARD_TYPES: dict[str, type[BaseModel]] = {
    "text": models.TextPart,
    "reasoning": models.ReasoningPart,
    "tool_call": models.ToolCallRequestPart,
    "tool_call_response": models.ToolCallResponsePart,
    "server_tool_call": models.ServerToolCallPart,
    "server_tool_call_response": models.ServerToolCallResponsePart,
    "blob": models.BlobPart,
    "file": models.FilePart,
    "uri": models.UriPart,
    "function": models.FunctionToolDefinition,
}


def validate(key: str, text: str) -> None:
    ATTRIBUTES[key].model_validate_json(text, strict=True)
    items = json.loads(text)
    if key.endswith(".messages"):
        items = [part for message in items for part in message["parts"]]
    for item in items:
        if model := STANDARD_TYPES.get(item["type"]):
            model.model_validate_json(json.dumps(item), strict=True)


def violations(record: dict[str, str]) -> Iterator[str]:
    keys = [key for key in ATTRIBUTES if key in record]
    if not keys:
        yield "the record has no content"
    for key in keys:
        try:
            validate(key, record[key])
        except ValidationError as error:
            yield f"{key}: {error}"


for name, attributes in json.load(sys.stdin).items():
    for violation in violations(attributes):
        print(f"{name}: {violation}")
