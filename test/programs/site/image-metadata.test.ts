// Published photos lose any metadata that could reveal their location, and keep what is needed to display them.
import { expect, it } from "vitest";
import { withoutMetadata } from "#programs/site/attachments/image-metadata";

const bytes = (text: string): Buffer => Buffer.from(text, "latin1");
const clean = (text: string): string | undefined => withoutMetadata(bytes(text))?.toString("latin1");
const segment = (marker: string, data: string): string =>
  `\xFF${marker}\0${String.fromCharCode(data.length + 2)}${data}`;

it("a JPEG keeps its pixels, colour profile and orientation", () => {
  const littleEndian =
    "Exif\0\0II*\0\x08\0\0\0\x02\0\x12\x01\x03\0\x01\0\0\0\x06\0\0\0\x25\x88\x04\0\x01\0\0\0\x26\0\0\0\0\0\0\0GPS";
  const turned = "Exif\0\0MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0";
  const profile = segment("\xE2", "ICC_PROFILE\0");
  const scan = `${segment("\xDA", "head")}a\xFF\0b\xFF\xD0c\xFF\xD7d`;
  const located = segment("\xE1", "http://ns.adobe.com/xap GPS") + segment("\xED", "GPS") + segment("\xFE", "GPS");
  const photo = `\xFF\xD8${segment("\xE1", littleEndian)}${located}${profile}${scan}${located}${scan}\xFF\xD9`;
  expect(clean(`${photo}appended GPS`)).toBe(`\xFF\xD8${segment("\xE1", turned)}${profile}${scan}${scan}\xFF\xD9`);
  expect(clean(photo.slice(0, -2)), "truncated").toBeUndefined();
});

it("of a JPEG's sixteen application segments, only JFIF's and Adobe's stay, which say how to display it", () => {
  const photo = (...numbers: number[]): string =>
    `\xFF\xD8${numbers.map((number) => segment(String.fromCharCode(0xe0 + number), "data")).join("")}${segment("\xDA", "head")}a\xFF\xD9`;
  expect(clean(photo(...Array(16).keys()))).toBe(photo(0, 14));
});

it("a JPEG's other Exif fields are never taken for its orientation", () => {
  const exif = (...entries: string[]): string =>
    segment("\xE1", `Exif\0\0MM\0*\0\0\0\x08\0${String.fromCharCode(entries.length)}${entries.join("")}\0\0\0\0`);
  const make = "\x01\x0F\0\x02\0\0\0\x04GPS\0";
  const orientation = "\x01\x12\0\x03\0\0\0\x01\0\x06\0\0";
  const photo = (metadata: string): string => `\xFF\xD8${metadata}${segment("\xDA", "head")}a\xFF\xD9`;
  expect([exif(make, orientation), exif(make)].map(photo).map(clean)).toEqual([exif(orientation), ""].map(photo));
});

it("a JPEG may be padded before a marker, and may define tables between its scans", () => {
  const scan = `${segment("\xDA", "head")}a`;
  const table = segment("\xC4", "codes\xFF\xFE");
  const comment = segment("\xFE", "GPS");
  expect(clean(`\xFF\xD8\xFF\xFF${comment}${scan}${table}${comment}${scan}\xFF\xD9`)).toBe(
    `\xFF\xD8${scan}${table}${scan}\xFF\xD9`,
  );
});

it("a JPEG with stray bytes between its segments is refused, since they would pass for a segment to keep", () => {
  const located = segment("\xE1", "http://ns.adobe.com/xap GPS");
  const stray = `\0\0\0${String.fromCharCode(located.length + 2)}`;
  expect(
    clean(`\xFF\xD8${segment("\xE0", "JFIF")}${stray}${located}${segment("\xDA", "head")}a\xFF\xD9`),
  ).toBeUndefined();
});

it("a JPEG's comment is dropped even if it starts like a segment that is kept", () => {
  const photo = (metadata: string): string => `\xFF\xD8${metadata}${segment("\xDA", "head")}a\xFF\xD9`;
  const comments = ["ICC_PROFILE GPS", "Exif says GPS"].map((text) => segment("\xFE", text));
  expect(comments.map(photo).map(clean)).toEqual([photo(""), photo("")]);
});

it("a PNG and a WebP image keep only their image chunks", () => {
  const png = (...types: string[]): string =>
    `\x89PNG\r\n\x1A\n${types.map((type) => `\0\0\0\x03${type}abcCRC.`).join("")}`;
  expect(clean(png("IHDR", "eXIf", "iTXt", "IDAT", "IEND"))).toBe(png("IHDR", "IDAT", "IEND"));
  expect(clean(png("IHDR", "eXIf")), "truncated").toBeUndefined();
  const webp = (flags: string, ...types: string[]): string =>
    `RIFF${String.fromCharCode(14 + types.length * 12)}\0\0\0WEBPVP8X\x02\0\0\0${flags}\0${types.map((type) => `${type}\x03\0\0\0abc\0`).join("")}`;
  expect(clean(webp("\x1C", "VP8 ", "EXIF", "XMP "))).toBe(webp("\x10", "VP8 "));
  const image = ["ICCP", "ANIM", "ANMF", "ALPH", "VP8L"];
  expect(clean(webp("\x14", ...image, "XMP\0")), "ImageMagick’s name for XMP").toBe(webp("\x10", ...image));
});

it("a WebP image without an extended header, and a sound in the same container, pass unchanged", () => {
  const files = ["RIFF\x10\0\0\0WEBPVP8L\x04\0\0\0/abc", "RIFF\x10\0\0\0WAVEdata\x04\0\0\0abcd"];
  expect(files.map(clean)).toEqual(files);
});

it("camera formats that cannot be cleaned are refused, and documents pass unchanged", () => {
  expect(["\0\0\0\x18ftypheic", "II*\0", "%PDF-1.4"].map(clean)).toEqual([undefined, undefined, "%PDF-1.4"]);
});

it("a GIF keeps its frames, their timing and its loop, and loses its comments", () => {
  const header = "GIF89a\x01\0\x01\0\x80\0\0\0\0\0\xFF\xFF\xFF";
  const loop = "!\xFF\x0BNETSCAPE2.0\x03\x01\0\0\0";
  const frame = "!\xF9\x04\0\x0A\0\0\0,\0\0\0\0\x01\0\x01\0\0\x02\x02D\x01\0";
  const comments = "!\xFE\x03GPS\0!\xFF\x0BXMP DataXMP\x03GPS\0";
  expect(clean(`${header}${loop}${comments}${frame}${frame};GPS`)).toBe(`${header}${loop}${frame}${frame};`);
  expect(clean(header + frame), "truncated").toBeUndefined();
  expect(clean(`${header}?\xF9\x03GPS\0${frame};`), "a block of no known kind").toBeUndefined();
  const withPalette = ",\0\0\0\0\x01\0\x01\0\x80\0\0\0\xFF\xFF\xFF\x02\x02D\x01\0";
  expect(clean(`${header}${comments}${withPalette};`), "a frame’s own palette").toBe(`${header}${withPalette};`);
});
