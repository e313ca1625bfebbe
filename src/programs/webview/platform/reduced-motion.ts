// Reads the user's preference for less motion, from the editor's setting or the system's.

export const prefersReducedMotion = (): boolean =>
  document.body.classList.contains("vscode-reduce-motion") || matchMedia("(prefers-reduced-motion: reduce)").matches;
