// Follows the screen's resolution, which changes when the window is zoomed or moved to another screen.

/** Calls back after each change of `devicePixelRatio`. Returns the function that stops it. */
export function onResolutionChange(callback: () => void): () => void {
  const stopped = new AbortController();
  const listen = (): void => {
    const query = matchMedia(`(resolution: ${devicePixelRatio}dppx)`);
    for (const listener of [listen, callback])
      query.addEventListener("change", () => listener(), { once: true, signal: stopped.signal });
  };
  listen();
  return () => stopped.abort();
}
