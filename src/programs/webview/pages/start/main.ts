// Brings the picture of "Start here", or of a website's home page, to life. The stage is loaded after the first paint.
import { importWithRetry } from "../../platform/import-with-retry";

const stage = document.querySelector<HTMLElement>(".opening-stage");
// If the stage fails to load, the still stays, and the page's links work as before.
if (stage)
  importWithRetry(() => import("../../stage/stage-view")).then(({ playOpening }) => playOpening(stage), console.warn);
