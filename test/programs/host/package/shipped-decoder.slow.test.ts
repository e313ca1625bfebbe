// The build drops most of the detector's models, so this compares the shipped decoder with its source.
import { execFileSync } from "node:child_process";
import { createRequire } from "node:module";
import { join } from "node:path";
import { createMultibyteEncoder } from "@exodus/bytes/multi-byte.js";
import { createSinglebyteEncoder } from "@exodus/bytes/single-byte.js";
import { expect, it } from "vitest";
import * as source from "#reading/decode-text";
import { projectRoot } from "../fixtures/shipped-files";

const file = join(projectRoot, "dist/libraries/decode-text.js");
const shipped: typeof source = createRequire(import.meta.url)(file);

it.each([
  ["windows-1250", "Příliš žluťoučký kůň úpěl ďábelské ódy, řekl Jiří Dvořák"],
  ["windows-1251", "Иван Петров расскажет об алгоритме консенсуса"],
  ["windows-1252", "François Müller présente une leçon de démocratie à l’été"],
  ["windows-1253", "Ο αλγόριθμος συναίνεσης στα κατανεμημένα συστήματα"],
  ["windows-1254", "Dağıtık sistemlerde uzlaşma algoritması nasıl çalışır"],
  ["windows-1255", "אלגוריתם הסכמה במערכות מבוזרות ושכפול נתונים"],
  ["windows-1256", "خوارزمية الإجماع في الأنظمة الموزعة"],
  ["windows-1257", "Paskirstytų sistemų sutarimo algoritmą aiškina Žilvinas Šarūnas"],
  ["koi8-r", "Иван Петров расскажет об алгоритме консенсуса"],
  ["shift_jis", "山田太郎、分散システムの合意について"],
  ["euc-jp", "山田太郎、分散システムの合意について"],
  ["gb18030", "张伟介绍分布式系统中的一致性问题"],
  ["big5", "張偉介紹分散式系統中的一致性問題"],
  ["euc-kr", "김철수, 분산 시스템의 합의 알고리즘"],
])("the shipped decoder recognises %s, and guesses as its source does from any start of a file", (encoding, text) => {
  const createEncoder = /^(windows|koi8)/.test(encoding) ? createSinglebyteEncoder : createMultibyteEncoder;
  const bytes = createEncoder(encoding)(text);
  expect(shipped.decodeText(bytes)).toBe(text);
  const starts = Array.from(bytes, (_, length) => bytes.subarray(0, length));
  expect(starts.map(shipped.encodingWarning)).toEqual(starts.map(source.encodingWarning));
});

it("the shipped decoder unpacks a quarter of the detector's 23 MB of models at most", () => {
  const script = `require(process.argv[1]).decodeText(Buffer.from("René")); process.memoryUsage().arrayBuffers`;
  expect(Number(execFileSync(process.execPath, ["-p", script, file]))).toBeLessThan(6_000_000);
});
