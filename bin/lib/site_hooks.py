"""MkDocs hooks that make the site match the Markdown files as a Git host shows them.

The site uses the repository's paths and heading anchors, so the same links work in both places. A link to a source
file or directory leads to a generated page that shows its content.
"""

import logging
import posixpath
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from mkdocs.structure.files import File, Files

ROOT = Path(__file__).resolve().parents[2]
PAGES = ("README.md", "SECURITY.md", "CHANGELOG.md", "docs/README.md", "docs/*/**/*.md", "config-examples/**/README.md")
IMAGES = (".png", ".svg")
LANGUAGES = {".java": "java", ".json": "json", ".xml": "xml", ".yaml": "yaml", ".yml": "yaml"}
FILE_LINK = re.compile(r"(?<=\]\()[^)\s#:]+(?=\))")
LIST_MARKER = re.compile(r"([-*]|\d+\.) +")

log = logging.getLogger("mkdocs.site_hooks")


def on_config(config: Any) -> None:
    config["mdx_configs"]["toc"]["slugify"] = anchor


def on_files(files: Files, config: Any) -> Files:
    """Replaces the content of docs/ with the manual's pages and the files that they link to."""
    pending = [path.relative_to(ROOT).as_posix() for pattern in PAGES for path in ROOT.glob(pattern)]
    for page in sorted(set(pending) - set(navigation_pages(config["nav"]))):
        log.warning("%s is not in the navigation. Add it to 'nav' in mkdocs.yml.", page)
    found: set[str] = set()
    while pending:
        name = pending.pop()
        if name not in found:
            found.add(name)
            links = [] if name.endswith(IMAGES) else FILE_LINK.findall(source(name))
            pending += [site_name(resolve(name, link)) for link in links if exists(resolve(name, link))]
    theme = [file for file in files if not Path(file.abs_src_path).is_relative_to(config["docs_dir"])]
    return Files(theme + [File(name, str(ROOT), config["site_dir"], False) for name in sorted(found)])


def on_page_read_source(page: Any, config: Any) -> str:
    return source(page.file.src_uri)


def on_page_markdown(markdown: str, page: Any, config: Any, files: Files) -> str:
    lines = []
    for line, is_code in reindent_lists(markdown):
        if not is_code:
            line = FILE_LINK.sub(lambda link: site_link(page.file.src_uri, link[0]), line)
            if line.lstrip().startswith("|"):
                # A Git host needs the backslash in `a\|b`. MkDocs would display it.
                line = re.sub(r"`[^`]*`", lambda code: code[0].replace("\\|", "|"), line)
        lines.append(line)
    return "\n".join(lines)


def anchor(heading: str, separator: str) -> str:
    """Returns the anchor that LinksRule in ha-checks expects. The default would merge consecutive hyphens."""
    return re.sub(r"[^\w -]", "", heading.strip().lower()).replace(" ", separator)


def navigation_pages(entry: Any) -> Iterator[str]:
    if isinstance(entry, str):
        yield entry
    else:
        for child in entry.values() if isinstance(entry, dict) else entry:
            yield from navigation_pages(child)


def resolve(page: str, link: str) -> str:
    return posixpath.normpath(posixpath.join(posixpath.dirname(page), link))


def exists(name: str) -> bool:
    return not name.startswith((".", "/")) and (ROOT / name).exists()


def site_name(name: str) -> str:
    return name if name.endswith((".md", *IMAGES)) else name.rstrip("/") + ".md"


def site_link(page: str, link: str) -> str:
    return site_name(link) if exists(resolve(page, link)) else link


def source(name: str) -> str:
    """Returns the Markdown of a page, or generates it for a linked source file or directory."""
    if (ROOT / name).is_file():
        return (ROOT / name).read_text(encoding="utf-8")
    title = name.removesuffix(".md")
    path = ROOT / title
    if path.is_dir():
        body = "\n".join(f"- [{child.name}]({path.name}/{child.name})" for child in sorted(path.iterdir()))
    else:
        body = f"````{LANGUAGES.get(path.suffix, '')}\n{path.read_text(encoding='utf-8').rstrip()}\n````"
    return f"# {title}\n\n{body}\n"


def reindent_lists(markdown: str) -> Iterator[tuple[str, bool]]:
    """Yields each line, and whether it is part of a code block.

    A Git host expects the content of a list item to be aligned with its first line. MkDocs expects four spaces for each
    level, and a blank line before a list and before an item that follows a second paragraph or a code block.
    """
    columns: list[int] = []  # For each open list item, the column in which its content starts.
    fence = ""
    in_first_paragraph = False
    for line in markdown.splitlines():
        text = line.lstrip(" ")
        marker = None
        if not fence and text:
            indent = len(line) - len(text)
            columns = [column for column in columns if column <= indent]
            marker = LIST_MARKER.match(text)
        if marker and not in_first_paragraph:
            yield "", False
        is_code = bool(fence) or text.startswith("```")
        yield "    " * len(columns) + line[columns[-1] if columns else 0 :], is_code
        if fence:
            fence = "" if text.rstrip() == fence else fence
        elif is_code:
            fence = text[: len(text) - len(text.lstrip("`"))]
        elif marker:
            columns.append(indent + marker.end())
        in_first_paragraph = bool(marker) or (in_first_paragraph and bool(text) and not is_code)
