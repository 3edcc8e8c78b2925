"""The generated secrets in the data folder, which keep a teacher signed in across restarts."""

import tempfile
from contextlib import suppress
from pathlib import Path

from raftviz.server.core.auth import new_token
from raftviz.server.core.settings import check_key_length
from raftviz.server.storage.private_files import restrict_to_owner

TEACHER_KEY_FILE = "teacher-key"
OWNER_SECRET_FILE = "owner-secret"


def read_or_create(path: Path) -> str:
    """Return the secret in a file, generating it if the file is missing or empty.

    Raises OSError if the file cannot be read or written, and Error if its secret is too short.
    """
    # A restored backup may have lost its modes. A read-only file must still give its secret.
    with suppress(OSError):
        restrict_to_owner(path)
    with suppress(FileNotFoundError):
        if secret := path.read_text("utf-8-sig", "replace").strip():
            check_key_length(secret, str(path))
            return secret
    secret = new_token()
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    # Only its owner can read a temporary file, and renaming it never leaves half a secret.
    with tempfile.NamedTemporaryFile("w", encoding="utf-8", dir=path.parent, delete=False) as file:
        file.write(f"{secret}\n")
    Path(file.name).replace(path)
    return secret
