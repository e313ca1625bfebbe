// Makes one call between a real gRPC client and server and captures its frames. All sockets listen on loopback only and
// are closed when the call ends.
import { type CallOptions, Client, credentials, ServerCredentials, status } from "@grpc/grpc-js";
import { version } from "@grpc/grpc-js/package.json";
import {
  type CallCapture,
  type Http2Frame,
  streamingKind,
  grpcMethodPath,
  type GrpcDemoCall,
} from "#simulator/lab-kit/charts/grpc-demo-call";
import type { RunningProgram } from "../running";
import { encodeMessage, decodeMessage, paymentServer } from "./payment-server";
import { loopbackAddress, startFrameProxy } from "./frame-proxy";

/** Deadlines in milliseconds: for the call that should time out, for other calls, and for the whole capture. */
const deadlines = { expiring: 200, ample: 60_000, capture: 10_000 };

const retryPolicy = {
  maxAttempts: 3,
  initialBackoff: "0.01s",
  maxBackoff: "0.01s",
  backoffMultiplier: 1,
  retryableStatusCodes: ["UNAVAILABLE"],
};
const hedgingPolicy = { maxAttempts: 2, hedgingDelay: "0.1s", nonFatalStatusCodes: ["UNAVAILABLE"] };

/** The client's retry or hedging policy (proposal A6, “Integration with Service Config”). */
const configFor = (call: GrpcDemoCall) => ({
  methodConfig: [{ name: [{}], ...(call === "hedge" ? { hedgingPolicy } : { retryPolicy }) }],
  ...(call === "throttle" && { retryThrottling: { maxTokens: 2, tokenRatio: 0.1 } }),
});

export function startCall(call: GrpcDemoCall): RunningProgram<CallCapture> {
  const cleanups: (() => void)[] = [];
  let abort = (_: Error): void => {};
  const aborted = new Promise<never>((_, reject) => {
    abort = reject;
  });
  const timer = setTimeout(
    () => abort(new Error("The call did not finish within ten seconds and was stopped.")),
    deadlines.capture,
  );
  let isFinished = false;
  /** Registers a resource for closing. One that is opened after the call has ended is closed immediately. */
  const manage = <T>(resource: T, close: (resource: T) => void): T => {
    if (isFinished) close(resource);
    else cleanups.push(() => close(resource));
    return resource;
  };
  const result = Promise.race([captureCall(call, manage), aborted]).finally(() => {
    isFinished = true;
    clearTimeout(timer);
    for (const close of cleanups) close();
  });
  return { result, stop: () => abort(new Error("The call was stopped.")) };
}

async function captureCall(
  call: GrpcDemoCall,
  manage: <T>(resource: T, close: (resource: T) => void) => T,
): Promise<CallCapture> {
  const { server, arrived } = paymentServer(call);
  manage(server, (resource) => resource.forceShutdown());
  const port = await new Promise<number>((resolve, reject) => {
    server.bindAsync(`${loopbackAddress}:0`, ServerCredentials.createInsecure(), (error, bound) =>
      error ? reject(error) : resolve(bound),
    );
  });
  const frames: Http2Frame[] = [];
  const waiters = new Map<string, () => void>();
  /** Resolves when a frame of this type has been captured. */
  const frameCaptured = (type: string) =>
    new Promise<void>((resolve) => {
      waiters.set(type, resolve);
    });
  const resetSent = frameCaptured("RST_STREAM");
  const requestSent = frameCaptured("DATA");
  const onFrame = (frame: Http2Frame): void => {
    frames.push(frame);
    waiters.get(frame.type)?.();
  };
  const proxy = manage(await startFrameProxy(port, onFrame), (resource) => resource.close());
  const client = manage(
    new Client(`${loopbackAddress}:${proxy.port}`, credentials.createInsecure(), {
      // Otherwise a proxy configured in the environment would be used, even for loopback.
      "grpc.enable_http_proxy": 0,
      "grpc.use_local_subchannel_pool": 1,
      "grpc.service_config": JSON.stringify(configFor(call)),
    }),
    (resource) => resource.close(),
  );
  // Connect first, so that the deadline cannot expire before any frame is sent.
  await new Promise<void>((resolve, reject) =>
    client.waitForReady(Date.now() + deadlines.capture, (error) => (error ? reject(error) : resolve())),
  );
  // Cut the link, because the server also tracks the deadline and would sometimes end the call first.
  if (call === "deadline" || call === "goaway") proxy.cut();
  const request = sendRequest(client, call);
  const finalStatus = new Promise<string>((resolve) =>
    request.on("status", ({ code }: { readonly code: status }) => resolve(status[code])),
  );
  if (call === "cancel")
    arrived.then(
      () => request.cancel(),
      () => {},
    );
  // Drain the server before the request reaches it, so that the client resends on a new connection.
  if (call === "goaway")
    requestSent.then(
      () => server.drain(`${loopbackAddress}:${port}`, deadlines.capture),
      () => {},
    );
  const outcome = await finalStatus;
  // The status reaches the application before RST_STREAM is sent, so wait for that frame.
  if (call === "cancel" || call === "deadline" || call === "hedge") await resetSent;
  return { software: `@grpc/grpc-js ${version}`, frames, told: outcome };
}

function sendRequest(client: Client, call: GrpcDemoCall): ReturnType<Client["makeUnaryRequest"]> {
  const path = grpcMethodPath(call);
  const options: CallOptions = { deadline: Date.now() + (call === "deadline" ? deadlines.expiring : deadlines.ample) };
  const ignore = (): void => {};
  const streamParts = (request: { write(message: string): unknown; end(): unknown }): void => {
    for (const part of ["part 1", "part 2", "part 3"]) request.write(part);
    request.end();
  };
  switch (streamingKind(call)) {
    case "unary":
      return client.makeUnaryRequest(path, encodeMessage, decodeMessage, "pay 1", options, ignore);
    case "server": {
      const request = client.makeServerStreamRequest(path, encodeMessage, decodeMessage, "pay 1", options);
      return request.on("error", ignore).resume();
    }
    case "client": {
      const request = client.makeClientStreamRequest(path, encodeMessage, decodeMessage, options, ignore);
      streamParts(request);
      return request;
    }
    case "both": {
      const request = client.makeBidiStreamRequest(path, encodeMessage, decodeMessage, options);
      streamParts(request);
      return request.on("error", ignore).resume();
    }
  }
}
