// The fixed CSV column headers, by measure or parameter id. Scripts depend on them, so they must not
// change when titles are reworded.

export const banditsCsvHeaders = `
visibility: From a write until all have it (s)
there: From a write of one region until all have it (s)
tail: What one write in a hundred exceeds (s)
reached: Replicas that saw a write (%)
stale: Reads that find an old value (%)
gap: Between two objects edited together (s)
popular: Calls of the most popular replica (times the average)
calls: Calls from other regions a minute after something happened (times those before)
reward: A session pays
strategy: A replica chooses
strategy=uniform: Any peer, by chance
strategy=ucb: Upper confidence bound (ours)
strategy=thompson: Thompson sampling (ours)
strategy=distance: By distance (1987)
reward=authors: As the authors pay
reward=any-speed: Nothing for speed
reward=speed-only: Nothing but speed
reward=any-number: Nothing for several items
reward=money: Less if it crosses to another continent
reward=fresh: More for fresh news, so that fewer reads are stale
reward=items: More for every item
reward=pairs: More for objects edited together
memory: A replica remembers
memory=average: The average of all sessions
memory=steady: The latest ones: each moves it by a tenth
ties: Of equal peers
ties=first: The first in the list
ties=random: Any
first: First in the list
idle: Idle at first (seconds)
topology: Who may talk
topology=all: Everyone with everyone
topology=line: A line
topology=ring: A ring
topology=star: A star
topology=tree: The least-cost tree
topology=regions: Regions, one bridge between any two
replicas: Replicas in each region
dial: A connection opens in (round trips)
lost: Sessions lost (percent)
incident: What happens to one region
incident=none: Nothing
incident=cut: It is cut off while we watch
incident=far: Its ways become five times as long while the replicas learn
incident=busy: Only its client is busy while the replicas learn
incident=moving: The busy client moves there while the replicas learn
incident=eager: Its replicas pause a quarter as long
where: Which region
whose: Writes from
learning: Writing without pause (minutes)
watched: Watching (minutes)
`;

export const cellFailuresCsvHeaders = `
unavailable: BLOBs that cannot be read (of all)
load: Reads a second (a terabyte)
what: What fails
failed: How many fail
luck: They fall
luck=worst: As badly as possible
luck=chance: By chance
luck=best: As kindly as possible
data: Data blocks
parity: Parity blocks
`;

export const cellYearsCsvHeaders = `
chance: Something is lost (probability)
stripes: Stripes lost, on average (of 1.8 million)
together: Stripes lost, if any are (of 1.8 million)
most: Most disks gone at a time (of 6,300)
failures: Disks that fail (in all)
rate: Disks that fail in a year (%)
rebuild: A rebuild takes (days)
outages: Power cuts in a year
dead: A power cut kills (% of the disks)
placement: Stripes stand
placement=any: Each on any fourteen disks
placement=groups: In fixed groups of fourteen disks
parity: Parity blocks
years: The cell lives (years)
`;

export const commitWaitCsvHeaders = `
latency: A write takes, on average (ms)
row: Writes of one row that everybody wants (a second)
turned: Calls after which the friend gets no later timestamp (%)
epsilon: ε (ms)
where: Replicas stand
where=near: In datacentres next to each other
where=america: In five regions of North America
where=world: In fifteen regions of the world
participants: Groups in a transaction
wait: Clients are told
wait=yes: with the commit wait
wait=no: without it
overlap: Wait while the group agrees
call: A telephone call takes (ms)
`;

export const durabilityCsvHeaders = `
loss: Lost by then (probability)
overhead: Bytes kept for each byte (times)
saved: Saved against Haystack, of 65 PB (PB)
several: Of damaged stripes, those that miss three blocks or more (%)
unreadable: Lost by then, or its key (probability)
scheme: Data is kept as
scheme=coded: Coded
scheme=haystack: Haystack
scheme=double: Coded twice
scheme=xor: Coded with XOR
data: Data blocks
parity: Parity blocks
life: A disk lives (days)
rebuild: A rebuild takes (days)
repair: Of one stripe are rebuilt
repair=one: One block at a time
repair=all: All that are missing at once
shared: Failures that come together (%)
by: Together fail
by=batch: Disks of one batch
by=rack: Disks of one rack
batch: A batch is (% of the disks)
keys: Copies of the keys
years: After (years)
`;

export const electionsCsvHeaders = `
median: Half of the elections take longer than (ms)
longest: The longest of 200 elections (ms)
spread: Chance adds up to (ms)
least: Shortest time-out (ms)
round: A round of messages (ms)
way: A request travels (ms)
`;

