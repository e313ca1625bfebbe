// Parses one direction of an HTTP/2 connection into frames (RFC 9113, §4 and §6; RFC 7541 for headers).
import hpack from "hpack.js";
import { decodeUnicode } from "#base/unicode";
import type { Http2Frame } from "#simulator/lab-kit/charts/grpc-demo-call";

const frameTypes = [
  "DATA",
  "HEADERS",
  "PRIORITY",
  "RST_STREAM",
  "SETTINGS",
  "PUSH_PROMISE",
  "PING",
  "GOAWAY",
  "WINDOW_UPDATE",
  "CONTINUATION",
];
const errorCodes = [
  "NO_ERROR",
  "PROTOCOL_ERROR",
  "INTERNAL_ERROR",
  "FLOW_CONTROL_ERROR",
  "SETTINGS_TIMEOUT",
  "STREAM_CLOSED",
  "FRAME_SIZE_ERROR",
  "REFUSED_STREAM",
  "CANCEL",
  "COMPRESSION_ERROR",
  "CONNECT_ERROR",
  "ENHANCE_YOUR_CALM",
  "INADEQUATE_SECURITY",
  "HTTP_1_1_REQUIRED",
];
/** The length of the client's connection preface, which starts with "PRI * HTTP/2.0". */
const prefaceLength = 24;
const headerLength = 9;

type FrameHeader = Pick<Http2Frame, "type"> & { readonly flagBits: number };

/** Returns a function that consumes chunks of bytes and calls `onFrame` for each complete frame. */
export function frameReader(from: Http2Frame["from"], onFrame: (frame: Http2Frame) => void): (bytes: Buffer) => void {
  const decompressor = hpack.decompressor.create({ table: { size: 4096 } });
  let buffered = Buffer.alloc(0);
  let bytesToSkip = from === "client" ? prefaceLength : 0;
  return (bytes) => {
    buffered = Buffer.concat([buffered, bytes]);
    if (buffered.length < bytesToSkip) return;
    buffered = buffered.subarray(bytesToSkip);
    bytesToSkip = 0;
    while (buffered.length >= headerLength && buffered.length >= headerLength + buffered.readUIntBE(0, 3)) {
      const end = headerLength + buffered.readUIntBE(0, 3);
      const header: FrameHeader = {
        type: frameTypes[buffered.readUInt8(3)] ?? "unknown",
        flagBits: buffered.readUInt8(4),
      };
      const fields = fieldsOf(header, buffered.subarray(headerLength, end), decompressor);
      onFrame({
        from,
        type: header.type,
        stream: buffered.readUInt32BE(5) & 0x7fffffff,
        flags: flagsOf(header),
        fields,
      });
      buffered = buffered.subarray(end);
    }
  };
}

function flagsOf({ type, flagBits }: FrameHeader): readonly string[] {
  const names: readonly (readonly [bit: number, name: string])[] =
    type === "SETTINGS" || type === "PING"
      ? [[1, "ACK"]]
      : type === "HEADERS"
        ? [
            [4, "END_HEADERS"],
            [1, "END_STREAM"],
          ]
        : type === "DATA"
          ? [[1, "END_STREAM"]]
          : [];
  return names.filter(([bit]) => (flagBits & bit) !== 0).map(([, name]) => name);
}

function fieldsOf(
  header: FrameHeader,
  payload: Buffer,
  decompressor: ReturnType<typeof hpack.decompressor.create>,
): Http2Frame["fields"] {
  switch (header.type) {
    case "HEADERS": {
      decompressor.write(withoutPadding(header, payload));
      decompressor.execute();
      const fields: Record<string, string> = {};
      for (let field = decompressor.read(); field; field = decompressor.read()) fields[field.name] = field.value;
      return fields;
    }
    case "DATA":
      return decodeGrpcMessage(withoutPadding(header, payload));
    case "RST_STREAM":
      return { error: errorCodes[payload.readUInt32BE(0)] ?? "unknown" };
    case "GOAWAY":
      return {
        "last stream": String(payload.readUInt32BE(0) & 0x7fffffff),
        error: errorCodes[payload.readUInt32BE(4)] ?? "unknown",
      };
    case "WINDOW_UPDATE":
      return { bytes: String(payload.readUInt32BE(0) & 0x7fffffff) };
    default:
      return {};
  }
}

/** Strips the padding and the deprecated five-byte priority field of a HEADERS frame. */
function withoutPadding({ type, flagBits }: FrameHeader, payload: Buffer): Buffer {
  const padded = (flagBits & 8) !== 0;
  const start = (padded ? 1 : 0) + (type === "HEADERS" && (flagBits & 32) !== 0 ? 5 : 0);
  return payload.subarray(start, payload.length - (padded ? payload.readUInt8(0) : 0));
}

/** Decodes a gRPC message if the frame contains exactly one, which gRPC does not guarantee (“Data frames”). */
function decodeGrpcMessage(payload: Buffer): Http2Frame["fields"] {
  if (payload.length < 5 || payload.length !== 5 + payload.readUInt32BE(1)) return { bytes: String(payload.length) };
  return {
    message: decodeUnicode(payload.subarray(5)),
    length: String(payload.readUInt32BE(1)),
    compressed: String(payload.readUInt8(0)),
  };
}
