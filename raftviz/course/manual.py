"""Render the manual's Markdown files as HTML fragments, without a web framework."""

import os
import posixpath
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise
from pathlib import Path

from markdown_it.token import Token

from raftviz.course.lessons.format.template import create_markdown_parser
from raftviz.utils.yielding import yield_between

INDEX = "index.md"
"""The first page, in `docs/`. Its table of pages is the navigation."""

PROJECT = "Project"
"""The table's last section, which is about raftviz's own development."""

_CHANGELOG = "./changelog"
"""Only its title is searched, because its sections describe earlier versions."""

_MERGED = {"challenges": "grading.md", "scaling-design": "redis.md"}
"""The former pages, by the file in `docs/` that has their headings now.

The old name serves that file, because a static host could not redirect it and keep the anchor.
"""

_PAGE_LINK = re.compile(r"\]\(([\w./-]+\.md)\)")
_IMAGE_NAME = re.compile(r"(?<=[(/\"])[\w-]+\.(?:gif|png)")
_IMAGE_SOURCE = re.compile(r'(?:(?<= src=")|(?<= srcset="))[^"]+')
_SCHEME = re.compile(r"\w+:")
_ASIDE = re.compile(r"(?:^|(?<=>))† [^<\n]*", re.MULTILINE)
"""A line or heading of pseudocode that is raftviz's own choice, which the stylesheet dims."""
_HEADING_TOKENS = 3  # The opening tag, the text and the closing tag.


@dataclass(frozen=True, kw_only=True)
class Link:
    """A link to a page or a heading."""

    title: str
    url: str


@dataclass(frozen=True, kw_only=True)
class Page:
    """A rendered page, with links to its second-level headings."""

    title: str
    url: str
    """The URL by which the navigation lists the page."""
    html: str
    sections: Sequence[Link]


@dataclass(frozen=True, kw_only=True)
class Passage:
    """The plain text between a heading and the next one."""

    page_title: str
    heading: Link
    """Its URL is relative to the manual's folder."""
    lines: Sequence[str]
    """One line for each paragraph, table row or code block."""
    lead: str
    """The first paragraph, if there is one."""


class Manual:
    """The manual in the folder `root`, which is laid out like the repository.

    It consists of the index, the pages that the index links to, and their images. Any other file
    may be a teacher's private one.

    A page's name is its file's name in lowercase, without the suffix. The index has the name "".
    URLs are relative, so the pages and images work wherever they are published in one folder.
    Unless `lists_project` is true, the index, the navigation and the passages omit `PROJECT`.
    """

    def __init__(self, root: Path, *, lists_project: bool = True) -> None:
        self._lists_project = lists_project
        index = root / "docs" / INDEX
        linked = _PAGE_LINK.findall(index.read_text("utf-8"))
        files = [index, *(Path(os.path.normpath(index.parent / link)) for link in linked)]
        self.pages = {_page_name(file.name): file for file in files}
        self.pages |= {name: root / "docs" / file for name, file in _MERGED.items()}
        shown = {name for file in files for name in _IMAGE_NAME.findall(file.read_text("utf-8"))}
        self.images = {file.name: file for file in root.glob("docs/*") if file.name in shown}
        # The files are ours, so their HTML is trusted.
        self._parser = create_markdown_parser(html=True).enable("table")
        # Wide tables and code scroll, which a keyboard can do only if they take the focus.
        self._parser.add_render_rule("table_open", lambda *_: '<div tabindex="0"><table>\n')
        self._parser.add_render_rule("table_close", lambda *_: "</table></div>\n")

    def render(self, name: str) -> Page:
        """Render the page called `name`. Raise KeyError if there is none."""
        tokens = self._parse(self.pages[name])
        headings = list(_link_headings(tokens))
        html = "".join(
            self._parser.renderer.render(block, self._parser.options, {})
            for block in yield_between(_split_blocks(tokens))
        )
        html = _ASIDE.sub(r'<span class="manual-aside">\g<0></span>', html)
        return Page(
            title=headings[0][1].title,
            url=_url(self.pages[name].name),
            html=html.replace("<pre>", '<pre tabindex="0">'),
            sections=[link for tag, link in headings if tag == "h2"],
        )

    def navigation(self) -> dict[str, list[Link]]:
        """Return the links in the index's last table, grouped by the section in its first column."""
        tokens = self._parse(self.pages[""])
        start = max(i for i, token in enumerate(tokens) if token.type == "tbody_open")
        groups: dict[str, list[Link]] = {}
        links: list[Link] = []
        for row, cell, content in zip(tokens[start:], tokens[start + 1 :], tokens[start + 2 :]):
            if cell.type != "td_open":
                continue
            if row.type == "tr_open" and content.content:
                links = groups[content.content] = []
            links += [
                Link(title=text.content, url=str(opening.attrs["href"]))
                for opening, text in pairwise(content.children or ())
                if opening.type == "link_open"
            ]
        return groups

    def passages(self) -> Iterator[Passage]:
        """Yield the text of each page in the navigation, divided at its headings."""
        links = (link for group in self.navigation().values() for link in group)
        for page in links:
            tokens = self._parse(self.pages[page.url.removeprefix("./")])
            headings = [link for _, link in _link_headings(tokens)]
            if page.url == _CHANGELOG:
                headings = headings[:1]
            starts = [at for at, token in enumerate(tokens) if token.type == "heading_open"]
            for heading, (start, end) in zip(headings, pairwise([*starts, len(tokens)])):
                body = tokens[start + _HEADING_TOKENS : end]
                paragraphs = (text for tag, text in pairwise(body) if tag.type == "paragraph_open")
                url = page.url if heading is headings[0] else page.url + heading.url
                yield Passage(
                    page_title=headings[0].title,
                    heading=Link(title=heading.title, url=url),
                    lines=list(_plain_lines(body)),
                    lead=next(map(_plain_text, paragraphs), ""),
                )

    def _parse(self, file: Path) -> list[Token]:
        """Parse `file`, and point its links and images at their published names."""
        text = file.read_text("utf-8")
        if file.name == INDEX and not self._lists_project:
            text = text.partition(f"| {PROJECT} |")[0]
        tokens = self._parser.parse(text)
        for token in yield_between(tokens):
            if token.type == "html_block":
                token.content = _IMAGE_SOURCE.sub(lambda found: _url(found[0]), token.content)
            for child in token.children or ():
                for attribute in child.attrs.keys() & {"href", "src"}:
                    child.attrs[attribute] = _url(str(child.attrs[attribute]))
        return tokens


