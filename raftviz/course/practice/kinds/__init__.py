"""One module per kind of question. Each has a function `generate(seed)` that returns a `Question`."""
