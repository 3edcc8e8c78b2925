"""The former name of `raftviz.cli`, kept because installed launchers import it."""

# With a path, this module counts as a package, so `raftviz.moved` can supply its submodule `main`.
__path__: list[str] = []
