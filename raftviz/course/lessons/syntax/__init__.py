"""Reading and writing of YAML, with line numbers and hints for typos."""
