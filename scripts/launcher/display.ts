// Detects whether a display is available for windows.

export function hasDisplay({ platform, env }: Pick<NodeJS.Process, "platform" | "env"> = process): boolean {
  if (platform === "darwin" || platform === "win32") return true;
  return [env["DISPLAY"], env["WAYLAND_DISPLAY"]].some((name) => name !== undefined && name !== "");
}
