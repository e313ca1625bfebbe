// Compares the model's predicted frames with those of a real gRPC client and server.
import { Server } from "node:net";
import { describe, expect, it, vi } from "vitest";
import { startCall } from "#programs/host/node/real-programs/grpc/real-call";
import { compareFrames } from "#simulations/charts/grpc/compare-frames";
import { predictedFrames } from "#simulations/charts/grpc/predicted-frames";
import { type CallCapture, grpcDemoCalls } from "#simulator/lab-kit/charts/grpc-demo-call";

const compared = (call: (typeof grpcDemoCalls)[number], capture: CallCapture) =>
  compareFrames(predictedFrames(call), capture);

describe("real gRPC", () => {
  it.each(grpcDemoCalls)("sends the frames that the model predicts: %s", async (call) => {
    const { equal, verdict } = compared(call, await startCall(call).result);
    expect(verdict).toMatch(/^Equal: @grpc\/grpc-js 1\.\d+\.\d+ sent the same \d frames in the same order\./);
    expect(equal).toBe(true);
  });

  it("listens only on free loopback ports, and only during the call", async () => {
    const listen = vi.spyOn(Server.prototype, "listen");
    await startCall("unary").result;
    const places = listen.mock.calls.map((given: readonly unknown[]) =>
      typeof given[0] === "object" ? given[0] : { port: given[0], host: given[1] },
    );
    expect(places).toEqual([
      { port: 0, host: "127.0.0.1" },
      { port: 0, host: "127.0.0.1" },
    ]);
    expect(listen.mock.contexts.map((server) => (server as Server).listening)).toEqual([false, false]);
    listen.mockRestore();
  });

  it("reports that it was cancelled", async () => {
    const running = startCall("deadline");
    running.stop();
    await expect(running.result).rejects.toThrow("The call was stopped.");
  });
});

describe("compareFrames", () => {
  const { frames, told } = predictedFrames("unary");
  const seen = (changed: typeof frames) => compared("unary", { software: "gRPC", frames: changed, told });

  it("reports missing and extra frames, and differing flags and values", () => {
    const says = (changed: typeof frames): string => JSON.stringify(seen(changed).exhibits[0]);
    expect(seen(frames).equal).toBe(true);
    expect(seen(frames.slice(1)).verdict).toContain("differs from the model in 1 of 5 frames");
    expect(says(frames.slice(1))).toContain("missing");
    expect(says([...frames, frames[0]!])).toContain("not predicted");
    expect(says(frames.map((frame) => ({ ...frame, flags: [] })))).toContain("no flags");
    expect(says(frames.map((frame) => ({ ...frame, fields: { ...frame.fields, "grpc-status": "13" } })))).toContain(
      "grpc-status 13",
    );
  });

  it("ignores connection-level frames", () => {
    expect(seen([{ from: "server", type: "SETTINGS", stream: 0, flags: [], fields: {} }, ...frames]).equal).toBe(true);
  });
});
