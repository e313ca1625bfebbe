// Lays out the diagram of one state as positioned shapes (a `Diagram`), with its nodes, links and in-flight messages.
import { layOutBoardDiagram } from "./board/board-diagram";
import { defaultBoard } from "./default-board";
import type { Size } from "../draw/geometry";
import type { Diagram, DiagramSource } from "./diagram";

export function layOutDiagram(source: DiagramSource, size: Size): Diagram {
  const picture = source.picture ?? defaultBoard(source);
  if (typeof picture !== "function") return layOutBoardDiagram(picture, source, size);
  const { board, underlays } = picture(source);
  return layOutBoardDiagram(board, source, size, underlays);
}
