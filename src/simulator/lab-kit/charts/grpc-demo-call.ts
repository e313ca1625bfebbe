// The calls that a real gRPC client and server can make, and the data captured from them.

/**
 * The four kinds of gRPC call, followed by six failure cases: an expired deadline, a cancellation, a retry, a throttled
 * retry, a hedged request, and a server that shuts down before the request arrives.
 */
export const grpcDemoCalls = [
  "unary",
  "server",
  "client",
  "both",
  "deadline",
  "cancel",
  "retry",
  "throttle",
  "hedge",
  "goaway",
] as const;
export type GrpcDemoCall = (typeof grpcDemoCalls)[number];

/** Returns a call's kind. All the failure cases are unary. */
export const streamingKind = (call: GrpcDemoCall): "unary" | "server" | "client" | "both" =>
  call === "server" || call === "client" || call === "both" ? call : "unary";

const methods = { unary: "Pay", server: "PayAndList", client: "PayInParts", both: "PayInPartsAndList" };
/** Returns the method's path in our example service. */
export const grpcMethodPath = (call: GrpcDemoCall): string => `/Payments/${methods[streamingKind(call)]}`;

/** An HTTP/2 frame. */
export interface Http2Frame {
  readonly from: "client" | "server";
  /** The type's name in HTTP/2, such as "HEADERS" or "RST_STREAM". */
  readonly type: string;
  /** 0 for connection-level frames. */
  readonly stream: number;
  readonly flags: readonly string[];
  /** The headers or, for other frame types, the decoded payload. */
  readonly fields: Readonly<Record<string, string>>;
}

export interface CallCapture {
  /** The library's name and version. */
  readonly software: string;
  /** In the order of capture. */
  readonly frames: readonly Http2Frame[];
  /** The status that the client application received, such as "OK". */
  readonly told: string;
}
