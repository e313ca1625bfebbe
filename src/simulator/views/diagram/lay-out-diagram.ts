// Lays out the diagram of one state as positioned shapes (a `Diagram`), with its nodes, links and in-flight messages.
import { layOutBoardDiagram } from "./board/board-diagram";
import { defaultBoard } from "./default-board";
import type { Size } from "../draw/geometry";
import type { Diagram, DiagramSource } from "./diagram";

export const layOutDiagram = (source: DiagramSource, size: Size): Diagram =>
  layOutBoardDiagram(source.picture ?? defaultBoard(source), source, size);