export const elephantCsvHeaders = `
found: The version before the mistake is there (%)
kept: Versions kept, of all (%)
policy: Policy
policy=one: Keep One: the newest
policy=safe: Keep Safe: all, for a while
policy=landmarks: Keep Landmarks: also what stands out
policy=all: Keep All
noticed: The mistake is noticed after (days)
interval: Second chance (days)
window: Close together, after a month (minutes)
successor: A version ages from when it was replaced
newest: Of those close together the newest stays
`;

export const emergentConsensusCsvHeaders = `
messages: Messages (a node)
busiest: Messages of the busiest node (messages)
rounds: Time until all have decided (round trips)
split: Want the second answer (%)
undecided: Runs in which somebody never decides (%)
energy: A message costs (mJ)
off: The common mean is off by (of 1)
contraction: Share of the variance that a cycle leaves
method: They agree by
method=voter: Voter model: copy somebody
method=gossip: Push-pull gossip: the later proposal wins
k: Asked in each round (k)
alpha: Equal answers needed (α)
beta: Such rounds in a row (β)
version: Rules of Snowflake and Snowball
version=2018: As in the paper of 2018
version=later: As in later descriptions
lost: Messages lost (%)
conserves: Both take the mean
pairing: Who averages with whom
pairing=each: Each calls one other
pairing=edges: As many pairs as there are nodes, drawn by lot
pairing=matchings: All in pairs, twice
`;

export const existentialCsvHeaders = `
anomalies: Anomalies (in a million reads)
false: Anomalies that never happened (in a million reads)
guarantee: Promised is
guarantee=linearizable: One order for all, in real time
guarantee=region: Read after write, within a region
guarantee=cluster: Read after write, within a cluster
guarantee=sequential: Each user's own order
lag: Lag (times TAO's)
writes: Writes (% of requests)
sticky: Reads that go to the usual cluster (%)
slack: Clock slack (ms)
skew: Clocks differ by up to (ms)
`;

export const traceCheckingCsvHeaders = `
history: What happened
history=long-write: A write that takes long
merge: Reads are compared with each other
traced: Traced are
traced=x: x alone
traced=y: y alone
guarantee: Promised is
guarantee=linearizable: One order for all, in real time
guarantee=sequential: Each user's own order
`;

export const grpcRetriesCsvHeaders = `
load: Attempts for each call (attempts)
lost: Calls lost of a thousand (calls)
fails: Attempts that fail (%)
attempts: Attempts allowed
throttle: Throttle
throttle=off: Without the throttle
throttle=on: With the throttle
tokens: Tokens
gain: Gain for a success (tokens)
`;

export const grpcHedgingCsvHeaders = `
slowest: One call in a hundred takes longer than (ms)
extra: More requests for the servers (%)
delay: Delay before the copy (ms)
load: Load without copies (%)
copies=none: No copies
copies=cancelled: One copy, and what is not needed is cancelled
copies=kept: One copy, and nothing is cancelled
`;

export const grpcDeadlinesCsvHeaders = `
wasted: Work for nobody (ms)
toldTooMuch: Time the last service believes to have, and has not (ms)
policy: A service gives the next
policy=own: A fresh deadline of its own
policy=left: What is left, to the millisecond (grpc-js 1.14.7)
policy=rounded: What is left, in three digits, rounded up (grpcio 1.51.1)
deadline: The first caller waits (ms)
services: Services in a row
work: Each works (ms)
way: A call travels (ms)
`;

export const grpcRealCsvHeaders = `
call: The call
call=unary: One message each way
call=server: The server sends several
call=client: The client sends several
call=both: Both send several
call=deadline: A deadline passes
call=throttle: The throttle forbids a retry
call=hedge: A copy overtakes
call=goaway: The server leaves before the call
`;

export const protobufCsvHeaders = `
misread: Fields read as something they never were (fields)
change: Since it was written
change=same: Nothing
change=renamed: A field has another name
change=deleted: A field was deleted
change=reused: Its number was given to another field
change=twice: More was appended to the bytes
change=retyped: Its number was given to a text
`;

export const inContextCsvHeaders = `
right: Right answers (%)
looks: The model
looks=prompt: Looks into the prompt
looks=counts: Only counted before
window: It looks back (words)
asked: It is asked for
asked=new: One that was not told, though its like was
`;

export const languagesCsvHeaders = `
price: Surprise (perplexity), against a table with room for all (times)
perplexity: Surprise at new text (perplexity)
room: Room in the table (contexts)
german: German in the corpus (%)
kept: It keeps
kept=commonest: The commonest contexts
kept=halves: As many of each language
language: Tested on
`;

