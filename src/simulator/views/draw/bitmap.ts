// Converts pixels to a PNG in a data URL, which is how SVG embeds an image. The PNG is not compressed, because the
// pictures are small and many of them are noise.

/** A picture of one byte for each pixel, row by row. Each byte is an index into `palette`. */
export interface Bitmap {
  readonly width: number;
  readonly height: number;
  readonly bytes: Uint8Array;
  /** Up to 256 colours, each as 0xRRGGBB. */
  readonly palette: readonly number[];
}

const crcTable = Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? 0xedb88320 ^ (crc >>> 1) : crc >>> 1;
  return crc;
});

const crc32 = (bytes: readonly number[]): number =>
  ~bytes.reduce((crc, byte) => (crcTable[(crc ^ byte) & 255] ?? 0) ^ (crc >>> 8), -1);

function adler32(bytes: readonly number[]): number {
  let low = 1;
  let high = 0;
  for (const byte of bytes) {
    low = (low + byte) % 65521;
    high = (high + low) % 65521;
  }
  return (high << 16) | low;
}

const bigEndian = (word: number): readonly number[] => [24, 16, 8, 0].map((shift) => (word >>> shift) & 255);

function chunk(type: string, data: readonly number[]): readonly number[] {
  const body = Array.from(type, (letter) => letter.charCodeAt(0)).concat(data);
  return bigEndian(data.length).concat(body, bigEndian(crc32(body)));
}

/** Returns a zlib stream with one stored block for each row, which therefore must be shorter than 64 KiB. */
function storedStream(rows: readonly (readonly number[])[]): readonly number[] {
  const blocks = rows.flatMap((row, at) => {
    const length = [row.length & 255, row.length >>> 8];
    return [Number(at === rows.length - 1), ...length, ...length.map((byte) => byte ^ 255), ...row];
  });
  return [0x78, 0x01].concat(blocks, bigEndian(adler32(rows.flat())));
}

const signature = [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a];
/** Eight bits for each pixel, indexed colour, and the defaults for compression, filtering and interlacing. */
const format = [8, 3, 0, 0, 0];
const noFilter = 0;

function encodePng({ width, height, bytes, palette }: Bitmap): readonly number[] {
  const rows = Array.from({ length: height }, (_, y) => [noFilter, ...bytes.subarray(y * width, (y + 1) * width)]);
  const colours = palette.flatMap((colour) => bigEndian(colour).slice(1));
  return signature.concat(
    chunk("IHDR", [...bigEndian(width), ...bigEndian(height), ...format]),
    chunk("PLTE", colours),
    chunk("IDAT", storedStream(rows)),
    chunk("IEND", []),
  );
}

const base64Digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

function base64(bytes: readonly number[]): string {
  const digits: string[] = [];
  for (let at = 0; at < bytes.length; at += 3) {
    const word = ((bytes[at] ?? 0) << 16) | ((bytes[at + 1] ?? 0) << 8) | (bytes[at + 2] ?? 0);
    for (let nth = 0; nth < 4; nth++)
      digits.push(at + nth > bytes.length ? "=" : base64Digits.charAt((word >>> (18 - 6 * nth)) & 63));
  }
  return digits.join("");
}

const urls = new WeakMap<Uint8Array, { readonly bitmap: Bitmap; readonly url: string }>();

/** The result is cached for as long as the bitmap's bytes are in use, so they must not be modified. */
export function bitmapUrl(bitmap: Bitmap): string {
  const cached = urls.get(bitmap.bytes);
  if (cached?.bitmap.palette === bitmap.palette && cached.bitmap.width === bitmap.width) return cached.url;
  const url = `data:image/png;base64,${base64(encodePng(bitmap))}`;
  urls.set(bitmap.bytes, { bitmap, url });
  return url;
}
