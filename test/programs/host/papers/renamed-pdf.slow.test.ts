// A notes file follows its PDF to a new path.
import { expect, it, vi } from "vitest";
import { clickFile, highlight, Machine, openPdf, pdfSaying, uriOf } from "#test/support/stand-in/window";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

it.each(["in the editor", "by another program"])("records the path of a PDF that is renamed %s", async (how) => {
  const computer = new Machine({ "/papers/a.pdf": pdfSaying("a") });
  const services = await computer.open();
  const paper = await openPdf(services, "/papers/a.pdf");
  await paper.add(highlight("n-1", paper.reading, "a", "Mine"));
  const paths = () => Object.values(computer.disk.textsUnder("")).flatMap((text) => text.match(/^pdf: .*/m) ?? []);
  expect(paths()).toEqual(['pdf: "file:///papers/a.pdf"']);
  const [oldUri, newUri] = [uriOf("/papers/a.pdf"), uriOf("/papers/b.pdf")];
  await computer.disk.rename(oldUri, newUri);
  if (how === "in the editor")
    await services.paperFiles.followRenames([{ oldUri, newUri }], await services.library.openable());
  else await openPdf(services, "/papers/b.pdf");
  await vi.waitFor(() => expect(paths()).toEqual(['pdf: "file:///papers/b.pdf"']), { timeout: 10_000 });
  computer.close();
});

it("records the new path of a PDF whose old path has gone to another paper", async () => {
  const computer = new Machine({ "/papers/a.pdf": pdfSaying("a") });
  const services = await computer.open();
  const tides = { title: "Tides of the Northern Channel", authors: [] };
  const paper = await openPdf(services, "/papers/a.pdf", tides);
  await paper.add(highlight("n-1", paper.reading, "a", "Mine"));
  const paths = () => Object.values(computer.disk.textsUnder("")).flatMap((text) => text.match(/^pdf: .*/m) ?? []);
  await computer.disk.rename(uriOf("/papers/a.pdf"), uriOf("/archive/2026/b.pdf"));
  computer.disk.put("/papers/a.pdf", pdfSaying("another"));
  const later = await computer.open();
  const other = await clickFile(later, "/papers/a.pdf");
  const { reading = "" } = await other.call("ready", {});
  await other.call("paperFile", { reading });
  // The tab closes in response, so this call never returns.
  void other.call("identified", { reading, details: { title: "Keeping the Harbour Lamps Lit", authors: [] } });
  const [entry] = (await later.library.everywhere()).filter(({ session }) => session.title === tides.title);
  await vi.waitFor(async () => expect(await later.paperFiles.attachedFiles(entry!)).toHaveLength(0), { timeout: 5000 });
  await openPdf(await computer.open(), "/archive/2026/b.pdf", tides);
  await vi.waitFor(() => expect(paths()).toEqual(['pdf: "file:///archive/2026/b.pdf"']), { timeout: 5000 });
  computer.close();
});
