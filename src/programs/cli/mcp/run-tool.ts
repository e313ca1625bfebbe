// Registers a tool and formats its result. An error says what would be valid, so that the assistant can try again.
import type { CallToolResult, McpServer, ToolAnnotations } from "@modelcontextprotocol/server";
import * as z from "zod";
import { errorMessage } from "#base/errors";
import { UsageError } from "../arguments";
import { type ToolContext, toolContext } from "./tool-context";

/** The length limit of an answer. Longer ones would crowd out the rest of the conversation. */
const charactersMax = 8000;
/** The last line holds the verdict or the link, so it survives truncation unless it is longer than this. */
const lastLineMax = 2000;

function textResult(text: string): CallToolResult {
  return { content: [{ type: "text", text: text.length <= charactersMax ? text : truncate(text.trimEnd()) }] };
}

function truncate(text: string): string {
  const lastLine = text.slice(text.lastIndexOf("\n") + 1);
  const suffix = lastLine.length <= lastLineMax ? `\n${lastLine}` : "";
  return `${text.slice(0, charactersMax - suffix.length).trimEnd()}\n… The rest is omitted.${suffix}`;
}

/** Shortens a text that is too long for an answer by replacing its last paragraphs with `note`. */
export function keepWholeParagraphs(text: string, note: string): string {
  const ending = `\n\n${note}`;
  const end = text.lastIndexOf("\n\n", charactersMax - ending.length);
  return text.length <= charactersMax || end < 0 ? text : text.slice(0, end) + ending;
}

export const toolErrorMessage = (error: unknown): string =>
  error instanceof UsageError ? error.forAssistant : errorMessage(error);

interface Tool<Shape extends z.ZodRawShape> {
  readonly name: string;
  readonly title: string;
  readonly description: string;
  readonly input: Shape;
  readonly annotations: ToolAnnotations;
  run(args: z.output<z.ZodObject<Shape, z.core.$strict>>, context: ToolContext): Answer | Promise<Answer>;
}

/** Text, perhaps followed by PNG images. */
type Answer = string | { readonly text: string; readonly images: readonly Uint8Array[] };

function resultOf(answer: Answer): CallToolResult {
  if (typeof answer === "string") return textResult(answer);
  const images = answer.images.map(
    (png) => ({ type: "image", mimeType: "image/png", data: Buffer.from(png).toString("base64") }) as const,
  );
  return { content: [...textResult(answer.text).content, ...images] };
}

/** Registers a tool that rejects unknown arguments, and turns an exception into an error result. */
export function addTool<Shape extends z.ZodRawShape>(server: McpServer, tool: Tool<Shape>): void {
  const { name, input, run, ...details } = tool;
  // VS Code before 1.106 drops every tool whose schema declares draft 2020-12, so `$schema` is omitted.
  const inputSchema = z.strictObject(input).meta({ $schema: undefined });
  server.registerTool(name, { ...details, inputSchema }, async (args, context) => {
    try {
      return resultOf(await run(args, toolContext(context)));
    } catch (error) {
      return { ...textResult(toolErrorMessage(error)), isError: true };
    }
  });
}
