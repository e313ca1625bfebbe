// Removes the metadata of photos, which may record where they were taken. The pixels are copied untouched.
import { isomorphicDecode } from "@exodus/bytes/encoding-lite.js";

const startsWith = (bytes: Buffer, text: string, at = 0): boolean =>
  isomorphicDecode(bytes.subarray(at, at + text.length)) === text;

/**
 * Returns a JPEG, PNG, GIF or WebP file without its metadata, and any other document as it is. Returns undefined for a
 * damaged image, and for camera formats that cannot be cleaned here: TIFF, HEIC, AVIF and video.
 */
export function withoutMetadata(bytes: Buffer): Buffer | undefined {
  try {
    if (startsWith(bytes, "\xFF\xD8\xFF")) return cleanJpeg(bytes);
    if (startsWith(bytes, "\x89PNG")) return cleanPng(bytes);
    if (startsWith(bytes, "GIF8")) return cleanGif(bytes);
    if (startsWith(bytes, "RIFF") && startsWith(bytes, "WEBP", 8)) return cleanWebp(bytes);
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
  return startsWith(bytes, "II*\0") || startsWith(bytes, "MM\0*") || startsWith(bytes, "ftyp", 4) ? undefined : bytes;
}

const APP0 = 0xe0;
const APP1 = 0xe1;
const APP2 = 0xe2;
const APP14 = 0xee;
const APP15 = 0xef;
const COMMENT = 0xfe;
const START_OF_SCAN = 0xda;
const END_OF_IMAGE = 0xd9;

/** Keeps the colour profile and the orientation. Drops whatever follows the image, where phones append more photos. */
function cleanJpeg(bytes: Buffer): Buffer {
  const kept = [bytes.subarray(0, 2)];
  for (let at = 2; ;) {
    while (bytes.readUInt16BE(at) === 0xffff) at++;
    if (bytes[at] !== 0xff) throw new RangeError("The image is damaged.");
    const marker = bytes.readUInt8(at + 1);
    if (marker === END_OF_IMAGE) return Buffer.concat([...kept, bytes.subarray(at, at + 2)]);
    const headerEnd = at + 2 + bytes.readUInt16BE(at + 2);
    const segment = bytes.subarray(at, marker === START_OF_SCAN ? endOfScan(bytes, headerEnd) : headerEnd);
    const isMetadata = marker === COMMENT || (marker > APP0 && marker <= APP15 && marker !== APP14);
    if (!isMetadata || (marker === APP2 && startsWith(segment, "ICC_PROFILE", 4))) kept.push(segment);
    else if (marker === APP1 && startsWith(segment, "Exif", 4)) kept.push(orientationOnly(segment.subarray(10)));
    at += segment.length;
  }
}

/** Within compressed data, 0xFF is followed only by a zero or a restart marker. */
function endOfScan(bytes: Buffer, start: number): number {
  for (let at = bytes.indexOf(0xff, start); at >= 0; at = bytes.indexOf(0xff, at + 1)) {
    const next = bytes.readUInt8(at + 1);
    if (next !== 0 && (next < 0xd0 || next > 0xd7)) return at;
  }
  throw new RangeError("The image is truncated.");
}

const ORIENTATION_TAG = 0x0112;

/** Returns an Exif segment that holds only the orientation from `tiff`, or nothing if it gives none. */
function orientationOnly(tiff: Buffer): Buffer {
  const read = (at: number, length: number): number =>
    startsWith(tiff, "II") ? tiff.readUIntLE(at, length) : tiff.readUIntBE(at, length);
  const directory = read(4, 4);
  const entries = Array.from({ length: read(directory, 2) }, (_, index) => directory + 2 + index * 12);
  const entry = entries.find((at) => read(at, 2) === ORIENTATION_TAG);
  if (entry === undefined) return Buffer.alloc(0);
  // The segment's header, a big-endian TIFF header, and a directory with one 16-bit entry.
  const segment = Buffer.from(
    ["ffe10022457869660000", "4d4d002a00000008", "0001", "011200030000000100000000", "00000000"].join(""),
    "hex",
  );
  segment.writeUInt16BE(read(entry + 8, 2), 28);
  return segment;
}

const pngImageChunk = /^(?:IHDR|PLTE|IDAT|IEND|tRNS|gAMA|cHRM|sRGB|iCCP|cICP|sBIT|pHYs|acTL|fcTL|fdAT)$/;

function cleanPng(bytes: Buffer): Buffer {
  const kept = [bytes.subarray(0, 8)];
  for (let at = 8; ;) {
    const end = at + 12 + bytes.readUInt32BE(at);
    const type = isomorphicDecode(bytes.subarray(at + 4, at + 8));
    if (pngImageChunk.test(type)) kept.push(bytes.subarray(at, end));
    if (type === "IEND") return Buffer.concat(kept);
    at = end;
  }
}

const GIF_IMAGE = 0x2c;
const GIF_EXTENSION = 0x21;
const GIF_TRAILER = 0x3b;
const GIF_GRAPHIC_CONTROL = 0xf9;

/** Keeps the frames, their timing and the count of loops. */
function cleanGif(bytes: Buffer): Buffer {
  const paletteSize = (flags: number): number => (flags & 0x80 ? 3 << ((flags & 7) + 1) : 0);
  let at = 13 + paletteSize(bytes.readUInt8(10));
  const kept = [bytes.subarray(0, at)];
  for (let kind = bytes.readUInt8(at); kind !== GIF_TRAILER; kind = bytes.readUInt8(at)) {
    if (kind !== GIF_IMAGE && kind !== GIF_EXTENSION) throw new RangeError("The image is damaged.");
    let end = kind === GIF_IMAGE ? at + 11 + paletteSize(bytes.readUInt8(at + 9)) : at + 2;
    while (bytes.readUInt8(end) > 0) end += bytes.readUInt8(end) + 1;
    const isDrawn =
      kind === GIF_IMAGE || bytes[at + 1] === GIF_GRAPHIC_CONTROL || startsWith(bytes, "\xFF\x0BNETSCAPE2.0", at + 1);
    if (isDrawn) kept.push(bytes.subarray(at, end + 1));
    at = end + 1;
  }
  return Buffer.concat([...kept, Buffer.of(GIF_TRAILER)]);
}

const webpImageChunk = /^(?:VP8[ LX]|ALPH|ANIM|ANMF|ICCP)$/;

function cleanWebp(bytes: Buffer): Buffer {
  const kept = [bytes.subarray(0, 12)];
  for (let at = 12; at < 8 + bytes.readUInt32LE(4);) {
    const size = bytes.readUInt32LE(at + 4);
    const end = at + 8 + size + (size % 2);
    if (webpImageChunk.test(isomorphicDecode(bytes.subarray(at, at + 4)))) kept.push(bytes.subarray(at, end));
    at = end;
  }
  const clean = Buffer.concat(kept);
  clean.writeUInt32LE(clean.length - 8, 4);
  // Clear the flags that announce Exif and XMP.
  if (startsWith(clean, "VP8X", 12)) clean.writeUInt8(clean.readUInt8(20) & ~0x0c, 20);
  return clean;
}
