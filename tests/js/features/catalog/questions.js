// Questions that people asked in public, reworded and shortened, each with the lessons that answer it and its source.
// The rewording is a model's, and the lessons are model-labelled. HELD_OUT was labelled before it was first
// run. Tune the ranking on TUNING only, so that HELD_OUT stays a fair measure.

const GITHUB = 'https://github.com';
const CS_STACK_EXCHANGE = 'Computer Science Stack Exchange, as reprinted in the data set Nemotron-CC-Math-v1';

/** @typedef {[question: string, lessons: string[], source: string]} Question */

/** @type {Question[]} */
export const TUNING = [
  [
    'Can a node vote again when the candidate starts another election?',
    ['election', 'split-vote'],
    `${GITHUB}/deenaariff/Weave/issues/15`,
  ],
  [
    'How does the minority leader find out that it has been replaced?',
    ['two-sides', 'frozen-leader'],
    `${GITHUB}/benbjohnson/thesecretlivesofdata/issues/17`,
  ],
  ['Why is an odd number of servers recommended?', ['more-servers'], `${GITHUB}/deis/deis/issues/4108`],
  [
    'Some conflicting entries were replaced. Is that bad?',
    ['log-repair', 'two-sides'],
    `${GITHUB}/moby/swarmkit/issues/1708`,
  ],
  ['图 8 中 S5 为什么还能当选并覆盖日志？', ['figure-8'], `${GITHUB}/OneSizeFitsQuorum/MIT6.824-2021/issues/14`],
  [
    'Why does a disconnected node keep raising its term?',
    ['prevote', 'partition', 'partition-paper'],
    `${GITHUB}/hashicorp/raft/issues/411`,
  ],
  ['What if two nodes pick the same timeout and tie?', ['split-vote'], `${GITHUB}/baidu/braft/issues/464`],
  [
    'Can I force a particular node to become the leader?',
    ['leadership-transfer'],
    `${GITHUB}/hashicorp/raft/issues/151`,
  ],
  [
    'Why save the term and the vote to disk, and not only the log?',
    ['lost-vote'],
    `${GITHUB}/databendlabs/databend/issues/1051`,
  ],
  [
    'Should a slow follower get the whole snapshot or the old entries?',
    ['snapshots'],
    `${GITHUB}/goraft/raft/issues/29`,
  ],
  [
    'Can a ZooKeeper client get outdated data from a server that lags?',
    ['breaking-zab', 'own-write'],
    'https://stackoverflow.com/q/5420087',
  ],
  [
    'Can a server take itself out of the cluster?',
    ['changing-members', 'left-too-early'],
    `${GITHUB}/canonical/raft/issues/381`,
  ],
  [
    'Why does a proposer need a promise about future proposals?',
    ['promises', 'one-value', 'breaking-paxos'],
    CS_STACK_EXCHANGE,
  ],
  [
    'How does the state machine deal with holes in a Paxos log?',
    ['gaps'],
    `${GITHUB}/andrewlee302/distributed-system/issues/3`,
  ],
  ['恶意节点当选 leader 怎么办？', ['lying-node'], `${GITHUB}/bcosorg/bcos/issues/71`],
  ['How does a client find out which node is the leader?', ['the-client'], `${GITHUB}/otoolep/hraftd/issues/1`],
  [
    'Why can there be two leaders when the network splits?',
    ['two-sides'],
    `${GITHUB}/benbjohnson/thesecretlivesofdata/issues/8`,
  ],
  [
    'Why does the last node stop working when two of three are down?',
    ['what-is-consensus', 'why-majority', 'more-servers'],
    `${GITHUB}/rancher/rke2/issues/6182`,
  ],
  [
    'Is it possible to run a cluster with only two nodes?',
    ['more-servers'],
    `${GITHUB}/kubernetes-sigs/kubespray/issues/3002`,
  ],
  [
    'Why is an entry from an earlier term not committed once a quorum has it?',
    ['figure-8'],
    `${GITHUB}/ongardie/raftscope/pull/15`,
  ],
  ['Should a leader stay leader when all of its heartbeats fail?', ['check-quorum'], `${GITHUB}/eliben/raft/issues/10`],
  [
    'How does a node with a high term and an old log get back in?',
    ['prevote', 'partition', 'partition-paper'],
    `${GITHUB}/cockroachdb/cockroach/issues/1131`,
  ],
  [
    'Why do elections keep ending without a winner at startup?',
    ['split-vote', 'timers'],
    `${GITHUB}/hashicorp/raft/issues/50`,
  ],
  ['怎样让指定的节点成为 leader？', ['leadership-transfer'], `${GITHUB}/baidu/braft/issues/68`],
  ['Can the same command be applied more than once?', ['the-client'], `${GITHUB}/hashicorp/raft/issues/142`],
  [
    'Why is my key missing when I read it from a follower right after a write?',
    ['own-write', 'stale-reads'],
    `${GITHUB}/etcd-io/etcd/issues/52`,
  ],
  [
    'Can nodes be added and removed while the cluster runs?',
    ['changing-members', 'joint-consensus'],
    `${GITHUB}/MicroRaft/MicroRaft/issues/21`,
  ],
  [
    'Can an acceptor accept a second value after it has accepted one?',
    ['highest-ballot', 'promises', 'textbook-paxos'],
    CS_STACK_EXCHANGE,
  ],
  ['两个 proposer 会不会一直用更高的编号循环下去？', ['duelling-proposers'], `${GITHUB}/openacid/paxoskv/issues/17`],
  [
    "Why can't the databases finish the commit themselves if the coordinator dies?",
    ['two-phase-commit'],
    'https://stackoverflow.com/q/63121233',
  ],
  [
    'Can a candidate with a higher last term get elected without all the committed entries?',
    ['leader-crash', 'the-document'],
    'https://stackexchange23.rssing.com/chan-50574207/article3976.html',
  ],
  [
    'Why is there no leader once I kill 4 of my 8 nodes?',
    ['what-is-consensus', 'why-majority', 'more-servers'],
    `${GITHUB}/42dot/foros/issues/2`,
  ],
  [
    'How does not counting replicas for previous terms stop an entry from being overwritten?',
    ['figure-8'],
    'https://techqa.club/v/q/how-does-raft-handle-committing-entries-from-previous-one-46223417',
  ],
  [
    "Shouldn't a leader step down by itself when a network partition leaves it alone?",
    ['check-quorum', 'two-sides'],
    `${GITHUB}/jgroups-extras/jgroups-raft/issues/79`,
  ],
  [
    '分区恢复后，少数节点带着很大的 term 回来会怎样？',
    ['prevote', 'partition-paper'],
    `${GITHUB}/youngyangyang04/KVstorageBaseRaft-cpp/issues/80`,
  ],
  ['log 会一直变大吗，有什么办法清空？', ['snapshots'], `${GITHUB}/sofastack/sofa-jraft/issues/1093`],
  [
    'Is Cold,new just the union of the old and new nodes?',
    ['joint-consensus'],
    `${GITHUB}/sofastack/sofa-jraft/issues/940`,
  ],
  [
    'How can a member rejoin the cluster after a restart wiped its data dir?',
    ['replaced-disk'],
    `${GITHUB}/etcd-io/etcd/issues/11410`,
  ],
  ['Is a heartbeat sent for every single ReadIndex request?', ['stale-reads'], `${GITHUB}/lni/dragonboat/issues/81`],
  [
    'Is it normal for throughput to be much lower on 3 nodes than on 1?',
    ['more-servers'],
    `${GITHUB}/eBay/NuRaft/issues/274`,
  ],
  [
    'What if a malicious leader sends its followers a tampered block?',
    ['lying-node'],
    `${GITHUB}/Consensys-Incorporated/quorum/issues/115`,
  ],
  [
    'Is Paxos still safe if the accept messages reach only some acceptors in each round?',
    ['highest-ballot', 'textbook-paxos', 'one-value'],
    'https://cs.stackexchange.com/questions/104890/how-does-paxos-algorithm-handle-partial-failures-of-accept-messages/104892',
  ],
  [
    "What does Paxos solve that 2PC and 3PC don't?",
    ['two-phase-commit'],
    'https://techqa.club/v/q/paxos-vs-two-phase-commit-27304887',
  ],
  [
    "In ZAB, how does the new leader tell whether the crashed leader's proposal reached a quorum?",
    ['last-write', 'four-phases'],
    'https://www.mail-archive.com/zookeeper-user@hadoop.apache.org/msg01232.html',
  ],
  [
    'Is sequential consistency broken if my ZooKeeper client switches to a follower that is behind?',
    ['own-write', 'breaking-zab'],
    'https://stackguides.com/questions/51018918/how-zookeeper-provides-sequential-consistency',
  ],
  ['Does the commit index have to be persisted?', ['lost-vote'], `${GITHUB}/PikaLabs/floyd/issues/23`],
  [
    'How do followers find out that an entry was committed?',
    ['what-is-consensus', 'leader-crash'],
    `${GITHUB}/talent-plan/tinykv/issues/465`,
  ],
  [
    'What should the heartbeat interval and election timeout be when latency is high?',
    ['timers'],
    `${GITHUB}/etcd-io/etcd/issues/11828`,
  ],
  [
    '跳过 prepare 的节点从分区恢复后，会不会覆盖已经确定的值？',
    ['log-of-decisions', 'last-write', 'breaking-paxos'],
    `${GITHUB}/luohaha/MyPaxos/issues/3`,
  ],
  [
    'leader 回复客户端后立刻挂掉，follower 怎么处理最后一条日志？',
    ['leader-crash'],
    `${GITHUB}/vision9527/raft-demo/issues/3`,
  ],
  [
    'Can a request that the client thinks has failed still get committed?',
    ['leader-crash', 'the-client'],
    `${GITHUB}/tikv/tikv/issues/5640`,
  ],
  [
    'What does the leader tell the client if it cannot replicate to a majority?',
    ['what-is-consensus', 'two-sides'],
    `${GITHUB}/etcd-io/etcd/issues/9148`,
  ],
  [
    'Why does a read from a slow node return an old value?',
    ['own-write', 'stale-reads'],
    `${GITHUB}/etcd-io/etcd/issues/13464`,
  ],
  [
    'How can an execution be sequentially consistent but not linearizable?',
    ['linearizability'],
    'https://cs.stackexchange.com/q/143330',
  ],
  [
    "One of my two nodes crashed. Why doesn't the other become the leader?",
    ['what-is-consensus', 'why-majority', 'more-servers'],
    `${GITHUB}/baidu/braft/issues/25`,
  ],
  [
    'Is it possible to change the membership?',
    ['changing-members', 'joint-consensus'],
    `${GITHUB}/willemt/raft/issues/36`,
  ],
  ['How does ZooKeeper work, in simple terms?', ['four-phases'], 'https://stackoverflow.com/q/3662995'],
  ['Why not compact everything up to the applied index?', ['snapshots'], `${GITHUB}/etcd-io/etcd/issues/8059`],
  [
    'Can a server that sends but never gets replies take the whole cluster down?',
    ['partition', 'partition-paper', 'check-quorum'],
    `${GITHUB}/Hoverbear/old-raft-rs/issues/27`,
  ],
  [
    'Can a GC delay make the leader hold its lease for too long?',
    ['stale-reads', 'frozen-leader'],
    `${GITHUB}/etcd-io/etcd/issues/6005`,
  ],
];

