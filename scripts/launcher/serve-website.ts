// Serves the built-in guides as a website, which needs no editor.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { type PreviewServer, startPreviewServer } from "#programs/site/preview-server";
import { startOnFreePort } from "./ports";

/** The website keeps notes and progress in the browser, by port, so every start uses the same one. */
const USUAL_PORT = 4380;

export async function serveWebsite(projectRoot: string): Promise<PreviewServer> {
  const out = join(projectRoot, "node_modules/.cache/website");
  console.log("Writing the website");
  execFileSync(process.execPath, [join(projectRoot, "dist/cli.js"), "site", "--out", out], { stdio: "pipe" });
  const [server, port] = await startOnFreePort(USUAL_PORT, (free) => startPreviewServer(out, free));
  if (port !== USUAL_PORT)
    console.warn(`Port ${USUAL_PORT} is in use. The notes that you wrote there will be back when it is free again.`);
  return server;
}
