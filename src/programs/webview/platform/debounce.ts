// Debounces a function: a burst of calls runs it once, after the calls have paused.

const defaultDelayMs = 200;

export function debounce(act: () => void, delayMs: number = defaultDelayMs): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  return () => {
    clearTimeout(timer);
    timer = setTimeout(act, delayMs);
  };
}