/** @type {Question[]} */
export const HELD_OUT = [
  [
    'Why does a node always append a dummy entry when it becomes leader?',
    ['leader-crash', 'figure-8', 'stale-reads'],
    `${GITHUB}/etcd-io/etcd/issues/9489`,
  ],
  [
    'Why does the leader move the next log index backward by one when a peer is catching up?',
    ['log-repair'],
    `${GITHUB}/eBay/NuRaft/issues/181`,
  ],
  [
    'A 的任期更大但日志更短，B 会投票给 A 吗？',
    ['leader-crash', 'log-repair', 'possible-logs', 'predict-it'],
    `${GITHUB}/OneSizeFitsQuorum/MIT6.824-2021/issues/60`,
  ],
  ['Is it safe to clear all entries when applying a snapshot?', ['snapshots'], `${GITHUB}/tikv/raft-rs/issues/430`],
  [
    'Should configuration changes be effective when received instead of when applied?',
    ['changing-members'],
    `${GITHUB}/etcd-io/etcd/issues/11284`,
  ],
  [
    'How do I add a node that does not participate in voting?',
    ['changing-members', 'breaking-zab'],
    `${GITHUB}/lni/dragonboat/issues/216`,
  ],
  [
    'I took a node out and restarted it. Why are its vote requests rejected "since we already have a leader"?',
    ['changing-members', 'partition'],
    `${GITHUB}/hashicorp/raft/issues/235`,
  ],
  [
    'If the network is split, is the majority recalculated for each partition?',
    ['two-sides'],
    `${GITHUB}/benbjohnson/thesecretlivesofdata/issues/30`,
  ],
  [
    "Why can't the cluster function normally no matter how many members are online?",
    ['what-is-consensus', 'two-sides', 'why-majority'],
    `${GITHUB}/dotnet/dotNext/issues/58`,
  ],
  [
    'In theory, can Raft do a full commit by all nodes?',
    ['why-majority', 'just-a-backup'],
    `${GITHUB}/eBay/NuRaft/issues/252`,
  ],
  [
    'proposer 提交新值时为什么可以忽略 prepare 直接 accept？',
    ['log-of-decisions'],
    `${GITHUB}/Tencent/phxpaxos/issues/52`,
  ],
  [
    'proposer 重启后用了重复的 ballot number，会违反安全属性吗？',
    ['breaking-paxos', 'one-value'],
    `${GITHUB}/Tencent/phxpaxos/issues/145`,
  ],
  [
    'Can ZK transaction logs diverge if the leader logs a proposal, crashes before anyone receives it and comes back?',
    ['last-write'],
    'https://www.mail-archive.com/zookeeper-user@hadoop.apache.org/msg00404.html',
  ],
  [
    'How can ZooKeeper guarantee a single system image if the followers are not all in the same status?',
    ['breaking-zab'],
    'https://stackguides.com/questions/40797443/how-zookeeper-guarantees-single-system-image',
  ],
  [
    'How do two-phase commits prevent last-second failure?',
    ['two-phase-commit'],
    'https://newbedev.com/how-do-two-phase-commits-prevent-last-second-failure',
  ],
];
