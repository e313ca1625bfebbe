// The page that finds and typesets articles, with the real content security policy and without a host.
import type { Browser, Page } from "playwright-core";
import type { Typesetter } from "#programs/host/library/download/articles";
import { identifyHostContract, identifyPageContract } from "#programs/wire/identify";
import { openAlone } from "./page-alone";

export async function openTypesetter(
  browser: Browser,
): Promise<{ readonly page: Page; readonly typesetter: Typesetter }> {
  let ready = (): void => {};
  const started = new Promise<void>((resolve) => (ready = resolve));
  const { page, call } = await openAlone(browser, {
    app: "identify",
    document: { title: "Typesetter", page: "" },
    serves: identifyHostContract,
    calls: identifyPageContract,
    handlers: { ready: () => ready(), resource: () => ({ bytes: new Uint8Array() }) },
  });
  await started;
  return { page, typesetter: call };
}
