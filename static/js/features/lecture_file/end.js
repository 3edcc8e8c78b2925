/** The page that follows a deck's last item while presenting. It covers that item, so that Back returns to it. */

const CLOSING_KEYS = ['PageUp', 'ArrowLeft', 'Escape'];

/** Shows the end of the lecture, until the presenter goes back. */
export function showEnd() {
  const dialog = /** @type {HTMLDialogElement} */ (document.getElementById('lecture-end'));
  dialog.onclick = () => dialog.close();
  dialog.onkeydown = (event) => {
    event.stopPropagation(); // The covered item must not turn.
    if (!CLOSING_KEYS.includes(event.key)) return;
    event.preventDefault();
    dialog.close();
  };
  dialog.showModal();
}
