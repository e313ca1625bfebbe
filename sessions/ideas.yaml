# Ideas that systems papers assume. docs/reference/ideas.md describes the fields.

subject:
  [
    server,
    client,
    node,
    replica,
    protocol,
    algorithm,
    message,
    processor,
    CPU,
    GPU,
    memory,
    disk,
    cache,
    database,
    query,
    transaction,
    thread,
    latency,
    throughput,
    bandwidth,
    workload,
    benchmark,
    implementation,
    software,
    hardware,
    distributed,
    asynchronous,
    concurrent,
    byte,
    compute,
    computation,
    computer,
    file,
    cluster,
    crash,
    execution,
    storage,
    training,
    inference,
    neural,
    LLM,
    tensor,
    network,
    SSD,
    RPC,
    pointer,
    scheduler,
  ]

ideas:
  - id: consensus
    title: Consensus
    topic: Agreement
    summary: How servers agree on one value even if some of them fail.
    names: [consensus]
    near:
      consensus:
        [
          protocol,
          algorithm,
          replica,
          replicate,
          replicated,
          replication,
          Paxos,
          Raft,
          leader,
          quorum,
          log,
          fault,
          faulty,
          asynchronous,
          distributed,
        ]
    unless:
      [
        general consensus,
        broad consensus,
        no consensus,
        growing consensus,
        little consensus,
        consensus that,
        consensus among researchers,
        consensus sequence,
        consensus clustering,
        consensus number,
      ]
    text: >-
      Servers must agree on a value, such as the next entry in a log, even if some crash and messages get lost. A
      typical consensus protocol treats a value as decided once a majority accepts it in the same round, and never
      reverses that decision. Each decision costs at least one round trip, and without a majority nothing is
      decided.
    clip: paxos/one-leader
    until: passed
    notice: Tea is chosen the moment two of the three servers have voted, before any of them knows it.
    guide: summer-2021/s2
    section: Copies that never disagree
    papers: [Reaching Agreement in the Presence of Faults]
    needs: [quorum]

  - id: paxos
    title: Paxos
    topic: Agreement
    summary: Each new leader adopts whatever a majority may have accepted.
    names: [Paxos, Multi-Paxos]
    unless: [Fast Paxos, Egalitarian Paxos, Generalized Paxos]
    text: >-
      A leader can crash halfway through a decision, and its successor must not contradict it. In Paxos, a new leader
      asks a majority what they have accepted, and must propose the value from the highest-numbered round, if any,
      instead of its own. Deciding takes two round trips; Multi-Paxos keeps one leader for a whole log, so most entries
      need only one.
    clip: paxos/tea-or-coffee
    until: again
    notice: Rome wants coffee, but hears of Lima's vote and has to propose tea.
    guide: summer-2021/s2
    section: Ask first, then propose
    papers: [The Part-Time Parliament, Paxos Made Simple, Paxos Made Moderately Complex, The ABCDs of Paxos]
    needs: [consensus, quorum]

  - id: raft
    title: Raft
    topic: Agreement
    summary: An elected leader copies a log of commands to a majority.
    names: [=Raft, =RAFT]
    near:
      Raft:
        [
          leader,
          log,
          consensus,
          replica,
          replicate,
          replicated,
          replication,
          Paxos,
          follower,
          quorum,
          protocol,
          election,
        ]
      RAFT: [leader, consensus, replica, replicated, replication, Paxos, follower, quorum]
    text: >-
      Replicas need identical logs even when servers crash. Raft elects a leader, which appends each command and commits
      it once a majority has stored it; only a server with an up-to-date log can win the next election. Every write
      passes through the leader, and writes pause while a failed leader is replaced.
    clip: raft/first-election
    notice: S2 wins an election, copies a command to the others and commits it once a majority has it.
    guide: classics/raft
    section: Three servers must act as one
    papers: [In Search of an Understandable Consensus Algorithm, "Consensus: Bridging Theory and Practice"]
    needs: [consensus, state-machine-replication]

  - id: state-machine-replication
    title: State machine replication
    topic: Agreement
    summary: Replicas stay identical by applying the same commands in the same order.
    names:
      [
        state machine replication,
        replicated state machine,
        state machine approach,
        replicated log,
        =SMR,
        =RSM,
        atomic broadcast,
        total order broadcast,
      ]
    near:
      SMR: [replica, replication, protocol, consensus]
      RSM: [replica, replication, protocol, consensus]
    text: >-
      A service should survive the loss of a server and still behave like one machine. If all replicas start in the same
      state and apply the same commands in the same order, they stay identical, so it is enough to agree on a log.
      Commands must be deterministic, and extra replicas add no write throughput.
    clip: raft/one-command#leads
    until: everywhere
    notice: Every server logs the same command and then applies it, so all of them reach the same state.
    guide: summer-2021/s2
    section: From one decree to a log
    papers: [Implementing Fault-Tolerant Services Using the State Machine Approach]
    needs: [consensus]

  - id: quorum
    title: Quorums
    topic: Agreement
    summary: Reads and writes wait for overlapping subsets of the replicas.
    names: [quorum, majority of replicas, majority of the replicas, a majority, simple majority, majority vote]
    near:
      a majority: [replica, cohort, acceptor, backup, vote, Paxos, Raft, leader]
      simple majority: [replica, cohort, acceptor, backup, vote, Paxos, Raft, leader]
      majority vote: [replica, cohort, acceptor, server, node]
    unless: [quorum sensing, sloppy quorum]
    text: >-
      Waiting for every replica would let one crash stop the system. Instead, each operation waits for a subset, or
      *quorum*, chosen so that every read quorum shares a replica with every write quorum. With the usual majority
      quorums, surviving f crashes takes 2f + 1 replicas, and even a read has to contact several.
    usage: >-
      Authors differ on whether quorums must overlap. In Dynamo-style stores, the word may mean any configured number of
      replies, so a read can miss the latest write.
    clip: register/missed-write
    until: read
    notice: R2 missed the write, but R1 is in both quorums, so the read finds it anyway.
    guide: classics/dynamo
    section: Does R + W > N make reads linearizable, as with QUORUM in Cassandra?
    papers: [Weighted Voting for Replicated Data]

  - id: leader-election
    title: Leader election
    topic: Agreement
    summary: How a cluster replaces a leader that has gone silent.
    names:
      [
        leader election,
        master election,
        elect a leader,
        elect a new leader,
        elects a leader,
        elects a new leader,
        elected leader,
        leader is elected,
        elect a master,
        elect a primary,
        election timeout,
        new leader,
        new primary,
        new master,
      ]
    near:
      new leader: [elect, elected, election, majority, quorum, vote]
      new primary: [elect, elected, election, majority, quorum, vote]
      new master: [elect, elected, election, majority, quorum, vote]
    hints: [new leader, new master]
    text: >-
      Many protocols rely on one leader, so they need a way to replace it. Typically, a server that stops hearing from
      the leader asks for votes, and wins with a majority; each server votes once per numbered *term*, so a term has at
      most one winner. Writes stall until someone wins, and the old leader may not know that it was replaced.
    clip: raft/split-vote
    until: elected
    notice: Servers that hear from no leader ask for votes. Two of them tie, and a new random timeout produces a winner.
    guide: classics/raft
    section: A majority elects one leader per term
    papers: [Elections in a Distributed Computing System]
    needs: [quorum]

  - id: view-change
    title: View changes
    topic: Agreement
    summary: How a new leader takes over without losing committed work.
    names: [view change, Viewstamped Replication, view number, viewstamp, view manager, leader change, change of view]
    near:
      change of view: [replica, primary, backup, leader]
    unless: [materialized view]
    text: >-
      When a leader fails, some operations may be committed although few replicas know it. A *view change* ends that
      leader's term, or *view*: the replicas stop obeying it, and its successor collects a quorum's logs and re-proposes
      anything that might have been committed. The service pauses meanwhile, and this rarely run code is notoriously
      error-prone.
    usage: >-
      Protocols differ in their words. A *view* in Viewstamped Replication and PBFT is a *term* in Raft, an *epoch* in
      Zab and, roughly, a *ballot* in Paxos. In group communication, a view is the list of current members.
    clip: multi-paxos/takeover
    until: done
    notice: C takes over and finishes the entry that A had started. Paxos calls its views ballots.
    guide: classics/zab
    section: Zab, Raft, Paxos and Viewstamped Replication compared
    papers:
      - "Viewstamped Replication: A New Primary Copy Method to Support Highly-Available Distributed Systems"
      - Viewstamped Replication Revisited
    needs: [state-machine-replication, quorum]

  - id: membership-change
    title: Membership changes
    topic: Agreement
    summary: How to add or remove servers without creating two majorities.
    names: [membership change, joint consensus, reconfiguration]
    near:
      membership change: [Paxos, Raft, consensus, majority, configuration, leader]
      reconfiguration: [replica, quorum, Paxos, Raft, consensus, membership, leader]
    unless: [FPGA, pipeline, GPU, training]
    text: >-
      Servers have to be added and replaced, but they cannot all switch to a new member list at once, and an old and a
      new majority might decide differently. The change is therefore agreed like any other command, often with a
      transition that needs both majorities. New members must also copy the state before they are useful.
    guide: summer-2021/s2
    section: Customs of the parliament, by their modern names
    papers: [Reconfiguring a State Machine]
    needs: [consensus, quorum]

  - id: fast-path
    title: Fast paths in consensus
    topic: Agreement
    summary: Bypassing the leader saves a message delay, unless requests collide.
    names: [Fast Paxos, Generalized Paxos, fast quorum, supermajority, superquorum, fast path]
    near:
      fast path: [quorum, Paxos, EPaxos, consensus, replica]
      supermajority: [replica, quorum, Paxos, consensus, round trip]
    text: >-
      Sending every request through a leader adds a message delay. On a *fast path*, the request goes straight to the
      replicas and is decided if enough of them give the same answer. That usually takes more than a majority, and when
      concurrent requests collide, a slower path has to settle the order.
    clip: fast-paxos/two-delays
    notice: >-
      Ann skips the leader and saves one hop of three. Had a rival split the vote, a slower second round would follow.
    guide: summer-2021/s2
    section: "Later protocols: Fast Paxos, Flexible Paxos, EPaxos and Raft"
    papers: [Fast Paxos]
    needs: [paxos]

  - id: leaderless
    title: Leaderless consensus (EPaxos)
    topic: Agreement
    summary: Any replica can commit, and only conflicting commands are ordered.
    names: [EPaxos, Egalitarian Paxos, leaderless]
    near:
      leaderless: [consensus, Paxos, EPaxos, command]
    text: >-
      A single leader is a bottleneck, and may be far from clients. In EPaxos, any replica can commit a command, usually
      in one round trip, and only commands that conflict are ordered against each other. Conflicts can cost a second
      round trip, and a command cannot execute until those ordered before it are committed.
    clip: epaxos/no-leader
    until: everywhere
    notice: A and C each commit their own write, because writes to different keys need no common order.
    guide: summer-2021/s2
    section: "Later protocols: Fast Paxos, Flexible Paxos, EPaxos and Raft"
    papers: [There Is More Consensus in Egalitarian Parliaments]
    needs: [paxos]

  - id: safety-liveness
    title: Safety and liveness
    topic: Agreement
    summary: Nothing bad ever happens, and something good eventually does.
    names: [safety and liveness, liveness property, liveness properties, safety property, safety properties, liveness]
    near:
      liveness: [safety, progress, eventually]
    unless: [liveness analysis, liveness record, node liveness, liveness check, type safety, memory safety]
    text: >-
      "Correct" covers two different promises. *Safety* says that something bad never happens, such as two conflicting
      decisions, while *liveness* says that something good eventually does, such as a reply. Most protocols stay safe
      however late their messages are, but make progress only while the network behaves well enough.
    clip: paxos/two-leaders
    until: onwards
    notice: >-
      Safety holds, because two values are never chosen. Liveness fails, because the rivals never let one be chosen.
    guide: classics/flp
    section: How real protocols get by
    papers: [Proving the Correctness of Multiprocess Programs]

  - id: flp
    title: Asynchrony and the FLP result
    topic: Agreement
    summary: Without bounds on delay, deterministic consensus may never finish.
    names:
      [
        =FLP,
        "Fischer, Lynch and Paterson",
        "Fischer, Lynch, and Paterson",
        partial synchrony,
        partially synchronous,
        impossibility of consensus,
      ]
    text: >-
      If messages can take arbitrarily long, a crashed process looks just like a slow one. Fischer, Lynch and Paterson
      proved that no deterministic consensus protocol can then guarantee a decision if even one process may crash. Real
      protocols use randomness or assume *partial synchrony*, meaning that delays are eventually bounded, and may stall
      until they are.
    clip: flp/undecided
    until: again
    notice: Nobody crashes and no message is lost, yet round 2 starts as undecided as round 1.
    guide: classics/flp
    section: The theorem asks for very little
    papers: [Impossibility of Distributed Consensus with One Faulty Process]
    needs: [consensus, safety-liveness]

  - id: byzantine
    title: Byzantine faults
    topic: Agreement
    summary: Tolerating servers that lie, and not only those that crash.
    names: [Byzantine, =BFT, =PBFT]
    near:
      Byzantine: [fault, faulty, failure, replica, node, protocol, agreement, process, server, malicious]
    unless: [non-Byzantine, not Byzantine, not tolerate Byzantine, not consider Byzantine, no Byzantine]
    text: >-
      A hacked or buggy server may do worse than crash: it can lie, and tell different peers different things. Byzantine
      fault-tolerant protocols use quorums so large that any two share an honest replica. Tolerating f liars typically
      takes 3f + 1 replicas, authenticated messages and an extra round of voting.
    clip: pbft/one-winner
    until: paid
    notice: R0 tells two stories, but an honest replica votes only once, so only one story can collect three votes.
    guide: classics/pbft
    section: One liar defeats three servers
    papers: [The Byzantine Generals Problem, Practical Byzantine Fault Tolerance]
    needs: [consensus, quorum]

  - id: proof-of-work
    title: Blockchains and proof of work
    topic: Agreement
    summary: Agreement among strangers, weighted by computing power.
    names: [proof of work, Nakamoto consensus, longest chain, Bitcoin, blockchain]
    near:
      blockchain: [mining, miner, proof of work, Bitcoin, Nakamoto]
    unless: [proof of stake, permissioned]
    text: >-
      Voting fails when anyone can invent identities. In Bitcoin, adding a block of transactions to the shared history
      takes an expensive computation, and everyone follows the chain with the most work behind it. This consumes a great
      deal of energy, and a block is never final, only less likely to be replaced as others are built on it.
    clip: bitcoin/tie
    until: switched
    notice: >-
      Each block takes a huge number of guesses to find, so when two branches compete, the one with more work wins.
    guide: systems/bitcoin
    section: The longest chain wins
    papers: ["Bitcoin: A Peer-to-Peer Electronic Cash System"]
    needs: [merkle-tree]

  - id: failure-detection
    title: Failure detection
    topic: Failures
    summary: Timeouts can suggest that a server has crashed, but never prove it.
    names: [failure detector, failure detection, heartbeat, fail-stop]
    near:
      heartbeat: [fail, failure, failed, timeout, alive, dead, crash, unresponsive, liveness]
      failure detection: [node, server, process, heartbeat, timeout, replica, machine, membership]
    text: >-
      Servers suspect a crash when a peer's regular *heartbeat* messages stop. The idealised *fail-stop* model assumes
      that crashes are detected reliably, but silence can also mean a slow server or a broken link. A long timeout
      prolongs outages and a short one raises false alarms, so a "dead" server may still be running.
    clip: primary-backup/heartbeats
    notice: A has only paused and B has crashed, but the arbiter sees the same silence from both.
    guide: classics/zab
    section: How is a dead leader noticed?
    papers: [Unreliable Failure Detectors for Reliable Distributed Systems]

  - id: deterministic-simulation
    title: Deterministic simulation testing
    topic: Failures
    summary: Running a whole cluster in one process, so that any failure replays.
    names: [deterministic simulation, simulation testing, deterministic simulator, discrete-event simulation]
    near:
      discrete-event simulation: [bug, test, testing]
    text: >-
      Bugs that depend on timing are rare and hard to reproduce. In *deterministic simulation*, the real code runs
      against a simulated network, disk and clock, and a seeded random generator makes every choice and injects faults.
      A failing seed replays exactly. Code outside the simulator, and faults that it does not model, go untested.

  - id: model-checking
    title: Model checking
    topic: Failures
    summary: Searching every execution of a small model for one that breaks a rule.
    names: [model checking, model checker, model-checked, TLA+]
    text: >-
      Tests cover few of the ways in which messages and failures can interleave. A *model checker* explores every
      reachable state of a small instance, and reports an execution that violates a stated property. The number of
      states grows exponentially, and a verified model says nothing about code that departs from it.
    needs: [safety-liveness]

  - id: network-partition
    title: Network partitions and split brain
    topic: Failures
    summary: Servers keep running but cannot reach each other.
    names: [network partition, network partitioning, split brain, partitioned network, network is partitioned]
    near:
      network partitioning: [failure, fail, tolerate, availability, available, replica]
    unless: [GPU, neural]
    text: >-
      A network fault can divide servers into groups that keep running but cannot reach each other. If both sides act as
      though they were in charge, known as *split brain*, their data diverges. The usual defence lets only the side with
      a majority continue, so clients on the other side get no service.
    clip: raft/old-leader#leads
    until: old-answer
    notice: >-
      S1 keeps running but cannot reach the others, so it does not know that it was replaced, and serves a stale read.
    guide: classics/raft
    section: Can there be two leaders at once?
    papers: [Consistency in Partitioned Networks]

  - id: lease
    title: Leases
    topic: Failures
    summary: A lock that expires unless its holder renews it.
    names: [lease, leaseholder, leader lease, read lease, master lease]
    near:
      lease:
        [
          expire,
          expired,
          expiration,
          expiry,
          renew,
          renewal,
          renewed,
          grant,
          granted,
          hold,
          holder,
          acquire,
          timeout,
          leader,
          master,
          lock,
          revoke,
        ]
    unless: [leased line, lease token, landlord, rent, lessee, lessor]
    text: >-
      A lock held by a crashed server would never be released. A *lease* is a lock that expires unless renewed, so its
      holder can act alone until then, for instance by serving reads without asking other replicas. If the holder
      crashes, others must wait out the lease, and safety depends on clocks running at nearly the same rate.
    clip: primary-backup/lease
    notice: A is gone, but B cannot take over until A's lease expires.
    guide: systems/locks
    section: How can the master answer reads without a quorum?
    papers: ["Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency"]

  - id: fencing
    title: Fencing
    topic: Failures
    summary: Rising numbers let storage reject a deposed leader.
    names: [fencing, fencing token, fence off, fenced off, epoch number]
    near:
      fencing: [leader, primary, lease, lock, epoch, writer]
      epoch number: [leader, primary, master, stale, reject]
    unless: [memory fence, training, reclamation]
    titles: [distributed lock, distributed locking]
    text: >-
      A server that has lost its lock or leadership may not know it, and its delayed writes can still arrive. *Fencing*
      gives each new holder a higher number, or *epoch*, and storage rejects any number below the highest it has seen.
      It works only if every resource that the holder touches checks the number.
    clip: primary-backup/fencing
    notice: A wakes up still believing that it is the primary, and B refuses its write because of the old epoch.
    guide: systems/locks
    section: A write can outlive its lock
    papers: [The Chubby Lock Service for Loosely-Coupled Distributed Systems]
    needs: [lease]

  - id: coordination-service
    title: Coordination services (ZooKeeper, Chubby, etcd)
    topic: Failures
    summary: A small replicated store for locks, leaders and configuration.
    names: [ZooKeeper, =Chubby, etcd, coordination service]
    text: >-
      Many systems need to elect a leader or share configuration, but consensus is hard to implement. They delegate it
      to a small replicated store that can notify clients of changes and delete a client's entries when it stops
      responding. The store suits only small, slowly changing data, and its outages affect everything built on it.
    clip: locks-zookeeper/queue
    until: last
    notice: Three clients share a lock without talking to each other. ZooKeeper numbers their requests and wakes the next in line.
    guide: systems/locks
    section: ZooKeeper leaves the lock to its clients
    papers:
      - "ZooKeeper: Wait-free Coordination for Internet-scale Systems"
      - The Chubby Lock Service for Loosely-Coupled Distributed Systems
    needs: [consensus]

  - id: idempotence
    title: Idempotence and exactly-once execution
    topic: Failures
    summary: Making it safe to retry a request.
    names:
      [
        idempotent,
        idempotence,
        idempotency,
        exactly-once semantics,
        exactly-once execution,
        exactly-once delivery,
        exactly-once processing,
        at-least-once semantics,
        at-least-once delivery,
        at-most-once semantics,
      ]
    near:
      idempotent:
        [
          retry,
          retried,
          retries,
          duplicate,
          replay,
          replayed,
          repeat,
          repeated,
          twice,
          request,
          failure,
          recovery,
          message,
          RPC,
        ]
    titles: [retry]
    text: >-
      After a timeout, a client cannot tell whether its request took effect, so a retry may execute it twice. An
      operation is *idempotent* if repeating it has no further effect, often because the server recognises a request ID.
      Retries then appear to execute exactly once, provided that the server stores each ID atomically with its effect.
    clip: grpc/again
    until: confirmed
    notice: The client calls twice, but the server recognises the payment ID and charges the card once.
    guide: summer-2021/s6
    section: Asking again
    papers: [Implementing Remote Procedure Calls]

  - id: checkpoint
    title: Checkpoints
    topic: Failures
    summary: Saving state so that recovery need not start from the beginning.
    names: [checkpoint, checkpointing]
    near:
      checkpoint: [recover, recovery, restart, failure, fail, crash, replay, restore, resume, log]
      checkpointing: [recover, recovery, restart, failure, fail, crash, replay, restore, resume, log]
    unless: [activation checkpointing, gradient checkpointing, pretrained, pre-trained]
    common: true
    text: >-
      Redoing all the work since the start would make recovery from a crash very slow. A *checkpoint* saves the current
      state to durable storage, so only the work done since then has to be repeated. Frequent checkpoints shorten
      recovery, but take time and bandwidth away from normal operation.
    clip: storage-engine/checkpoint
    notice: Five of the seven changes are in the checkpoint, so recovery replays only the last two.
    guide: systems/spark
    section: Long lineages need checkpoints
    papers: [A Survey of Rollback-Recovery Protocols in Message-Passing Systems]

  - id: distributed-snapshot
    title: Distributed snapshots
    topic: Failures
    summary: Recording a consistent global state without pausing the system.
    names:
      [
        distributed snapshot,
        Chandy-Lamport,
        Chandy and Lamport,
        consistent cut,
        consistent global state,
        barrier snapshotting,
      ]
    unless: [snapshot isolation]
    text: >-
      Processes cannot all record their state at the same instant, so a naive snapshot may lose a message or count it
      twice. Marker messages on each link separate "before" from "after", and messages still in flight are recorded too.
      Nothing pauses, but links must deliver in order, and the recorded state may never have existed at any one moment.
    clip: snapshots/one-token
    until: complete
    notice: Neither process holds the token when it records its state, so the snapshot finds it in flight between them.
    guide: classics/snapshots
    section: Consistent cuts and checkpoints
    papers: ["Distributed Snapshots: Determining Global States of Distributed Systems"]
    needs: [logical-clock]

  - id: primary-backup
    title: Primary-backup replication
    topic: Replication
    summary: One server orders the writes, and the others stand by with copies.
    names:
      [
        primary-backup,
        primary/backup,
        master-slave replication,
        master/slave replication,
        in-sync replica,
        hot standby,
        primary copy,
        primary-secondary replication,
        leader-follower replication,
        single-master replication,
        the backups,
        its backups,
      ]
    near:
      the backups: [the primary, a primary, new primary]
      its backups: [primary]
    unless: [primary key, primary index, primary storage]
    hints: [failover, standby, the backup, the primary]
    titles: [replication]
    text: >-
      To survive a crash, data must already be on another server. One *primary* orders all writes, and in the
      synchronous form acknowledges each once its backups have it, so f + 1 replicas survive f crashes. A slow backup
      delays every write, and an outside authority must pick the next primary, or there could be two.
    clip: primary-backup/failover
    notice: Ann's write is acknowledged only once B has it too, so A's crash loses nothing.
    guide: more-classics/vmware-ft
    section: A backup for software that knows nothing about backups
    papers: [A Principle for Resilient Sharing of Distributed Resources]

  - id: asynchronous-replication
    title: Asynchronous replication
    topic: Replication
    summary: Acknowledging a write before the replicas have it.
    names:
      [
        asynchronous replication,
        asynchronously replicate,
        asynchronously replicated,
        replicated asynchronously,
        replication lag,
        replica lag,
        log shipping,
      ]
    text: >-
      Waiting for distant replicas makes every write slow. With asynchronous replication, the primary acknowledges a
      write at once and ships it afterwards. Replicas therefore lag and can serve stale reads, and if the primary fails,
      its most recent writes may be lost although they were acknowledged.
    clip: primary-backup/asynchronous
    notice: Ann's write is acknowledged while the copy is still in flight, and then A crashes.
    guide: systems/kafka
    section: Can an acknowledged message be lost?
    papers: [The Dangers of Replication and a Solution]
    needs: [primary-backup]

  - id: geo-replication
    title: Geo-replication
    topic: Replication
    summary: Copies in distant regions survive disasters, but coordinate slowly.
    names:
      [
        geo-replication,
        geo-replicated,
        geographic replication,
        geographically replicated,
        geo-distributed,
        wide-area replication,
        cross-region replication,
        cross-datacenter replication,
        multi-datacenter replication,
      ]
    hints: [wide-area, cross-region]
    text: >-
      Replicas in several regions survive the loss of a data centre, and put data near its users. A round trip between
      regions takes tens to hundreds of milliseconds, however. A write must either wait for one, or be acknowledged
      locally, and then risk being lost with its region or conflicting with a write elsewhere.

  - id: chain-replication
    title: Chain replication
    topic: Replication
    summary: Writes enter at the head of a chain, and reads go to its tail.
    names: [chain replication, chain-replicated, =CRAQ]
    text: >-
      A primary that sends each write to every backup and also serves reads becomes a bottleneck. In a chain, writes
      enter at the head and pass from server to server, while the tail answers reads and so shows only fully replicated
      data. Write latency grows with the chain, and one slow server delays every write.
    clip: chain-replication/one-update
    until: seen
    notice: The update stays invisible until it reaches the tail, by which time every server has it.
    guide: classics/chain-replication
    section: Write at the head, read at the tail
    papers: [Chain Replication for Supporting High Throughput and Availability]
    needs: [primary-backup]

  - id: follower-reads
    title: Follower reads
    topic: Replication
    summary: Serving reads from replicas that may lag behind the leader.
    names:
      [
        follower read,
        read replica,
        reads at followers,
        reads from followers,
        read from followers,
        bounded staleness,
        closed timestamp,
      ]
    text: >-
      Sending every read to the leader overloads it and wastes nearby replicas. Another replica, a *follower*, can serve
      reads too, but it may not have received the latest writes. It must either risk returning stale data, or wait until
      the leader confirms that it has caught up.
    clip: primary-backup/stale-read
    notice: Ann's reload reaches the follower before her own write does, so the bread that she added is missing.
    guide: summer-2021/s4
    section: "Spanner: leases, locks and reads"
    papers: ["Spanner: Google's Globally-Distributed Database"]
    needs: [state-machine-replication]

  - id: dynamo
    title: Dynamo-style replication
    topic: Replication
    summary: Leaderless replication that accepts writes during failures.
    names: [=Dynamo, sloppy quorum, hinted handoff, read repair]
    near:
      Dynamo:
        [
          quorum,
          eventual consistency,
          eventually consistent,
          vector clock,
          consistent hashing,
          conflict,
          anti-entropy,
          Riak,
          leaderless,
        ]
    unless: [TorchDynamo, PyTorch, DynamoRIO, NVIDIA, compiler]
    text: >-
      Some services must accept writes even while replicas are unreachable. Dynamo has no leader: a write succeeds once
      a few nodes store it, and a stand-in keeps an absent replica's copy until it returns. Reads can miss recent writes
      or return conflicting versions, which the application has to merge.
    clip: dynamo/node-away
    notice: >-
      There is no leader, and any two copies complete a write. While A is down, D keeps its copy and hands it over
      later.
    guide: classics/dynamo
    section: A cart that never says no
    papers: ["Dynamo: Amazon's Highly Available Key-value Store"]
    needs: [quorum, eventual-consistency]

  - id: gossip
    title: Gossip and anti-entropy
    topic: Replication
    summary: Updates spread through exchanges between random pairs of nodes.
    names: [gossip, gossiping, anti-entropy, epidemic protocol, epidemic algorithm]
    near:
      gossip: [node, peer, protocol, replica, server, message, membership]
      gossiping: [node, peer, protocol, replica, server, message, membership]
    text: >-
      Broadcasting to many nodes from one place is fragile. With *gossip*, each node regularly exchanges news with a
      random peer (in *anti-entropy*, by comparing all their data), so an update reaches N nodes in about log N rounds,
      even if some fail. Many exchanges carry nothing new, and no node knows when everyone has heard.
    clip: anti-entropy/forty-five
    until: everywhere
    notice: Each replica keeps swapping updates with a random peer, and that alone carries one write to all 45.
    guide: summer-2021/s5
    section: Replicas gossip in pairs
    papers: [Epidemic Algorithms for Replicated Database Maintenance]

  - id: crdt
    title: CRDTs
    topic: Replication
    summary: Data types whose replicas merge to the same state in any order.
    names:
      [
        =CRDT,
        conflict-free replicated data type,
        commutative replicated data type,
        convergent replicated data type,
        strong eventual consistency,
      ]
    text: >-
      Replicas that accept writes independently can end up with conflicting versions. A *conflict-free replicated data
      type* defines its merge so that the same updates give the same result, whatever order they arrive in. It needs
      extra metadata, and cannot enforce a rule such as "the balance never goes below zero" without coordination.
    clip: crdts/observed-remove
    until: converged
    notice: >-
      Three people edit copies of a list without coordinating. The updates arrive in different orders, yet the copies
      end up equal.
    guide: classics/crdts
    section: The same updates, different lists
    papers:
      - Conflict-free Replicated Data Types
      - A Comprehensive Study of Convergent and Commutative Replicated Data Types
    needs: [eventual-consistency]

  - id: erasure-coding
    title: Erasure coding
    topic: Replication
    summary: Surviving lost disks in less space than replication needs.
    names: [erasure coding, erasure code, erasure-coded, Reed-Solomon]
    text: >-
      Keeping three replicas triples the cost of storage. An erasure code turns, say, ten data blocks into fourteen, any
      ten of which can rebuild the rest, so four losses are survivable at 1.4 times the space. In exchange, reading or
      repairing a lost block means fetching ten others.
    clip: f4/lost-disk
    until: read
    notice: The photo's disk has failed, so a decoder works it out from ten other blocks.
    guide: summer-2021/s3
    section: One copy, and four spares
    papers: [Polynomial Codes over Certain Finite Fields]

  - id: merkle-tree
    title: Hash chains and Merkle trees
    topic: Replication
    summary: One hash vouches for a large collection of data.
    names: [Merkle tree, Merkle hash tree, Merkle root, Merkle proof, hash chain]
    near:
      hash chain: [cryptographic, tamper, signature, signed, digest, ledger, blockchain]
    text: >-
      Comparing or verifying a large data set item by item is slow. If the items' hashes are themselves hashed together,
      in a chain or a tree, one final hash reveals any change, and a tree locates it in a logarithmic number of steps.
      Every update means recomputing hashes, and the final one must come from a trusted source.
    guide: systems/bitcoin
    section: Work makes history expensive to rewrite
    papers: [A Digital Signature Based on a Conventional Encryption Function]

  - id: linearizability
    title: Linearizability
    topic: Consistency
    summary: Many replicas behave like a single, up-to-date copy.
    names: [linearizability, linearizable, linearization point, atomic consistency]
    text: >-
      With replicas or concurrent threads, "the latest value" is no longer obvious. An object is *linearizable* if each
      operation appears to take effect at one instant between its call and its return, so a read sees every write that
      finished before it began. That takes coordination, and a replica that is cut off cannot safely answer.
    usage: >-
      Authors differ on its scope. The original definition covers single operations on one object, but some papers apply
      the word to whole transactions, and then mean *strict serializability*. The *consistency* of the CAP theorem is
      linearizability.
    clip: one-copy/linearizability
    notice: >-
      During Ann's write, a read may return either score. Once Cat has seen 1–0, however, Ben's later 0–0 is forbidden.
    guide: more-classics/linearizability
    section: Which read is the wrong one?
    papers: ["Linearizability: A Correctness Condition for Concurrent Objects"]

  - id: sequential-consistency
    title: Sequential consistency
    topic: Consistency
    summary: Everyone sees one order of operations, which may ignore real time.
    names: [sequential consistency, sequentially consistent]
    text: >-
      Making every read reflect the latest write is expensive. *Sequential consistency* asks only that operations appear
      to run in a single sequence that keeps each client's own order, regardless of real time. A replica can then answer
      reads locally, but a client may miss a write that another client finished long ago.
    clip: one-copy/sequential
    notice: Ben's stale read slides to before Ann's write. His own reads keep their order, so the history is allowed.
    papers: [How to Make a Multiprocessor Computer That Correctly Executes Multiprocess Programs]
    needs: [linearizability]

  - id: causal-consistency
    title: Causal consistency
    topic: Consistency
    summary: Nobody sees an effect before its cause.
    names: [causal consistency, causally consistent, causal+, causal order, causal ordering, causal delivery]
    text: >-
      When updates replicate independently, a reader can see a reply before the message that it answers. Under *causal
      consistency*, a replica shows a write only after everything that the writer had seen or written. No write has to
      wait for distant replicas, but dependencies must be tracked, and concurrent writes can still conflict.
    clip: cops/photo
    until: seen
    notice: The album arrives before its photo, so the other datacentre hides it until the photo is there.
    guide: systems/cops
    section: A write names its dependencies
    papers: ["Causal Memory: Definitions, Implementation, and Programming"]
    needs: [eventual-consistency, logical-clock]

  - id: eventual-consistency
    title: Eventual consistency
    topic: Consistency
    summary: Replicas may disagree for a while, but converge once writes stop.
    names: [eventual consistency, eventually consistent, last writer wins, last write wins]
    unless: [strong eventual consistency]
    text: >-
      Coordinating replicas on every request is slow, and impossible when the network splits. An *eventually consistent*
      store answers from any replica and spreads writes in the background, promising only that replicas converge once
      writes stop. Until then, reads can be stale or go backwards, and settling conflicts by *last writer wins* silently
      discards the losing writes.
    usage: >-
      Authors differ on how much it promises. Some mean only that replicas converge once writes stop, and others use it
      loosely for anything weaker than linearizability.
    clip: one-copy/eventual
    notice: Sydney lags, so Ben twice reads a stale score. Once Ann stops writing, the replicas converge.
    guide: classics/dynamo
    section: A cart that never says no
    papers: ["Managing Update Conflicts in Bayou, a Weakly Connected Replicated Storage System"]

  - id: session-guarantees
    title: Session guarantees
    topic: Consistency
    summary: A client sees its own writes, and never goes back in time.
    names:
      [
        session guarantee,
        session consistency,
        read-your-writes,
        read-my-writes,
        read your own writes,
        monotonic reads,
        monotonic writes,
        read-after-write consistency,
      ]
    text: >-
      A client that switches replicas may not see its own write, or may see data go back in time. *Session guarantees*
      such as read-your-writes and monotonic reads prevent this: the client remembers the latest version it knows, and
      accepts nothing older. A lagging replica must then wait or redirect it, and other clients get no such promise.
    clip: primary-backup/read-your-writes
    notice: Ann's reload names her latest write, so the follower waits for it before answering.
    guide: systems/cops
    section: What clients get, and what they do not
    papers: [Session Guarantees for Weakly Consistent Replicated Data]
    needs: [eventual-consistency]

  - id: cap
    title: The CAP theorem
    topic: Consistency
    summary: During a partition, choose between answering and being up to date.
    names: [CAP theorem, Brewer's conjecture, Brewer's theorem, =CAP, =PACELC]
    near:
      CAP: [partition, availability, available, consistency]
    text: >-
      During a network partition, a replica cannot know what the other side has written. It can answer anyway and risk
      being wrong, or refuse until the network heals, so no system can guarantee up-to-date (*linearizable*) answers
      from every replica. The theorem does not measure latency, which is the price in normal operation.
    clip: one-copy/cap
    notice: >-
      Cut off from London, Sydney gives Ben a stale score at once. Cat wants the right one, and must wait while the
      partition lasts.
    guide: more-classics/cap
    section: Answer, or wait?
    papers:
      - Brewer's Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant Web Services
      - CAP Twelve Years Later
      - Perspectives on the CAP Theorem
    needs: [linearizability, network-partition]

  - id: logical-clock
    title: Logical clocks and happened-before
    topic: Time
    summary: Ordering events by cause and effect instead of by clock time.
    names:
      [
        logical clock,
        Lamport clock,
        Lamport timestamp,
        happened-before relation,
        happens-before relation,
        happens-before order,
        happens-before relationship,
      ]
    near:
      happens-before relation: [message, process, event]
      happens-before order: [message, process, event]
      happens-before relationship: [message, process, event]
    unless: [hybrid logical]
    titles: [logical time]
    text: >-
      Clocks on different machines disagree, so they cannot reliably order events. Event A *happened before* event B
      if A could have influenced B, and a logical clock respects that order by counting events and jumping past the
      timestamp on each incoming message. However, a smaller timestamp proves neither influence nor an earlier real
      time.
    clip: clocks/against-the-wall
    until: leap
    notice: >-
      Each process counts its events. P1's counter jumps from 1 to 6, so that a receipt is numbered after its sending.
    guide: summer-2021/s4
    section: A clock that only counts
    papers: ["Time, Clocks, and the Ordering of Events in a Distributed System"]

  - id: vector-clock
    title: Vector clocks
    topic: Time
    summary: One counter per node reveals which versions are concurrent.
    names: [vector clock, version vector, vector timestamp, vector time]
    text: >-
      A single timestamp cannot tell whether one version replaced another or the two were written concurrently. A
      *vector clock* keeps one counter per node: a version that is at least as high on every counter supersedes the
      other, and if each is ahead somewhere, they conflict. The vector grows with the number of writers.
    clip: dynamo/two-writes
    notice: One version is ahead on B's counter and the other on C's, so neither replaces the other.
    guide: classics/dynamo
    section: Vector clocks tell old from conflicting
    papers: [Detection of Mutual Inconsistency in Distributed Systems]
    needs: [logical-clock]

  - id: clock-skew
    title: Clock skew and drift
    topic: Time
    summary: Why machines never quite agree about the time.
    names: [clock skew, clock drift, clock synchronization, synchronized clocks, clock offset, =NTP]
    text: >-
      Every clock runs slightly fast or slow (*drift*), so machines disagree about the time (*skew*). Protocols such as
      NTP keep correcting them, but unpredictable message delays leave an error, often of milliseconds. Events closer
      together than that error cannot be ordered by their timestamps.
    clip: physical-clocks/two-clocks
    until: again
    notice: Each message closes the gap between the clocks, and drift opens it again.
    guide: summer-2021/s4
    section: "Spanner: order by clocks with a known error"
    papers: ["Internet Time Synchronization: The Network Time Protocol"]

  - id: commit-wait
    title: TrueTime and commit wait
    topic: Time
    summary: Waiting out the clock error so that timestamps follow real time.
    names: [TrueTime, commit wait, clock uncertainty]
    hints: [uncertainty interval, clock skew, clock offset, external consistency]
    text: >-
      With skewed clocks, a later transaction can get an earlier timestamp. Spanner's TrueTime reports the time as an
      interval that contains the true time, and a commit stays hidden until its timestamp is certainly past. This
      *commit wait* lasts about twice the clock error, which Google keeps small with GPS and atomic clocks.
    clip: spanner/one-write
    until: a1-1-told
    notice: The write is replicated quickly, but A1 replies only once its timestamp is certainly in the past.
    guide: summer-2021/s4
    section: From an interval to a timestamp
    papers: ["Spanner: Google's Globally-Distributed Database"]
    needs: [clock-skew, strict-serializability]

  - id: hybrid-logical-clock
    title: Hybrid logical clocks
    topic: Time
    summary: Timestamps that stay close to real time and respect causality.
    names: [hybrid logical clock, =HLC]
    text: >-
      Physical timestamps can put an effect before its cause, while logical ones say nothing about real time. A *hybrid
      logical clock* keeps the highest physical time that a node has seen, plus a counter to break ties. It respects
      causality without special hardware, but unrelated events within the clock skew can still appear in the wrong
      order.
    papers: [Logical Physical Clocks and Consistent Snapshots in Globally Distributed Databases]
    needs: [logical-clock, clock-skew]

  - id: two-phase-commit
    title: Two-phase commit
    topic: Transactions
    summary: How several servers commit all together, or not at all.
    names: [two-phase commit, 2-phase commit, =2PC, atomic commitment, atomic commit protocol]
    unless: [two-party, secure computation]
    hints: [transaction coordinator, prepare phase, prepare message, distributed transaction, commit protocol]
    titles: [distributed transaction]
    text: >-
      A transaction that spans servers must commit on all of them or on none. A coordinator first asks each to
      *prepare*, a durable promise that it can commit, and announces a commit only if all agree. That takes two rounds,
      and if the coordinator fails in between, prepared servers can be left waiting with their locks held.
    clip: transaction-commit/normal
    until: done
    notice: Nobody commits until A holds every vote and has written its decision to disk.
    guide: classics/two-phase-commit
    section: Ask first, then decide
    papers: [Notes on Data Base Operating Systems, Consensus on Transaction Commit]

  - id: serializability
    title: Serializability
    topic: Transactions
    summary: Concurrent transactions behave as if they ran one at a time.
    names: [serializability, serializable]
    near:
      serializable: [transaction, isolation, schedule, history, execution, concurrency]
    unless: [strict serializability, strictly serializable, Java, JSON]
    titles: [transaction, isolation level, transaction isolation]
    text: >-
      Interleaved transactions can corrupt data even if each is correct on its own. An execution is *serializable* if it
      has the same effect as running them one at a time in some order, not necessarily the order in which they arrived.
      Enforcing this makes transactions wait or abort, so many databases default to weaker isolation.
    usage: >-
      Authors differ on whether the order must respect real time; the textbook definition does not require it. Some
      products, such as Oracle, give the name SERIALIZABLE to *snapshot isolation*, which is weaker.
    clip: transactions/serializability
    notice: >-
      One at a time, the transactions leave £165 or £160. Overlapping, they leave £110, which no serial order gives.
    guide: summer-2021/s4
    section: How does external consistency differ from serializability and linearizability?
    papers: [The Notions of Consistency and Predicate Locks in a Database System]

  - id: strict-serializability
    title: Strict serializability
    topic: Transactions
    summary: Transactions appear to run one at a time, in real-time order.
    names: [strict serializability, strictly serializable, external consistency, externally consistent]
    text: >-
      Serializability allows any serial order, so a transaction may miss one that finished before it began. *Strict
      serializability* also requires the order to respect real time. Even transactions on unrelated servers must then be
      ordered correctly, which takes extra messages or tightly bounded clocks.
    usage: >-
      Authors differ on *external consistency*. Spanner uses it to mean strict serializability. Others, such as the
      authors of SLOG, mean something slightly stronger: even concurrent transactions appear to run in the order in
      which they commit.
    guide: summer-2021/s4
    section: How does external consistency differ from serializability and linearizability?
    papers: [The Serializability of Concurrent Database Updates]
    needs: [serializability, linearizability]

  - id: two-phase-locking
    title: Two-phase locking
    topic: Transactions
    summary: Transactions lock what they touch until they commit.
    names:
      [
        two-phase locking,
        2-phase locking,
        =2PL,
        =S2PL,
        pessimistic concurrency control,
        pessimistic locking,
        wound-wait,
        wait-die,
      ]
    hints: [deadlock, lock manager, write lock, read lock]
    text: >-
      Concurrent transactions must not see or overwrite each other's unfinished work. Under *two-phase locking*, a
      transaction locks whatever it reads or writes and takes no new lock after releasing one; in practice it holds them
      all until commit. The result is serializable, but readers and writers block each other, and deadlocks force
      aborts.
    clip: transactions/locking
    notice: Ann keeps her first lock while she waits for the second. So does Ben, and the database has to abort him.
    guide: summer-2021/s4
    section: "Spanner: leases, locks and reads"
    papers: [The Notions of Consistency and Predicate Locks in a Database System]
    needs: [serializability]

  - id: optimistic-concurrency
    title: Optimistic concurrency control
    topic: Transactions
    summary: Run without locks, then check for conflicts at commit.
    names: [optimistic concurrency, optimistic transaction, =OCC]
    hints: [read set, validation phase]
    text: >-
      Locking is wasted effort when transactions rarely conflict. An *optimistic* transaction reads without locks and
      buffers its writes, then checks at commit that nothing it read has changed. If something has, it aborts and starts
      again, so under contention much of the work is thrown away.
    clip: transactions/optimistic
    notice: >-
      Both pick the window seat without waiting. Ben learns of the conflict only at commit, and has to start again.
    papers: [On Optimistic Methods for Concurrency Control]
    needs: [serializability]

  - id: deterministic-execution
    title: Deterministic execution
    topic: Transactions
    summary: Replicas agree on the order first, then run transactions independently.
    names:
      [
        deterministic execution,
        deterministic database,
        deterministic transaction,
        deterministic concurrency control,
        deterministic locking,
        deterministic processing,
        deterministic ordering,
        deterministic system,
        deterministic architecture,
        determinism,
      ]
    near:
      deterministic execution: [transaction]
      deterministic processing: [transaction]
      deterministic ordering: [transaction]
      deterministic system: [transaction]
      deterministic architecture: [transaction]
      determinism: [transaction]
    unless: [non-determinism, deterministic simulation]
    text: >-
      Agreeing on a transaction's outcome while it holds locks limits throughput. A *deterministic* database fixes the
      order of transactions first, and runs them so that the result depends only on that order. Replicas then need only
      the input log, and a crash forces no abort, so two-phase commit is unnecessary. Usually, each transaction must
      be submitted whole, with its read and write sets known.
    papers:
      - The Case for Determinism in Database Systems
      - "Calvin: Fast Distributed Transactions for Partitioned Database Systems"
    needs: [serializability, state-machine-replication]

  - id: mvcc
    title: Multi-version concurrency control
    topic: Transactions
    summary: Keeping old versions so that readers never block writers.
    names: [=MVCC, multi-version concurrency, multi-versioning, multi-versioned, multi-version, snapshot read]
    near:
      multi-version: [transaction, timestamp, snapshot, concurrency, read]
    hints: [old version, version chain, read timestamp, commit timestamp]
    text: >-
      If updates overwrite data, a long read either blocks writers or sees a mixture of old and new. With *MVCC*, each
      write creates a timestamped version, and a reader sees the data as it stood at one chosen timestamp. Readers need
      no locks, but old versions take up space until they are garbage-collected.
    clip: transactions/mvcc
    notice: >-
      Ben commits in the middle of Ann's report, but she goes on reading the old versions, so her total is correct.
    guide: summer-2021/s4
    section: "What the timestamps are for: read-only transactions"
    papers: [Naming and Synchronization in a Decentralized Computer System]

  - id: snapshot-isolation
    title: Snapshot isolation and write skew
    topic: Transactions
    summary: Transactions read snapshots, and the result may not be serializable.
    names: [snapshot isolation, write skew]
    text: >-
      Serializability is costly, so many databases let each transaction read from a snapshot and abort it only if a
      concurrent one wrote the same row. Readers do not block writers, and no update is lost. The catch is *write skew*:
      two doctors each see that the other is on call, both sign off, and nobody is left.
    clip: transactions/write-skew
    notice: >-
      Each doctor's snapshot shows the other on call. They write different rows, so both commit, and nobody is left.
    papers: [A Critique of ANSI SQL Isolation Levels]
    needs: [mvcc, serializability]

  - id: isolation-levels
    title: Isolation levels
    topic: Transactions
    summary: Weaker guarantees for transactions, in exchange for less waiting.
    names:
      [isolation level, read committed, read uncommitted, repeatable read, cursor stability, weak isolation, dirty read]
    near:
      read committed: [isolation, serializable, serializability, anomaly]
    text: >-
      Serializability makes transactions wait or abort, so databases offer weaker *isolation levels*, each of which
      permits certain anomalies. Under *read committed*, a transaction sees no uncommitted data, but may read a row
      twice and get two values. The application must then be correct despite those anomalies.
    usage: >-
      Products differ on what each name guarantees. *Repeatable read* means snapshot isolation in PostgreSQL, but read
      locks held until commit in SQL Server.
    papers:
      - A Critique of ANSI SQL Isolation Levels
      - Generalized Isolation Level Definitions
    needs: [serializability]

  - id: write-ahead-log
    title: Write-ahead logging
    topic: Storage
    summary: Logging each change first, so that a crash cannot lose it.
    names:
      [write-ahead log, write-ahead logging, =WAL, redo log, undo log, commit log, recovery log, =ARIES, group commit]
    near:
      commit log: [disk, durable, durability, recovery, recover, replay, crash, flush, memtable, redo]
    hints: [log record, log sequence number, LSN, replay the log]
    text: >-
      A crash in the middle of an update can leave data half written. The system therefore appends each change to a log,
      and flushes that before overwriting the data on disk or acknowledging the commit; recovery replays the log.
      Everything is written twice, and commits wait for the flush, so they are often batched.
    clip: storage-engine/write-ahead-log
    notice: Ann hears “saved” only after the log is flushed. The one write that the crash loses was never acknowledged.
    papers:
      - "ARIES: A Transaction Recovery Method Supporting Fine-Granularity Locking and Partial Rollbacks Using Write-Ahead Logging"

  - id: b-tree
    title: B-trees
    topic: Storage
    summary: A shallow, sorted index that is updated in place.
    names: [B-tree, B+-tree, B+ tree, B + -tree, B-link tree]
    common: true
    text: >-
      Finding a key on disk should take few reads. A *B-tree* keeps keys sorted in page-sized nodes with hundreds of
      children each, so three or four levels cover a huge table and range scans are cheap. Updates happen in place,
      which means that a small change rewrites a whole page, and full pages must split.
    clip: storage-engine/b-tree
    notice: When a page overflows, it splits and the tree grows wider, so a lookup still reads only two pages.
    papers: [Organization and Maintenance of Large Ordered Indexes, The Ubiquitous B-Tree, Modern B-Tree Techniques]

  - id: learned-index
    title: Learned indexes
    topic: Storage
    summary: A model predicts where a key lies in sorted data.
    names: [learned index, learned indices]
    text: >-
      An index maps a key to its position in sorted data, and a model can approximate that mapping. A *learned index*
      predicts the position, and then searches within the model's error. It can be much smaller than a B-tree if the
      keys follow a regular distribution, but insertions shift the positions and may require retraining.
    papers:
      - The Case for Learned Index Structures
    needs: [b-tree]

  - id: lsm-tree
    title: LSM trees and compaction
    topic: Storage
    summary: Writes are collected in memory, then merged into sorted files.
    names: [LSM tree, log-structured merge, =LSM, memtable, SSTable, LevelDB, RocksDB]
    near:
      RocksDB: [compaction, level, LSM, memtable, SSTable, flush, storage engine]
      LevelDB: [compaction, level, LSM, memtable, SSTable, flush, storage engine]
    unless: [Linux Security Module]
    titles: [storage engine]
    text: >-
      Updating data in place causes slow random writes. A *log-structured merge tree*, as in RocksDB, collects writes in
      memory, flushes them as immutable sorted files, and merges those in the background (*compaction*). Writes become
      sequential, but a read may have to check several files, and compaction rewrites the same data many times.
    clip: storage-engine/lsm
    notice: No file is ever modified. The same read checks two files before compaction, and one afterwards.
    papers: [The Log-Structured Merge-Tree, "LSM-based Storage Techniques: A Survey"]
    needs: [write-ahead-log]

  - id: log-structured-storage
    title: Log-structured storage
    topic: Storage
    summary: Append every update, and clean up old versions later.
    names: [log-structured, log structuring, =LFS, flash translation layer, =FTL]
    unless: [log-structured merge, log-structured protocol, Git LFS, LSM, small file benchmark]
    text: >-
      Disks and flash handle large sequential writes far better than small scattered ones. A *log-structured* store
      appends every update and keeps an index of each item's latest location, as an SSD also does internally. Old
      versions pile up, so a cleaner must copy live data elsewhere to reclaim space, competing with useful work.
    papers: [The Design and Implementation of a Log-Structured File System]

  - id: write-amplification
    title: Write amplification
    topic: Storage
    summary: How many bytes reach the disk for each byte stored.
    names: [write amplification, read amplification, space amplification]
    text: >-
      Storing one byte often means writing many, because logs, whole-page updates and compaction all copy data. *Write
      amplification* is the ratio of bytes written to the device to bytes written by the application, and it limits
      throughput and wears out SSDs. Lowering it usually raises read or space amplification, the corresponding ratios
      for reads and storage.
    clip: storage-engine/amplification
    notice: Ann writes 8 records and the disk writes 34, because every compaction copies the old ones again.
    papers: ["Designing Access Methods: The RUM Conjecture"]

  - id: bloom-filter
    title: Bloom filters
    topic: Storage
    summary: A few bits per key show when a key is certainly absent.
    names: [Bloom filter]
    text: >-
      Searching a file for a key that is not there wastes a read. A *Bloom filter* hashes each stored key to a few bits
      and sets them, so a key with any of its bits unset is certainly absent. Ten bits per key give about 1% false
      positives, but the basic filter supports neither deletion nor range queries.
    clip: storage-engine/bloom
    notice: A single 0 bit rules out “fig”. The filter lets “lime” through, because two other keys have set its bits.
    papers: [Space/Time Trade-offs in Hash Coding with Allowable Errors]

  - id: cuckoo-hashing
    title: Cuckoo hashing
    topic: Storage
    summary: Each key has two possible buckets, so a lookup checks at most two.
    names: [cuckoo hashing, cuckoo hash, cuckoo filter]
    text: >-
      Collisions make lookups slow in a nearly full hash table. In *cuckoo hashing*, each key has two candidate buckets,
      and an insertion that finds both full evicts a resident to its other bucket. A lookup reads at most two buckets,
      but an insertion may set off a long chain of moves, or force a rebuild.

  - id: buffer-pool
    title: The buffer pool
    topic: Storage
    summary: A database's own cache of disk pages.
    names: [buffer pool, buffer manager, buffer management]
    near:
      buffer management: [page, disk, database]
    text: >-
      A database is usually larger than memory. Its *buffer pool* caches disk pages, keeps (*pins*) those in use and
      writes modified ones back later, with more control over eviction and write order than the operating system offers.
      Every access pays for a lookup and a brief lock (*latch*), even when all the data fits in memory.
    clip: storage-engine/buffer-pool
    notice: Ann's update changes only the page in memory. The page on disk catches up when the pool evicts it.
    papers: [Principles of Database Buffer Management]

  - id: column-store
    title: Column stores
    topic: Storage
    summary: Storing tables by column, so that scans read less.
    names: [column store, columnar, column-oriented, Parquet]
    near:
      columnar: [storage, format, store, data, query, layout, table, file, database]
      Parquet: [column, columnar, format, file, ORC]
    text: >-
      Analytical queries scan many rows but few columns, so reading whole rows wastes bandwidth. A *column store* keeps
      each column's values together, so they compress well and a query can skip the other columns. Inserting or fetching
      a single row touches every column, so updates are usually buffered and merged in batches.
    papers:
      - "C-Store: A Column-oriented DBMS"
      - The Design and Implementation of Modern Column-Oriented Database Systems

  - id: htap
    title: Hybrid transactional and analytical processing
    topic: Storage
    summary: Running analytics on fresh data without slowing the transactions.
    names: [=HTAP, hybrid transactional and analytical, hybrid transactional/analytical]
    text: >-
      Transactions touch a few whole rows, whereas analytical queries scan a few columns of many rows, so the two have
      usually run on separate systems. An *HTAP* database serves both, often by keeping a row store and a column store
      in step. The fresher the analytical copy, the harder it is to keep the workloads from slowing each other.
    needs: [column-store]

  - id: vectorised-execution
    title: Iterators and vectorised execution
    topic: Storage
    summary: Query operators pass batches of values instead of single rows.
    names:
      [
        vectorized execution,
        vectorized query,
        vectorized processing,
        vectorized engine,
        iterator model,
        Volcano model,
        Volcano-style,
        tuple-at-a-time,
        vector-at-a-time,
      ]
    near:
      tuple-at-a-time: [operator, iterator, vector, vectorized, interpretation]
    text: >-
      In the classic *iterator* or *Volcano* model, each query operator pulls one row at a time from the one below, so
      function calls can cost more than the real work. A *vectorised* engine passes batches of about a thousand values
      through tight loops instead. It must still store each intermediate batch in memory, which compiling the query can
      avoid.
    papers: ["MonetDB/X100: Hyper-Pipelining Query Execution"]

  - id: query-compilation
    title: Query compilation
    topic: Storage
    summary: Turning a query into machine code instead of interpreting its plan.
    names: [query compilation, compiled query, compiling queries, code generation, JIT compilation]
    near:
      code generation: [query, SQL]
      JIT compilation: [query, SQL]
    text: >-
      Interpreting a query plan costs several function calls for every row. A *compiling* engine generates code for each
      query, and fuses its operators into tight loops that keep values in registers. Compiling takes time, which a short
      query may not win back, and generated code is harder to debug.
    papers:
      - Efficiently Compiling Efficient Query Plans for Modern Hardware

  - id: query-optimisation
    title: Query optimisation
    topic: Storage
    summary: Choosing the cheapest of the many plans that answer a query.
    names:
      [
        query optimization,
        query optimizer,
        cost-based optimizer,
        cost-based optimization,
        cardinality estimation,
        join order,
        access path selection,
      ]
    text: >-
      One SQL query can be run in many ways, whose costs differ by orders of magnitude. The *optimiser* enumerates join
      orders and access paths, estimates the cost of each from statistics on the data, and picks the cheapest. Errors in
      its estimates of row counts multiply across joins, so it can choose badly.
    papers:
      - Access Path Selection in a Relational Database Management System
      - The Cascades Framework for Query Optimization

  - id: lock-free
    title: Lock-free data structures
    topic: Storage
    summary: Threads share data through atomic instructions instead of locks.
    names: [lock-free, latch-free, compare-and-swap, =CAS]
    near:
      CAS: [atomic, atomically, instruction, pointer, thread, swap]
      compare-and-swap: [instruction, pointer, thread, hardware, lock-free, latch-free]
      lock-free: [thread, data structure, queue, list, hash, tree, index, atomic, CAS]
    unless: [lock-free read-only, lock-free transaction, snapshot isolation, content-addressable, CAS latency]
    text: >-
      A thread that stalls while holding a lock, or *latch*, blocks every thread that needs it. Lock-free code prepares
      a change privately and publishes it with *compare-and-swap*, an instruction that succeeds only if the old value is
      still there. Some thread always makes progress, but the losers retry, and freeing memory safely becomes difficult.
    usage: >-
      Authors differ. For data structures, *lock-free* is a guarantee that some thread always makes progress. In
      database papers it often means only that a transaction takes no locks, although it may still wait.
    papers: [Wait-Free Synchronization]

  - id: sharding
    title: Sharding
    topic: Scale
    summary: Dividing the keys among many servers.
    names: [sharding, sharded, shard, range partitioning, hash partitioning, horizontal partitioning, shared-nothing]
    unless: [GPU, optimizer state, gradient, tensor, model state, parameter]
    common: true
    titles: [partitioning]
    text: >-
      One server cannot hold all the data or serve all the requests. *Sharding* divides the keys among servers, by hash
      for an even spread or by range for efficient scans. Operations within a shard scale well, but those that span
      shards need coordination, and a popular shard can still overload its server.
    clip: shards/sharding
    notice: The hash that spread the keys over four servers also tells the router where to find Eve's key.
    papers: [The Case for Shared Nothing]

  - id: consistent-hashing
    title: Consistent hashing
    topic: Scale
    summary: Adding a server moves only a small share of the keys.
    names: [consistent hashing, consistent hash, hash ring]
    hints: [virtual node, the ring]
    text: >-
      With "hash modulo N", adding a server moves almost every key. *Consistent hashing* places servers and keys on a
      ring and gives each key to the next server clockwise, so only about 1/N of the keys move. The arcs are uneven
      unless each server takes many positions, and a popular key can still overload its server.
    clip: shards/ring
    notice: The new server takes 4 of the 20 keys from one neighbour, whereas hash modulo N would move 16.
    guide: classics/chord
    section: Every key belongs to the next node
    papers: [Consistent Hashing and Random Trees]
    needs: [sharding]

  - id: dht
    title: Distributed hash tables
    topic: Scale
    summary: Finding a key among many peers in a few hops.
    names: [distributed hash table, =DHT, =Chord, Kademlia, finger table]
    near:
      Chord: [peer, ring, lookup, DHT, overlay, hashing, routing, node]
    text: >-
      In a large peer-to-peer network, no node can keep track of all the others. In a *distributed hash table*, each
      knows a few peers at exponentially growing distances, and forwards a lookup to the one closest to the key. A
      lookup takes about log N hops, and routing tables need constant repair as nodes come and go.
    clip: chord/lookup
    until: found
    notice: Each node owns a range of keys and knows only a few peers, yet a lookup finds the owner in a few hops.
    guide: classics/chord
    section: Finding a key without a directory
    papers:
      - "Chord: A Scalable Peer-to-peer Lookup Service for Internet Applications"
      - "Chord: A Scalable Peer-to-peer Lookup Protocol for Internet Applications"
    needs: [consistent-hashing]

  - id: look-aside-cache
    title: Look-aside caching
    topic: Scale
    summary: The application checks a cache before it asks the database.
    names: [look-aside cache, look-aside caching, cache-aside, memcache, thundering herd, cache stampede]
    unless: [translation look-aside, TLB, cache line, cache coherence]
    common: true
    titles: [caching]
    text: >-
      A busy site's database cannot serve every read. The application checks a cache first, fills it from the database
      on a miss, and deletes the entry after a write. A fill that races with a write can leave stale data behind, and a
      miss on a popular key sends a *thundering herd* of identical queries to the database.
    clip: memcache/figure-1
    notice: Bob's miss fills the cache, Ann's read hits it, and her write deletes the entry instead of updating it.
    guide: systems/memcache
    section: A cache that knows nothing about the database
    papers: [Scaling Memcache at Facebook]

  - id: cache-eviction
    title: Cache eviction
    topic: Scale
    summary: Guessing which cached item is least likely to be needed again.
    names:
      [
        eviction policy,
        replacement policy,
        cache replacement,
        page replacement,
        replacement strategy,
        admission policy,
        least recently used,
        =LRU,
        =LFU,
      ]
    near:
      replacement strategy: [cache, page, buffer]
      admission policy: [cache]
      replacement policy: [cache, page, buffer]
    common: true
    text: >-
      A full cache must drop something, and cannot know what will be requested next. *LRU* evicts the item that was used
      least recently, and *LFU* the one used least often. One large scan can flush an LRU cache, LFU is slow to forget,
      and the bookkeeping on every hit can become a bottleneck.

  - id: skew
    title: Skewed workloads
    topic: Scale
    summary: A few popular keys receive much of the traffic.
    names: [Zipf, Zipfian, skewed workload, workload skew, skewed access, hot key]
    common: true
    text: >-
      Real requests are not spread evenly, so a few *hot keys* receive much of the traffic. Benchmarks imitate this with
      a *Zipf* distribution, in which the k-th most popular key is requested in proportion to 1/k^θ, often with θ =
      0.99. Higher skew helps caches, but overloads single shards and makes transactions conflict more often.
    clip: shards/hot-key
    notice: Eve's key overloads whichever server holds it, so adding a fifth server only moves the problem.
    papers: [Quickly Generating Billion-Record Synthetic Databases]

  - id: tail-latency
    title: Tail latency
    topic: Scale
    summary: Why the slowest requests matter more than the average.
    names: [tail latency, tail latencies, 99th percentile, 99.9th percentile, p99, hedged request]
    common: true
    text: >-
      An average hides the slow requests, so papers report the *tail*, such as the 99th percentile (p99), which only 1%
      exceed. It matters when a request needs many servers: if each of 100 is independently slow 1% of the time, 63%
      of requests are slow. Shortening the tail takes spare capacity or duplicate (*hedged*) requests.
    clip: shards/tail-latency
    notice: Each server is slow one time in a hundred, yet 63 of 100 requests to a hundred servers are slow.
    guide: summer-2021/s6
    section: "Hedging: a second request before the first has failed"
    papers: [The Tail at Scale]

  - id: straggler
    title: Stragglers
    topic: Scale
    summary: One slow worker holds up a whole parallel step.
    names: [straggler, backup task]
    text: >-
      A parallel step finishes only when its slowest worker does, so one overloaded or faulty machine, a *straggler*,
      delays all the others. The usual remedies are to run a second copy of its task and take the first result, or to
      replace the machine. Both need spare capacity, and neither helps if the task itself is too large.
    clip: mapreduce/backup-task
    notice: The whole job waits for W2, until W1 runs a second copy of its task and finishes first.
    guide: systems/mapreduce
    section: A slow worker gets the same treatment
    papers: ["MapReduce: Simplified Data Processing on Large Clusters"]

  - id: mapreduce
    title: MapReduce
    topic: Scale
    summary: Batch jobs as parallel map and reduce tasks that can be rerun.
    names: [MapReduce]
    text: >-
      Processing a huge data set means splitting the work and surviving failed machines. In MapReduce, *map* tasks turn
      records into key-value pairs, a *shuffle* groups them by key, and *reduce* tasks combine each group; a failed task
      is simply rerun. Every stage goes through disk, so iterative and interactive jobs are slow.
    clip: mapreduce/figure-1
    until: done
    notice: The workers count in parallel, and all the counts for a word go to the same reducer.
    guide: systems/mapreduce
    section: Two functions for a thousand machines
    papers: ["MapReduce: Simplified Data Processing on Large Clusters"]

  - id: spark
    title: Spark and lineage
    topic: Scale
    summary: Lost results are recomputed from the steps that produced them.
    names: [=Spark, resilient distributed dataset, =RDD]
    near:
      Spark: [Apache, job, query, cluster, Hadoop, MapReduce, SQL, RDD, analytics, engine]
    unless: [DGX Spark]
    text: >-
      Writing every intermediate result to replicated storage makes multi-step jobs slow. Spark keeps results in memory
      and records their *lineage*, the steps that produced them, so that it can recompute any piece that is lost. The
      steps must be deterministic, and recovery can be expensive after many steps or a *shuffle*, which regroups data
      across machines.
    clip: spark/narrow
    until: done
    notice: W2 crashes, and its partition is recomputed from the steps that produced it. Nothing had been replicated.
    guide: systems/spark
    section: A worker loses its memory
    papers: ["Resilient Distributed Datasets: A Fault-Tolerant Abstraction for In-Memory Cluster Computing"]
    needs: [mapreduce]

  - id: stream-processing
    title: Stream processing
    topic: Scale
    summary: Updating results continuously as events arrive.
    names: [stream processing, stream processor, streaming dataflow, continuous query, event-time]
    near:
      event-time: [watermark, window]
    text: >-
      A batch job answers only once all of its input is in. A *stream processor* updates its results as events arrive,
      usually over *windows* of time. Events come late and out of order, so it must trade prompt answers against
      complete ones, and it must recover its state after a crash without counting an event twice.

  - id: cluster-scheduling
    title: Cluster scheduling
    topic: Scale
    summary: Deciding which machine runs each task in a shared cluster.
    names: [cluster scheduler, cluster scheduling, cluster manager, cluster management system, bin packing]
    near:
      bin packing: [task, job, scheduler]
      cluster manager: [task, job, scheduler]
    text: >-
      Giving each service its own machines leaves most of them idle. A *cluster scheduler* packs the tasks of many jobs
      onto shared machines, restarts those that fail, and may preempt batch work for urgent services. Tighter packing
      saves machines, but tasks interfere with each other and there is less room for bursts.
    papers:
      - Large-scale cluster management at Google with Borg

  - id: distributed-file-system
    title: GFS and HDFS
    topic: Scale
    summary: Huge files as replicated chunks, tracked by one metadata server.
    names: [=GFS, =HDFS, Google File System, Hadoop Distributed File System, =Colossus]
    unless: [Global File System]
    text: >-
      Some files are too large for one machine, and large clusters see failures daily. GFS and its descendants split
      files into large replicated chunks, and clients ask a metadata server where a chunk is before talking directly to
      the servers that hold it. The design favours long reads and appends over small files and random writes.
    clip: gfs/figure-2
    until: done
    notice: The master only says which servers hold a chunk of the file, and Ann sends her data straight to them.
    guide: systems/gfs
    section: One master, which never touches the data
    papers: [The Google File System, The Hadoop Distributed File System]

  - id: shared-log
    title: Shared logs (Kafka)
    topic: Scale
    summary: An ordered, replayable sequence of events that many services read.
    names: [=Kafka, shared log, distributed log]
    near:
      Kafka: [log, topic, stream, streaming, message, partition, broker, consumer, queue]
    text: >-
      Many services need to see the same events in the same order. A *shared log* stores them as a replicated,
      append-only sequence, which each reader consumes at its own pace from a numbered position, or *offset*. A single
      order limits throughput, so Kafka splits the log into partitions and orders records only within each.
    guide: systems/kafka
    section: A log instead of a queue
    papers: ["Kafka: a Distributed Messaging System for Log Processing"]

  - id: disaggregated-storage
    title: Disaggregated storage
    topic: Scale
    summary: Compute nodes keep their data in a shared storage service.
    names:
      [
        disaggregated storage,
        storage disaggregation,
        separation of compute and storage,
        separation of storage and compute,
        separate compute and storage,
        separates compute and storage,
        separates storage and compute,
        shared-disk,
      ]
    near:
      shared-disk: [database, DBMS, shared-nothing]
    text: >-
      When every server owns its disks, compute and storage must grow together, and replacing a server means copying its
      data. *Disaggregation* moves the data to a shared storage service, so that compute nodes can come and go quickly.
      Every cache miss and durable write then crosses the network.
    papers: [Flash Storage Disaggregation]

  - id: rdma
    title: RDMA and kernel bypass
    topic: Scale
    summary: Using the network without going through the operating system.
    names: [=RDMA, remote direct memory access, =RoCE, kernel bypass, =DPDK]
    text: >-
      On a fast network, the operating system takes longer than the wire. *Kernel bypass* lets a program use the network
      card directly, and *RDMA* goes further by reading or writing another machine's memory without involving its CPU.
      Round trips fall to a few microseconds, but this needs special hardware, and the remote operations are very
      limited.
    papers: ["FaRM: Fast Remote Memory"]

  - id: transformer
    title: Transformers and attention
    topic: Machine learning systems
    summary: The neural network architecture behind language models.
    names: [transformer, self-attention, multi-head attention, attention layer]
    near:
      transformer: [model, layer, attention, token, training, language, architecture]
    common: true
    text: >-
      A word's meaning can depend on distant words. A *transformer* is a stack of layers in which each *token*, or word
      fragment, draws on the others (*attention*) and then passes through a small neural network. The work is mostly
      matrix multiplication, which suits GPUs, but attention's cost grows with the square of the sequence length.
    guide: summer-2021/s1
    section: The same task, at a vastly larger scale
    papers: [Attention Is All You Need]

  - id: data-parallelism
    title: Data-parallel training
    topic: Machine learning systems
    summary: Each GPU trains a copy of the model on different examples.
    names: [data parallelism, data-parallel, parameter server]
    near:
      data parallelism: [training, gradient, GPU, model, minibatch]
      data-parallel: [training, gradient, GPU, minibatch]
    unless: [SIMD]
    hints: [gradient, all-reduce]
    text: >-
      One GPU would take too long to train a large model. In *data parallelism*, each GPU holds a full copy and
      processes different examples, and their updates (*gradients*) are averaged at every step, directly or through a
      central *parameter server*. The model must fit on one GPU, and each step exchanges data as large as the model.
    clip: training-step/data
    notice: The four gradients differ, but every GPU applies their average, so the copies of the model stay identical.
    papers: [Large Scale Distributed Deep Networks]

  - id: all-reduce
    title: All-reduce and other collectives
    topic: Machine learning systems
    summary: How every GPU gets the sum of all the GPUs' gradients.
    names: [all-reduce, all-gather, reduce-scatter, collective communication]
    text: >-
      Every GPU needs the sum of all the GPUs' gradients, and a central server would be a bottleneck. A ring
      *all-reduce* passes chunks between neighbours, first summing them (*reduce-scatter*) and then distributing the
      sums (*all-gather*). Each GPU sends at most twice the data's size however many take part, but all must wait for
      the slowest.
    clip: training-step/all-reduce
    notice: After three rounds each GPU has one finished sum, and after three more it has all four.
    papers: [Bandwidth Optimal All-reduce Algorithms for Clusters of Workstations]
    needs: [data-parallelism]

  - id: model-parallelism
    title: Model parallelism
    topic: Machine learning systems
    summary: Dividing a model that is too large for one GPU.
    names: [model parallelism, model-parallel, 3D parallelism, hybrid parallelism]
    near:
      hybrid parallelism: [GPU, training, model]
    unless: [tensor model parallelism, tensor-model-parallel, pipeline model parallelism, pipeline-model-parallel]
    text: >-
      The largest models do not fit in one GPU's memory. *Model parallelism* divides the model itself, between layers
      (*pipeline parallelism*) or within them (*tensor parallelism*), and is called *3D parallelism* when both are
      combined with data parallelism. Intermediate results must then travel between GPUs, so the best split depends on
      the network.
    clip: training-step/layers
    notice: The model fits once its layers are divided among four GPUs, but three of them are always waiting.
    papers: [Large Scale Distributed Deep Networks]
    needs: [data-parallelism]

  - id: pipeline-parallelism
    title: Pipeline parallelism
    topic: Machine learning systems
    summary: Each GPU runs some layers, and microbatches keep them all busy.
    names:
      [
        pipeline parallelism,
        pipeline-parallel,
        pipeline model parallelism,
        pipeline bubble,
        =GPipe,
        =1F1B,
        inter-operator parallelism,
        inter-op parallelism,
      ]
    near:
      pipeline parallelism: [GPU, training, layer, model, microbatch]
      pipeline-parallel: [GPU, training, layer, model, microbatch]
      inter-operator parallelism: [GPU, layer, model, LLM]
      pipeline bubble: [GPU, training, layer, microbatch, stage, prefill]
    unless: [query]
    text: >-
      A large model does not fit on one GPU. *Pipeline parallelism* gives each GPU a run of consecutive layers, and
      splits a batch into *microbatches* so that all the stages can work at once. Little data crosses between stages,
      but GPUs sit idle while the pipeline fills and drains, which is called the *bubble*.
    clip: training-step/pipeline
    notice: Four microbatches cut the idle time from 75% to 43%, and what remains is the bubble.
    papers: ["GPipe: Efficient Training of Giant Neural Networks using Pipeline Parallelism"]
    needs: [data-parallelism]

  - id: tensor-parallelism
    title: Tensor parallelism
    topic: Machine learning systems
    summary: Several GPUs each compute part of the same layer.
    names:
      [
        tensor parallelism,
        tensor-parallel,
        tensor model parallelism,
        tensor-model-parallel,
        intra-operator parallelism,
        intra-op parallelism,
        intra-layer model parallelism,
      ]
    near:
      intra-operator parallelism: [GPU, layer, model, LLM]
    unless: [query]
    text: >-
      Even a single layer can be too large or too slow for one GPU. *Tensor parallelism* splits each weight matrix
      across several GPUs, which compute their shares at the same time and combine the results. They must communicate in
      every layer, so it is usually confined to the fast links within one server.
    clip: training-step/tensor
    notice: Each GPU computes a quarter of a layer's output, and they must exchange their pieces before the next layer.
    papers: ["Megatron-LM: Training Multi-Billion Parameter Language Models Using Model Parallelism"]
    needs: [all-reduce]

  - id: sharded-training
    title: Sharded training (ZeRO, FSDP)
    topic: Machine learning systems
    summary: Each GPU stores only a slice of the weights and optimiser state.
    names: [=ZeRO, =FSDP, fully sharded data parallel, zero redundancy optimizer]
    text: >-
      Data parallelism stores the same weights, gradients and optimiser state on every GPU. FSDP and ZeRO's most
      aggressive stage give each GPU only a slice, and gather a layer's weights just before it runs. The memory that
      each GPU needs for this state is divided by the number of GPUs, while communication rises by about half.
    papers: ["ZeRO: Memory Optimizations Toward Training Trillion Parameter Models"]
    needs: [data-parallelism, all-reduce]

  - id: kv-cache
    title: The KV cache, prefill and decoding
    topic: Machine learning systems
    summary: Keeping earlier tokens' results so that each new token is cheap.
    names: [KV cache, key-value cache, PagedAttention, prefill]
    near:
      KV cache: [token, LLM, attention, GPU, prefill, decoding, inference]
      key-value cache: [token, LLM, attention, GPU, prefill, decoding]
      prefill: [token, LLM, decoding, decode, GPU, prompt]
    text: >-
      A language model generates one token at a time, and each needs intermediate results (*keys* and *values*) from all
      earlier ones. These are computed for the whole prompt at once (*prefill*), kept in the *KV cache* and extended
      with each new token (*decoding*). The cache keeps growing, so GPU memory limits how many requests run together.
    clip: training-step/kv-cache
    notice: With the cache, each new token needs only one new entry, but the cache keeps growing.
    papers: [Efficiently Scaling Transformer Inference]
    needs: [transformer]

  - id: continuous-batching
    title: Continuous batching
    topic: Machine learning systems
    summary: Requests join and leave the batch after every token.
    names: [continuous batching, iteration-level scheduling, iteration-level batching, in-flight batching]
    text: >-
      Requests to a language model need different numbers of tokens, so a fixed batch waits for its longest member.
      *Continuous batching* re-forms the batch after every token, letting finished requests leave and new ones join. The
      GPU stays busy, but processing a newcomer's prompt can stall the requests that are already running.
    papers: ["Orca: A Distributed Serving System for Transformer-Based Generative Models"]
    needs: [kv-cache]

  - id: lora
    title: Low-rank adaptation (LoRA)
    topic: Machine learning systems
    summary: Fine-tuning a small adapter instead of the whole model.
    names: [=LoRA, low-rank adaptation, low-rank adapter]
    text: >-
      Fine-tuning every weight of a large model yields a full copy for each task. *LoRA* freezes the weights and learns
      each change as the product of two thin matrices, an *adapter* that is a tiny fraction of the model's size. Many
      adapters can share one base model, but unless they are merged into it, each request needs extra multiplications.
    papers: ["LoRA: Low-Rank Adaptation of Large Language Models"]
    needs: [transformer]

  - id: mixture-of-experts
    title: Mixture of experts
    topic: Machine learning systems
    summary: Each token uses only a few of many subnetworks.
    names: [mixture of experts, =MoE, expert parallelism]
    near:
      MoE: [expert, layer, model, token]
    text: >-
      A larger model normally costs more computation for every token. A *mixture of experts* replaces a layer's one
      network with many, and a router sends each token to only a few. All the experts still occupy memory, tokens must
      travel to the GPUs that hold theirs, and popular experts become hot spots.
    papers: ["Outrageously Large Neural Networks: The Sparsely-Gated Mixture-of-Experts Layer"]
    needs: [transformer]
