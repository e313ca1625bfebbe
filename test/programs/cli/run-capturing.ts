// Runs a terminal command in this process.
import { vi } from "vitest";
import { runCommandLine } from "#programs/cli/command-line";

/** `text` is all that the command has printed, to either stream. */
export async function runCapturing(...words: string[]): Promise<{ readonly code: number; readonly text: string }> {
  const lines: unknown[] = [];
  const spies = (["log", "error"] as const).map((stream) =>
    vi.spyOn(console, stream).mockImplementation((line) => void lines.push(line)),
  );
  try {
    return { code: await runCommandLine(words), text: lines.join("\n") };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}
