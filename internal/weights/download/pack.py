"""Writes packed.txt, the short form of the modules in script/ that a Pod has in its command.

Compression alone leaves 14 KB, and 17 KB as text. So this also drops what only a reader needs: comments, types,
spaces, and the names of local variables. Functions keep their names, so a traceback still says where it comes from.
"""

from __future__ import annotations

import ast
import base64
import copy
import hashlib
import re
import string
from collections import defaultdict
from pathlib import Path

from zopfli.zlib import compress  # type: ignore[import-not-found]

FOLDER = Path(__file__).parent
# Each module comes after those that it imports.
MODULES = ("request", "choice", "network", "access", "place", "hub", "folders", "room", "steps", "batch", "main")
# The tests in e2e/download change these, so that they need not wait for minutes.
SET_BY_TESTS = ("REPORT_SECONDS", "RETRY_SECONDS", "STALL_SECONDS", "PARALLEL_FILES")
# The kubelet would expand a dollar sign, and JSON spells the other three with six bytes. script.go swaps them back.
SAFE_CHARACTERS = str.maketrans("$&<>", ".,:/")
# Either a string, which stays, or spaces beside a sign.
STRING_OR_NEEDLESS_SPACE = re.compile(r"""('(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*")|(?<=[^\w ]) +|(?<=\w) +(?=[^\w ])""")

# Python lets such a block follow its colon.
BLOCK_OF_ONE_LINE = re.compile(r"^( *)(\S.*:)\n\1 (.*[^:\n]\n)(?!\1 )", re.MULTILINE)


class WithoutProse(ast.NodeTransformer):
    """Drops docstrings and types. The fields of a NamedTuple keep theirs, without which they would be no fields."""

    def visit_Expr(self, node: ast.Expr) -> ast.AST | None:
        return None if isinstance(node.value, ast.Constant) else node

    def visit_FunctionDef(self, node: ast.FunctionDef) -> ast.AST:
        node.returns = None
        return self.generic_visit(node)

    def visit_arg(self, node: ast.arg) -> ast.AST:
        return ast.arg(node.arg)

    def visit_AnnAssign(self, node: ast.AnnAssign) -> ast.AST:
        return ast.Assign([node.target], node.value, lineno=node.lineno) if node.value else node


class WithValues(ast.NodeTransformer):
    """Puts the value of a constant in the place of its name."""

    def __init__(self, values: dict[str, ast.expr]) -> None:
        self.values = values

    def visit_Name(self, node: ast.Name) -> ast.AST:
        return copy.deepcopy(self.values.get(node.id, node))


def without_unused(module: ast.Module) -> ast.Module:
    """Joins the imports, and drops those and the classes that only the types or the separate modules have needed."""
    used = {node.id for node in ast.walk(module) if isinstance(node, ast.Name)}
    imports: dict[str, set[str]] = defaultdict(set)
    rest = []
    for statement in module.body:
        if isinstance(statement, ast.Import):
            imports["import"].update(alias.name for alias in statement.names)
        elif isinstance(statement, ast.ImportFrom):
            for alias in statement.names:
                if alias.name in used and not statement.level:
                    imports[f"from {statement.module} import"].add(alias.name)
        elif not isinstance(statement, ast.ClassDef) or statement.name in used:
            rest.append(statement)
    lines = [f"{start} {','.join(sorted(names))}\n" for start, names in sorted(imports.items())]
    return ast.Module(ast.parse("".join(lines)).body + rest, [])


def inline_constants(module: ast.Module) -> None:
    """Moves each constant to where it is read, since a repeated value costs less than a name after compression."""
    values: dict[str, ast.expr] = {}
    for statement in list(module.body):
        WithValues(values).visit(statement)
        if isinstance(statement, ast.Assign) and ast.unparse(statement.targets[0]) not in SET_BY_TESTS:
            values[ast.unparse(statement.targets[0])] = statement.value
            module.body.remove(statement)


def keywords_of_own_functions(module: ast.Module) -> set[str | None]:
    """Returns the parameters that a call of one of the script's functions or classes names."""
    nodes = list(ast.walk(module))
    own = {node.name for node in nodes if isinstance(node, (ast.FunctionDef, ast.ClassDef))}
    calls = [node for node in nodes if isinstance(node, ast.Call) and ast.unparse(node.func).split(".")[-1] in own]
    return {keyword.arg for call in calls for keyword in call.keywords}


def shorten_locals(function: ast.FunctionDef, keywords: set[str | None]) -> None:
    """Gives each variable of a function one letter, unless its name is among the keywords."""
    nodes = list(ast.walk(function))
    names = ["self"] + [node.arg for node in nodes if isinstance(node, ast.arg)]
    names += [node.id for node in nodes if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store)]
    names += [node.name for node in nodes if isinstance(node, ast.ExceptHandler) and node.name]
    letters = dict(zip(dict.fromkeys(name for name in names if name not in keywords), string.ascii_lowercase))
    for node in nodes:
        if isinstance(node, ast.arg):
            node.arg = letters.get(node.arg, node.arg)
        elif isinstance(node, ast.Name):
            node.id = letters.get(node.id, node.id)
        elif isinstance(node, ast.ExceptHandler) and node.name:
            node.name = letters.get(node.name, node.name)


def short_source() -> str:
    text = "".join((FOLDER / "script" / f"{name}.py").read_text() for name in MODULES)
    module = WithoutProse().visit(ast.parse(text))
    inline_constants(module)
    module = without_unused(module)
    keywords = keywords_of_own_functions(module)
    for statement in module.body:
        # An inner function shares the letters of the outer one, whose variables it sees.
        for function in statement.body if isinstance(statement, ast.ClassDef) else [statement]:
            if isinstance(function, ast.FunctionDef):
                shorten_locals(function, keywords)
    source = ""
    for line in filter(None, ast.unparse(module).splitlines()):
        depth = (len(line) - len(line.lstrip())) // 4
        source += " " * depth + STRING_OR_NEEDLESS_SPACE.sub(r"\1", line.lstrip()) + "\n"
    source = BLOCK_OF_ONE_LINE.sub(r"\1\2\3", source)
    if ast.dump(ast.parse(source)) != ast.dump(ast.parse(ast.unparse(module))):
        raise SystemExit("the script has another meaning without its spaces")
    return source


def main() -> None:
    """The first line lets a test notice that the sources have changed, without Python."""
    sources = b"".join(file.read_bytes() for file in [FOLDER / "pack.py", *sorted(FOLDER.glob("script/*.py"))])
    packed = base64.b85encode(compress(short_source().encode(), numiterations=500)).decode().translate(SAFE_CHARACTERS)
    header = f"Written by make download-script, from sources with the SHA-256 {hashlib.sha256(sources).hexdigest()}"
    (FOLDER / "packed.txt").write_text(f"{header}\n{packed}\n")


if __name__ == "__main__":
    main()
