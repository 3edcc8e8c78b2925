"""A small PDF writer and page scripts, for the tests, the benchmark and the picture of a deck."""

import base64
from collections.abc import Sequence
from dataclasses import dataclass

RED_JPEG_2000 = base64.b64decode(
    "/0//UQAvAAAAAAAIAAAACAAAAAAAAAAAAAAACAAAAAgAAAAAAAAAAAADBwEBBwEBBwEB/1IADAAAAAEAAAQEAAH/"
    "XAAEQED/ZAAFAAF4/5AACgAAAAAAJgAB/5PPtBQUAFyvh9+AKBFQVKNv34AoEVBUo2//2Q=="
)
"""A red square of 8 by 8 pixels."""

BLACK_JBIG2 = bytes.fromhex(
    "00000000 30 00 01 00000013  00000008 00000008 00000000 00000000 00 0000"  # The page's header
    "00000001 26 00 01 00000016  00000008 00000008 00000000 00000000 00 01 26a2fffe"  # Its region
)
"""A black square of 8 by 8 pixels, in the format that scanners write."""

ENCRYPTION = (
    f"/Encrypt <</Filter/Standard/V 1/R 2/P -4/O <{'ab' * 32}>/U <{'cd' * 32}>>>/ID[<00><00>]"
)
"""A trailer's entries for a password that is not the empty one."""

DROP = """(data) => {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([Uint8Array.from(atob(data), (each) => each.charCodeAt(0))], 'week.pdf'));
  document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
}"""
"""Script that drops a file, given in Base64, on the page."""

CORNER_COLOR = """async (image) => {
  await image.decode();
  const context = new OffscreenCanvas(4, 4).getContext('2d');
  context.drawImage(image, 0, 0, 4, 4);
  return [...context.getImageData(2, 2, 1, 1).data].slice(0, 3).map((channel) => Math.round(channel / 255));
}"""
"""Script that returns the color in an image's lower right quarter, with each channel as 0 or 1."""

# Neither font is embedded, so the second one needs pdf.js's character maps.
_FONTS = (
    "/Font <</Latin <</Type/Font/Subtype/Type1/BaseFont/Helvetica>>"
    "/Chinese <</Type/Font/Subtype/Type0/BaseFont/STSong-Light/Encoding/UniGB-UCS2-H"
    "/DescendantFonts [<</Type/Font/Subtype/CIDFontType0/BaseFont/STSong-Light"
    "/CIDSystemInfo <</Registry (Adobe)/Ordering (GB1)/Supplement 4>>"
    "/FontDescriptor <</Type/FontDescriptor/FontName/STSong-Light/Flags 6>> >>]>> >>"
)


@dataclass(frozen=True)
class Slide:
    """A page of 960 by 540 points. The first line of `text` is its title."""

    text: str
    links: Sequence[str] = ()
    picture: bytes = b""
    """JBIG2 or JPEG 2000 data, which fills the lower right quarter."""


def _draw(slide: Slide, number: int) -> str:
    def write(line: str, size: int, x: int, y: int) -> str:
        font, encoding = ("Latin", "ascii") if line.isascii() else ("Chinese", "utf-16-be")
        return f"BT /{font} {size} Tf {x} {y} Td <{line.encode(encoding).hex()}> Tj ET"

    title, *lines = slide.text.split("\n")
    return "\n".join(
        [
            "0.12 0.2 0.4 rg 0 430 960 110 re f 1 g",
            write(title, 56, 50, 465),
            "0 g",
            *(write(line, 36, 50, 350 - 60 * row) for row, line in enumerate(lines)),
            write(str(number), 18, 900, 20),
            "q 480 0 0 270 480 0 cm /Picture Do Q" if slide.picture else "",
        ]
    )


def make_pdf(slides: Sequence[Slide], trailer: str = "") -> bytes:
    """Return a PDF with a page for each slide. Slides with the same picture share it."""
    objects = [b"<</Type/Catalog/Pages 2 0 R>>", b""]

    def add(content: bytes) -> str:
        objects.append(content)
        return f"{len(objects)} 0 R"

    def add_stream(entries: str, data: bytes) -> str:
        return add(f"<<{entries}/Length {len(data)}>>stream\n".encode() + data + b"\nendstream")

    def add_picture(data: bytes) -> str:
        jbig2 = "/DeviceGray/BitsPerComponent 1/Filter/JBIG2Decode"
        jpeg_2000 = "/DeviceRGB/BitsPerComponent 8/Filter/JPXDecode"
        coding = jbig2 if data.startswith(BLACK_JBIG2[:5]) else jpeg_2000
        return add_stream(f"/Subtype/Image/Width 8/Height 8/ColorSpace{coding}", data)

    pictures = {each.picture: add_picture(each.picture) for each in slides if each.picture}
    pages = []
    for number, slide in enumerate(slides, 1):
        links = "".join(
            f"<</Subtype/Link/Rect [{50 + 200 * at} 40 {230 + 200 * at} 90]"
            f"/A <</S/URI/URI <{url.encode().hex()}>>> >>"
            for at, url in enumerate(slide.links)
        )
        picture = f"/XObject <</Picture {pictures[slide.picture]}>>" if slide.picture else ""
        content = add_stream("", _draw(slide, number).encode())
        page = (
            f"<</Type/Page/Parent 2 0 R/MediaBox [0 0 960 540]/Contents {content}"
            f"/Resources <<{_FONTS}{picture}>>/Annots [{links}]>>"
        )
        pages.append(add(page.encode()))
    objects[1] = f"<</Type/Pages/Count {len(pages)}/Kids [{' '.join(pages)}]>>".encode()

    body, table = b"%PDF-1.5\n", "0000000000 65535 f \n"
    for number, each in enumerate(objects, 1):
        table += f"{len(body):010} 00000 n \n"
        body += f"{number} 0 obj\n".encode() + each + b"\nendobj\n"
    size = len(objects) + 1
    end = f"xref\n0 {size}\n{table}trailer <</Size {size}/Root 1 0 R{trailer}>>\n"
    return body + f"{end}startxref\n{len(body)}\n%%EOF\n".encode()
