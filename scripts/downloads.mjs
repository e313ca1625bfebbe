// `npm run downloads`: downloads every built-in paper as the extension would. Fails if any of them yields no PDF.
import { importTypeScript } from "./import-typescript.mjs";

const { checkDownloads } = await importTypeScript("scripts/check-downloads.ts");
process.exitCode = (await checkDownloads(console.log)) ? 0 : 1;
