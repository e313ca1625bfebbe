import { expect, it } from "vitest";
import { play, verdictOn } from "../../played-verdict";

it("reports an overrun that a duplicated window update causes", () => {
  const run = play("grpc/streams", { parameters: { window: 1 } }, ["3:Duplicate WINDOW_UPDATE to Client"]);
  expect(verdictOn(run, "room")).toBe("violated after step 6");
});

const withHalfTheTokens = (off: readonly string[], ...after: readonly string[]) =>
  play("grpc/goaway-late", { off, parameters: { tokens: 2 } }, ["3:Make the server fail the call", ...after]);
const leave = "Make the server close the connection";

it("throttles a resend after GOAWAY only if the server had started the call", () => {
  expect(verdictOn(withHalfTheTokens(["last"], "5:Pay again", `8:${leave}`), "load")).toBe("violated after step 10");
  expect(verdictOn(withHalfTheTokens(["last"], "5:Pay again", `6:${leave}`), "load")).toBe("holds");
});

it("does not take the resend after a duplicated GOAWAY for a transparent retry", () => {
  const run = withHalfTheTokens([], "5:Pay again", `6:${leave}`, "7:Duplicate GOAWAY last stream 1 to Client");
  expect(verdictOn(run, "load")).toMatch(/^violated/);
});

it("counts a success that the application is told after its deadline", () => {
  expect(verdictOn(play("grpc/deadline", { off: ["status"] }), "paid")).toMatch(/^reached/);
});

it("does not take a stream's duplicated headers for a second piece of work", () => {
  const run = play("grpc/streams", {}, ["1:Duplicate HEADERS request to Server"]);
  expect(verdictOn(run, "work")).toBe("holds");
});

it("reports a call that succeeds after its deadline, because a retry restarted the countdown", () => {
  const parameters = { deadline: 250 };
  expect(verdictOn(play("grpc/retry", { parameters }), "punctual")).toBe("holds");
  expect(verdictOn(play("grpc/retry", { parameters, off: ["oneDeadline"] }), "punctual")).toMatch(/^violated/);
});
