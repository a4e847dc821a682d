"""The last step of build/site: gathers the Markdown, runs MkDocs, and makes its search work from files.

The arguments are a working directory, whose docs/ has the Javadoc and the runs already, and the site's directory.
"""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
DOCS = ROOT / "docs"
ARCHITECTURE = ROOT / "ARCHITECTURE.md"
README = ROOT / "README.md"

# Only the site has the sample runs, so the first page marks the place of their links.
SAMPLE_RUNS = (
    "<!-- sample runs -->",
    "Or click through [a good run](runs/good.html) and [a failed one](runs/failed.html) first.",
)

# Fenced code, which stays as it is, or a link to a file: its text, its path and its anchor.
LINK = re.compile(r"```.*?```|\[([^\[\]]*)\]\((?!\w+:)([^)#\s]+)(#[^)]*)?\)", re.DOTALL)


def place(file: Path) -> Path:
    """Where a file of the checkout is in the site. Sources are shown as text."""
    if file == ARCHITECTURE:
        return Path("internals/architecture.md")
    if file == ROOT / "CHANGELOG.md":
        return Path("guarantees/changelog.md")
    if file == README:
        return Path("start/quorate.md")
    if file.is_relative_to(DOCS):
        return file.relative_to(DOCS)
    return Path("source", f"{file.relative_to(ROOT)}.txt")


def gather(file: Path, into: Path) -> None:
    """Copies a file into the site, and for a page all that it links to."""
    copy = into / place(file)
    if copy.exists():
        return
    copy.parent.mkdir(parents=True, exist_ok=True)
    shutil.copyfile(file, copy)

    def relink(link: "re.Match[str]") -> str:
        if link[2] is None:
            return link[0]
        target = (file.parent / link[2]).resolve()
        if target.is_dir():
            return link[1]
        gather(target, into)
        # A file that is shown as text has no anchors.
        anchor = link[3] if link[3] and place(target).suffix == ".md" else ""
        return f"[{link[1]}]({os.path.relpath(into / place(target), copy.parent)}{anchor})"

    if copy.suffix == ".md":
        copy.write_text(LINK.sub(relink, file.read_text("utf-8")).replace(*SAMPLE_RUNS), "utf-8")


def embed_search(site: Path) -> None:
    """A page that is opened as a file may load scripts, but neither JSON nor a worker. So both become a script."""
    index = site / "search/search_index.json"
    (worker,) = site.glob("assets/javascripts/workers/search.*.min.js")
    (site / "search/offline.js").write_text(
        f"var __search = {{index: Promise.resolve({index.read_text('utf-8')})}};\n"
        f"var searchWorker = {json.dumps(worker.read_text('utf-8'))};\n",
        "utf-8",
    )
    for unused in ("assets/javascripts/workers", "assets/javascripts/lunr"):
        shutil.rmtree(site / unused)
    for file in [index, site / "404.html", *site.glob("sitemap.*"), *site.glob("assets/*/*.map")]:
        file.unlink()


def main(work: Path, site: Path) -> int:
    for page in [*sorted(DOCS.rglob("*.md")), ARCHITECTURE]:
        gather(page, work / "docs")
    shutil.copytree(HERE / "pages", work / "docs", dirs_exist_ok=True)
    shutil.copytree(HERE / "theme", work / "theme")
    shutil.copy(HERE / "mkdocs.yml", work)
    command = ["/usr/bin/mkdocs", "build", "--strict", "--site-dir", str(site)]
    built = subprocess.run(command, cwd=work, check=False, capture_output=True, text=True)
    if built.returncode != 0:
        sys.stderr.write(built.stdout + built.stderr)
        return 2
    embed_search(site)
    return 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]), Path(sys.argv[2]).resolve()))
