// Presents Node's response as `fetch` would, and decodes its body as leniently.
import type { IncomingMessage } from "node:http";
import { pipeline, type Transform } from "node:stream";
import { constants, createBrotliDecompress, createGunzip, createInflate, createInflateRaw } from "node:zlib";

type Chunks = AsyncIterableIterator<Uint8Array>;
type Decoder = (firstByte: number) => Transform;

/** Accepts a stream without its trailer. */
const lenient = { finishFlush: constants.Z_SYNC_FLUSH };
const decoders = new Map<string, Decoder>([
  ["gzip", () => createGunzip(lenient)],
  ["x-gzip", () => createGunzip(lenient)],
  // Some servers omit the zlib header, whose first byte names compression method 8.
  ["deflate", (firstByte) => ((firstByte & 0x0f) === 8 ? createInflate : createInflateRaw)(lenient)],
  ["br", () => createBrotliDecompress({ finishFlush: constants.BROTLI_OPERATION_FLUSH })],
]);
const encodingsMax = 5;

export function responseOf(message: IncomingMessage, url: string) {
  const { statusCode: status = 0, headers } = message;
  const ok = status >= 200 && status < 300;
  // The body's consumer receives the error too.
  message.on("error", () => {});
  // Any other body is never read, and would keep its connection open.
  if (!ok) message.destroy();
  const getReader = () => {
    const chunks = decodedBody(message);
    return {
      cancel: async () => void message.destroy(),
      read: async () => {
        const chunk = await chunks.next();
        return chunk.done ? ({ done: true } as const) : ({ done: false, value: chunk.value } as const);
      },
    };
  };
  return {
    url,
    status,
    ok,
    headers: {
      get: (name: string) => headers[name]?.toString() ?? null,
      getSetCookie: () => headers["set-cookie"] ?? [],
    },
    body: { getReader },
  };
}

/** Leaves the body as it is if any of its encodings is unknown. */
function decodedBody(message: IncomingMessage): Chunks {
  const names = (message.headers["content-encoding"] ?? "").toLowerCase().split(",");
  if (names.length > encodingsMax) throw new Error("The response has too many encodings.");
  const steps = names.map((name) => decoders.get(name.trim()));
  const body: Chunks = message[Symbol.asyncIterator]();
  return steps.every((step) => step !== undefined) ? steps.reduceRight(decode, body) : body;
}

async function* decode(chunks: Chunks, createDecoder: Decoder): Chunks {
  const first = await chunks.next();
  if (first.done) return;
  const decoder = createDecoder(first.value[0] ?? 0);
  decoder.write(first.value);
  yield* pipeline(chunks, decoder, () => {});
}
