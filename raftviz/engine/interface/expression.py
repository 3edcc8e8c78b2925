"""The small language in which a student rewrites a rule of a protocol.

An expression is data. It is parsed with `ast`, checked against an allowlist, and turned into
closures, so no text is ever executed.
"""

import ast
import operator
import re
import unicodedata
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from raftviz.errors import OptionError, format_user_value, suggestion_params
from raftviz.utils.immutable import Immutable

MAX_LENGTH = 200
MAX_DEPTH = 16
MAX_NUMBER = 1000

Values = Mapping[str, Any]
Evaluator = Callable[[Values], Any]

_TOKEN = re.compile(r"is\s+not\b|[^\W\d]\w*|[0-9]+|&&|\|\||//|[=!]==|=[<>!]|<>|[<>=!]=|\S")
_SPELLINGS = {
    "&&": "and",
    "||": "or",
    "!": "not",
    "≥": ">=",
    "≤": "<=",
    "≠": "!=",
    "−": "-",
    "true": "True",
    "false": "False",
    "null": "None",
}
#: Spellings from other languages and common slips, with the word that an error suggests.
_CORRECTIONS = {
    "=>": ">=",
    "=<": "<=",
    "===": "==",
    "is": "==",
    "!==": "!=",
    "=!": "!=",
    "<>": "!=",
    "is not": "!=",
    "&": "and",
    "|": "or",
    "~": "not",
    "×": "*",
    "÷": "/",
    "nil": "None",
    "null": "None",
}
_NODE_NAME = re.compile(r"node([0-9]+)", re.IGNORECASE)
#: The end of an operand that another one follows, in a source with a space after each token.
_MISSING_OPERATOR = re.compile(
    r"(?:\b(?!(?:and|or|not) )\w+|\)) (?!(?:and|or) )(?=\w)|[0-9)] (?=\()"
)
_WORDS = ("and", "or", "not", "True", "False", "None", "min", "max")
_SYMBOLS = ("<", "<=", ">", ">=", "==", "!=", "+", "-", "*", "/", "//", "(", ")", ",")
_FUNCTIONS: Mapping[str, Callable[..., Any]] = {"min": min, "max": max}
_OPERATORS: Mapping[type[ast.AST], Callable[..., Any]] = {
    ast.Add: operator.add,
    ast.Sub: operator.sub,
    ast.Mult: operator.mul,
    ast.Div: operator.truediv,
    ast.FloorDiv: operator.floordiv,
    ast.USub: operator.neg,
    ast.UAdd: operator.pos,
    ast.Not: operator.not_,
    ast.Lt: operator.lt,
    ast.LtE: operator.le,
    ast.Gt: operator.gt,
    ast.GtE: operator.ge,
    ast.Eq: operator.eq,
    ast.NotEq: operator.ne,
}


class Expression(Immutable):
    """A parsed expression.

    `evaluate` raises ArithmeticError for a division by zero, and TypeError if it computes with None.
    """

    text: str
    tree: ast.expr
    evaluate: Evaluator

    def fill(self, values: Values) -> str:
        """Return the text with each name replaced by its value."""
        return _TOKEN.sub(lambda token: str(values.get(token[0], token[0])), self.text)


def parse(text: str, names: Sequence[str], where: str) -> Expression:
    """Parse an expression that may use `names`.

    Raise OptionError if it is invalid. The error's `column` counts the characters of `text` from 1.
    """
    return _Parser(names, where).parse(text)


def evaluate_part(tree: ast.expr, values: Values) -> Any:
    """Return the value of a part of a parsed expression."""
    return _Parser(tuple(values), "").compile(tree, depth=1)(values)


def _plain(character: str) -> str:
    """Return the ordinary form of a full-width character or a space, without moving any column."""
    if character.isspace() or unicodedata.category(character) == "Cf":
        return " "
    plain = unicodedata.normalize("NFKC", character)
    return plain if unicodedata.east_asian_width(character) == "F" else character


def _correction(word: str) -> str | None:
    """Return the language's spelling of a miswritten operator or keyword, such as `and` for AND."""
    keywords = {each.lower(): each for each in _WORDS}
    lower = " ".join(word.lower().split())
    return keywords.get(lower) or _CORRECTIONS.get(lower)


