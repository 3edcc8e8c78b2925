/**
 * Compiles Python modules with Pyodide, because bytecode runs only on the version of Python that wrote it.
 *
 *   node compile.mjs PYODIDE_FOLDER
 *
 * Reads a JSON object of sources by path, and prints one of their .pyc files in base64.
 */

import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';

const COMPILER = `
import ast, base64, importlib.util, json, marshal, types

# The flags say "hash-based, unchecked" (PEP 552), so the header needs no time or size.
HEADER = importlib.util.MAGIC_NUMBER + (1).to_bytes(4, "little") + bytes(8)

def strip_functions(scope):
    """Remove the annotations and docstrings of the functions in a module or class.

    Only tools read them, and each function's annotations are a second function to download and load.
    A class keeps its own, because they declare its fields.
    """
    for node in scope.body:
        if isinstance(node, ast.ClassDef):
            strip_functions(node)
        elif isinstance(node, ast.FunctionDef):
            node.returns = None
            args = node.args
            for arg in filter(None, [*args.posonlyargs, *args.args, args.vararg, *args.kwonlyargs, args.kwarg]):
                arg.annotation = None
            if len(node.body) > 1 and ast.get_docstring(node, clean=False):
                del node.body[0]
    return scope

def compile_code(path, source):
    if path.startswith("raftviz/"):
        source = strip_functions(ast.parse(source, path))
    # Libraries lose their docstrings and assertions, as under python -OO. Pyodide reads its own docstrings.
    optimize = 0 if path.startswith(("raftviz/", "pyodide/", "_pyodide/")) else 2
    return compile(source, path, "exec", dont_inherit=True, optimize=optimize)

def has_set(constant):
    if isinstance(constant, types.CodeType):
        return any(map(has_set, constant.co_consts))
    return isinstance(constant, frozenset)

def compile_one(path, source):
    code = compile_code(path, source)
    if has_set(code):
        # Equal sets are stored once, unless an earlier module has interned their strings. After the first
        # pass they always are interned, so the bytes do not depend on which modules came from the cache.
        code = compile_code(path, source)
    return base64.b64encode(HEADER + marshal.dumps(code)).decode()

lambda sources: json.dumps({path: compile_one(path, text) for path, text in json.loads(sources).items()})
`;

const indexURL = process.argv[2];
try {
  const sources = await text(process.stdin);
  const { loadPyodide } = await import(pathToFileURL(join(indexURL, 'pyodide.mjs')).href);
  // Column numbers only mark source lines in tracebacks, and the engine ships without the source.
  const pyodide = await loadPyodide({ indexURL, env: { PYTHONHASHSEED: '0', PYTHONNODEBUGRANGES: '1' } });
  process.stdout.write(pyodide.runPython(COMPILER)(sources));
} catch (error) {
  // Node's own report would quote a line of minified code, which is a megabyte long.
  console.error(String(error));
  process.exitCode = 1;
}
