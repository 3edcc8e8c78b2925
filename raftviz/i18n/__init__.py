"""Every sentence that raftviz says, in every language: of what happens, and of what went wrong.

Both are data, `phrases/<language>.json` and `errors/<language>.json`, and whoever has something to say
names a key and the facts that fill it. A room has no language of its own: its events carry keys and facts,
and each page tells them in the language of its reader.
"""