export const mixturesCsvHeaders = `
together: Surprise at new text (perplexity)
way: They are combined
way=mixed: Mixed, word by word
way=sent: Each page sent to one of them
way=one: Not at all: one model read everything
raised: The second knows
raised=alike: Letters too
recipes: Recipes in the pile (%)
`;

export const parrotsCsvHeaders = `
heldOut: Surprise at new text (perplexity)
training: Surprise at its own training text (perplexity)
table: Size of the table (sequences)
copied: Copied word for word (%)
loss: Loss on new text (nats a word)
energy: Energy for counting (J)
order: Words in a sequence
joules: A million counts take (J)
`;

export const placementCsvHeaders = `
regret: Cost above the oracle's (%)
kept: Bytes kept for each byte (times)
late: Reads of volumes that are in too cold a place (%)
newcomer: Cost of the new type above the oracle's (%)
reads: Reads that hot storage keeps (%)
deletes: Deletes that hot storage takes (%)
policy: Who decides
policy=age: One age for all
policy=curves: An age for each type
policy=learned: Learned
policy=oracle: Oracle
days: Warm after (days)
without: The learner is not told
without=all: Nothing
without=age: Its age
without=type: Its type
without=owner: Its owner's audience
creators: Volumes of the famous (%)
revivals: Revivals (in 1000 volumes a week)
newcomers: A new type comes
since: Weeks since it came
`;

export const rebuildOrderCsvHeaders = `
lost: Stripes lost during the repair (of all)
days: Until nearly all is whole (days)
gone: Disks gone at once (%)
speed: Rebuilt in a day (% of the cell)
life: Meanwhile a disk lives (days)
order: Rebuilt are
order=turn: All blocks alike
order=urgent: First those of stripes that miss most
`;

export const rumoursCsvHeaders = `
residue: Share of sites that never hear
traffic: Updates sent (a site)
last: The last site hears (cycles)
way: Who calls
way=push: Who knows it calls others
way=pull: All call others and ask
tires: Interest is lost
tires=counter: Whenever k calls in a row were useless
tires=coin: After any call, with a chance of one in k
k: Patience k
`;

export const stompingCsvHeaders = `
wins: Contests that the region wins (%)
gini: Inequality of wins, from 0 to 1 (Gini)
tied: Contests decided by the last clause (%)
apart: Contests after which replicas disagree (%)
rule: Who wins
rule=precedence: More changes, then the larger number
rule=rotating: More changes, then numbers in turn
rule=hashed: More changes, then a hash
rule=id: The larger number
rule=busier: Who has done more
rule=clock: The later clock
rule=value: The larger value
rule=first: First at a server in Virginia
rule=last: Last at a server in Virginia
rule=coin: Each replica throws a coin of its own
numbering: Numbers are given out
numbering=authors: As the authors did
numbering=reversed: The other way round
numbering=keys: By lot, anew for each key
writers: Regions that write
within: All write within (ms)
cheat: One region helps its luck
where: Which region
`;

export const tokensCsvHeaders = `
tokens: Tokens for the sentence (tokens)
dearer: Against English (times)
`;

export const toxicityCsvHeaders = `
accused: Harmless comments flagged (%)
missed: Abuse missed (%)
innocent: Harmless among the flagged (%)
scorer: Scorer
scorer=list: A list of words
scorer=words: A classifier of words
scorer=pairs: A classifier of words and pairs
threshold: Flagged from (%)
confusion: Friendly “gulls” labelled as abuse (%)
group: Whose harmless comments
group=hill: The hill
group=shore: The shore
page: Comments on a page
abuse: Abuse (%)
`;

export const trainingDataCsvHeaders = `
copied: Copied word for word (%)
leak: Says the whole secret when given its beginning (%)
surprise: Surprise at that text (perplexity)
copies: Notice and secret are there (times)
repeated: Pages that are the same
repeated=kept: All are kept
repeated=dropped: One is kept
without: Left out
tested: Tested on new
order: Words in a sequence
`;

export const truetimeCsvHeaders = `
epsilon: ε (ms)
missed: Polls after which the interval leaves out true time (%)
since: Since the last poll (s)
poll: The masters are asked every (s)
keeper: The crystal is judged by
keeper=linux: the Linux kernel
way: The way to a master costs (ms)
masters: Masters asked
liars: Masters that lie
believe: A machine believes
believe=agreement: what most masters agree on
believe=mean: the mean of all masters
`;