class _Parser:
    """A parser for one expression, which maps the positions in errors back to the typed text."""

    def __init__(self, names: Sequence[str], where: str) -> None:
        self._names = names
        self._where = where
        self._source = ""
        """The text in Python's spelling."""
        self._tokens: list[re.Match[str]] = []
        """The typed token that each character of the source comes from."""

    def parse(self, text: str) -> Expression:
        """Return the expression in `text`, or raise OptionError."""
        if len(text) > MAX_LENGTH:
            raise self._error("long", MAX_LENGTH + 1, most=MAX_LENGTH)
        text = "".join(map(_plain, text))
        for token in _TOKEN.finditer(text):
            word = self._translate(token) + " "
            self._source += word
            self._tokens += [token] * len(word)
        if not self._tokens:
            raise self._error("empty", 1)
        tree = self._read_tree()
        return Expression(" ".join(text.split()), tree, self.compile(tree, depth=1))

    def _translate(self, token: re.Match[str]) -> str:
        """Return a token in Python's spelling, if the language has it."""
        word, column = _SPELLINGS.get(token[0], token[0]), token.start() + 1
        if word.isascii() and word.isdigit():
            if int(word) > MAX_NUMBER:
                raise self._error("number", column, most=MAX_NUMBER)
            return str(int(word))
        if word in (*self._names, *_WORDS, *_SYMBOLS):
            return word
        if word == "=":
            raise self._error("equals", column)
        if correction := _correction(word):
            raise self._error("spelling", column, token=format_user_value(word), word=correction)
        if node := _NODE_NAME.fullmatch(word):
            raise self._error("node", column, token=format_user_value(word), number=node[1])
        if word.isidentifier():
            hints = suggestion_params(word, self._names)
            raise self._error("name", column, token=format_user_value(word), **hints)
        raise self._error("syntax", column, token=format_user_value(word))

    def _read_tree(self) -> ast.expr:
        unclosed: list[int] = []
        for offset, character in enumerate(self._source):
            if character == "(":
                unclosed.append(offset)
            elif character == ")" and unclosed:
                unclosed.pop()
            # Python's own parser recurses, on a small stack in a browser.
            if len(unclosed) > MAX_DEPTH:
                raise self._error("deep", self._tokens[offset].start() + 1, most=MAX_DEPTH)
        if unclosed:
            raise self._error("unclosed", self._tokens[unclosed[-1]].start() + 1)
        # Inside parentheses, `ast` would blame the start of the first operand.
        if gap := _MISSING_OPERATOR.search(self._source):
            raise self._unexpected(gap.end())
        try:
            return ast.parse(self._source, mode="eval").body
        except SyntaxError as error:
            if not 0 < (error.offset or 0) <= len(self._source):
                raise self._error("incomplete", self._tokens[-1].end() + 1) from None
            raise self._unexpected((error.offset or 1) - 1) from None

    def compile(self, node: ast.expr, depth: int) -> Evaluator:
        """Return the evaluator of a syntax tree. Only the cases listed here are allowed."""
        if depth > MAX_DEPTH:
            raise self._error("deep", self._tokens[node.col_offset].start() + 1, most=MAX_DEPTH)

        def compile_all(*nodes: ast.expr) -> list[Evaluator]:
            return [self.compile(each, depth + 1) for each in nodes]

        match node:
            case ast.Constant(value=constant):
                return lambda _: constant
            case ast.Name(id=name) if name in self._names:
                return operator.itemgetter(name)
            case ast.UnaryOp(op=sign, operand=operand):
                return _call(_OPERATORS[type(sign)], compile_all(operand))
            case ast.BinOp(left=left, op=sign, right=right):
                return _call(_OPERATORS[type(sign)], compile_all(left, right))
            case ast.BoolOp(op=word, values=operands):
                return _short_circuit(isinstance(word, ast.Or), compile_all(*operands))
            case ast.Compare(left=left, ops=signs, comparators=others):
                tests = [_OPERATORS[type(sign)] for sign in signs]
                return _chain(tests, compile_all(left, *others))
            case ast.Call(func=ast.Name(id=name), args=arguments) if name in _FUNCTIONS:
                if len(arguments) < 2:
                    column = self._tokens[node.col_offset].start() + 1
                    raise self._error("arguments", column, token=name)
                return _call(_FUNCTIONS[name], compile_all(*arguments))
        raise self._unexpected(node.col_offset)

    def _unexpected(self, offset: int) -> OptionError:
        token = self._tokens[offset]
        return self._error("syntax", token.start() + 1, token=format_user_value(token[0]))

    def _error(self, problem: str, column: int, **params: Any) -> OptionError:
        kind, names = f"expression.{problem}", list(self._names)
        return OptionError(kind=kind, where=self._where, column=column, names=names, **params)


def _call(function: Callable[..., Any], arguments: Sequence[Evaluator]) -> Evaluator:
    return lambda values: function(*[argument(values) for argument in arguments])


def _chain(tests: Sequence[Callable[..., Any]], operands: Sequence[Evaluator]) -> Evaluator:
    """Return the evaluator of comparisons such as a < b <= c, which evaluates b only once."""
    first, *others = operands

    def evaluate(values: Values) -> bool:
        left = first(values)
        for test, operand in zip(tests, others, strict=True):
            right = operand(values)
            if not test(left, right):
                return False
            left = right
        return True

    return evaluate


def _short_circuit(stops_at: bool, operands: Sequence[Evaluator]) -> Evaluator:
    """Return the evaluator of `or` if `stops_at` is true, and otherwise that of `and`."""

    def evaluate(values: Values) -> Any:
        for operand in operands:
            result = operand(values)
            if bool(result) is stops_at:
                break
        return result

    return evaluate
