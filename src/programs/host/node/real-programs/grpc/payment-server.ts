// The simulation's payment service as a real gRPC server.
import {
  type handleBidiStreamingCall,
  type handleClientStreamingCall,
  type handleServerStreamingCall,
  type handleUnaryCall,
  Server,
  status,
} from "@grpc/grpc-js";
import { decodeUnicode } from "#base/unicode";
import { streamingKind, grpcMethodPath, type GrpcDemoCall } from "#simulator/lab-kit/charts/grpc-demo-call";

/** Messages are plain text, since gRPC accepts any serialisation. */
export const encodeMessage = (text: string): Buffer => Buffer.from(text);
export const decodeMessage = (bytes: Buffer): string => decodeUnicode(bytes);

const lines = ["line 1", "line 2", "line 3"];

interface PaymentServer {
  readonly server: Server;
  /** Resolves when a request reaches the handler. */
  readonly arrived: Promise<void>;
}

/**
 * Creates a server for one call. It never answers an attempt that is to be cancelled or hedged, and fails the first
 * attempt of a call that is to be retried.
 */
export function paymentServer(call: GrpcDemoCall): PaymentServer {
  const server = new Server();
  const { promise: arrived, resolve: resolveArrived } = Promise.withResolvers<void>();
  let attempts = 0;
  const unary: handleUnaryCall<string, string> = (_, respond) => {
    attempts++;
    resolveArrived();
    if (call === "cancel" || (call === "hedge" && attempts === 1)) return;
    if ((call === "retry" || call === "throttle") && attempts === 1)
      respond({ code: status.UNAVAILABLE, details: "busy" });
    else respond(null, "paid");
  };
  const serverStreaming: handleServerStreamingCall<string, string> = (request) => {
    for (const line of lines) request.write(line);
    request.end();
  };
  const clientStreaming: handleClientStreamingCall<string, string> = (request, respond) => {
    request.resume();
    request.on("end", () => respond(null, "paid"));
  };
  const bidiStreaming: handleBidiStreamingCall<string, string> = (request) => {
    request.resume();
    request.on("end", () => {
      for (const line of lines) request.write(line);
      request.end();
    });
  };
  const path = grpcMethodPath(call);
  switch (streamingKind(call)) {
    case "unary":
      server.register(path, unary, encodeMessage, decodeMessage, "unary");
      break;
    case "server":
      server.register(path, serverStreaming, encodeMessage, decodeMessage, "serverStream");
      break;
    case "client":
      server.register(path, clientStreaming, encodeMessage, decodeMessage, "clientStream");
      break;
    case "both":
      server.register(path, bidiStreaming, encodeMessage, decodeMessage, "bidi");
      break;
  }
  return { server, arrived };
}
