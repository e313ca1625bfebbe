export const guide = `
# Choosing a peer
In each session, two replicas exchange their newer values, and after enough sessions all replicas converge. How
quickly depends on which peers they choose.

[Choose one replica's peers yourself](be-tokyo), then [watch it learn](one-learner) and [slow its best link
down](slow-link).

Here each replica [learns for itself](strategies), preferring the peers whose sessions have earned the highest reward.
No replica has a map, yet [half of all sessions](neighbours) end up within a region. A [fixed rule](by-distance) does
even better, if it is given the distances.

Every session [opens its own connection](connection), which takes longer than the pull that follows.

# The reward function
Replicas learn only from the reward. [Remove one of its terms](reward-terms) and they learn something else, or [even do harm](no-speed);
[each objective](goals) produces a different network.

Super-spreaders emerge [if the reward pays for them](hubs), or [around a busy region](busy-hub). Intercontinental
sessions [can be halved](money) with little loss of speed, [by a network of clusters](cheap-network), and a bonus for
recent writes [reduces stale reads](stale-reads). A bonus for [objects edited together](together) does not help.

# Unintended bias
Which regions are [really slower](regions-apart)? Canada is, after an idle period [before the first write](idle-start).
Its place in the host list may be to blame, but the effect of [moving it down](first-in-list), or of [breaking ties at
random](random-ties), is at the edge of the noise.

With [one replica per region](one-replica), there is less to learn. A [heavy user](busy-client) skews the replicas'
choices and [costs learning its lead](uneven-load). [When that user moves](moving-client), not all of them adapt, and
[it pays to explore more](keeping-up).

# When conditions change
Replicas adapt when [latency rises](world-changes), but forgetting quickly [has a cost](forgetting). See also what
happens when [sessions fail](lost-sessions), when [a region is partitioned](cut-off), or when one region [gossips more
often](eager).

Other [topologies](shapes) are faster or cheaper, until [the hub fails](hub-lost).
`;
