// The headings under which minutes are filed at the stops that are not a session's own questions.
import { standardQuestions } from "../path/steps";
import type { MinutedQuestion } from "../minutes/minutes";

const topic = (id: string, text: string): MinutedQuestion => ({ id: `meeting.${id}`, text });

export const fixedTopics = {
  leftOver: topic("left-over", "Left over from last time"),
  design: topic("design", "The design in two minutes"),
  title: topic("title", "Introduction"),
  brief: topic("brief", "The paper in brief"),
  problem: topic("problem", standardQuestions[0]),
  idea: topic("idea", standardQuestions[1]),
  assumptions: topic("assumptions", "What does it assume, and what happens when an assumption fails?"),
  evidence: topic("evidence", standardQuestions[2]),
  simulation: topic("simulation", "The simulation"),
  use: topic("use", "What would you use in your own work, and what would you do differently?"),
  new: topic("new", "What in the chapter was new to you?"),
  unclear: topic("unclear", "What was unclear, or hard to believe?"),
  met: topic("met", "Where have we met this in our own work?"),
  general: topic("general", "General discussion"),
} as const;

/** Heads the minutes of a personal stop. Its words were added for the room, whereas minutes may be published. */
export const personalHeading = "A point from the presenter’s talk";
