// The tools and prompts for drafting remarks or a guide. They see only the papers that the user has shared.
import { completable, type McpServer } from "@modelcontextprotocol/server";
import * as z from "zod";
import { summariseCheck } from "#reading/guide-check/check-guide";
import type { SharedPaper } from "#programs/wire/shared-paper";
import { checkGuideFile, formatProblem, sharedCopyOf } from "../papers/guide-file";
import { formatIdeas, reportIdeas } from "../papers/ideas";
import { howToShare, type SharedPapers, sourceOf } from "../papers/shared-papers";
import { guidePrompt } from "./guide-prompt";
import { proofreadGuide } from "./proofread-guide";
import { readPublicGuide } from "./public-guide";
import { readPaper } from "./paper-text";
import { remarksPrompt } from "./remarks-prompt";
import type { SessionLibrary } from "./sessions";
import { addTool } from "./run-tool";
import { executesFile, readOnly, shortString } from "./tool-input";

export function addPaperTools(server: McpServer, shared: SharedPapers, library: () => SessionLibrary): void {
  const paper = shortString("The id of a shared paper").optional();
  const file = z.string().min(1).max(4096).describe("The absolute path of a session file");
  addTool(server, {
    name: "read_paper",
    title: "Read a shared paper",
    description:
      "Reads a section or a page of a paper that the user has shared, or returns a figure or table as an image, if the paper was shared in the editor. With only a paper, returns its outline and captions. Without arguments, lists the shared papers.",
    input: {
      paper,
      section: shortString("A number or a title, such as 5.2 or Abstract. Includes its subsections").optional(),
      page: z
        .union([z.int(), z.string().max(20)])
        .optional()
        .describe("A page number, as the outline gives it"),
      figure: z
        .union([z.int(), z.string().max(40)])
        .optional()
        .describe("Such as Figure 2 or Table 1"),
      part: z.int().min(1).optional().describe("Continues a long answer"),
    },
    annotations: readOnly,
    run: (args) => (Object.keys(args).length === 0 ? listPapers(shared) : readPaper(shared.require(args.paper), args)),
  });
  addTool(server, {
    name: "list_ideas",
    title: "List the ideas that a paper mentions",
    description:
      "Lists the ideas that a shared paper mentions, such as leases or Raft, each with a summary, its pages and any scenario that shows it. They are found by matching words.",
    input: { paper },
    annotations: readOnly,
    run: (args) => listIdeas(shared.require(args.paper)),
  });
  const annotating = (id: string | undefined): string => {
    const copy = shared.require(id);
    return remarksPrompt(copy, library().guideTo(copy));
  };
  addTool(server, {
    name: "start_remarks",
    title: "Start annotating a paper",
    description:
      "Returns the steps for writing remarks on a shared paper's hard passages, as the prompt annotate_paper does. Remarks need no article or new simulation.",
    input: { paper },
    annotations: readOnly,
    run: (args) => annotating(args.paper),
  });
  addTool(server, {
    name: "start_guide",
    title: "Start a guide",
    description: "Returns the steps for drafting a reading guide to a shared paper, as the prompt draft_guide does.",
    input: { paper },
    annotations: readOnly,
    run: (args) => guidePrompt(shared.require(args.paper)),
  });
  addTool(server, {
    name: "check_guide",
    title: "Check a guide",
    description:
      "Checks a guide's format and its links into simulations, and looks up its sections, figures, quotations, numbers (also in drawings), plan and remarks in the shared paper. It does not prove the explanations right.",
    input: { file },
    annotations: readOnly,
    run: (args) => checkDraftedGuide(args.file, shared),
  });
  addTool(server, {
    name: "proofread_guide",
    title: "Proofread a guide",
    description:
      "Plays a guide's scenes, remarks, switches, turns, questions and proposals, and reports where they disagree with its text. Returns sheets that set each passage beside its picture. Executes the user's own simulations.",
    input: {
      file,
      only: z.array(shortString("Part of a link, lines such as 40-90, or “remarks”")).max(20).optional(),
      everyStep: z.boolean().optional().describe("Draw every step of each run, instead of its end. Use it with only"),
      sheet: z.int().min(1).optional().describe("The first sheet to return"),
    },
    annotations: executesFile,
    run: proofreadGuide,
  });
  const complete = (typed: string): string[] => shared.all().flatMap(({ id }) => (id.includes(typed) ? [id] : []));
  const argsSchema = z.object({ paper: completable(z.string().describe("The id of a shared paper"), complete) });
  server.registerPrompt(
    "draft_guide",
    {
      title: "Draft a guide",
      description: "Reads a paper that you have shared, drafts a guide to it, and checks the draft against the paper.",
      argsSchema,
    },
    (args) => ({
      messages: [{ role: "user", content: { type: "text", text: guidePrompt(shared.require(args.paper)) } }],
    }),
  );
  server.registerPrompt(
    "annotate_paper",
    {
      title: "Annotate a paper",
      description: "Reads a paper that you have shared, explains its hard passages, and checks the remarks against it.",
      argsSchema,
    },
    (args) => ({ messages: [{ role: "user", content: { type: "text", text: annotating(args.paper) } }] }),
  );
}

function listPapers(shared: SharedPapers): string {
  const lines = shared.all().map(({ id, title }) => `${id}: ${title}`);
  return lines.join("\n") || `No papers are shared. ${howToShare}`;
}

async function listIdeas({ content, project }: SharedPaper): Promise<string> {
  const { ideas } = await reportIdeas(content, project);
  return formatIdeas(ideas);
}

async function checkDraftedGuide(path: string, shared: SharedPapers): Promise<string> {
  const guide = await readPublicGuide(path);
  const { readings, fileName, drafted } = guide.session;
  const papers = new Map(
    readings.flatMap((reading) => {
      const copy = sharedCopyOf(reading, guide, shared.all());
      return copy ? [[reading.id, sourceOf(copy)] as const] : [];
    }),
  );
  const check = await checkGuideFile(guide, papers);
  const lines = check.problems.map((problem) => formatProblem(fileName, problem));
  if (papers.size === 0)
    throw new Error(
      [...lines, "Not checked: no reading has the title of a shared paper.", listPapers(shared)].join("\n"),
    );
  const reminder = drafted ? [] : ['If you wrote any of this guide, add "drafted: assistant" to its front matter.'];
  return [...reminder, ...lines, summariseCheck(check)].join("\n");
}
