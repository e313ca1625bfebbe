// A notes file follows its PDF to a new path.
import { expect, it, vi } from "vitest";
import { highlight, Machine, openPdf, pdfSaying, uriOf } from "#test/support/stand-in/window";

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
