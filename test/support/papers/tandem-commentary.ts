// A model's commentary on the paper in drafted-simulation.ts. Only its first remark is on a passage that is simulated.
export const tandemCommentary = `Idea: A backup holds a copy of every sale {{sends a copy to the backup}}.

Remark: Why wait for the backup?
Passage: It confirms a sale to the client only after the backup has acknowledged the copy
So that no confirmed sale is lost when the backup takes over {{the backup takes over and announces itself}}.
1. Suppose that the primary crashes just after a sale.
Picture: Figure-1

Remark: Is a second quick?
Passage: Failover takes under a second on our two machines
For a box office, yes.
Picture: none

End of commentary`;
