// The exercises that ship, by file name in `media/examples/simulations/`. The link `lab:paxos-b3` starts one.

interface Exercise {
  readonly id: string;
  readonly title: string;
  /** The protocol's name and citation. */
  readonly paper: string;
}

export const exercises: readonly Exercise[] = [
  { id: "clocks-receive", title: "What time is it when a message arrives?", paper: "Lamport's clocks (Lamport, 1978)" },
  {
    id: "register-quorum",
    title: "How many answers are enough?",
    paper: "A shared register (Attiya, Bar-Noy, Dolev, 1995)",
  },
  { id: "commit-timeout", title: "May a participant give up?", paper: "Two-phase commit (Gray, Lamport, 2006)" },
  { id: "dynamo-clocks", title: "When does one version supersede another?", paper: "Dynamo (DeCandia et al., 2007)" },
  { id: "spanner-wait", title: "When may the client know?", paper: "Spanner (Corbett et al., 2012)" },
  { id: "paxos-b3", title: "Which decree may a president put to the vote?", paper: "Paxos (Lamport, 1998)" },
  { id: "raft-vote", title: "Which candidate deserves a vote?", paper: "Raft (Ongaro, Ousterhout, 2014)" },
  { id: "raft-commit", title: "When may a leader commit an entry?", paper: "Raft (Ongaro, Ousterhout, 2014)" },
];

export const isExercise = (id: string): boolean => exercises.some((exercise) => exercise.id === id);
