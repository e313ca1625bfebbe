// The part of the simulation kit that a model needs, beyond what the example shows. `lab-kit/contract` has all of it.

export const kitReference = `The simulation is one TypeScript file that imports only from "./lab-kit". It runs in a sandbox without a clock, randomness or I/O. Use only the fields that appear here or in the example.

Nodes and handlers
- Every node has the same state type, which is plain JSON data: no Map, Set, class or undefined. Never mutate a state or a message, and keep no variable outside the nodes. A handler returns its node's new state, or nothing to leave it unchanged, and sees no other node's state.
- init(self); requests(state, self), which lists what may be asked of the node now; onRequest(state, request, here); onMessage: { Type: (state, message, from, here) }, with a handler for every type; onTimer(state, name, here); onStart(state, here, restarted).
- here.self; here.send(to, message), also to itself; here.setTimer(name, ms) and here.clearTimer(name); here.choose(options), of which the checker tries each; here.rules.NAME; here.explain(sentence, { rule }), to be called at the step at which that rule decides something.
- The checker tries every order of requests, deliveries, timeouts and faults, so each handler must cope with late and unexpected messages. A timer may expire at any moment, whatever its duration. If safety rests on a lease, model its expiry as an explicit step that respects the paper's timing assumption, and admit that in simplifications.
- channels: "any" (the default) reorders messages; "fifo" keeps the order from one node to another; "connections" is FIFO, and a crash also loses what is in flight to or from the node. Use "any" unless the paper assumes order, because order can do the job of one of its rules.
- faults and smallest take the same value, such as { crashes: 1 }, { drops: 1 } or { duplicates: 1 }. Omit both for no faults. crashable lists the nodes that may crash. A crashed node may restart at any time, with its whole state except the fields listed in volatile: ["field"], which are reset. A slow node needs no fault.
- sets: ["field"] keeps the arrays in those fields sorted, which shrinks the search. majority(nodes) is the size of a majority.

What clients see
- here.invoke(kind, input, object, client) begins an operation, and here.respond(output, client) completes it. kind is "read", "write", "cas" or "append"; input and output are JSON; object is a name; client defaults to here.self. A client has one operation at a time. Record only what the invariant needs, because each order of these events is a separate state.
- The first invariant has history: (events) => boolean, which must stay false once it is false. An event is { type: "call", client, kind, object, input } or { type: "answer", client, output }. For a register that starts as null, write history: "linearizable" or "sequential" instead, and leave an operation with an unknown outcome unanswered.
- violated is a sentence that says what went wrong for a person, or (_, { stateOf, operations }) => sentence.
- reachable: { id: { title, holds: (_, { stateOf, down }) => boolean } }.
- ending.observe: ({ stateOf, operations }) => [{ who, face, text, isWrong }]. text follows the name, in at most 40 characters. The reader sees the first observation beside the first wrong one, so put the promise first. An operation is { process, kind, object, input, output, invoked, returned }, whose last two are positions in the history; returned is undefined while it is pending.

Rules
- inPaper: { phrase, clause }. phrase is about six consecutive words of the rule's sentence, which occur only once in the paper, without formulas or citations. The whole sentence is struck through, unless clause gives the first words of a part of it, which then runs to the next comma, semicolon or full stop. What remains must still read as a sentence.
- Write paper, rules and scenarios as literals inside protocol({ … }), with plain quoted strings, because we also read them without running the file.

Scenarios
- A script dictates the first steps, one cue each, and the simulator then goes on by itself up to steps (40 by default, so raise it for a longer script). cue.request(node, request); cue.deliver(type, from, to), the oldest such message, which on an ordered channel must be at its head; cue.timer(node, name); cue.crash(node); cue.restart(node); cue.drop(type, from, to); cue.duplicate(type, from, to). Trace each script by hand.
- A switch replays its remark's scenario with the rule off, taking the same steps where it can. So the script must contain the unlucky ordering, and go on to the request and the reply that would show a client the harm.
- A moment is the first step for which when(step) is true. A step has kind ("request", "deliver", "timer", "crash", "restart" or "drop"), node, message, envelope.from, request, sent and stateOf(node). receives(type, node) and sends(type) build such tests.

Picture and narration
- picture: (_, { stateOf, operations }) => draw.board(mark, { description }). Each node needs a mark with its id, and all ids are distinct. Draw the same marks at every step, with empty cells for what is still to come. Crashes and messages are drawn for you.
- row(marks, options) and column(marks, options) take { gap: "tight" or "wide", title }. Put space() between nodes that exchange messages.
- server(id, options), store(id, options) and person(id, options) take { name, role, leads, holds: mark }. label(id, text). cell(id, { text, detail, tint, size, width, state }): size is "tiny", "small" or "medium", width multiplies it, and state is "final", "pending" (dashed), "empty", "discarded", "context" or "wrong". Equal tints share a colour, and legend: { colour, dashed } says what colours and dashes mean.
- phone(id, { name, face, screen }): face is "bun", "glasses", "curls", "long hair" or "short hair". screen is { text, detail, sign, wrong } or { messages: [those] }, and sign is "success", "failure", "unknown" or "waiting".
- label: (message) => ({ says, tint }), with two or three plain words for every type of message.
- narration.request(request, self) and narration.timeout(name, self) return { command, event }. narration.delivered has a function (message, from, { self, before, after, sent }) for every type, whose sentence says who did what. It must be true with any rule off, so derive it from before, after and sent.`;
