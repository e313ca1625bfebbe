// Interprets the path of a PDF in a reference manager's export, which may have been written on another system.

/** Where the export is, as the parts of a URI. */
interface ExportLocation {
  /** The server, if the export is on a network share. */
  readonly authority: string;
  readonly path: string;
}

/**
 * Returns undefined for a file on a server other than the export's, because Windows would offer that server the user's
 * credentials. The result's path may contain "..".
 */
export function locateAttachment(written: string, from: ExportLocation, isWsl: boolean): ExportLocation | undefined {
  const path = (/^file:/i.test(written) ? pathOfFileUrl(written) : written).replaceAll("\\", "/");
  const [, drive, onDrive] = /^\/?([a-z]):(\/.*)$/is.exec(path) ?? [];
  if (drive) return { authority: "", path: isWsl ? `/mnt/${drive.toLowerCase()}${onDrive}` : `/${drive}:${onDrive}` };
  const [, server, onServer = ""] = /^\/{2,}([^/]+)(\/.*)$/s.exec(path) ?? [];
  if (server) return server.toLowerCase() === from.authority.toLowerCase() ? { ...from, path: onServer } : undefined;
  return { ...from, path: path.startsWith("/") ? path : from.path.replace(/[^/]*$/, () => path) };
}

function pathOfFileUrl(url: string): string {
  const path = url.replace(/^file:(?:\/\/(?:localhost)?(?=\/|[a-z]:))?/i, "");
  try {
    return decodeURIComponent(path);
  } catch {
    // Some programs leave a literal percent sign unescaped.
    return path;
  }
}
