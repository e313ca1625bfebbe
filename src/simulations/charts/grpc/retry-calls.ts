// One client's sequential calls to a service whose attempts fail independently, with or without the retry throttling of
// gRPC proposal A6.
import type { Choose } from "../chart-kit";

export type RetrySettings = Readonly<{
  fails: number;
  attempts: number;
  throttle: string;
  tokens: number;
  gain: number;
}>;

export interface Call {
  readonly attempts: number;
  /** Whether the last attempt failed too. */
  readonly lost: boolean;
  /** The tokens that remain after the call. */
  readonly tokens: number;
}

/**
 * Simulates `count` calls. Each failure costs a token, each success earns back `gain`, and retries stop when half the
 * tokens or fewer remain (A6, "Throttling Retry Attempts").
 */
export function simulateCalls(
  { fails, attempts, throttle, tokens: maxTokens, gain }: RetrySettings,
  count: number,
  choose: Choose,
): readonly Call[] {
  let tokens = maxTokens;
  return Array.from({ length: count }, () => {
    for (let attempt = 1; ; attempt++) {
      const failed = choose([true, false], [fails, 100 - fails]);
      tokens = failed ? Math.max(0, tokens - 1) : Math.min(maxTokens, tokens + gain);
      if (!failed || attempt >= attempts || (throttle === "on" && tokens <= maxTokens / 2))
        return { attempts: attempt, lost: failed, tokens };
    }
  });
}
