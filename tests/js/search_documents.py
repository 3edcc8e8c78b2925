"""Print the documents that the home page and the manual search, for the JavaScript tests."""

from __future__ import annotations

import json

from raftviz.course.manual import Manual
from raftviz.server.content.library import LessonLibrary
from raftviz.server.content.search import manual_document, search_documents
from raftviz.server.core.paths import WEB

if __name__ == "__main__":
    manual = [manual_document(passage) for passage in Manual(WEB).passages()]
    print(json.dumps({"course": search_documents(LessonLibrary(), "en"), "manual": manual}))
