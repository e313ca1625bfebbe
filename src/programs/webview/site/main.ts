// A website has no editor. This script runs before the page's own, and answers the calls that the page makes to a host.
import { siteDataSchema, siteDataId } from "#programs/wire/site";
import { enableGalleryFilter } from "./gallery";
import { enhanceSchedule } from "./schedule";
import { startSessionHost } from "./session-host";
import { addSkipLinks } from "./skip-links";
import { startSimulationHost } from "./simulation-host";

const data = siteDataSchema.parse(JSON.parse(document.getElementById(siteDataId)?.textContent ?? ""));

followTheme();
addSkipLinks(data.page === "session");
if (data.page === "session") startSessionHost(data);
else if (data.page === "simulation") startSimulationHost(data);
else enableGalleryFilter();
enhanceSchedule();

/** Colours follow the system through CSS alone, but some rules also depend on the class that the editor would set. */
function followTheme(): void {
  const dark = matchMedia("(prefers-color-scheme: dark)");
  const contrast = matchMedia("(prefers-contrast: more)");
  const update = (): void => {
    const { classList } = document.body;
    classList.toggle("vscode-light", !dark.matches && !contrast.matches);
    classList.toggle("vscode-dark", dark.matches && !contrast.matches);
    classList.toggle("vscode-high-contrast", contrast.matches);
    classList.toggle("vscode-high-contrast-light", !dark.matches && contrast.matches);
  };
  for (const query of [dark, contrast]) query.addEventListener("change", update);
  update();
}
