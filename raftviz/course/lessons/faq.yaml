# Common questions, in page order. `phrasings` are model-written, and only searched. `show.title` is the step's English title, so that a
# test notices when the step moves.

groups:
  first: First questions
  majorities: Majorities and cluster size
  elections: Elections
  partitions: Partitions
  log: The log
  disks: Disks and snapshots
  clients: Clients and reads
  members: Changing the cluster
  paxos: Paxos
  zab: ZAB and ZooKeeper
  commit: Two-phase commit

questions:
  what-is-raft:
    group: first
    question: What is Raft?
    phrasings: |
      how does the Raft algorithm work
      Raft explained simply for beginners
      overview of the Raft protocol
      what is Raft used for
      Raft in simple terms or plain English
      basic idea of Raft, an introduction
      raft
      explain raft
      can someone explain Raft like I'm five
      how does raft work
      what does Raft do
      what is the Raft consensus algorithm
      I'm new to distributed systems, what is Raft all about
      Raft in a nutshell
      give me a short summary of Raft
      what are the main parts of Raft
      how does Raft reach consensus
      what's the point of Raft
      what does Raft stand for or mean
      help me understand the Raft protocol at a high level
      where do I start learning Raft
    answer: >-
      Raft is a consensus algorithm that keeps the same log of commands on several nodes. An elected leader copies each
      command to the others, and every node applies the committed commands in the same order. The cluster keeps working
      while a majority of its nodes are up and can communicate promptly.
    source: "Raft §2, §5"
    show: {lesson: what-is-consensus, step: 1, title: "Three computers, one store"}

  what-is-consensus:
    group: first
    question: What problem does consensus solve?
    phrasings: |
      what is distributed consensus
      why do we need a consensus algorithm
      how do servers agree on a value
      what is state machine replication
      purpose of a replicated log
      what problem does an agreement protocol like Paxos, Raft or ZAB solve
      how to keep replicas or machines in sync
      why must the state machine be deterministic
      consensus
      what does consensus mean
      what is consensus in distributed systems
      why is consensus needed
      why is it hard for computers to agree
      what is a consensus protocol good for
      what is a replicated state machine
      why do we need a log at all
      why replicate a log instead of the data itself
      when would I actually need something like Paxos or Raft
      what exactly are the nodes agreeing on
      what is the consensus problem
      why must all replicas run the same commands in the same order
      what is the state machine in Raft
      how is consensus related to replication
    answer: >-
      Consensus gets several nodes to agree on one value, or one sequence of commands, even when some crash or messages
      are lost. If the nodes start in the same state and apply the same deterministic commands in the same order, they
      behave like one reliable machine. This is called a replicated state machine.
    source: "Raft §2"
    show: {lesson: what-is-consensus, step: 10, title: The logs disagree}

  raft-in-practice:
    group: first
    question: Which real systems use Raft?
    phrasings: |
      who uses Raft in production
      real world examples and applications of Raft
      which databases use Raft
      do etcd, Kubernetes and Consul use Raft
      practical use cases for Raft
      which products, projects or companies implement Raft
      what kind of data is stored in a Raft cluster
      where is Raft used
      is Raft used in the real world
      does anybody actually run this in production
      examples of systems built on Raft
      does Kubernetes use Raft
      what does etcd use Raft for
      what software uses a consensus algorithm
      what can I build with Raft
      is Raft used in industry
      which open source projects are based on Raft
      does CockroachDB or TiKV use Raft
      real life use of Raft
      what are typical applications of consensus
      do big companies use Raft
      how do real databases make use of Raft
    answer: >-
      etcd, Consul, CockroachDB and TiKV all use Raft, and Kubernetes keeps its cluster state in etcd. Coordination
      services use it for small but critical data, such as configuration and locks. Large databases split their data
      into shards, and run a separate Raft group for each shard.
    source: "etcd, Consul, CockroachDB and TiKV documentation"

  costs:
    group: first
    question: What are Raft's drawbacks?
    phrasings: |
      disadvantages and limitations of Raft
      downsides, weaknesses and tradeoffs of Raft
      is the leader a bottleneck
      when not to use Raft
      problems, cons and overhead of Raft
      does every node store a full copy of all the data
      does all write traffic and load go through a single leader
      what is bad about Raft
      Raft limitations
      what are the cons of using Raft
      why would someone not use Raft
      doesn't the leader get overloaded
      won't a single leader limit throughput
      what does Raft cost
      what are the weak points of Raft
      is Raft slow
      if everything goes through one node, isn't that a bottleneck
      what problems does Raft not solve
      criticism of Raft
      what are the trade-offs of a strong leader
      is it wasteful that every server keeps all the data
      when is Raft a bad fit
    answer: >-
      Every write goes through one leader and waits for a majority, which limits throughput and adds latency. Each node
      stores all the data, so adding nodes does not add capacity. Writes pause when the leader fails, and stop if no
      majority can communicate. Raft also trusts every node to follow the protocol.
    source: "dissertation §3.9, §10.3, §11.7.1"
    show: {lesson: more-servers, step: 5, title: Nine nodes}

  cap:
    group: first
    question: Is Raft strongly consistent, and where does it stand in the CAP theorem?
    phrasings: |
      is Raft CP or AP
      does Raft guarantee strong consistency
      consistency or availability, which does Raft choose
      does Raft or Paxos violate the CAP theorem
      is Raft eventually consistent or linearizable
      is Raft highly available and partition tolerant
      does consensus sacrifice availability
      CAP theorem
      Raft and CAP
      is Raft consistent
      is Paxos CP or AP
      which two of CAP does Raft give
      what consistency level does Raft provide
      is Raft strong or eventual consistency
      how can Raft be both consistent and available in a partition
      does Raft beat the CAP theorem
      is Raft linearizable
      how is Raft strongly consistent if only a majority has the write
      does Raft give up availability
      where do consensus algorithms fit in CAP
      is a Raft cluster always available
      what consistency guarantees do I get from Raft
    answer: >-
      Yes, Raft can provide strong consistency (linearizability), and in CAP terms it is CP: during a partition, it
      gives up availability on any side without a majority. Retried commands must be deduplicated, and reads need
      confirmation from a majority or a valid lease. A read from one node's local state, without that check, can be
      stale. Multi-Paxos is similar.
    source: "Raft §2, §8; Gilbert and Lynch 2002"
    show: {lesson: two-sides, step: 8, title: Reading from the stale leader}

  flp:
    group: first
    question: If FLP says that consensus is impossible, how can Raft and Paxos work?
    phrasings: |
      what does the FLP impossibility result mean
      how does Raft get around FLP
      does Paxos contradict or violate FLP
      is termination guaranteed in an asynchronous system
      why is consensus impossible with one faulty process
      do Raft and Paxos guarantee liveness or only safety
      Fischer, Lynch and Paterson theorem in practice
      FLP
      FLP impossibility
      what is the FLP theorem
      I thought consensus was impossible
      how can Paxos exist if consensus is proven impossible
      doesn't FLP say that Raft can't work
      why doesn't FLP apply to real systems
      how do timeouts circumvent the impossibility result
      can consensus be solved in an asynchronous network
      does Raft assume a synchronous or asynchronous network
      what is partial synchrony
      does Raft guarantee progress
      safety vs liveness in consensus
      which property does Paxos give up to escape FLP
      why can't a deterministic algorithm always reach a decision
    answer: >-
      They stay safe under any timing, but guarantee progress only when the network is timely enough. FLP says that no
      deterministic consensus algorithm can guarantee a decision if delays are unbounded and even one node may crash. It
      does not say that every run gets stuck. In practice, delays usually settle down long enough for one leader to
      finish.
    source: "FLP §1; Paxos Made Simple §2.4"
    show: {lesson: flp, step: 10, title: The adversary stops}

  raft-proof:
    group: first
    question: Has Raft been proven correct?
    phrasings: |
      is there a formal proof of Raft's safety
      how do we know that Raft is correct
      how does the safety argument of the Raft paper work
      has Raft been verified or model checked with TLA+ or Coq
      is Raft correct
      proof of Raft
      is Raft formally verified
      why is Raft safe
      how can I be sure that Raft really works
      where is the TLA+ spec of Raft
      how is state machine safety proved
      has anybody proved that Raft never loses data
      I don't follow the proof by contradiction in the safety argument
      correctness proof for the Raft algorithm
      is there a machine-checked proof
      what are Raft's safety guarantees based on
      can Raft be mathematically shown to be right
      what does the Verdi proof cover
      can I trust Raft to have no bugs in the algorithm
    answer: >-
      Yes, its safety has: no two nodes apply different commands at the same index. The proof rests on overlapping
      majorities: once an entry is committed, every later leader needs a vote from a node that stores it. Ongaro's proof
      uses a TLA+ specification, and omits membership changes and snapshots. The Verdi project later machine-checked a
      proof in Coq.
    source: "Raft §5.4.3, §9.2; dissertation §8.1; Woos et al. 2016"

  byzantine:
    group: first
    question: What happens if a node lies or is hacked?
    phrasings: |
      is Raft Byzantine fault tolerant
      can Raft or Paxos handle a malicious server
      what if the leader is compromised or sends fake messages
      crash faults versus Byzantine failures
      a malicious node gets elected leader and tampers with the data
      can an attacker cheat, forge votes or fake its term or log
      is Raft secure with untrusted, rogue or dishonest peers
      why 3f+1 nodes for BFT
      Byzantine faults
      what is a Byzantine failure
      what if a node is malicious
      what if a server lies
      does Raft tolerate bad actors
      can a hacked node take over the cluster
      what stops a node from claiming to be the leader
      what prevents a candidate from lying about its log or its votes
      does Paxos handle Byzantine generals
      can I use Raft for a public blockchain with untrusted nodes
      what if a buggy node sends wrong or corrupted messages
      Raft vs Byzantine fault tolerance
      does Raft assume that all nodes are honest
      what if the leader is evil
      what kinds of failures does Raft not tolerate
    answer: >-
      Raft's guarantees no longer hold: a single lying node can make the others apply different commands. Raft, Paxos
      and ZAB assume that nodes may crash but never break the protocol. Tolerating liars takes a Byzantine
      fault-tolerant protocol, such as PBFT, which needs 3f+1 nodes to tolerate f faulty ones.
    source: "Raft §2; Castro and Liskov §3"
    show: {lesson: lying-node, step: 8, title: The lie outlives the liar}

  backup:
    group: first
    question: Why not just keep a backup?
    phrasings: |
      primary-backup replication versus consensus
      why is master-slave replication not enough
      why use Raft instead of a standby server
      Raft versus ordinary database replication
      why use Paxos or ZooKeeper instead of simple failover to a secondary
      synchronous or asynchronous replication versus Raft
      can a standby be promoted automatically when the primary dies
      why not just use a primary and a replica
      why isn't a backup server enough
      what's wrong with master slave
      how is Raft different from normal replication
      Raft vs primary backup
      why do I need consensus if I have a hot standby
      why can't the secondary simply take over when the primary is down
      how is this better than MySQL or Postgres replication
      isn't leader follower replication the same as Raft
      what goes wrong with simple failover
      can't I just copy the data to a second machine
      why does asynchronous replication lose writes
      active passive vs consensus
      why not just mirror the database
      what does Paxos add over master-slave replication
    answer: >-
      A backup cannot tell whether the primary has crashed or is just unreachable, so taking over can leave two
      primaries accepting writes. Also, a primary that does not wait for its backup can lose acknowledged writes, and
      one that waits stalls when the backup fails. Consensus solves these problems by requiring a majority for both
      elections and commits.
    source: "PostgreSQL manual, Failover and Synchronous Replication; Raft §2"
    show: {lesson: just-a-backup, step: 10, title: Both primaries accept writes}

  ask-everyone:
    group: first
    question: Why not ask every replica and trust the majority, without consensus?
    phrasings: |
      why need Paxos or Raft if clients can take the most common answer
      why is a simple majority vote not enough
      why not just write to a majority and read from a majority
      why not broadcast each write to all servers
      why not just ask all the nodes and take the majority answer
      can't the client write to every server itself
      why isn't quorum reading and writing enough
      quorum vs consensus
      what is the difference between Paxos and a W+R>N quorum
      why not simply vote on the value
      why do we need a protocol if we can just count the answers
      why can't clients send their update to all replicas directly
      is majority voting the same as consensus
      why not use timestamps and let the last write win
      what goes wrong if everyone just broadcasts their value
      can I get consistency with quorums alone, without Raft
      why is consensus more complicated than taking a vote
      why not read from all and pick the most frequent value
      do plain reads and writes need consensus
    answer: >-
      The replicas may have no majority answer, because concurrent writes can reach them in different orders. Plain
      reads and writes can still work without consensus, if writes carry timestamps and each read writes its value back
      to a majority (ABD). But commands that depend on the current value, such as compare-and-set or an increment, need
      consensus on their order.
    source: "Paxos Made Simple §2.2, §3; Attiya, Bar-Noy and Dolev 1995; Herlihy 1991"

  majority:
    group: majorities
    question: Why does a decision need a majority?
    phrasings: |
      what is a quorum
      why more than half of the servers, n/2+1
      why must quorums overlap or intersect
      why not wait for all nodes to agree
      why do Raft, Paxos and ZooKeeper require a majority quorum
      why is exactly half or a minority not enough
      can the quorum be smaller or larger than a majority
      why not require a unanimous decision from every replica
      quorum
      why majority
      what does quorum mean
      why do we need a majority
      why is a majority enough
      why more than 50 percent
      what is so special about a majority
      why don't we need all nodes to agree
      why do two majorities always overlap
      how do I calculate the quorum size
      what counts as a majority
      could we use fewer than half of the nodes
      how does a quorum guarantee consistency
      why does Paxos need a majority of acceptors
      is a quorum the same thing as a majority
    answer: >-
      Any two majorities share at least one node, which carries an earlier decision into a later one. In Raft, this
      prevents two leaders in one term and protects committed entries. Waiting for every node would let one crash stop
      the cluster. Other quorum sizes can be safe too, but none can both elect and commit with more nodes down.
    source: "Raft §5.2, §5.4; Flexible Paxos §4"
    show: {lesson: what-is-consensus, step: 12, title: The logs agree again}

  odd-size:
    group: majorities
    question: Why do clusters usually have an odd number of nodes?
    phrasings: |
      why 3, 5 or 7 servers
      can a cluster have an even number of nodes, such as 4 or 6
      how many servers do I need
      how many failures can a cluster tolerate
      why 2f+1 replicas
      recommended cluster or ensemble size for Raft, Paxos or ZooKeeper
      is 4 nodes better or worse than 3
      6 nodes split evenly, 3 and 3, can both halves take writes
      how many members can go down or be lost
      why an odd number
      why 3 or 5 nodes
      why not 4 nodes
      is an even number of servers bad
      how many nodes should my cluster have
      how many nodes can fail
      how many failures can 5 nodes survive
      why does ZooKeeper need an odd number of servers
      what happens with an even cluster size
      does a fourth server add any fault tolerance
      why do we need 2f+1 nodes to tolerate f failures
      what is the best cluster size
      should I run three or five replicas
      how many servers can crash before it stops working
      does Raft work with an even number of members
    answer: >-
      A cluster with an even number of nodes tolerates no more failures than one with a node fewer. Three nodes need two
      for a majority and four need three, so both tolerate one failure. In general, tolerating f crashes takes 2f+1
      nodes. An even size is still safe, but an equal split leaves neither side with a majority.
    source: "Raft §2, §5.1"

  two-nodes:
    group: majorities
    question: Is a cluster of two nodes useful?
    phrasings: |
      can Raft run with only 2 servers
      two-node cluster, one fails
      minimum number of nodes
      why at least three servers
      one of two nodes crashed, why doesn't the other become leader
      high availability and failover with a pair of machines
      what is the quorum of 2 replicas
      smallest fault-tolerant Raft, Paxos or ZooKeeper cluster
      2 node cluster
      can I use just two nodes
      does Raft work with two servers
      why are 2 nodes not enough
      why do I need at least 3 nodes
      what is the minimum cluster size
      I have two machines, can I get high availability
      with two nodes, what happens if one goes down
      is two better than one
      how does leader election work with only two nodes
      what is the majority of two
      what's the fewest servers I can run
      can a two-server ZooKeeper ensemble survive a failure
      why can't a two node setup fail over
      can two nodes reach consensus
    answer: >-
      Not for staying available: a majority of two is two, so if either node fails, the other can neither commit writes
      nor win an election. The cluster is still safe, and it keeps two copies of every committed entry. You need at
      least three nodes to keep working after a failure.
    source: "Raft §2, §5.2"

  single-node:
    group: majorities
    question: Can a cluster have just one node?
    phrasings: |
      can Raft, Paxos or ZooKeeper run on a single server
      does a single-node cluster elect itself leader
      how does a standalone node commit with no followers or peers
      what is the quorum of a cluster of size 1
      one node cluster
      single node Raft
      can I run Raft on one machine
      does it work with only one server
      can a lone node become the leader
      who votes if there is only one node in the cluster
      how do entries get committed when there are no followers
      can I start with one node and add more later
      is a one-member cluster valid
      can I use a single instance for development
      how to bootstrap a cluster from a single node
      is one node a majority
      does consensus make sense with a single replica
      my only node never becomes leader because it has no peers
      standalone mode with just 1 server
    answer: >-
      Yes, a majority of one is one, so the node elects itself and commits each entry as soon as it has saved it. It
      tolerates no failures: the service stops while the node is down, and losing its disk loses the data. A cluster can
      start this way, and then grow through membership changes.
    source: "dissertation §4.4"

  majority-down:
    group: majorities
    question: What happens when most of the nodes are down?
    phrasings: |
      what if a majority of the servers fail
      cluster lost quorum
      more than half of the nodes crash or die
      2 of 3 or 3 of 5 nodes are offline
      only one server is left
      why does the last surviving node stop working when two of three are down
      no leader after I kill or shut down half of the nodes
      can Raft, Paxos or ZooKeeper make progress without a quorum
      the leader cannot reach or replicate to a majority, writes hang
      what if the majority is down
      quorum lost
      what happens if 2 out of 3 nodes fail
      what if more than half of the servers crash
      what if all the followers die
      does the cluster still work without a majority
      three of five nodes are dead, now what
      can the leader commit if most followers are offline
      why does my cluster stop accepting writes when two nodes are down
      what if only the leader is alive
      can the last node standing keep serving
      what if too many nodes fail
      how do I recover after losing quorum
      what happens if there aren't enough nodes to form a majority
      what if the leader doesn't get a majority of acks
    answer: >-
      The cluster can neither commit new writes nor elect a leader until a majority is back. Committed entries are safe
      as long as the disks survive. To see this in a five-node sandbox, crash three followers once there is a leader,
      and then send the leader a write. It stays uncommitted.
    source: "Raft §2"

  crashed-count:
    group: majorities
    question: Do crashed nodes still count when the majority is calculated?
    phrasings: |
      majority of all servers or only the live ones
      does the quorum size shrink when a node dies
      are dead or offline nodes counted in the quorum
      how is the majority calculated after a failure
      is the quorum based on the total cluster size or on the remaining members
      are unreachable peers removed from the majority automatically
      does a Raft, Paxos or ZooKeeper majority include failed replicas
      why can't the survivors form a new, smaller quorum
      do dead nodes count toward the majority
      is it a majority of live nodes or of all nodes
      does the majority change when a server goes down
      if 2 of 5 fail, is the majority now 2 of 3
      majority of what exactly
      how does a node know how many servers are in the cluster
      does the cluster size get smaller after a crash
      why not count only the reachable nodes
      is quorum computed from the configured members or the active ones
      are failed servers dropped from the cluster automatically
      does an offline node still count as a member
      does the number of votes needed go down as nodes fail
      is the quorum fixed or dynamic
      why doesn't the quorum adjust to the nodes that are up
      how does a candidate know what a majority is if some nodes are down
    answer: >-
      Yes, a majority is counted over all voting members of the configuration, whether they are up or down. A five-node
      cluster needs three even after two have crashed. Nodes cannot tell a crash from a partition, so counting only
      reachable nodes would let both sides decide. Only a membership change alters the count.
    source: "Raft §5.2, §6"
    show: {lesson: more-servers, step: 9, title: The slowest of five}

  more-nodes:
    group: majorities
    question: Do more nodes make a cluster faster?
    phrasings: |
      does adding servers improve performance or throughput
      does Raft scale to a large cluster
      why not run 100 or 1000 nodes
      how to scale writes with sharding or multi-Raft
      why is throughput lower on 3 nodes than on 1
      why do writes get slower with more replicas or members
      is a bigger Raft, Paxos or ZooKeeper cluster better
      horizontal scalability with multiple Raft groups
      does Raft scale
      will adding nodes make it faster
      why is a bigger cluster slower
      how many nodes can Raft handle
      can I run Raft on hundreds of servers
      how does cluster size affect performance
      how do I increase write throughput
      is there a maximum number of nodes
      why not just add more servers
      what is multi-Raft
      how do you shard with Raft
      splitting or partitioning data across multiple clusters
      can I spread my keys over several groups of nodes
      do more replicas mean more capacity
      how do large systems scale consensus
      what is the downside of having many nodes
      does Paxos scale to thousands of machines
    answer: >-
      No, extra nodes add fault tolerance, not write speed. The leader sends every entry to every follower, so a larger
      cluster usually completes fewer writes per second. Extra followers can share the work of reads. To scale writes,
      systems split their data into shards, each with its own small Raft group.
    source: "dissertation §10.3"
    show: {lesson: more-servers, step: 7, title: What extra nodes are good for}

  slow-follower:
    group: majorities
    question: Does one slow follower delay every write?
    phrasings: |
      does the leader wait for all followers before replying
      does a slow server or straggler hurt latency
      how many acknowledgments does a write need
      one replica has a slow network or disk
      must a write reach every replica or just a majority
      does a lagging, distant or unresponsive peer block commits
      does Raft, Paxos or ZooKeeper wait for the slowest node
      what if one follower is slow
      does the leader wait for everyone
      does a slow node slow down the cluster
      do all followers have to acknowledge a write
      how many followers must respond before the leader commits
      is write latency decided by the slowest replica
      does the leader block on a follower that doesn't answer
      one node is in a faraway data center, will it delay commits
      does every node need the entry before the client gets a reply
      what happens to the stragglers after a majority has answered
      is replication synchronous to all nodes
      can a laggy server hold up the others
      does the leader count itself among the acks
      what if a follower takes a long time to respond
      does the leader send to followers in parallel or wait for each
    answer: >-
      No, the leader waits only for the fastest majority, counting itself. A slow follower catches up in the background.
      It delays writes only if it is needed for the majority, for example because other nodes are down. A slow leader,
      however, delays every write.
    source: "Raft §2, §5.3"

  follower-down:
    group: majorities
    question: What happens when a follower crashes or falls behind?
    phrasings: |
      what if a follower fails, dies or goes offline
      how does a restarted server catch up
      a lagging replica missed some entries
      how does a node recover and rejoin after a crash
      how does a Raft follower sync missing entries when it comes back online
      does the leader retry AppendEntries forever to a dead or unreachable peer
      a replica is killed, hangs or goes down during replication
      how does an out-of-date member get the writes that it missed
      what if a follower crashes
      follower failure
      what happens when a follower comes back
      how does a node catch up after being down
      a follower was offline for a while, how does it get the missing entries
      does the cluster keep working if one follower dies
      what does the leader do when a follower doesn't respond
      how does a crashed node recover
      what happens when a non-leader node goes down
      how long does the leader keep retrying
      what if a follower misses an update
      how does a rebooted server get back in sync
      what if a message to a follower gets lost
      what happens when a node fails and then rejoins
      how do the remaining nodes get the entry that they missed
    answer: >-
      The cluster carries on, as long as the leader can still reach enough nodes for a majority. The leader keeps
      retrying. When the follower returns, the leader finds the last entry on which their logs agree, and sends
      everything after it. If it has already discarded those entries, it sends a snapshot.
    source: "Raft §5.3, §5.5, §7"
    show: {lesson: partition, step: 21, title: node3 catches up}

  election:
    group: elections
    question: How is a leader elected?
    phrasings: |
      how does leader election work in Raft
      how is the first leader chosen at startup
      when does a follower become a candidate
      how does a server decide who to vote for
      does a candidate vote for itself
      how do nodes pick or select a master
      what triggers or starts an election
      rules for granting or rejecting a vote
      leader election
      how is the leader chosen
      who becomes the leader
      how does voting work
      how do the nodes decide on a leader
      how does a node become leader
      who is the leader when the cluster first starts
      when does an election happen
      what is a candidate
      what are the three states of a Raft node
      can any node become the leader
      on what basis does a follower give its vote
      what is RequestVote
      walk me through the election process step by step
      what happens when the election timeout fires
    answer: >-
      In Raft, a node becomes the leader by winning a majority vote. A follower that hears from no leader for its
      election timeout becomes a candidate: it increments its term, votes for itself and requests votes. Each node votes
      at most once per term, never for a candidate whose log is less up to date than its own.
    source: "Raft §5.2, §5.4.1"
    show: {lesson: election, step: 2, title: node1 times out}

  roles:
    group: elections
    question: What does Raft's state diagram look like?
    phrasings: |
      follower, candidate and leader states or roles
      state transition diagram of a Raft server
      Figure 4 of the Raft paper
    answer: >-
      It has three states, or roles: follower, candidate and leader. A follower that times out becomes a candidate, and
      a candidate that wins a majority becomes the leader. A candidate becomes a follower if it hears from the leader of
      its term, and any node does if it sees a higher term.
    source: "Raft §5.1, Figure 4"
    show: {lesson: election, step: 8, title: The next round of heartbeats, fragment: roles}

  term:
    group: elections
    question: What is a term for?
    phrasings: |
      what is a term in Raft
      why do we need term numbers
      when does currentTerm increase
      how long does a term last
      does a term have a fixed duration or expire
      what if a request or message has a stale, lower or older term
      when is the term incremented or updated
      can a term have no leader
      term
      what are terms
      what does term mean
      why does Raft need terms
      what is the term number used for
      when does a new term start
      why does the term go up
      is a term a period of time
      does a leader's term ever end
      what happens when a node sees a higher term
      how do terms work as a logical clock
      do all nodes have the same term
      why does a candidate increment its term
      can the term number overflow or go down
      why does every message carry a term
    answer: >-
      A term is a number that lets nodes tell current leaders and messages from outdated ones. Each election starts a
      new term, which has at most one leader and no fixed length. A Raft node that sees a higher term adopts it and
      becomes a follower. It rejects requests from lower terms.
    source: "Raft §5.1"
    show: {lesson: the-document, step: 6, title: "What stops a stale leader?"}

  enough-votes:
    group: elections
    question: Does a candidate wait for every vote?
    phrasings: |
      how many votes are needed to win an election
      must all servers vote
      what if a node does not reply to RequestVote
      when does a candidate become leader
      does a Raft candidate count its own vote
      can a leader be elected while one peer is down or unreachable
      what about late vote responses after winning
      how many votes to become leader
      does a candidate need all the votes
      how many votes does it take with 5 nodes
      does everyone have to vote
      is a majority of votes enough to win
      what if some nodes never answer the vote request
      does the candidate's own vote count
      can an election succeed when a node is down
      how long does a candidate wait for votes
      when is the election won
      can two remaining nodes out of three elect a leader
      what happens to votes that arrive after the election is over
      should I wait for all RequestVote replies
      does the winner need a unanimous vote
      how does a candidate know that it has won
    answer: >-
      No, a candidate becomes the leader as soon as it has votes from a majority of the cluster, including its own. That
      is two votes out of three, or three out of five. Later replies are not needed, so a minority of slow or crashed
      nodes cannot hold up the election.
    source: "Raft §5.2"
    show: {lesson: election, step: 6, title: One reply is enough}

  vote-reset:
    group: elections
    question: When is votedFor reset?
    phrasings: |
      what do I set votedFor to when a node becomes a follower
      when is votedFor cleared or set to null
      can a node vote again when a candidate starts another election
      can a server change its vote in the same term
      should a heartbeat or AppendEntries reset votedFor
      does a candidate that steps down keep its vote
      votedFor
      when to reset votedFor
      when should votedFor be set back to null
      do I clear my vote when the term changes
      is votedFor per term
      when can a node vote again
      can a follower vote for two different candidates
      does a node get a new vote in every term
      should votedFor be cleared when stepping down to follower
      I already voted and a candidate with a higher term asks, can I vote
      does votedFor get erased after a leader is elected
      can a node take back its vote
      what happens to votedFor on seeing a newer term
      how long does a vote stay valid
      Figure 2 never says when votedFor becomes nil
    answer: >-
      A Raft node clears votedFor only when its term increases, because it has one vote per term. If it starts the new
      term as a candidate, it votes for itself. Otherwise, votedFor stays empty until it grants a vote. Within a term,
      it keeps its vote, even if it restarts, steps down or hears from a leader.
    source: "Raft §5.2, Figure 2"

  repeated-vote:
    group: elections
    question: What if a node receives the same vote request twice?
    phrasings: |
      a duplicate or retried RequestVote arrives
      can a node vote again for the same candidate in the same term
      why grant a vote if votedFor is null or candidateId
      the vote reply is lost and the candidate asks again
      can one vote be counted twice
      duplicate vote request
      what if RequestVote is sent twice
      the same candidate asks for my vote again
      why does the rule say votedFor is null or candidateId
      when would votedFor already equal candidateId
      should I grant the vote again to the candidate that I voted for
      what if my vote response gets lost
      is RequestVote idempotent
      can a duplicated reply make a candidate count a vote twice
      does a candidate resend its vote requests
      what if the network duplicates a vote
      is it safe to say yes twice to the same candidate
      how to handle a retransmitted RequestVote
      why check candidateId when I have already voted
      can a retry give a candidate extra votes
    answer: >-
      If a Raft node has already voted for that candidate in its current term, it applies the usual log check and grants
      the vote again. Its first reply may have been lost. Repeating it is safe, because the candidate counts each voter
      only once. The node still denies any other candidate in that term.
    source: "Raft §5.5, Figure 2; dissertation Appendix B"

  heartbeats:
    group: elections
    question: Why does the leader send heartbeats?
    phrasings: |
      what is a heartbeat for
      purpose of an empty AppendEntries
      how do followers know that the leader is alive
      how is leader failure detected
      how do Raft followers notice that the master is dead or down
      is a heartbeat the same as a normal AppendEntries RPC
      what does a heartbeat message contain or carry
      should a heartbeat check prevLogIndex and log consistency
      heartbeat
      what are heartbeats
      why do we need heartbeats
      what is in a heartbeat
      why does the leader keep sending empty messages
      how does a follower know that the leader has died
      how does Raft detect failures
      why is the heartbeat an AppendEntries
      who sends heartbeats to whom
      do followers reply to heartbeats
      how does the leader maintain its authority
      is there a separate heartbeat RPC
      what does a follower do when it gets a heartbeat
      why ping the followers when there is nothing to replicate
      how should an AppendEntries with no entries be handled
    answer: >-
      Heartbeats tell the followers that the leader is still there, so that they do not start an election. A heartbeat
      is an AppendEntries request with no entries, and it resets the follower's election timer. It also carries the
      leader's commitIndex, and is subject to the usual consistency check, which reveals a follower that is behind.
    source: "Raft §5.2, §5.3"
    show: {lesson: election, step: 7, title: Heartbeats}

  timer-ring:
    group: elections
    question: What does the ring around a node's term show?
    phrasings: |
      what does the circle around the number mean
      what is the timer ring
      why does the arc on a node shrink and fill up again
      what is the countdown on each card
      which node will time out next
      how to read the election timer in the diagram
      why is one ring highlighted
      what is the number in the disc
      why does the leader have no ring
      what does the ring around the term mean
    answer: >-
      The ring shows how much time is left on the node's election timer, and the number inside it is the node's term.
      All rings use one scale, so the node with the shortest ring times out next. Hearing from the leader or granting a
      vote resets the timer. Rows show a bar instead.
    source: "Raft §5.2"

  timer-reset:
    group: elections
    question: What resets the election timer?
    phrasings: |
      when should a follower restart its election timeout
      does a RequestVote reset the timer if the vote is denied
      does a rejected or failed AppendEntries reset the timeout
      should granting a vote or seeing a higher term refresh the timer
      when to reset the election timer
      when is the election timeout reset
      does every message reset the timer
      does voting reset my timeout
      should I reset the timer when I reject a vote
      which events restart the countdown
      does a heartbeat from an old leader reset the timer
      do I reset the timeout if the log check fails
      should the timer restart when stepping down to follower
      does a candidate reset its own timer
      why only reset the timer when granting a vote
      does InstallSnapshot reset the election timer
      does any AppendEntries count as a heartbeat for the timer
      when does a follower's timer start over
      should I reset the timer on every RPC
    answer: >-
      A Raft node resets its election timer when it receives AppendEntries or InstallSnapshot from the current leader,
      grants a vote, or starts an election. AppendEntries counts even if the consistency check fails, but not if its
      term is outdated. Denying a vote should not reset the timer, or a candidate that cannot win could keep delaying
      one that can.
    source: "Raft §5.2, Figure 2, Figure 13"

  leader-crash:
    group: elections
    question: What happens when the leader crashes?
    phrasings: |
      what if the leader fails, dies or goes down
      how does failover work
      who takes over when the master server is dead
      is data lost when the leader crashes
      the Raft leader is killed, hangs or goes offline
      how does the cluster recover from the failure of the primary
      is the leader a single point of failure
      the leader dies right after committing, before followers learn of it
      leader failure
      what if the leader dies
      what happens if the leader goes down
      the leader crashed, now what
      who replaces a dead leader
      how does Raft handle leader failures
      what happens when I kill the leader
      does the system survive losing its leader
      what do followers do when the leader stops responding
      how does the cluster get a new leader after a crash
      isn't the leader a SPOF
      do we lose data if the master fails
      what if the leader node loses power
      is failover automatic
      what happens when heartbeats stop
    answer: >-
      The followers stop receiving heartbeats, and one of them times out and starts an election. If a majority can still
      communicate, they elect a new leader, usually after about one election timeout. The new leader has every committed
      entry. Uncommitted writes may or may not survive, so clients retry, and the cluster must filter out duplicates.
    source: "Raft §5.2, §5.4, §8"
    show: {lesson: leader-crash, step: 8, title: node2 takes over}

  election-pause:
    group: elections
    question: Can clients write during an election?
    phrasings: |
      what happens to client requests while there is no leader
      is the cluster unavailable during leader election
      how long is the downtime in a failover
      are writes blocked while a new leader is elected
      can Raft serve requests during a re-election
      does a candidate accept, queue or drop client commands
      how long does it take to elect a new leader
      what happens to requests during an election
      can I write when there is no leader
      is the system down while electing a leader
      how long is the cluster unavailable after the leader dies
      who handles clients while the election is going on
      are requests lost during leader election
      does the client have to wait for a new leader
      is there downtime when the leader changes
      how long does failover take
      what does a client see during an election
      should a node buffer commands until a leader is known
      can the cluster serve anything without a leader
      what if a request arrives in the middle of an election
      do elections cause an outage
      how fast does the service come back after a leader failure
    answer: >-
      Not while there is no leader, because only a leader can accept writes. Requests are rejected or time out, and
      clients retry until a new leader is elected. After a leader crashes, the pause usually lasts about one election
      timeout, or longer if the vote is split.
    source: "Raft §5.6, §8"
    show: {lesson: partition-paper, step: 9, title: The client is turned away}

  election-restriction:
    group: elections
    question: Why does a new leader have every committed entry?
    phrasings: |
      can a server with an outdated or stale log become leader
      what does at least as up-to-date mean
      does the longest log win the election
      what are the election restriction and leader completeness
      why does RequestVote include lastLogIndex and lastLogTerm
      can a lagging follower that is behind or missing entries win
      how do voters compare logs, by last term or by length
      can a candidate with a higher term but a shorter log be elected
      can committed data be lost when the leader changes
      election restriction
      leader completeness
      can a node that is behind become leader
      what if a follower with an old log wins the election
      how do we know that the new leader has all the data
      what does up-to-date mean
      which log is more up to date
      why compare the last term before the log length
      why not just elect the node with the longest log
      why would a node refuse to vote for a candidate
      how does Raft make sure that committed entries survive an election
      a node missed some commits and times out first, can it win
      what stops a stale node from being elected and wiping out data
      which servers are eligible to be the next leader
      what are lastLogTerm and lastLogIndex used for
    answer: >-
      Voters reject a candidate whose log is less up to date than their own, and every majority includes a node with
      each committed entry. The log whose last entry has the higher term is more up to date. If those terms are equal,
      the longer log is. With Raft's commit rule, this keeps candidates that lack committed entries from winning.
    source: "Raft §5.4.1, §5.4.3"
    show: {lesson: leader-crash, step: 7, title: node2 denies its vote}

  split-vote:
    group: elections
    question: What happens when the vote is split?
    phrasings: |
      what if two candidates get the same number of votes
      how is a tie in an election broken
      two servers time out and become candidates at the same time
      what if nobody wins the election
      a Raft election ends in a draw with no winner
      every candidate votes for itself and none gets a majority
      simultaneous or concurrent candidates in the same term
      split vote
      what is a split vote
      what if there is a tie
      what if two nodes become candidates at once
      what happens if no candidate gets a majority
      two candidates each get half of the votes
      how does Raft resolve a tied election
      what if two followers time out simultaneously
      what if everyone votes for themselves
      can an election fail
      who wins when the votes are equal
      what if several nodes start an election together
      can there be multiple candidates
      with four nodes the vote is 2 to 2, what then
      is there a tiebreaker
    answer: >-
      If no candidate gets a majority, that term has no leader. A node times out again and starts a new election in the
      next term. Timeouts are random, so one node usually starts first and wins. A split vote delays the cluster, but
      does not endanger its data.
    source: "Raft §5.2"
    show: {lesson: split-vote, step: 8, title: Another tie}

  candidate-yields:
    group: elections
    question: What does a candidate do when it hears from a leader or another candidate?
    phrasings: |
      a candidate receives AppendEntries or a heartbeat during an election
      a candidate receives RequestVote with the same or a higher term
      when does a candidate revert to follower
      how does a candidate know that it lost the election
      what if a candidate gets a heartbeat
      when does a candidate step down
      does a candidate vote for another candidate
      what happens to the losing candidate
      a candidate gets a vote request from a rival, what does it do
      should a candidate accept AppendEntries with an equal term
      how does a candidate find out that someone else won
      when does a candidate give up
      what if a leader shows up while I'm still collecting votes
      can a candidate go back to being a follower
      candidate receives a message with a higher term
      what does a candidate do with a heartbeat from an older term
      why does a candidate yield to a leader of the same term
      candidate to follower transition
      how do the other candidates learn that there is a leader
    answer: >-
      A Raft candidate becomes a follower if it hears from a leader whose term is at least its own, or from any node
      with a higher term. It denies its vote to a rival in the same term, because it has already voted for itself. It
      rejects requests from lower terms, and remains a candidate.
    source: "Raft §5.1, §5.2"

  random-timeouts:
    group: elections
    question: Why are election timeouts random?
    phrasings: |
      why does Raft use randomized timers
      what if all servers have the same fixed timeout
      how does Raft avoid repeated split votes
      can elections go on forever
      why do elections keep failing without a winner
      can Raft livelock in an endless election loop
      why does each node wait a different time, with jitter
      is an election guaranteed to finish
      why random timeouts
      randomized election timeout
      why is the timeout different on each node
      why not use the same timeout everywhere
      what is the randomness for
      how do random timers prevent ties
      could split votes repeat forever
      what if two nodes pick the same random timeout
      why not give the nodes a fixed priority or rank instead
      do I pick a new random timeout every time
      is a leader always elected eventually
      what happens without randomization
      why don't all followers become candidates at the same time
      how does Raft make split votes rare
      does Raft rely on luck to elect a leader
    answer: >-
      Random timeouts make it likely that one node starts its election well before the others, and wins before it has a
      rival. With identical timeouts, candidates could split the vote again and again. Randomness makes a long run of
      ties very unlikely, but does not rule it out. Safety does not depend on it.
    source: "Raft §5.2, §9.3"
    show: {lesson: split-vote, step: 10, title: Randomness breaks the tie}

  timeout-length:
    group: elections
    question: How long should the election timeout be?
    phrasings: |
      how to choose the election timeout and heartbeat interval
      why 150 to 300 ms
      what if the timeout is too short or too long
      why does the leader keep changing on a slow network
      recommended or default values for tuning Raft timeouts
      timeouts with high latency, on a WAN or across data centers
      frequent, unnecessary elections and leader flapping
      what does broadcastTime, electionTimeout and MTBF mean
      what is a good election timeout
      how often should heartbeats be sent
      what timeout values should I use
      heartbeat interval vs election timeout
      why must the election timeout be longer than the heartbeat interval
      what if the election timeout is too small
      what if network latency is higher than the timeout
      where does 150-300ms come from
      how do I tune the timeouts
      my cluster keeps electing new leaders
      what timeout for a cluster across regions
      what is the timing requirement of Raft
      what's the harm in a very long timeout
      how many milliseconds should a follower wait
      typical heartbeat period
    answer: >-
      It should be roughly ten or more times as long as a round trip to the other nodes, including disk writes, and far
      shorter than the time between failures. The Raft paper suggests 150 to 300 ms for a fast network. Too short a
      timeout causes needless elections, and too long a timeout slows failover.
    source: "Raft §5.6, §9.3"
    show: {lesson: timers, step: 9, title: The network recovers}

  prevote:
    group: elections
    question: What problem does PreVote solve?
    phrasings: |
      what is pre-vote
      an isolated node keeps increasing its term
      a partitioned follower rejoins with a higher term
      why does a returning server force the leader to step down
      a disconnected Raft candidate comes back with a huge term and an old log
      can a flaky or flapping node disrupt a stable leader
      does the term grow forever in a minority partition
      what is a pre-candidate, and when is a pre-vote granted
      PreVote
      pre-vote phase
      why do we need prevote
      how does pre-voting work
      a node that was cut off comes back with a much higher term
      what happens when an isolated follower reconnects
      won't a partitioned node keep incrementing its term
      why does a rejoining node trigger a new election
      how to stop term inflation
      a follower can't reach the leader and keeps starting elections
      can one node with a bad connection keep deposing the leader
      does prevote increase the term
      is PreVote required
      why should a healthy leader step down for a node that was offline
      what happens to a candidate that is alone in a partition
    answer: >-
      PreVote keeps an isolated follower from deposing a healthy leader after reconnecting. Without it, the node keeps
      timing out and raising its term, which later forces the leader to step down. With it, a node raises its term only
      after a majority offers to vote for it. Nodes that recently heard from a leader refuse.
    source: "dissertation §9.6"
    show: {lesson: prevote, step: 8, title: "Three timeouts, same term"}

  check-quorum:
    group: elections
    question: What problem does CheckQuorum solve?
    phrasings: |
      what is check quorum
      does an isolated leader step down by itself
      the leader can send but not receive
      asymmetric or one-way network failure
      should a Raft leader stay leader when all of its heartbeats fail
      does a leader resign when it loses quorum or contact with its followers
      a leader sends messages but never gets replies
      does a partitioned leader that is left alone ever time out
      CheckQuorum
      why do we need check quorum
      does a leader know that it is cut off
      should the leader step down if it can't reach a majority
      does a leader have a timeout
      how long does an isolated leader stay leader
      what if the leader gets no heartbeat responses
      what if the link only works in one direction
      followers hear the leader but the leader can't hear them
      does a leader ever give up on its own
      how does a leader detect that it has lost its followers
      why does etcd's leader resign without seeing a higher term
      partial network failure leaves the leader stuck
      will a leader in the minority demote itself
      leader lost contact with the quorum
    answer: >-
      CheckQuorum makes a leader step down when it cannot hear from a majority. Such a leader cannot commit anything,
      yet its heartbeats may still keep the followers from electing another. With this extension, a leader steps down if
      a majority has not responded within an election timeout, so the other nodes and the clients can move on.
    source: "dissertation §6.2"
    show: {lesson: check-quorum, step: 10, title: node2 steps down on its own}

  transfer:
    group: elections
    question: How can a leader hand over to another node?
    phrasings: |
      how does leadership transfer work
      can I choose or force a specific server to be leader
      how to shut down the leader gracefully for maintenance
      what is TimeoutNow
      make a particular, preferred node become the Raft leader
      manually move, switch or change the leader
      planned handoff before a restart or upgrade
      leadership transfer
      can I pick the leader
      how do I change the leader manually
      can a leader resign voluntarily
      how to make a certain node the leader
      can I give one server priority in elections
      how do I restart the leader without downtime
      graceful leader handover
      can the leader appoint its successor
      I want the most powerful machine to lead
      how to move leadership to another data center
      what does the TimeoutNow message do
      rolling upgrade without waiting for an election timeout
      can the leader pass its role to a follower
      how to force a leader switch
    answer: >-
      The leader stops accepting writes, brings the other node's log up to date, and sends it a TimeoutNow message. That
      node starts an election immediately, and will most likely win. If the transfer does not finish within about an
      election timeout, the leader resumes its work. Leadership transfer is an optional extension of Raft.
    source: "dissertation §3.10"
    show: {lesson: leadership-transfer, step: 5, title: node3 has caught up}

  partition:
    group: partitions
    question: What happens during a network partition?
    phrasings: |
      how does Raft handle a network split
      what happens to writes on the minority side
      the leader is cut off from the majority
      what happens when the partition heals
      the cluster splits three ways and nobody has a majority
      can the smaller side elect a leader or commit when disconnected
      how are the two sides merged or reconciled after reconnecting
      Paxos or ZooKeeper in a network partition or netsplit
      network partition
      what is a partition
      what if the network splits
      how does Raft deal with partitions
      what happens to the minority
      can the minority side accept writes
      five nodes split into 2 and 3, what happens
      what if the leader ends up in the smaller partition
      which side keeps working after a split
      what happens after the network is restored
      are writes to the minority partition lost
      what if nodes can't talk to each other
      what if the link between two data centers breaks
      how do the logs merge after a partition
      a client writes to a leader that is isolated
    answer: >-
      Only a side with a majority of the nodes can elect a leader and commit new writes. If no side has one, writes
      stop. A leader on a minority side may append entries, but cannot commit them. When the network heals, the nodes
      settle on one leader, sometimes after another election, and it overwrites any conflicting uncommitted entries.
    source: "Raft §2, §5.2, §5.3"
    show: {lesson: two-sides, step: 7, title: A write on the majority side}

  two-leaders:
    group: partitions
    question: Can there be two leaders at once?
    phrasings: |
      how does Raft prevent split brain
      can multiple servers think they are the leader at the same time
      can two leaders be elected in the same term
      is there always only one leader
      can there be two leaders or masters when the network splits or partitions
      how can there be two leaders if you need a majority
      can the old and the new leader both commit writes
      what guarantees at most one leader per term
      split brain
      what is split brain
      two leaders
      can Raft have more than one leader
      is it possible for two nodes to be leader at the same time
      how is split brain avoided
      why can't two candidates both win
      what if two nodes both claim to be the leader
      why is there at most one leader in a term
      doesn't a partition give us two leaders
      can each side of a split have its own leader
      what is election safety
      is it dangerous to have two leaders
      I see two leaders in different terms, is that a bug
      how does Raft ensure a single leader
    answer: >-
      Yes, but never in the same term. A leader that is cut off may not know that a newer one has been elected. It
      cannot commit new writes, because a majority has moved to a higher term and rejects its requests. Within one term,
      each node votes only once, so only one candidate can win a majority.
    source: "Raft §5.1, §5.2"
    show: {lesson: two-sides, step: 5, title: A second leader}

  stale-leader:
    group: partitions
    question: How does an old leader find out that it has been replaced?
    phrasings: |
      what happens when the old leader comes back
      a former leader reconnects or rejoins after a partition
      when does a leader step down and become a follower
      what if a leader sees a higher term
      how does the minority leader give up after the partition heals
      a deposed Raft leader wakes up after a freeze or GC pause
      is a crashed leader still the leader after it restarts
      the previous master returns and sends outdated heartbeats
      what if the old leader returns
      how does a leader know that it is no longer the leader
      when does a leader step down
      the crashed leader restarts, what is its role
      does the former leader become leader again
      what happens to the old leader after a new one is elected
      zombie leader
      what happens when two leaders meet after the partition heals
      the leader was paused and doesn't know about the new election
      what do followers do with messages from an outdated leader
      leader receives AppendEntries from another leader
      how is a stale leader detected
      who tells the previous leader that it was replaced
      leader gets a reply with a higher term
      can the ex-leader cause trouble when it reconnects
    answer: >-
      It sees a higher term in a request or a reply, adopts that term, and becomes a follower. Until then, it may still
      think it is the leader, but it cannot commit new writes. A leader that crashes always restarts as a follower. The
      new leader then overwrites any entries that conflict with its own.
    source: "Raft §5.1"
    show: {lesson: two-sides, step: 10, title: The stale leader steps down}

  committed:
    group: log
    question: How do appended, committed and applied differ?
    phrasings: |
      what does committed mean, and when is a log entry committed
      difference between commitIndex and lastApplied
      commit versus apply to the state machine
      when does the leader reply to the client
      how does log replication of a write work
      steps of a client write in Raft, from request to response
      is an entry replicated, committed or executed first
      does the leader acknowledge success before or after applying
      what does commit mean
      when is an entry committed
      committed vs applied
      what is commitIndex
      what is lastApplied
      what does applying an entry mean
      how does log replication work
      what happens when a client sends a write
      when does the client get a response
      when is a write safe or durable
      what is the difference between replicated and committed
      why have both a commit index and a last applied index
      how does the leader decide to advance commitIndex
      life of a write request step by step
      why not apply a command as soon as it is appended
    answer: >-
      An appended entry is in a node's log, a committed entry is permanent, and an applied entry has been executed by a
      node's state machine. The leader commits an entry from its own term once a majority stores it, which also commits
      all earlier entries. Each node applies committed entries in order. The leader replies to the client after
      applying.
    source: "Raft §5.3, §5.4.2"
    show: {lesson: what-is-consensus, step: 3, title: Two out of three are enough}

  follower-applies:
    group: log
    question: When does a follower apply an entry?
    phrasings: |
      how do followers know that an entry is committed
      what is leaderCommit for
      does the leader send a separate commit message
      when does a follower update its commit index
      how are replicas notified or told of a commit
      why is a follower's commitIndex behind the leader's
      why take the min of leaderCommit and the index of the last new entry
      when do followers commit
      how does a follower learn the commit index
      how does the leader tell followers to commit
      is there a commit message in Raft
      when do followers update their state machine
      what does leaderCommit mean
      why do followers commit later than the leader
      is the commit piggybacked on the next heartbeat
      does the leader wait for the followers to apply
      can a follower apply an entry as soon as it receives it
      what if a follower never hears that the entry was committed
      why set commitIndex to the minimum of leaderCommit and the last new entry
      is there a second round trip to announce the commit
      how does a replica know that it is safe to execute a command
      do followers acknowledge the commit
    answer: >-
      A follower applies an entry once it learns that the entry is committed, and has applied all earlier ones. Raft has
      no separate commit message: every AppendEntries request, including a heartbeat, carries the leader's commitIndex.
      The follower advances its own commitIndex to that value, but only as far as the request shows that their logs
      match.
    source: "Raft §5.3, Figure 2"
    show: {lesson: partition, step: 13, title: node2 learns that the entry is committed}

  apply-error:
    group: log
    question: What if a committed entry cannot be applied?
    phrasings: |
      the state machine returns an error for a command
      can a node skip an entry that fails to apply
      is a committed entry rolled back if applying it fails
      what happens with an invalid command in the log
      apply throws an exception on one replica
      should the leader validate a command before appending it
      a command violates a constraint after it is committed
      execution fails on a follower but succeeds on the leader
    answer: >-
      A committed entry is never skipped or undone. If the command itself is invalid, every node gets the same error,
      and that error is the result that the client receives. If only one node fails, for example because it runs out of
      memory, it must retry or stop. Skipping the entry would make its state differ from the others'.
    source: "Raft §2, §5.3"

  uncommitted:
    group: log
    question: What happens to uncommitted entries when the leader changes?
    phrasings: |
      what if the leader crashes before committing a write
      are uncommitted logs lost, discarded or rolled back
      the leader dies after replicating to only some followers
      can a write that timed out still succeed
      the Raft leader changes mid write, does the client get success or failure
      can a request that the client thinks has failed still get committed
      does a new leader keep or drop pending entries from the old leader
      an entry reached only a minority before the leader was killed
      uncommitted entries
      what happens to entries that weren't committed
      the leader crashes in the middle of replication
      what if the leader dies before a majority has the entry
      can an uncommitted entry be committed later
      does the new leader throw away uncommitted entries
      is my write lost if the leader fails before replying
      the leader appended a command and crashed before sending it
      what happens to in-flight requests on a leader change
      only one follower got the entry and then the leader died
      does Raft roll back a failed write
      my request timed out, was it applied or not
      what does a new leader do with entries left over from the last leader
      can a partially replicated entry survive
      can Raft lose a write that was never acknowledged
    answer: >-
      They may be either committed or overwritten, depending on which nodes lead next. A new leader keeps all the
      entries in its own log, and commits them when it commits an entry from its own term. Entries that conflict with
      its log are overwritten. So a client that got no reply cannot tell whether its write took effect.
    source: "Raft §5.3, §5.4.2"
    show: {lesson: leader-crash, step: 12, title: Ben's write did not}

  repair:
    group: log
    question: How does the leader repair a follower's log?
    phrasings: |
      how are inconsistent or diverged logs fixed
      what if AppendEntries is rejected or fails the consistency check
      what are prevLogIndex and prevLogTerm for
      why decrement nextIndex
      how is the log matching property maintained
      how does a Raft leader find where a follower's log matches its own
      how are log conflicts or mismatches resolved
      what does the leader do when a follower replies false
      log repair
      log matching property
      what is the consistency check
      what if a follower's log doesn't match the leader's
      how does Raft fix inconsistent logs
      what is prevLogIndex
      why send the previous entry's term and index
      why would a follower reject AppendEntries
      what happens after AppendEntries returns false
      how does a new leader bring the followers' logs in line
      how are conflicting entries handled
      how do logs get back in sync after they diverge
      why does the same index and term mean that all earlier entries are identical
      can a Raft log have holes
      how does the leader find the last matching entry
    answer: >-
      The leader backs up until it finds an entry on which both logs agree, and then sends everything after it. Each
      AppendEntries request names the index and term of the preceding entry. A follower without that entry rejects the
      request, so the leader lowers nextIndex and retries. Once the check passes, the follower replaces any conflicting
      entries with the leader's.
    source: "Raft §5.3"
    show: {lesson: log-repair, step: 8, title: One index at a time}

  skip-term:
    group: log
    question: Can the leader back up nextIndex by a whole term?
    phrasings: |
      why does the leader backtrack one entry at a time
      how to speed up log repair with fast backup or accelerated backtracking
      what are conflictTerm and conflictIndex for
      how to reduce the number of rejected AppendEntries requests
      fast log backtracking
      isn't decrementing nextIndex by one too slow
      can the follower tell the leader where its log ends
      how to catch up a follower that is thousands of entries behind without so many retries
      what is the nextIndex optimization
      how does the conflict index hint work
      why not jump back a whole term
      could the leader use binary search to find the match point
      what are XTerm, XIndex and XLen
      is the fast rollback optimization necessary
      what should a rejection include to speed things up
      skipping over conflicting entries quickly
      too many round trips to find where the logs agree
      why doesn't the follower just send its last index
      quick backup of nextIndex
    answer: >-
      Yes, as an optional optimization. A follower's rejection can name the term of its conflicting entry, and the first
      index that it stores for that term. The leader then moves nextIndex back past all of those entries. Repair takes
      one request per conflicting term, instead of one per entry. The consistency check still applies to every request.
    source: "Raft §5.3"

  truncation:
    group: log
    question: When does a follower delete entries?
    phrasings: |
      when does a follower truncate its log
      can log entries be overwritten or removed
      should a heartbeat or an old AppendEntries delete extra entries
      can a committed entry be deleted
      is it bad or safe that conflicting entries are replaced
      a delayed, duplicate or out-of-order AppendEntries RPC arrives
      why does a Raft follower erase the conflicting entry and all that follow it
      log truncation
      when are entries overwritten
      can a follower lose entries
      should I always cut the log after prevLogIndex
      why delete only when there is a conflict
      what if AppendEntries messages arrive out of order
      can the leader overwrite a follower's log
      is it safe to throw away conflicting entries
      could truncating remove something committed
      does the leader ever delete its own entries
      an old AppendEntries shows up late with fewer entries
      what does a follower do with extra entries past the leader's log
      what if the follower already has the entries in the request
      isn't overwriting entries data loss
      is the log really append-only
    answer: >-
      A follower deletes entries when an accepted AppendEntries request conflicts with its log: same index, different
      term. It removes the conflicting entry and all later ones. Without such a conflict, it must not truncate, because
      the request may just be late. Entries that it knows are committed never conflict, and are discarded only when a
      snapshot covers them.
    source: "Raft §5.3, Figure 2"
    show: {lesson: log-repair, step: 9, title: Node e deletes two entries}

  next-and-match:
    group: log
    question: Why does the leader keep both nextIndex and matchIndex?
    phrasings: |
      difference between nextIndex and matchIndex
      is matchIndex always nextIndex minus one
      why do we need match index
      how does the leader track each follower's progress
      how does Raft initialize nextIndex and matchIndex after an election
      are nextIndex and matchIndex redundant, or can they be merged
      when is matchIndex updated
      nextIndex vs matchIndex
      what is nextIndex
      what is matchIndex
      why two indexes per follower
      can't matchIndex be derived from nextIndex
      why does matchIndex start at zero
      why is nextIndex initialized to the last log index plus one
      how do I update nextIndex and matchIndex after a successful reply
      how does the leader know what each follower has
      what is the purpose of the matchIndex array
      when do nextIndex and matchIndex differ
      can matchIndex go down
      could I get by with only nextIndex
      how does the leader know which entry to send next
      why are they reset after each election
    answer: >-
      nextIndex is a guess about what to send a follower next, while matchIndex records what that follower is known to
      have. A new leader optimistically sets nextIndex just past its own log, and lowers it after rejections. matchIndex
      starts at 0 and rises only with acknowledgments. Committing on a guess would be unsafe, so only matchIndex counts
      toward commitment.
    source: "Raft §5.3, Figure 2"
    show: {lesson: log-repair, step: 4, title: L starts with a guess}

  figure-7:
    group: log
    question: How can logs come to differ as they do in Figure 7?
    phrasings: |
      explain Figure 7 of the Raft paper
      how do logs become inconsistent
      how can a follower have more entries than the leader
      why do servers have different terms at the same index
      how can a follower's log be longer than or ahead of the leader's
      what scenario leads to missing or extra uncommitted entries
      Figure 7
      how could the logs in figure 7 happen
      how can logs diverge
      why would two nodes have different logs
      how can a follower have entries that the leader doesn't
      how did follower f get entries from terms 2 and 3
      can two logs have different commands at the same index
      example of inconsistent logs
      how can a follower be ahead of the leader
      what sequence of crashes produces conflicting logs
      where do the extra entries come from
      how can a follower's last term be higher than the leader's last entry
      scenarios a to f in the paper
      why are some terms missing from a log
      if only the leader writes, how do logs end up different
    answer: >-
      Logs diverge when leaders crash or are cut off before they finish replicating their entries. A node that was
      unreachable misses entries. A former leader, and any follower it reached, can hold uncommitted entries that later
      leaders never saw. After several such terms, one log can both lack entries and have extra ones.
    source: "Raft §5.3, Figure 7"

  figure-8:
    group: log
    question: Why is an entry from an earlier term not committed once a majority has it (Figure 8)?
    phrasings: |
      explain Figure 8 of the Raft paper
      why can't a leader commit entries from previous terms by counting replicas
      why only commit entries from the current term
      can an entry replicated on a majority be overwritten
      why can S5 be elected and overwrite the entry at index 2
      how does a new leader commit old entries from a prior term indirectly
      section 5.4.2, committing entries from older terms
      why check that log[N].term equals currentTerm
      Figure 8
      I don't understand figure 8
      why can't a leader commit an entry from an old term
      an entry is on a majority but not committed, why
      how can something stored on most servers still be lost
      why must the entry be from the leader's current term
      what is the commit rule for previous terms
      what would go wrong if old entries were committed by counting
      how does S5 win when S1 has replicated to a majority
      isn't majority replication enough to commit
      when do entries from earlier terms become committed
      what is the point of section 5.4.2
      why does committing a new entry make the older ones safe
      why the term check when advancing commitIndex
      why is index 2 not committed in case c
    answer: >-
      A node without that entry may still win an election if its own log ends in a later term, and can then overwrite
      the entry. So a leader counts replicas only for entries from its own term. Once one of those is on a majority, no
      such rival can win, and all the entries before it are committed too.
    source: "Raft §5.4.2, Figure 8"
    show: {lesson: figure-8, step: 13, title: (d) S5 wins without the entry}

  no-op:
    group: log
    question: Why does a new leader append a no-op entry?
    phrasings: |
      why commit an empty or blank entry after an election
      what is the noop at the start of a term for
      how do old entries get committed if no client writes
      how does a new leader learn the commit index
      why does a new leader write a dummy or null entry
      is the no-op required after becoming leader
      entries from the previous term are stuck until the next write
      no-op entry
      what is a noop
      why does the leader write an empty entry when elected
      why commit something at the start of each term
      do I have to implement the no-op
      what if no new command arrives after an election
      why is there a blank entry in my log after each leader change
      how does a fresh leader find out which entries are committed
      what is the first thing that a new leader appends
      can a new leader serve reads right away
      what breaks without the no-op
      why isn't a heartbeat enough instead of a no-op entry
      old entries never commit until a client writes
      what is the initial empty command for
      why does the log index go up after an election with no writes
    answer: >-
      The no-op lets a new Raft leader commit the entries that it inherited, without waiting for a client's write. A
      leader counts replicas only for entries from its own term, and committing one commits everything before it. Until
      then, the leader may not know how much of its log is committed, so it cannot safely answer reads from its state.
    source: "Raft §5.4.2, §8"
    show: {lesson: leader-crash, step: 9, title: node2 learns that Ann's entry is committed}

  first-index:
    group: log
    question: Why does the log start at index 1?
    phrasings: |
      is the Raft log 0-indexed or 1-indexed
      can the first log index be zero
      what is prevLogIndex for the first entry or an empty log
      why put a dummy entry at index 0
      initial value of commitIndex, lastApplied and lastLogIndex
      why a sentinel or placeholder at the beginning of the log
      why is the first index 1
      does the log start at 0 or 1
      why not index from zero
      what does index 0 mean
      what do I send as prevLogTerm when the log is empty
      what is lastLogTerm for an empty log
      how does the first AppendEntries pass the check
      should I add a dummy entry at the start
      why is commitIndex initialized to 0
      can I use zero-based arrays for the log
      one-based indexing in Raft
      off by one errors with log indexes
      what comes before the first entry
      is it OK to use -1 for no entry
      what are the initial index values on first boot
    answer: >-
      It is a convention that leaves 0 free to mean “no entry.” commitIndex, lastApplied and matchIndex can then start
      at 0, and the first entry has a prevLogIndex of 0, which always passes the consistency check. The Raft paper gives
      no reason, and other numberings work too. Many implementations keep a dummy entry at index 0.
    source: "Raft Figure 2"

  persistent-state:
    group: disks
    question: What must a node save to disk?
    phrasings: |
      does a server forget everything when it reboots
      which state is persistent and which is volatile
      what does a server need to persist or store on stable storage
      what survives a reboot or restart
      when must Raft fsync
      can the log be kept only in memory
      must the log be flushed to disk before acknowledging or responding
      why save the term and the vote, and not only the log
      must the state machine be durable
      can Raft run without persistence or a write-ahead log
      persistence
      what needs to be persisted
      what is written to disk
      persistent vs volatile state
      does Raft need a disk
      can I keep everything in RAM
      why does the log have to be on stable storage
      when should I write the state to disk
      do I need to fsync on every append
      what does a node remember after a crash
      why persist before replying to an RPC
      what happens if I skip fsync
      which variables must survive a restart
      where is the log stored
      why are currentTerm, votedFor and log the persistent ones
    answer: >-
      A Raft node must save its current term, vote and log, plus any snapshot. It saves each change before replying, and
      before counting itself toward a commit. After a restart, it relearns its commitIndex and rebuilds its state
      machine from the snapshot and log. If the state machine is itself on disk, lastApplied must be saved with it.
    source: "Raft Figure 2; dissertation §3.8"
    show: {lesson: lost-vote, step: 2, title: node2 crashes and restarts}

  saved-vote:
    group: disks
    question: Why must a node save its vote?
    phrasings: |
      why is votedFor persistent
      why persist currentTerm
      can a server vote twice after a restart
      what if a node crashes and forgets who it voted for
      why does Raft store votedFor and the term on stable storage
      what goes wrong if the vote is lost in a reboot
      can double voting elect two leaders
      why persist votedFor
      why write the vote to disk
      what if votedFor isn't saved
      why must the term survive a crash
      a node votes, reboots and votes again
      what happens if a server forgets its vote
      why can't votedFor be volatile
      how is double voting prevented after a crash
      can't currentTerm be recovered from the log
      why remember who I voted for
      could losing the vote cause two leaders in a term
      does the vote need to be durable before I reply
      what if a node restarts in the middle of an election
      example of why votedFor must be stored
      what goes wrong if the term resets to zero on restart
    answer: >-
      A node that forgot its vote could restart and vote for a second candidate in the same term. Both candidates could
      then reach a majority, and two leaders in one term could commit different entries at the same index. So a node
      saves its vote, along with the term that it belongs to, before it replies.
    source: "Raft §5.2; dissertation §3.8"
    show: {lesson: lost-vote, step: 9, title: Two leaders in one term}

  commit-index-volatile:
    group: disks
    question: Why is commitIndex not saved?
    phrasings: |
      why is the commit index volatile and not persisted
      why is lastApplied not persistent
      commitIndex resets to 0 after a restart
      what if all servers reboot or lose power at once
      how does Raft recover the commit index after a crash
      are committed entries lost when the whole cluster restarts
      does commitIndex have to be stored on disk
      why is commitIndex volatile
      shouldn't commitIndex be persisted
      why isn't lastApplied saved to disk
      how does a restarted node know what was committed
      is it safe for the commit index to go back to zero
      what happens if the entire cluster crashes and restarts
      can I persist commitIndex anyway
      how is commitIndex rebuilt after a reboot
      if everyone forgets the commit index, is data lost
      why are commitIndex and lastApplied in the volatile state
      power outage takes down every node
      can the commit index decrease after a restart
      why doesn't the log record which entries are committed
      what is commitIndex set to on recovery
      why is it fine to lose commitIndex
    answer: >-
      A node can relearn its commitIndex, so saving it is optional. Committed entries are on a majority of the disks,
      and stay committed even if every node restarts. Once a leader commits an entry from its own term, it knows that
      all earlier ones are committed, and tells the followers. Nodes then rebuild their state by applying the log again.
    source: "dissertation §3.8"

  replay:
    group: disks
    question: Does a node apply its log again after a restart?
    phrasings: |
      can a command get applied twice after a crash
      which entries are replayed on reboot or recovery
      how is the state machine rebuilt or restored at startup
      a server crashes after applying but before saving lastApplied
      is it safe to reapply or re-execute the log from the beginning
      log replay
      does a restarted node re-run all commands
      won't entries be applied twice after a reboot
      how does a node get its state back after a crash
      do I replay the whole log on startup
      lastApplied goes back to 0, so does everything execute again
      what if my state machine is persistent
      how to avoid reapplying entries to a database after a restart
      how is the key-value store restored from the log
      what about side effects when the log is replayed
      when can a recovering node apply its saved entries
      does recovery start from the snapshot
      must applying be idempotent because of restarts
      what if a node crashes halfway through applying an entry
      rebuilding the state machine after a restart
    answer: >-
      Yes, if its state machine was in memory. A Raft node loads its latest snapshot, and applies later entries as it
      learns that they are committed. Nothing takes effect twice in that state, because the old state is gone. A state
      machine on disk must instead save lastApplied atomically with each change, and resume from there.
    source: "Raft §7; dissertation §3.8"

  lost-disk:
    group: disks
    question: What should you do when a node loses its disk?
    phrasings: |
      how to replace a server with a failed or corrupted disk
      can a wiped node rejoin with the same ID
      a node lost its data or its log
      recover from permanent storage failure
      is it safe to restore a Raft node from a backup and rejoin
      how can a member rejoin after its data directory was wiped or deleted
      a peer's disk died, and it comes back empty with amnesia
      disk failure
      what if a node loses all its data
      what if the log gets corrupted
      can a node come back with an empty disk
      what if persistent state is lost
      how do I replace a dead machine
      I deleted the data folder of one server, can it just rejoin
      why does a replaced node need a new ID
      does Raft handle disk corruption
      a server's hard drive broke, what now
      can I restore one member from an old backup
      what if a node forgets everything
      is it safe to reuse the identity of a wiped server
      can a node with lost storage cause committed data to be lost
      node amnesia
    answer: >-
      Remove the node from the cluster, and add it back under a new identity. It has forgotten its votes and the entries
      that it acknowledged. Under its old identity, it could vote twice in a term, or help elect a leader that lacks
      committed entries. These membership changes need a working majority; without one, recovery may lose data.
    source: "dissertation §3.8, §4.1"
    show: {lesson: replaced-disk, step: 4, title: Then node4 joins}

  full-disk:
    group: disks
    question: What does a node do if its disk is full?
    phrasings: |
      server runs out of disk space
      what if writing the log to disk fails
      no space left on device on the leader
      can a follower acknowledge an entry that it could not save
      how to handle an fsync or I/O error
      storage is full, does the cluster stop
      what happens when persisting the vote or term fails
      disk write error in Raft
    answer: >-
      A node must not acknowledge an entry or grant a vote that it could not save. So a node with a full disk stops
      taking part, and usually shuts down. To the others, it has crashed, and a majority carries on without it. Once it
      has space again, it restarts and catches up.
    source: "Raft §5.5, Figure 2"

  snapshot:
    group: disks
    question: What does a snapshot contain?
    phrasings: |
      what is a snapshot in Raft
      what is stored in a snapshot or checkpoint
      what are lastIncludedIndex and lastIncludedTerm for
      snapshot versus log
      which metadata does a snapshot include
      can a snapshot include uncommitted entries
      why save the last index, term and configuration in a snapshot
      snapshot
      what is a snapshot
      what are snapshots
      what goes into a snapshot
      how is a snapshot different from the log
      is a snapshot a copy of the log or of the state
      why does a snapshot need the last included term
      what is lastIncludedIndex
      does the snapshot store the cluster membership
      what data do I have to put in a checkpoint
      are client sessions part of the snapshot
      does a snapshot cover only committed entries
      what does a snapshot look like
      how does the consistency check work right after a snapshot
      snapshot format and metadata
    answer: >-
      A snapshot contains the state machine's state, the index and term of the last entry that it covers, and the
      cluster's configuration at that point. The index and term let the consistency check work for the next entry. If
      the system deduplicates requests, the client sessions are part of the state, so they are included too.
    source: "Raft §7"
    show: {lesson: snapshots, step: 4, title: node1 takes a snapshot}

  compaction:
    group: disks
    question: Why is it safe to discard old entries?
    phrasings: |
      does the log grow forever
      how does log compaction work
      when can old log entries be deleted or trimmed
      how to keep the log from filling the disk
      when should a server take a snapshot
      the Raft or Paxos log gets too big, how to purge, prune or clean it up
      can I compact everything up to the applied index
      does each follower take snapshots on its own, or only the leader
      garbage collection of committed entries
      log compaction
      won't the log get huge
      how do you stop the log from growing
      can I delete old entries
      do we have to keep the entire log forever
      why do we need snapshots
      how often should I snapshot
      who decides when to take a snapshot
      what happens when the disk fills up with log
      is it safe to drop committed entries
      how is the log cleaned up
      must all followers have an entry before it is discarded
      do all nodes snapshot at the same index
      how does snapshotting keep the log small
      how to limit the size of the log
    answer: >-
      A node discards old entries only after it has saved a snapshot that contains their effects. The snapshot covers
      only applied entries, which are committed and can never change. If a follower still needs them, the leader sends
      it the snapshot instead. Each node compacts its log independently, typically when the log reaches a certain size.
    source: "Raft §7"
    show: {lesson: snapshots, step: 4, title: node1 takes a snapshot}

  snapshot-cost:
    group: disks
    question: What does it cost to take a snapshot?
    phrasings: |
      does taking a snapshot block or pause the server
      is snapshotting expensive or slow
      how often should I take snapshots
      can a node keep serving writes while it writes a snapshot
      how much memory and disk does a snapshot need
      performance impact of snapshots
      copy-on-write or fork for snapshots
      what if the state is huge, do we write all of it every time
      snapshot overhead and latency spikes
      are there incremental snapshots
    answer: >-
      A snapshot writes the whole state to disk, which takes time and disk bandwidth. To keep serving meanwhile, a node
      writes it in the background from a copy-on-write view, which needs extra memory. Frequent snapshots waste
      bandwidth, while rare ones let the log fill the disk and make restarts slow.
    source: "Raft §7; dissertation §5.1"

  install-snapshot:
    group: disks
    question: What is InstallSnapshot for?
    phrasings: |
      when does the leader send a snapshot
      a follower is too far behind
      the leader already compacted the entries that a server needs
      what does a follower do with its log when it receives a snapshot
      should a slow follower get the whole snapshot or the old entries
      how does a new or lagging Raft replica catch up after compaction
      nextIndex points before the start of the leader's log
      InstallSnapshot
      how does InstallSnapshot work
      why would the leader send a snapshot
      what if a follower needs entries that were already deleted
      how does a very stale follower catch up
      how does a brand new node get the data when the log has been compacted
      snapshot or AppendEntries, how does the leader choose
      what should a follower do on receiving a snapshot
      does the follower discard its log after installing a snapshot
      why keep the entries after the snapshot
      what if the snapshot is older than what the follower has
      how is a snapshot transferred to another node
      the leader no longer has the entry at nextIndex
      how are large snapshots sent in chunks
      follower was down so long that the log was trimmed
    answer: >-
      InstallSnapshot brings a follower up to date when the leader has already discarded the entries that it needs. The
      leader sends its snapshot instead. Usually the follower replaces its state and its whole log with it. If its log
      already has the snapshot's last entry, it keeps the entries after that one. Normal replication then resumes.
    source: "Raft §7, Figure 13"
    show: {lesson: snapshots, step: 7, title: Too far behind}

  snapshot-transfer:
    group: disks
    question: How is a large snapshot sent?
    phrasings: |
      is a snapshot sent in chunks or in one message
      what are offset and done in InstallSnapshot
      how to transfer gigabytes of state to a follower
      will the follower time out while it receives a big snapshot
      what if the snapshot transfer is interrupted or fails halfway
      streaming a snapshot over the network
      the snapshot is too big for one RPC
      when does the follower switch to the received snapshot
    answer: >-
      The leader splits the snapshot into chunks, and sends them in order, each with its offset. Every chunk resets the
      follower's election timer. The follower replaces its state only after the last chunk, so an interrupted transfer
      does no harm. raftviz sends a snapshot as one message.
    source: "Raft §7, Figure 13"

  find-leader:
    group: clients
    question: How does a client find the leader?
    phrasings: |
      what if a client sends a write to a follower
      how do clients know which server is the leader
      are requests forwarded or redirected to the leader
      can any node accept writes
      which Raft or Paxos node should a client connect or talk to
      how does a client discover the new leader after a failover
      does a follower proxy or route commands to the master
      how does the client know who the leader is
      which node do I send requests to
      what if I contact a follower
      can I write to a follower
      do followers forward requests
      do all writes have to go to the leader
      how does a client connect to the cluster
      what does a follower do with a client request
      how do clients learn that the leader changed
      do I need a load balancer in front of the cluster
      leader discovery
      not leader error, what should the client do
      does the client need the addresses of all servers
      how are client requests routed
      can a client talk to any server
    answer: >-
      The client contacts any node, and a node that is not the leader redirects it to the leader that it knows about.
      Some systems forward the request instead. If the node knows of no leader, or the request times out, the client
      tries another node.
    source: "Raft §8; dissertation §6.2"
    show: {lesson: the-client, step: 1, title: Ann contacts the wrong node}

  retries:
    group: clients
    question: Can a retried request run twice?
    phrasings: |
      how to handle duplicate client requests
      how does Raft get exactly-once semantics
      the leader crashes after committing but before replying to the client
      must commands be idempotent
      why do clients need IDs and serial or sequence numbers
      can the same command be applied or executed more than once
      the client times out and resends because the response was lost
      how to detect and deduplicate repeated writes in Raft or Paxos
      what are client sessions and request IDs for
      duplicate requests
      exactly once
      what if the client retries
      can a command be executed twice
      what if the reply to the client is lost
      how does Raft avoid applying the same request twice
      the leader commits and dies before answering, and the client sends it again
      how does deduplication work
      why give each command a unique ID
      is Raft at-least-once or exactly-once
      is it safe to resend a write after a timeout
      can the same command appear twice in the log
      what about non-idempotent operations like increment
      what is a client session
      where are duplicates filtered out
    answer: >-
      Yes, unless the system deduplicates requests. If a command commits but its reply is lost, a retry can add it to
      the log again. To prevent a second execution, each client sends numbered commands, one at a time. The state
      machine records each client's latest number and response. A repeated command gets the saved response instead.
    source: "Raft §8; dissertation §6.3"
    show: {lesson: the-client, step: 12, title: Executed once}

  stale-read:
    group: clients
    question: Why can't the leader just answer a read from memory?
    phrasings: |
      can the leader return stale or old data
      why does a read need a quorum or a round of heartbeats
      is it safe to read locally from the leader
      what is a stale read
      can a partitioned or deposed Raft leader serve outdated values
      why must the leader confirm that it is still the leader before reading
      must a Paxos master contact the other replicas for a local read
      stale reads
      why can't the leader serve reads directly
      doesn't the leader always have the latest data
      how can a read from the leader be out of date
      why do reads need to contact a majority
      can an old leader answer reads during a partition
      why is reading so expensive if nothing changes
      can a client read old data in Raft
      why check leadership before a read
      is reading from the leader always consistent
      what goes wrong if the leader replies to a get from local state
      an isolated leader keeps answering queries
      why exchange heartbeats before responding to a read-only request
      are leader reads linearizable
      dirty read from a deposed leader
    answer: >-
      The leader may have been replaced without knowing it, and a newer leader may have completed writes that it has
      never seen. A newly elected leader may also not have applied every committed entry yet. Either way, the read could
      be stale. A linearizable read needs an up-to-date state, and confirmation from a majority or a valid lease.
    source: "Raft §8; dissertation §6.4"
    show: {lesson: stale-reads, step: 4, title: The seat is already taken}

  read-index:
    group: clients
    question: Must a read go through the log?
    phrasings: |
      what is ReadIndex
      how does Raft handle read-only requests
      do get operations need a log entry
      how to do linearizable reads without writing to the log
      are reads or queries replicated like writes
      does every ReadIndex request need a heartbeat
      how to get a consistent read of the latest value
      ReadIndex
      how do reads work in Raft
      are reads written to the log
      do reads need consensus
      does a get have to be replicated
      how does the read index optimization work
      why put a read in the log
      how can reads skip the log and stay consistent
      how are read-only operations handled
      how to implement linearizable reads
      what are the steps of a ReadIndex read
      why wait until the applied index reaches the read index
      can reads be made cheaper than writes
      should queries be appended as entries
      what happens when a client sends a read
    answer: >-
      No, ReadIndex serves a linearizable read without adding a log entry. The leader must first have committed an entry
      from its own term. It then records its commitIndex, confirms its leadership with a majority through a round of
      heartbeats, and replies once it has applied its log up to the recorded index.
    source: "Raft §8; dissertation §6.4"
    show: {lesson: stale-reads, step: 9, title: Four conditions for a safe read}

  follower-reads:
    group: clients
    question: Can a follower serve reads?
    phrasings: |
      can clients read from any server or replica
      must all reads go to the leader
      are follower reads stale or consistent
      how to read your own writes from a follower
      why is my key missing when I read from a follower right after a write
      why does a slow or lagging node return an old, outdated value
      can Raft offload or load balance reads across followers
      how does ReadIndex work on a follower
      follower reads
      can I read from a follower
      can any node answer a read
      why not read from replicas
      do reads have to go through the leader
      will a follower give me old data
      how to scale reads
      how to read consistently from a follower
      I wrote a value but another node doesn't show it
      is it safe to query a non-leader
      can replicas take read load off the leader
      what if a client reads from a node that hasn't caught up
      read your writes on replicas
      can I read from the nearest server
      what are followers good for if they can't serve reads
    answer: >-
      Yes, but a follower that replies straight from its own state may return stale data. For a linearizable read, it
      asks the leader for a read index, which the leader confirms with a majority. The follower replies once it has
      applied its log up to that index. Some systems also offer faster reads that are allowed to be stale.
    source: "dissertation §6.4"
    show: {lesson: own-write, step: 8, title: "Catch up, then reply"}

  leases:
    group: clients
    question: Why do leases rely on clocks?
    phrasings: |
      what is a leader lease
      are lease-based reads safe
      what if clocks drift or skew
      does Raft need synchronized clocks
      can a lease read go stale after a new leader is elected
      lease read versus ReadIndex
      why does a Paxos master lease assume bounded clock drift
      does Raft depend on wall-clock time or NTP
      lease
      what are leases
      how do leader leases work
      what is a lease read
      does Raft rely on clocks
      does clock skew break Raft
      do the servers need the same time
      how can a leader serve reads without a round trip
      what if the leader's clock runs slow
      how long should a lease last
      what happens when the lease expires
      why are leases considered unsafe
      can a process pause break a lease
      does a new leader have to wait for the old lease to run out
      what timing assumptions do leases make
    answer: >-
      A lease lets the leader serve reads without asking a majority, on the assumption that no other leader can be
      elected for a certain time. Each node measures that time with its own clock. If clock rates differ more than
      expected, an old leader can serve stale reads. Without leases, Raft's safety does not depend on clocks.
    source: "dissertation §6.4.1"
    show: {lesson: stale-reads, step: 13, title: A slow clock}

  linearizability:
    group: clients
    question: What does linearizable mean?
    phrasings: |
      what is linearizability
      definition of strong or atomic consistency
      how to tell whether a history is linearizable
      linearizability versus sequential consistency
      how can an execution be sequentially consistent but not linearizable
      what is a linearization point
      what may a read return during a concurrent write
      what do linearizable semantics mean in Raft, Paxos or ZooKeeper
      linearizability
      what is strong consistency
      explain linearizable in simple words
      example of a linearizable history
      is this execution linearizable
      what is sequential consistency
      how is linearizability different from sequential consistency
      what does it mean that an operation takes effect at a single instant
      why does real-time order matter
      what is a non-linearizable read
      is linearizability the same as strong consistency
      how do I check linearizability
      what does atomic consistency mean
      why do we want linearizability
      can overlapping operations be ordered either way
    answer: >-
      Each operation appears to take effect at one instant between its request and reply, as if there were one copy. A
      read that starts after a write completes sees that write or a newer one. Sequential consistency is weaker: all
      clients still see one order, which preserves each client's own order, but need not respect real time.
    source: "Herlihy and Wing 1990, §1.2, §2.2, §3.3"
    show: {lesson: linearizability, step: 4, title: One point in each interval}

  serializability:
    group: clients
    question: How does linearizability differ from serializability?
    phrasings: |
      linearizable versus serializable
      what is serializability
      what is strict serializability
      transaction isolation versus consistency
      does serializable imply linearizable
      can a schedule be serializable but not linearizable
      serializability
      linearizability vs serializability
      are serializable and linearizable the same
      what does serializable mean
      which is stronger, serializability or linearizability
      strict serializable
      I keep confusing linearizability with serializability
      is linearizability about transactions
      how does isolation in ACID relate to consistency in CAP
      example that is linearizable but not serializable
      does serializability respect real time
      can a database be both serializable and linearizable
      single object vs multi-object guarantees
      what is external consistency
      how do isolation levels compare with consistency models
    answer: >-
      Linearizability concerns single operations on one object, and requires an order that respects real time.
      Serializability concerns transactions, which may touch many objects, and requires only that they appear to run one
      at a time in some order. That order may differ from real time. Strict serializability combines the two:
      transactions run in an order that respects real time.
    source: "Herlihy and Wing 1990, §3.3"

  membership:
    group: members
    question: How do you add or remove a node safely?
    phrasings: |
      how does a new server join the cluster
      how do membership changes or reconfiguration work
      why add only one server at a time
      why does a new node start as a learner or non-voting member
      how to resize a running cluster
      can Raft members or peers be added and removed dynamically at runtime
      joint consensus versus single-server changes, one node at a time
      how to grow, shrink or expand a cluster from 3 to 5 nodes
      can two config changes be in progress concurrently
      membership change
      how do I add a node
      how do I remove a server
      how does a new node join
      can I change the cluster size while it is running
      what is a configuration change
      why only one node at a time
      why is changing membership dangerous
      what is a non-voting member
      how does a new server catch up before it can vote
      how do the other nodes learn about a new member
      how to scale a cluster from three to five
      dynamic cluster reconfiguration
      can nodes join and leave
      single server membership change
    answer: >-
      Change one node at a time through a log entry, so that the old and new majorities always overlap. The leader
      starts a change only after committing both the previous change and an entry from its own term. A new node should
      first catch up as a nonvoting learner. To change several nodes at once, use joint consensus.
    source: "dissertation §4.1, §4.2.1; raft-dev, 10 July 2015"
    show: {lesson: changing-members, step: 3, title: The new node catches up first}

  joint-consensus:
    group: members
    question: How does joint consensus work?
    phrasings: |
      what is C_old,new
      how to add or replace multiple servers at once
      why does a configuration change need two phases
      why not switch directly from the old to the new configuration
      is Cold,new just the union of the old and new nodes
      why does Raft need separate majorities of both configurations
      does a config change take effect when appended or when committed
      how does Raft avoid two disjoint majorities in a membership change
      joint consensus
      what is joint consensus
      why do we need joint consensus
      what does Cold,new mean
      explain the two-phase configuration change
      why can't all servers switch config at once
      how can the old and new configurations elect two leaders
      what is a majority during the joint phase
      what if the leader crashes during joint consensus
      why use a new configuration before it is committed
      when is C_new appended
      can I swap several nodes in one step
      what is the transitional configuration
      Figure 10 and 11 of the Raft paper
      why need agreement from both the old and the new members
    answer: >-
      The cluster passes through a joint configuration, in which every election and commit needs a majority of the old
      members and a majority of the new ones. Once that configuration is committed, the leader appends the new one
      alone. Each node uses the latest configuration in its log, committed or not. The two groups can never both decide
      independently.
    source: "Raft §6, Figure 11"
    show: {lesson: joint-consensus, step: 3, title: Two configurations at once}

  remove-leader:
    group: members
    question: Can a leader remove itself from the cluster?
    phrasings: |
      can a server take itself out of the cluster
      what if the leader is not in the new configuration
      when does a removed leader step down or shut down
      how to delete or decommission the current leader
      removing the leader
      what if the node being removed is the leader
      can I remove the current leader
      how can a leader manage a cluster that it isn't part of
      does the leader count itself when it is being removed
      when should the leader step down after removing itself
      should I transfer leadership before removing the leader
      the new config doesn't include the leader
      how does the leader leave the cluster
      why does the leader wait until C_new is committed to step down
      who leads after the leader is taken out of the membership
      is it safe for a leader to delete itself
      retiring the leader node
      leader commits its own removal
      can the leader quit the group
    answer: >-
      Yes, a Raft leader can remove itself, and steps down once the configuration without it is committed. Until then,
      it keeps replicating entries, but does not count itself toward that configuration's majority. The remaining nodes
      then elect a new leader. Alternatively, it can transfer leadership first, and let its successor remove it.
    source: "Raft §6; dissertation §4.2.2"
    show: {lesson: joint-consensus, step: 10, title: The leader leaves}

  removed-node:
    group: members
    question: Why can a removed node disrupt the cluster?
    phrasings: |
      a removed server keeps starting elections
      what are disruptive servers
      why ignore RequestVote after hearing from a leader
      what is leader stickiness
      a deleted or kicked-out Raft member keeps sending vote requests
      does a node know that it was removed from the configuration
      why reject votes within the minimum election timeout
      disruptive server
      what happens to a node after it is removed
      a removed node keeps asking for votes
      why does a server that left the cluster cause elections
      how to stop removed servers from deposing the leader
      how does a node find out that it is no longer a member
      should I ignore vote requests from nodes outside the configuration
      why disregard RequestVote when a leader is believed to exist
      do I have to shut down a removed server
      an ex-member bumps the term
      sticky leader
      can an evicted node interfere with the cluster
      removed follower stops getting heartbeats and times out
      why do old members hurt availability
      what is the third issue of reconfiguration in the paper
    answer: >-
      A removed node gets no more heartbeats, and may not know that it was removed, so it times out and requests votes
      in a higher term. That term forces the leader to step down, and this can repeat. To prevent it, a node ignores
      vote requests if it has heard from a leader within the minimum election timeout.
    source: "Raft §6; dissertation §4.2.3"
    show: {lesson: changing-members, step: 9, title: The removed node comes back}

  what-is-paxos:
    group: paxos
    question: What is Paxos, and how does it work?
    phrasings: |
      Paxos explained simply for beginners
      what are the two phases of basic Paxos
      what do prepare, promise and accept do
      roles of proposers, acceptors and learners
      the Paxos algorithm step by step, in simple terms
      what does an acceptor promise in phase 1
      which value does the proposer send in phase 2
      paxos
      explain paxos
      how does Paxos work
      Paxos like I'm five
      I don't understand Paxos
      a simple example of Paxos
      what is basic Paxos
      what is a proposer
      what is an acceptor
      what is a promise in Paxos
      what are the steps of Paxos
      what happens in the prepare and accept phases
      how does Paxos reach agreement
      what is Paxos used for
      intuition behind the Paxos algorithm
    answer: >-
      Paxos is a two-phase consensus algorithm that chooses one value. First, a proposer gets a majority of acceptors to
      promise to reject ballots lower than its own, and to report what they have accepted. Then it proposes the reported
      value with the highest ballot, or its own if none. That value is chosen once a majority accepts that proposal.
    source: "Paxos Made Simple §2.2"
    show: {lesson: one-value, step: 1, title: "One question, one answer"}

  two-phases:
    group: paxos
    question: Why does Paxos need two phases?
    phrasings: |
      why is the prepare phase needed
      why does a proposer need a promise about future proposals
      why not send accept requests right away, in a single round
      what goes wrong in Paxos without phase 1
      why two phases
      why does Paxos have a prepare step
      what is the point of phase 1
      why can't Paxos be done in one round
      why do we need promises
      can't the proposer just send its value directly
      what is the purpose of the prepare message
      why is the accept phase needed after the promises
      why isn't one phase enough
      why must an acceptor promise to ignore lower numbers
      what would break if we skipped prepare
      why two round trips in Paxos
      why ask for permission before proposing
      what does the first phase achieve
      why doesn't prepare carry the value
    answer: >-
      A proposer must find out which value is safe before it proposes one. Without phase 1, it could replace a value
      that is already chosen. In phase 1, a majority reports what it has accepted, and promises to reject lower ballots,
      so they cannot choose another value later. Phase 2 then asks the acceptors to accept the safe value.
    source: "Paxos Made Simple §2.2"
    show: {lesson: one-value, step: 10, title: node3 adopts Ann's value}

  one-value:
    group: paxos
    question: Why can Paxos never choose two values?
    phrasings: |
      why is Paxos safe or correct
      can a chosen value change later
      what if a new proposer arrives after consensus is reached
      how does Paxos stop a different value from being proposed after one is chosen
      why do the invariants P2, P2b and P2c hold
      can a decided value be updated or overwritten
      how does Paxos guarantee a single value
      can Paxos choose two different values
      why does Paxos work
      Paxos safety proof
      can the value be changed after consensus
      what happens if someone proposes after a value is chosen
      can a higher proposal override a chosen value
      how do I update a value in Paxos
      what does P2c mean
      why do all later proposals have the same value
      can two majorities decide differently
      is a Paxos decision final
      why is agreement never violated in Paxos
      is Paxos stuck with the first value forever
      what keeps a late proposer from undoing the decision
    answer: >-
      Once a value is chosen, every proposal with a higher ballot carries that same value. A later proposer needs
      promises from a majority, which includes an acceptor from the majority that chose it. The proposer must adopt the
      reported value with the highest ballot, and that is always the chosen one. Promises keep lower ballots from
      choosing anything else.
    source: "Paxos Made Simple §2.2"
    show: {lesson: one-value, step: 10, title: node3 adopts Ann's value}

  highest-ballot:
    group: paxos
    question: Why does a proposer adopt the value with the highest ballot?
    phrasings: |
      why can't the proposer use its own value
      why pick the highest-numbered accepted proposal
      promises report different values, which one wins
      why not take the most common value
      what is a proposal number for
      why must a Paxos proposer reuse a previously accepted value
      why does a promise return the last accepted proposal
      why adopt a value that only a minority accepted
      why use the value of the highest proposal
      why does the proposer give up its own value
      when can a proposer propose its own value
      which value does the proposer pick after the promises
      why the highest number and not the most frequent value
      what if acceptors return different accepted values
      why must I propose somebody else's value
      why do acceptors send back what they accepted
      what if just one acceptor reports a value
      what happens to my client's value if I have to adopt another
      what goes wrong if the proposer ignores the accepted values
      why take the latest accepted value
      how is v selected in phase 2a
      what's the point of proposing a value that was already accepted
      why not pick any of the reported values
    answer: >-
      If any value was chosen in an earlier ballot, it is the one with the highest ballot among those that the promises
      report. That ballot's proposer followed the same rule, so its value already accounts for all lower ballots. The
      new proposer may be unable to tell whether the value was chosen, so it must assume that it was.
    source: "Paxos Made Simple §2.2"
    show: {lesson: highest-ballot, step: 9, title: node1 proposes coffee}

  unique-ballots:
    group: paxos
    question: How are ballots made unique?
    phrasings: |
      how to generate or choose Paxos proposal numbers
      what if two proposers use the same proposal number or ID
      why must ballot numbers be unique and increasing
      do round or sequence numbers need a global counter or timestamp
      ballot numbers
      how are proposal numbers generated
      how does a proposer pick its number
      can two proposals have the same number
      how do proposers avoid using the same ID
      what is a ballot
      do proposal IDs have to be globally unique
      can I use a timestamp as the proposal number
      how to get increasing numbers without coordination
      why add the server ID to the round number
      how do I choose a higher n after a rejection
      what if two prepares have equal ballots
      must proposal numbers be consecutive
      how are ballots compared
      disjoint sets of proposal numbers
    answer: >-
      Each Paxos proposer draws from its own set of numbers, typically by pairing a counter with its node ID. Ballots
      are compared by counter, and then by ID. A proposer saves its counter to disk so that it never reuses a ballot. If
      two proposals shared a ballot, acceptors could hold different values with no way to rank them.
    source: "Paxos Made Simple §2.5"

  accept-again:
    group: paxos
    question: Can an acceptor accept a second, different value?
    phrasings: |
      can an acceptor change its mind
      can an acceptor accept multiple proposals
      what if a higher proposal number arrives after accepting
      can a Paxos acceptor overwrite the value that it already accepted
      when does an acceptor reject or ignore an accept request
      what if the accept messages reach only some acceptors
      can an acceptor accept a ballot that it never promised
      can an acceptor accept twice
      can an acceptor accept more than one value
      why may acceptors accept several proposals
      what does an acceptor do with a new proposal after it has accepted one
      can an accepted value be replaced
      why not accept only the first proposal
      can different acceptors hold different values
      what if an accept arrives with a higher number than promised
      can an acceptor accept without having seen the prepare
      when does an acceptor say no
      is accepting final
      acceptor already accepted A and now gets B
      what are the acceptor's rules for an accept request
      does an acceptor break its promise by accepting a newer ballot
      what if a minority accepted a different value
    answer: >-
      Yes, an acceptor may accept any proposal unless it has already promised or accepted a higher ballot. Accepted does
      not mean chosen: a value that only a minority accepted may be replaced. Once a majority accepts a value in the
      same ballot, every higher ballot proposes that value, so the decision cannot change.
    source: "Paxos Made Simple §2.2"
    show: {lesson: promises, step: 9, title: Coffee is chosen}

  chosen:
    group: paxos
    question: When is a value chosen, and when is it learned?
    phrasings: |
      when is a value chosen
      accepted versus chosen value
      does an acceptor know that a value is chosen or decided
      can a Paxos value be chosen without anyone knowing
      what does chosen mean
      chosen vs accepted
      at what point is consensus reached in Paxos
      when is a value decided
      when is a Paxos value committed
      is a value chosen as soon as a majority accepts it
      does the majority have to accept in the same ballot
      chosen vs learned
      who knows that a value has been chosen
      is an accepted value the same as a decided one
      what is the point of no return in Paxos
      a majority holds the same value under different proposal numbers, is it chosen
      how many acceptors must accept
      can an acceptor tell if its value won
      when is a Paxos round finished
    answer: >-
      A Paxos value is chosen once a majority of acceptors have accepted it in the same ballot, even if no node knows
      that yet. An acceptor that has accepted a value cannot tell from that alone whether it is chosen. A node learns
      the value later, when it hears from that majority, or from a node that already knows.
    source: "Paxos Made Simple §2.2, §2.3"
    show: {lesson: textbook-paxos, step: 5, title: Coffee is chosen}

  learners:
    group: paxos
    question: How do learners find out which value was chosen?
    phrasings: |
      what is the role of a learner in Paxos
      how does a node know that consensus was reached
      a learner missed the decision or commit message
      how to read the chosen value in Paxos
      learner
      what does a learner do
      why do we need learners
      how do the other nodes learn the result
      how is the decision announced in Paxos
      how does a client find out the agreed value
      who tells the learners
      what is a distinguished learner
      what if a learner misses the messages
      how do I read a value in Paxos
      do acceptors send accepted to every learner
      what is the learn phase
      how does a node that was down find out what was decided
      can a learner ask just one acceptor
      how does everyone get to know the outcome
    answer: >-
      A Paxos learner knows that a value is chosen once a majority of acceptors report accepting it in the same ballot.
      Acceptors can tell every learner, or tell one, usually the leader, which informs the rest. A learner that missed
      the result can ask another learner, or have a proposer run both phases again.
    source: "Paxos Made Simple §2.3"

  proposer-crash:
    group: paxos
    question: What if a Paxos leader crashes before anyone learns the chosen value?
    phrasings: |
      the leader dies before announcing the chosen value, can it be overwritten
      a proposer fails or goes down in the middle of the accept phase
      the proposer crashes after sending accept to only some acceptors
      how does a new Paxos leader recover a value after failover
      what if the proposer crashes
      proposer failure in Paxos
      what happens if the Paxos leader dies
      the proposer dies between prepare and accept
      a majority accepted but the proposer died before telling anyone
      is the value lost if the proposer fails
      who finishes the round when the proposer goes down
      how does Paxos recover from a leader failure
      only one acceptor got the accept before the proposer crashed
      can the next proposer overwrite a value that nobody learned
      how does a new proposer discover the earlier value
      what if the coordinator of a Paxos round disappears halfway
      what happens to a half-finished proposal
      how does Paxos handle failure in phase 2
      proposer crashes before sending the commit
    answer: >-
      The value stays chosen, because a majority has accepted it, whether or not anyone knows. The next proposer's phase
      1 reaches at least one of those acceptors, so it proposes the same value again. A value that only a minority
      accepted may be either adopted or replaced, depending on which acceptors reply.
    source: "Paxos Made Simple §2.2, §2.3"
    show: {lesson: log-of-decisions, step: 9, title: "Same value, new ballot"}

  acceptor-state:
    group: paxos
    question: What must an acceptor save to disk?
    phrasings: |
      what state must Paxos persist on stable storage
      what if an acceptor crashes and restarts
      what does an acceptor need to remember
      what if an acceptor forgets its promise
      does a Paxos acceptor need durable storage, or is memory enough
      an acceptor reboots and loses its state
      must promises be written to disk before responding
      what does an acceptor store
      what if an acceptor fails
      does Paxos need stable storage
      what must be persisted in Paxos
      acceptor crash recovery
      why must an acceptor remember its promise
      can Paxos run in memory only
      what happens if an acceptor loses its accepted value
      which variables does an acceptor keep
      when does an acceptor write to disk
      can a restarted acceptor rejoin safely
      what does a proposer need to save
      why log before replying in Paxos
      is it enough to store only the highest ballot
      how many disk writes does Paxos need
    answer: >-
      An acceptor must save the highest ballot that it has promised, and the ballot and value of the highest proposal
      that it has accepted. It saves them before replying, because forgetting either could let two different values be
      chosen. In Multi-Paxos, it keeps an accepted proposal for each slot. A proposer, for its part, must never reuse a
      ballot.
    source: "Paxos Made Simple §2.2, §2.5"

  livelock:
    group: paxos
    question: What happens when two proposers compete?
    phrasings: |
      what are dueling or duelling proposers
      what is livelock in Paxos
      does Paxos always terminate or make progress
      multiple proposers send proposals at the same time
      Paxos proposers keep conflicting, should everything go through one leader
      concurrent proposers preempt each other forever with higher numbers
      how to avoid contention, starvation or collisions between proposals
      should a rejected proposer back off before it retries
      dueling proposers
      Paxos livelock
      what if two nodes propose at the same time
      can Paxos get stuck
      can Paxos loop forever
      two proposers keep outbidding each other
      is Paxos guaranteed to finish
      how does Paxos handle concurrent proposals
      who wins when two proposers race
      how do you fix livelock
      why use random backoff in Paxos
      what should a proposer do when it is rejected
      why doesn't Paxos guarantee liveness
      two clients propose different values simultaneously
      what if there are many proposers
    answer: >-
      They can keep interrupting each other, so that no value is chosen. Each one's higher ballot makes the acceptors
      reject the other's Accept requests, and the other retries with a higher ballot still. This livelock prevents
      progress, but never causes disagreement. Random backoff or a single leader usually ends it.
    source: "Paxos Made Simple §2.4"
    show: {lesson: duelling-proposers, step: 6, title: And so on}

  leaderless:
    group: paxos
    question: Does consensus need a leader?
    phrasings: |
      is Paxos leaderless
      can consensus work without a leader
      why does Raft have a leader
      why have a master or distinguished proposer
      is leader election required or optional in Paxos
      can any node propose a value, or only a coordinator
      advantages of leader-based over leaderless protocols
      why do we need a leader
      why have a leader
      what is the leader for
      what does the leader do
      is a leader necessary
      can Raft work without a leader
      does Paxos have a leader
      why can't all nodes be equal
      are there consensus algorithms with no leader
      why only one leader
      what is the benefit of a strong leader
      leader-based vs leaderless consensus
      why not let every server accept writes
      why elect a leader at all
      what is the role of the leader
    answer: >-
      No, basic Paxos lets any node propose, and stays safe however many do. But competing proposers can block each
      other, so most practical systems elect a leader, which can also commit each write in one round trip. Raft and ZAB
      are built around a leader, and cannot commit writes without one.
    source: "Paxos Made Simple §2.2, §2.4, §3"
    show: {lesson: one-value, step: 1, title: "One question, one answer"}

  paxos-leader:
    group: paxos
    question: If there is a leader, why is Paxos still needed?
    phrasings: |
      why not let the leader decide alone
      isn't leader election already consensus
      what if two Paxos nodes both think they are the leader
      is a single leader enough for agreement
      is Multi-Paxos safe with multiple leaders or split brain
      what if an old, stale Paxos leader comes back and keeps proposing
      why run Paxos when there is already an elected master
      why do we need Paxos if we have a leader
      can't the leader just tell everyone the value
      if we can elect a leader, haven't we solved consensus
      isn't electing a leader for Paxos a chicken and egg problem
      what if Paxos has two leaders
      does Paxos stay safe when leader election fails
      why still use ballots with a single proposer
      why does the leader need a majority to accept
      leader election vs consensus
      why not have one node decide everything
      does Paxos need a unique leader for safety
      what happens with two distinguished proposers
      how does Multi-Paxos fence off an old leader
      what's the use of acceptors when there is a master
      Paxos needs a leader, but choosing a leader needs Paxos
    answer: >-
      A leader can crash or be cut off, and two nodes can both believe that they are the leader. Paxos keeps the
      decision safe in those cases: acceptors reject outdated ballots, and a new leader discovers any value that may
      have been chosen. The leader provides progress, while ballots and majorities provide safety.
    source: "Paxos Made Simple §2.4, §3"
    show: {lesson: duelling-proposers, step: 9, title: A single proposer}

  multi-paxos:
    group: paxos
    question: What is Multi-Paxos?
    phrasings: |
      basic or single-decree Paxos versus Multi-Paxos
      how does Paxos agree on a log or a sequence of values
      why can a stable leader skip the prepare phase
      what is a Paxos instance or slot
      what does multiple instances of Paxos mean
      how to decide more than one value or command
      when can phase 1 be omitted, and when must it run again
      what is the multi in Multi-Paxos
      multi paxos
      how does Multi-Paxos work
      Paxos vs Multi-Paxos
      how is Multi-Paxos different from basic Paxos
      how do you build a log with Paxos
      if Paxos picks only one value, how is it useful
      why can phase 1 be skipped
      how does Paxos handle many commands
      what is a slot
      what is single-decree Paxos
      instance vs round in Paxos
      do I run Paxos once per log entry
      how does one prepare cover all future slots
      how to implement a replicated state machine with Paxos
      why is Multi-Paxos more efficient
    answer: >-
      Multi-Paxos builds a log by running one instance of Paxos for each slot. A leader runs phase 1 once for all the
      slots that it does not know to be chosen. After that, each command needs only phase 2, which is one round trip to
      a majority, until another node takes over with a higher ballot.
    source: "Paxos Made Simple §3"
    show: {lesson: log-of-decisions, step: 1, title: One decision per slot}

  gaps:
    group: paxos
    question: Why may a new leader fill a gap with a no-op?
    phrasings: |
      how does Multi-Paxos handle holes in the log
      what goes in a missing or empty slot
      can Paxos slots be chosen out of order
      why propose a noop in Paxos
      can the state machine execute commands past a gap in a Paxos log
      how does a new Paxos leader recover undecided or skipped instances
      gaps in the log
      holes in Multi-Paxos
      why can a Paxos log have gaps
      how are gaps filled
      what if slot 5 is decided but slot 4 isn't
      why fill missing slots with no-ops
      can commands be committed out of order in Paxos
      is it safe to put a noop in an empty instance
      can I execute a later command while an earlier slot is undecided
      what does a new Multi-Paxos leader do about unfinished slots
      could a no-op overwrite a real command
      instances 136 and 137 in Paxos Made Simple
      why not put a new client command in the hole
      how do holes arise with pipelining
      missing instance blocks execution
    answer: >-
      If no acceptor in the leader's phase 1 majority reports a value for a slot, no lower ballot has chosen one or ever
      can. So the Multi-Paxos leader may propose anything there. A no-op changes no state, and once it is chosen, nodes
      can apply the later slots. If values are reported, it must propose the highest-ballot one.
    source: "Paxos Made Simple §3"
    show: {lesson: gaps, step: 8, title: A command that does nothing}

  raft-or-paxos:
    group: paxos
    question: How do Raft and Paxos differ?
    phrasings: |
      Raft vs Paxos comparison
      difference between Raft and Multi-Paxos
      why is Raft easier to understand than Paxos
      which is better, and should I use Raft or Paxos
      Raft versus Paxos
      is Raft just a variant of Paxos, or the same thing
      advantages, pros and cons of Raft over Paxos
      how does leader election differ in Raft and Paxos
      raft vs paxos
      paxos vs raft
      how is Raft different from Paxos
      compare Paxos and Raft
      what distinguishes Raft from Paxos
      why use Raft instead of Paxos
      why was Raft created when Paxos existed
      is Raft better than Paxos
      is Raft really simpler
      are Raft and Paxos equivalent
      should I learn or implement Paxos or Raft
      what do Raft and Paxos have in common
      why would anyone still choose Paxos
      is Raft based on Paxos
      why is Paxos considered harder than Raft
    answer: >-
      Raft and Multi-Paxos differ mainly in how a new leader gets the committed entries. Raft elects only a node that
      already has them. In Multi-Paxos, any node can lead, and it collects what it lacks in phase 1. Raft's logs also
      have no gaps, while Paxos can choose slots out of order. Basic Paxos decides only one value.
    source: "Howard and Mortier: Paxos vs Raft (2020); Raft §5.4"
    show: {lesson: anyone-may-lead, step: 9, title: Two routes to the same guarantee}

  speed:
    group: paxos
    question: Is Paxos faster than Raft?
    phrasings: |
      Raft vs Paxos performance
      which protocol is more efficient
      how many round trips or messages does a write take
      latency of Raft and Multi-Paxos
      is Raft slower than Paxos, or is throughput the same
      how many RTTs or message delays until a commit
      which is faster, Raft or Paxos
      is Raft as efficient as Paxos
      Raft performance
      how many messages does Raft need per write
      how many round trips does Paxos take
      message complexity of consensus
      how long does a commit take
      does Raft trade performance for simplicity
      Paxos latency
      benchmark of Raft against Multi-Paxos
      what limits the speed of consensus
      does Paxos have higher throughput
      can a write commit in one round trip
      do batching and pipelining make it faster
      which consensus algorithm performs best
    answer: >-
      Not in general: with a stable leader, Multi-Paxos and Raft both commit a write in one round trip to a majority.
      Basic Paxos needs two round trips for each value. The protocols do different work when the leader changes. In
      practice, speed depends mostly on batching, pipelining, disks and the network.
    source: "Raft §9.3; Howard and Mortier: Paxos vs Raft (2020)"
    show: {lesson: same-partition, step: 6, title: The same write}

  what-is-zab:
    group: zab
    question: What is ZAB?
    phrasings: |
      how does ZooKeeper Atomic Broadcast work
      which consensus protocol does ZooKeeper use
      what are the phases of ZAB
      what is total order broadcast
      how does ZooKeeper work, in simple terms
      how does ZooKeeper replicate and commit a write
      what are discovery, synchronization and broadcast
      ZAB
      explain ZAB
      how does ZAB work
      what does ZAB stand for
      what is ZooKeeper
      what is atomic broadcast
      what algorithm is behind ZooKeeper
      how does ZooKeeper keep its servers in sync
      how does a write work in ZooKeeper
      ZAB protocol overview
      how does ZooKeeper reach consensus
      what are propose, ack and commit in ZAB
      what happens in the synchronization phase
      does ZooKeeper use a consensus algorithm
      ZAB for beginners
    answer: >-
      ZAB is ZooKeeper's atomic broadcast protocol, which makes nodes deliver the same updates in the same order. After
      an election, the leader establishes a new epoch (discovery) and brings a majority in line with its history
      (synchronization). It then proposes updates, and commits each once a majority has acknowledged it (broadcast).
    source: "Zab paper; ZooKeeper Internals, Atomic Broadcast"
    show: {lesson: four-phases, step: 1, title: Looking for a leader}

  zxid:
    group: zab
    question: What are zxids and epochs?
    phrasings: |
      what is a zxid or transaction ID in ZooKeeper
      what is an epoch in ZAB
      how does ZooKeeper order transactions across leaders
      why does a zxid have two parts, an epoch and a counter
      zxid
      what is a zxid
      what is an epoch
      what does the epoch number do
      how is a zxid structured
      what are the high and low 32 bits of a zxid
      is an epoch like a Raft term
      when does the epoch change
      how are zxids compared
      why does the counter restart with a new leader
      how does ZooKeeper number its transactions
      who assigns the zxid
      why does ZAB need epochs
      are zxids unique and increasing
      ZooKeeper transaction id
    answer: >-
      A zxid identifies a ZooKeeper transaction by two numbers: the epoch of the leader that proposed it, and a counter
      within that epoch. Each new ZAB leader establishes a higher epoch and restarts the counter. Zxids are compared by
      epoch first, so a newer leader's transactions always come after an older leader's.
    source: "ZooKeeper Internals, Atomic Broadcast"

  zab-recovery:
    group: zab
    question: What happens to unfinished proposals when a ZAB leader crashes?
    phrasings: |
      the ZooKeeper leader dies or fails before sending commit
      how does a new ZAB leader tell whether a proposal reached a quorum
      are uncommitted ZooKeeper transactions lost, discarded or truncated
      how does ZAB crash recovery work
      what if the ZooKeeper leader goes down
      ZAB recovery
      what happens when the ZooKeeper leader crashes
      ZooKeeper leader failure
      what happens to uncommitted proposals in ZAB
      the ZAB leader committed but the followers never got the commit
      can ZooKeeper lose a write on failover
      does the new ZooKeeper leader commit pending proposals
      only one follower received the proposal before the ZooKeeper leader died
      how does ZAB discard skipped transactions
      how does a new ZAB leader sync its followers
      why does the server with the highest zxid take over
      can an unacknowledged ZooKeeper write still appear
      how does ZAB keep committed transactions across leaders
      what does TRUNC do in recovery
      in-flight transactions during a ZooKeeper leader change
    answer: >-
      They are committed if the new leader's history includes them, and discarded otherwise. The new leader does not
      check which ones reached a majority. It starts from the most recent history in a majority, which includes every
      committed proposal, and synchronizes the followers with it. So a proposal that only a minority stored may or may
      not survive.
    source: "Zab paper, phases 1 and 2"
    show: {lesson: last-write, step: 6, title: ZAB truncates it}

  zab-compared:
    group: zab
    question: How does ZAB differ from Paxos and Raft?
    phrasings: |
      ZAB vs Raft comparison
      ZAB vs Paxos
      why doesn't ZooKeeper use Paxos
      what is primary order
      is ZAB the same as Paxos, or a variant of it
      difference between the ZooKeeper protocol and Raft
      why was ZAB invented
      zab vs raft
      raft vs zab
      paxos vs zab
      how is ZAB different from Raft
      how is ZAB different from Paxos
      is ZooKeeper based on Paxos
      does ZooKeeper use Raft
      compare Raft, Paxos and ZAB
      why did ZooKeeper need its own protocol
      are ZAB and Raft basically the same
      ZooKeeper vs etcd consensus
      what does ZAB guarantee that Paxos doesn't
      atomic broadcast vs Paxos
      primary-backup ordering vs state machine replication
      which is better, ZAB or Raft
    answer: >-
      Unlike Multi-Paxos, ZAB preserves the order of each leader's updates across leader changes, because each ZooKeeper
      update builds on earlier ones. Raft keeps that order too, and differs mainly in recovery. A new ZAB leader
      synchronizes a majority before proposing anything. A Raft leader repairs logs as it goes, and commits inherited
      entries through one of its own.
    source: "Zab paper; dissertation §11.3, §11.6"
    show: {lesson: four-phases, step: 10, title: Bob's write is committed}

  zookeeper-reads:
    group: zab
    question: What does ZooKeeper guarantee, and why can its reads be stale?
    phrasings: |
      is ZooKeeper linearizable or strongly consistent
      why does a ZooKeeper read return old data
      what does sync do
      ZooKeeper consistency model
      can a ZooKeeper client get outdated data from a follower that lags
      does sync before a read return the latest value
      is ZooKeeper sequentially or eventually consistent
      do two ZooKeeper clients see the same data at the same time
      ZooKeeper consistency
      are ZooKeeper reads consistent
      can ZooKeeper return stale data
      what guarantees does ZooKeeper give
      how do I read the latest value in ZooKeeper
      why call sync before a read
      are ZooKeeper reads linearizable
      do ZooKeeper reads go to the leader
      is ZooKeeper CP
      one client wrote to ZooKeeper but another doesn't see it
      does a ZooKeeper read need a quorum
      can I read my own writes in ZooKeeper
      why are ZooKeeper reads so fast
      is sync plus read strongly consistent
      what is FIFO client order
    answer: >-
      ZooKeeper's writes are linearizable, but its reads can be stale, because each node answers them from its own copy.
      Within a session, operations run in order and reads never go back in time. Calling sync first usually makes a read
      fresh, but does not guarantee it. Completing a write first, in the same session, does.
    source: "ZooKeeper Internals, Consistency Guarantees"
    show: {lesson: breaking-zab, step: 6, title: "Stale, by design"}

  zookeeper-reconnect:
    group: zab
    question: Can a ZooKeeper client see older data after it switches to another node?
    phrasings: |
      what is the single system image guarantee in ZooKeeper
      a ZooKeeper client reconnects to a different server that is behind
      how do ZooKeeper clients see the same view if followers lag
      is sequential consistency broken when a session moves to a stale follower
      single system image
      what happens when a ZooKeeper client reconnects
      can a ZooKeeper client go back in time
      what if my ZooKeeper server dies and I connect to another one
      can a session move to a lagging server
      why does the client send its last zxid
      why does a ZooKeeper server refuse a client that has seen a newer zxid
      are ZooKeeper reads monotonic across servers
      will I see older state after failing over to a different ZooKeeper node
      does the client keep its view when switching servers
      ZooKeeper session failover
      how does ZooKeeper stop a client from reading older data than before
      same view regardless of the server
      does a new session keep the ordering guarantee
      client has seen zxid higher than the server's
    answer: >-
      No, not within one session. The client remembers the highest zxid (transaction ID) that it has seen, and sends it
      when it reconnects. A node that is further behind refuses the connection, so the client tries another. Its view
      never goes back in time, but may still lag behind the leader and other clients.
    source: "Hunt et al. 2010, §4.4; ZooKeeper Overview, Guarantees"

  two-phase-commit:
    group: commit
    question: How does two-phase commit decide to commit or abort?
    phrasings: |
      what is 2PC
      how does 2 phase commit work
      what if one participant votes no or times out
      how does a distributed transaction commit or roll back
      what happens in the prepare or voting phase of 2PC
      role of the coordinator or transaction manager
      a participant fails or does not respond before voting
      2PC
      two phase commit
      what is two-phase commit
      explain 2PC
      how do distributed transactions work
      what are the two phases of 2PC
      what does the coordinator do
      when does 2PC abort
      what if a participant says no
      do all participants have to agree
      how does 2PC make a transaction atomic
      why does 2PC need a prepare phase
      how to commit across several databases
      what if a vote never reaches the coordinator
      simple example of the two-phase commit protocol
    answer: >-
      The coordinator commits only if every participant votes yes. In the first phase, it asks each participant to
      prepare and vote. It aborts if any votes no, or if it times out waiting for a vote. In the second phase, it saves
      its decision to disk and then announces it to the participants.
    source: "Bernstein et al. §7.4"
    show: {lesson: two-phase-commit, step: 5, title: A single no means abort}

  prepared:
    group: commit
    question: What must a participant do if it restarts after voting yes?
    phrasings: |
      a 2PC participant crashes after prepare
      can a participant abort after voting yes
      what is the prepared, uncertain or in-doubt state
      how does recovery work in two-phase commit
      what does a 2PC participant log before it votes yes
      how long does a prepared transaction hold its locks
      how does a recovering cohort learn the outcome
      participant crashes after voting yes
      what does prepared mean in 2PC
      in-doubt transaction
      can a participant change its vote
      how does a participant recover in 2PC
      what does voting yes commit a participant to
      why must a participant write to disk before voting
      can a prepared participant release its locks
      how does a restarted database find out whether to commit
      what happens to a prepared transaction after a reboot
      may a participant roll back on its own after prepare
      what is the uncertainty period
      who does a recovered participant ask for the decision
      resource manager restarts between prepare and commit
      what is in the participant's log
    answer: >-
      It must find out the decision and follow it, because after voting yes it may neither commit nor abort on its own.
      It saved its changes and its vote before replying, so it can still do either. If the decision is not on its disk,
      it asks the coordinator or other participants, and keeps its locks until it gets one.
    source: "Bernstein et al. §7.4"

  second-phase:
    group: commit
    question: What if a participant fails in the second phase of two-phase commit?
    phrasings: |
      what if the commit or rollback fails in 2PC phase two
      the commit message is lost or never acknowledged
      one database commits and the other crashes or goes down
      can the coordinator roll back after deciding to commit
      what if the commit phase fails
      what if a participant crashes during commit
      one participant commits and another fails
      what if the commit message doesn't arrive
      does the coordinator retry the commit
      how is 2PC atomic if phase two can fail
      do the others roll back if one can't commit
      what if a node voted yes but then can't commit
      what if the coordinator gets no ack
      can 2PC end up inconsistent
      failure after the commit decision
      network drops in the second phase
      how does 2PC guarantee that everyone commits eventually
      can a commit decision be undone
      partial commit in a distributed transaction
    answer: >-
      The decision stands, and the coordinator resends it until the participant recovers and acknowledges it. The others
      do not undo their commits. By voting yes, the participant guaranteed that it could commit even after a crash, so
      it saved its changes beforehand. If it loses that data, two-phase commit alone cannot repair the transaction.
    source: "Bernstein et al. §7.4"

  blocking:
    group: commit
    question: Why can two-phase commit block?
    phrasings: |
      what if the 2PC coordinator crashes or fails
      why is 2PC a blocking protocol
      why can't participants just time out and abort
      disadvantages of two-phase commit
      is the coordinator a single point of failure
      the 2PC coordinator dies, crashes or goes down after prepare
      why can't the databases finish the commit themselves without the coordinator
      a transaction is stuck or hangs when the transaction manager fails
      why is 2PC blocking
      what if the coordinator dies
      coordinator failure
      what is wrong with two-phase commit
      problems with 2PC
      why is 2PC not fault tolerant
      what does blocking mean in 2PC
      why do participants have to wait for the coordinator
      the coordinator crashes after everybody voted yes
      can the participants decide among themselves
      why not elect a new coordinator
      why doesn't a timeout fix 2PC
      why do people avoid distributed transactions
      locks are held forever when the coordinator is down
      coordinator fails before sending its decision
    answer: >-
      A participant that has voted yes cannot decide alone, because the coordinator may already have decided either way.
      If the coordinator fails, and every reachable participant is equally uncertain, they must all wait for it while
      holding their locks. A timeout does not help, because guessing could commit the transaction on one node and abort
      it on another.
    source: "Bernstein et al. §7.4"
    show: {lesson: two-phase-commit, step: 8, title: Everyone is blocked}

  commit-or-consensus:
    group: commit
    question: How does two-phase commit differ from consensus?
    phrasings: |
      2PC vs Paxos
      2PC vs Raft
      is Raft just two-phase commit
      atomic commit versus consensus
      why use two-phase commit on top of Paxos or Raft
      what does Paxos solve that 2PC doesn't
      is 2PC a consensus algorithm
      can Raft or Paxos replace 2PC for distributed transactions
      2PC vs consensus
      Paxos vs two-phase commit
      Raft vs two phase commit
      how is Raft different from 2PC
      isn't Paxos the same as 2PC, since both have two phases
      why not use 2PC for replication
      when to use 2PC and when Paxos
      why does Spanner use both Paxos and 2PC
      why does 2PC need everyone but Raft only a majority
      is two-phase commit a kind of consensus
      is Raft's log replication a two-phase commit
      can consensus do transactions across shards
      why doesn't Paxos block like 2PC
      how is ZAB different from two-phase commit
      atomic commitment and consensus compared
    answer: >-
      Two-phase commit needs a yes from every participant to commit, while consensus needs only a majority and may
      choose any proposed value. So one failure can block two-phase commit, but consensus continues while a majority can
      communicate promptly. Many databases use both: consensus replicates each shard, and two-phase commit makes a
      transaction atomic across shards.
    source: "Gray and Lamport 2006"
    show: {lesson: two-phase-commit, step: 10, title: A different question}

# Topics that no lesson teaches. Remove one when a lesson does.
absent:
  read-write-quorums:
    name: read and write quorums (Dynamo, ABD)
    phrases: Dynamo, ABD, read quorum, sloppy quorum, read repair
    lesson: why-majority
  eventual-consistency:
    name: eventual or causal consistency
    phrases: eventual consistency, eventually consistent, causal consistency, causally consistent
    lesson: own-write
  logical-clocks:
    name: Lamport clocks or vector clocks
    phrases: logical clock, Lamport clock, Lamport timestamp, vector clock
    lesson: timers
  two-generals:
    name: the two generals problem
    phrases: two generals, 2 generals
    lesson: the-client
  viewstamped-replication:
    name: Viewstamped Replication
    phrases: viewstamped, VSR
    lesson: just-a-backup
  chain-replication:
    name: chain replication
    phrases: chain replication, CRAQ
    lesson: just-a-backup
  bully-and-ring:
    name: the bully and ring election algorithms
    phrases: bully, ring election, ring algorithm
    lesson: election
  pbft:
    name: the steps of PBFT
    phrases: PBFT
    lesson: lying-node
  three-phase-commit:
    name: three-phase commit
    phrases: three-phase commit, 3-phase commit, 3PC
    lesson: two-phase-commit
  zookeeper-api:
    name: ZooKeeper's API
    phrases: znode, ephemeral node, ZooKeeper watch, ZooKeeper API
    lesson: four-phases
  kafka:
    name: Kafka's replication
    phrases: Kafka, KRaft, in-sync replica
    lesson: just-a-backup
