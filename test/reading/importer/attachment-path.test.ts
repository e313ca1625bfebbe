// Where the PDFs of a reference manager's export are, wherever the export is read.
import { expect, it } from "vitest";
import { locateAttachment } from "#reading/importer/attachment-path";

const local = { authority: "", path: "/library/a.bib" };
const share = { authority: "fileserver", path: "/docs/a.bib" };

it.each([
  ["files/1/a $& b.pdf", local, false, "/library/files/1/a $& b.pdf"],
  ["files\\1\\a.pdf", share, false, "fileserver/docs/files/1/a.pdf"],
  ["/papers/a.pdf", local, false, "/papers/a.pdf"],
  ["C:\\Zotero\\a.pdf", share, false, "/C:/Zotero/a.pdf"],
  ["C:\\Zotero\\a.pdf", local, true, "/mnt/c/Zotero/a.pdf"],
  ["file:///C:/My%20Papers/a.pdf", local, true, "/mnt/c/My Papers/a.pdf"],
  ["file://C:/a.pdf", local, false, "/C:/a.pdf"],
  ["file://localhost/papers/100%.pdf", local, false, "/papers/100%.pdf"],
  ["\\\\FileServer\\share\\a.pdf", share, false, "fileserver/share/a.pdf"],
  ["file://fileserver/share/a.pdf", share, false, "fileserver/share/a.pdf"],
  ["\\\\fileserver\\share\\a.pdf", local, false, undefined],
  ["file://other/share/a.pdf", share, false, undefined],
])("locates %s from %j (in WSL: %s)", (written, from, isWsl, expected) => {
  const found = locateAttachment(written, from, isWsl);
  expect(found && found.authority + found.path).toBe(expected);
});
