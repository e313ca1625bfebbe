// The real programs that a simulation starts must not outlive its panel.
import { expect, it, vi } from "vitest";
import { RealProgramRunner } from "#programs/host/panels/simulation/real-programs";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

it("closing a panel stops its running call, and rejects later ones", async () => {
  const programs = new RealProgramRunner();
  const running = programs.ask({ kind: "call", call: "deadline" });
  programs.close();
  const late = programs.ask({ kind: "call", call: "unary" });
  const stopped = { reason: { message: "The call was stopped." } };
  expect(await Promise.allSettled([running, late])).toMatchObject([stopped, stopped]);
});
