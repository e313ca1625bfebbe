// Starts the real program that a chart requests. It runs on the extension host's machine and exits after answering.
import type { ProgramRequest, ProgramResults } from "#simulator/lab-kit/charts/program-experiment";
import { queryClockErrorBound } from "./clock/read-clock";
import { startCall } from "./grpc/real-call";
import type { RunningProgram } from "./running";

export function startProgram(request: ProgramRequest): RunningProgram<ProgramResults[keyof ProgramResults]> {
  switch (request.kind) {
    case "call":
      return startCall(request.call);
    case "clock":
      return queryClockErrorBound();
  }
}
