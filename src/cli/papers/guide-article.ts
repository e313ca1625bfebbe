// Prints a guide's article as its reader sees it: the text, with what the stage shows in its place.
import { parseMarkdown } from "../../reading/markdown/markdown";
import { isCastFence } from "../../reading/markdown/blocks-plugin";
import { findScenes } from "../../reading/scenes/find-scenes";
import { labOf, type Scene } from "../../reading/scenes/scene";
import { guideScenesOf } from "../../reading/scenes/guide-scenes";
import { normalisedSource, splitFrontMatter } from "../../reading/session/front-matter";
import { Problems } from "../../reading/session/problem";
import type { LabRegistry, Session } from "../../reading/session/session";
import { type PlayedStory, playStory, sceneLines, switchLines } from "./scene-text";

const panel = (title: string, lines: readonly string[]): string =>
  ["", `┌ ${title}`, ...lines.map((line) => `│ ${line}`), ""].join("\n");

const scenePanel = (story: PlayedStory, scene: Scene): string =>
  panel([scene.headline, scene.detail].filter(Boolean).join(" "), sceneLines(story, scene));

const switchPanel = (story: PlayedStory, scene: Scene, rule: Scene["switches"][number]): string =>
  panel(`Crossed out: ${rule.sentence}`, switchLines(story, { scene, rule }));

export function articleText(session: Session, source: string, registry: LabRegistry): string {
  const story = playStory(guideScenesOf(session));
  const { body } = splitFrontMatter(normalisedSource(source, new Problems()), new Problems());
  const { tokens } = parseMarkdown(body, { groups: [], registry, defaultPaper: session.paper, home: () => undefined });
  const original = body.split("\n");
  // A link's destination is not visible, except on a switch, whose sentence is put in brackets.
  const lines = original.map((line) =>
    line.replaceAll(/\[([^\]]*)\]\((lab|rule|point|session|paper):(?:[^)"]|"[^"]*")*\)/g, (_, text: string, kind) =>
      kind === "rule" ? `[${text}]` : text,
    ),
  );
  for (const { map } of tokens.filter(isCastFence)) if (map) lines.fill("", ...map);
  const append = (line: number, text: string): void => void (lines[line] = `${lines[line] ?? ""}\n${text}`);
  for (const [at, found] of findScenes(tokens, registry).entries()) {
    const scene = session.scenes[at] ?? found.scene;
    const [first = 0, end = first + 1] = (found.source ?? found.start)[0].map ?? [];
    if (found.source) lines.fill("", first, end);
    append(end - 1, scenePanel(story, scene));
    let line = found.start[0].map?.[0] ?? 0;
    for (const rule of scene.switches) {
      const link = new RegExp(`\\(rule:${rule.lab}/${rule.id}[ )]`);
      line = Math.max(
        line,
        original.findIndex((text, index) => index >= line && link.test(text)),
      );
      append(line, switchPanel(story, scene, rule));
    }
  }
  const lessons = story.scenes
    .filter((scene) => !session.scenes.includes(scene))
    .flatMap((scene) => [scenePanel(story, scene), ...scene.switches.map((rule) => switchPanel(story, scene, rule))]);
  const parts = [`# ${session.title}`, session.standfirst ?? "", ...lessons, lines.join("\n"), simplifications(story)];
  return parts
    .join("\n\n")
    .replaceAll(/<!--[^]*?-->/g, "")
    .replaceAll(/\n{3,}/g, "\n\n")
    .trim();
}

function simplifications(story: PlayedStory): string {
  const ids = story.scenes.flatMap(({ cue, switches }) => [labOf(cue), ...switches.map(({ lab }) => lab)]);
  return [...new Set(ids)]
    .flatMap((id) => story.lab(id) ?? [])
    .map(({ title, simplifications: list }) => `## What “${title}” simplifies\n\n- ${list.join("\n- ")}`)
    .join("\n\n");
}