def _page_name(file_name: str) -> str:
    return "" if file_name == INDEX else file_name.removesuffix(".md").lower()


def _url(target: str) -> str:
    """Convert a link between the repository's files to a link between published ones."""
    path, mark, anchor = target.partition("#")
    if not path or _SCHEME.match(path):
        return target
    name = posixpath.basename(path)
    return f"./{_page_name(name) if name.endswith('.md') else name}{mark}{anchor}"


def _link_headings(tokens: Sequence[Token]) -> Iterator[tuple[str, Link]]:
    """Give each heading the id that GitHub would, make it link to itself, and yield its tag and link."""
    repeats: dict[str, int] = {}
    for heading, content in pairwise(tokens):
        if heading.type != "heading_open":
            continue
        parts = content.children or []
        title = "".join(part.content for part in parts)
        anchor = re.sub(r"[^\w\- ]", "", title.lower()).replace(" ", "-")
        count = repeats[anchor] = repeats.get(anchor, -1) + 1
        heading.attrs["id"] = f"{anchor}-{count}" if count else anchor
        link = Link(title=title, url=f"#{heading.attrs['id']}")
        content.children = [
            Token("link_open", "a", 1, attrs={"href": link.url}),
            *parts,
            Token("link_close", "a", -1),
        ]
        yield heading.tag, link


def _plain_text(inline: Token) -> str:
    """Return an inline token's text without its markup."""
    parts = inline.children or ()
    return "".join(" " if part.type == "softbreak" else part.content for part in parts)


def _plain_lines(tokens: Sequence[Token]) -> Iterator[str]:
    """Yield the text of each paragraph, table row and code block as one line."""
    cells: list[str] = []
    for token in yield_between(tokens):
        if token.type == "inline":
            cells.append(_plain_text(token))
        elif token.type in ("paragraph_close", "tr_close"):
            yield " ".join(cells)
            cells = []
        elif token.type in ("fence", "code_block"):
            yield " ".join(token.content.split())


def _split_blocks(tokens: Sequence[Token]) -> Iterator[Sequence[Token]]:
    """Split `tokens` into top-level blocks, so that a server can pause between them."""
    start = 0
    for end, token in enumerate(tokens, 1):
        if token.level == 0 and token.nesting <= 0:
            yield tokens[start:end]
            start = end
