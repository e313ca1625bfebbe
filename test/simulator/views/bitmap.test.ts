import { inflateSync } from "node:zlib";
import { expect, it } from "vitest";
import { bitmapUrl } from "#simulator/views/draw/bitmap";

/** Returns the chunks of a PNG by type, each with its data and its checksum. */
function chunksOf(url: string): ReadonlyMap<string, { readonly data: Buffer; readonly crc: number }> {
  const file = Buffer.from(url.replace("data:image/png;base64,", ""), "base64");
  const chunks = new Map<string, { data: Buffer; crc: number }>();
  for (let at = 8; at < file.length; at += file.readUInt32BE(at) + 12) {
    const end = at + 8 + file.readUInt32BE(at);
    chunks.set(file.toString("latin1", at + 4, at + 8), {
      data: file.subarray(at + 8, end),
      crc: file.readUInt32BE(end),
    });
  }
  return chunks;
}

it.each([1, 2, 3, 300])("writes rows of %i pixels as a PNG that zlib reads back", (width) => {
  const bytes = Uint8Array.from({ length: 2 * width }, (_, at) => 251 * at + 7);
  const chunks = chunksOf(bitmapUrl({ width, height: 2, bytes, palette: [0x102030, 0xffeedd] }));
  expect([...inflateSync(chunks.get("IDAT")!.data)]).toEqual([
    0,
    ...bytes.subarray(0, width),
    0,
    ...bytes.subarray(width),
  ]);
  const header = chunks.get("IHDR")!.data;
  expect([header.readUInt32BE(0), header.readUInt32BE(4)]).toEqual([width, 2]);
  expect(chunks.get("PLTE")!.data.toString("hex")).toBe("102030ffeedd");
  expect(chunks.get("IEND")!.crc).toBe(0xae426082);
});
