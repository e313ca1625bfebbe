// Turns the bytes of a person's file, or of a web page, into text. The detector's model is large, so the build ships
// this module once, as a library, and no page may import it.
import { getBOMEncoding, legacyHookDecode } from "@exodus/bytes/encoding.js";
import sniffHtmlEncoding from "html-encoding-sniffer";
import { chardet } from "jschardet";

/**
 * The encodings in which editors and spreadsheets save text, by names that the detector and the decoder share. The
 * build ships the detector's models for these alone.
 */
export const codePages = [
  ...[1250, 1251, 1252, 1253, 1254, 1255, 1256, 1257].map((page) => `windows-${page}`),
  "koi8-r",
  "shift_jis",
  "euc-jp",
  "gb18030",
  "big5",
  "euc-kr",
];

/** By default the detector reads only the start of a file, and so would miss a late accent. */
const options = { includeEncodings: ["ascii", "utf-8", ...codePages], maxBytes: Number.MAX_SAFE_INTEGER };

/** Undefined for a binary file. */
const detect = (bytes: Uint8Array): string | undefined => chardet.detect(bytes, options).encoding ?? undefined;

export const decodeText = (bytes: Uint8Array): string => legacyHookDecode(bytes, detect(bytes));

/** Follows the HTML standard: a declaration in the header or the page comes before detection. */
export function decodeWebPage(bytes: Uint8Array, contentType: string): string {
  const transportLayerEncodingLabel = /charset=["']?([\w-]+)/i.exec(contentType)?.[1];
  const defaultEncoding = detect(bytes) ?? "utf-8";
  return legacyHookDecode(bytes, sniffHtmlEncoding(bytes, { transportLayerEncodingLabel, defaultEncoding }));
}

/** Returns the encoding in which `decodeText` reads a file, if that is only a guess. Unicode needs none. */
function guessedEncoding(bytes: Uint8Array): string | undefined {
  const encoding = getBOMEncoding(bytes) === null && bytes.some((byte) => byte > 0x7f) ? detect(bytes) : undefined;
  return encoding === "utf-8" ? undefined : encoding;
}

/** Returns a warning if the file's encoding is a guess. A few names are too little evidence to be sure. */
export function encodingWarning(bytes: Uint8Array): string | undefined {
  const encoding = guessedEncoding(bytes);
  return encoding && `This file is not UTF-8, and was read as ${encoding}. If names look wrong, save it as UTF-8.`;
}
