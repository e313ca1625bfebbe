// Reads a guide for a tool, whose report goes to a model.
import { referencedLabIds } from "#reading/model/referenced-labs";
import { type GuideFile, readGuideFile, refusePrivateGuide } from "../papers/guide-file";
import { refusePrivateSimulation } from "../run-isolated";
import { expandTilde } from "../wildcards";

/** Rejects if the guide has private text, or uses a private simulation, which its problems and sheets would show. */
export async function readPublicGuide(path: string): Promise<GuideFile> {
  const guide = await readGuideFile(expandTilde(path));
  refusePrivateGuide(guide);
  const used = referencedLabIds(guide.session);
  for (const [lab, file] of guide.labFiles) if (used.includes(lab)) await refusePrivateSimulation(file);
  return guide;
}
