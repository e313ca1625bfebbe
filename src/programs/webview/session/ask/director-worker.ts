// The worker in which a simulation is described and a model's script is played. This is the entry point of director.js,
// which is separate from the engine so that only a question loads it.
import { errorMessage } from "#base/errors";
import { direct, type DirectorRequest, type DirectorResult } from "#simulator/lab-kit/direct/direct";
import type { Lab } from "#simulator/lab-kit/lab";
import { isUserLab } from "#simulator/lab-kit/user-lab";
import type { WorkerMessage } from "../../player/code/worker-messages";

export type DirectorMessage = WorkerMessage<undefined, DirectorResult>;

export function serveDirector(lab: Lab): void {
  const post: (message: DirectorMessage) => void = postMessage;
  const tick = (): void => post({ kind: "progress", progress: undefined });
  addEventListener("message", ({ data }: MessageEvent<DirectorRequest>) => {
    tick();
    try {
      const result = direct(lab, data, tick);
      // Whatever follows a halt is not the protocol's doing.
      const halt = isUserLab(lab) ? lab.halted() : undefined;
      post(halt ? { kind: "failed", why: errorMessage(halt) } : { kind: "done", result });
    } catch (error) {
      post({ kind: "failed", why: errorMessage(error) });
    }
  });
}
