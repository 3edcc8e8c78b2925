"""Former name of `raftviz.cli`, kept because installed launchers import it."""
