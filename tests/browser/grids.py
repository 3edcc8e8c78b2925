"""Helpers for the grid of logs on the page "Is this possible?"."""

PASTE = """(cell, text) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData('text/plain', text);
  cell.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
}"""


def cell(page, name):
    return page.get_by_label(name, exact=True)
