package io.troupe.actors.spi;

/**
 * The messages, commands and formats that wait for a level of {@link Compatibility}. A new feature
 * gets the level {@link Compatibility#NEWEST} as a number, which never changes once it is released.
 * Only levels are stored and sent, so the names and the order of the features are free.
 */
public enum Feature {
  // Level 2

  /** A shard's commands are sent as numbered requests. */
  NUMBERED_REQUESTS(2),
  /** Writes and remembered entities carry the term of their host, and types are claimed. */
  FENCES(2),
  /** Shards answer queries for pages of ids, and for durable states. */
  ID_AND_STATE_QUERIES(2),
  /** Shards take cuts, for backups and exports. */
  BACKUPS(2),
  /** Shards erase persistence ids. */
  ERASURE(2),
  /** Leaders write commands for the upkeep of their shards. */
  MAINTENANCE(2),
  /** A node reports that its state is lost, and the leaders fill it again. */
  REFILLS(2),
  /** Nodes answer questions about their health. */
  HEALTH_SURVEYS(2),
  /** Nodes report which nodes are silent. */
  DOWNING_REPORTS(2),
  /** Messages to entities travel in batches. */
  MESSAGE_BATCHES(2),
  /** Nodes open the envelopes of Pekko's typed sharding. */
  TYPED_ENVELOPES(2),
  /** An ask may rely on the leader's lease. */
  ASKS_UNDER_LEASE(2),

  // Level 3

  /** Shards store receipts, sends and timers. */
  ROWS(3),
  /** Shards keep views, and list entities. */
  VIEWS(3),
  /** Shards store Pekko's leases. */
  LEASES(3),
  /** Shards store the offsets of projections. */
  PROJECTIONS(3),
  /** Shards take copies from other plugins. */
  COPIES(3),
  /** Shards know prefaces and reservations of offsets. */
  LEADER_PROMISES(3),
  /** A change of members carries the members that it starts from. */
  CHECKED_MEMBER_CHANGES(3),
  /** One round between two nodes confirms the leaders of all their groups. */
  SHARED_ROUNDS(3),
  /** A lease may exceed the default, as no release without a lease file can run on the data. */
  LONG_LEASES(3),
  /** Reports for downing name quarantines. */
  QUARANTINE_REPORTS(3),
  /** The ring group's leader forms the Pekko Cluster, in place of the first seed node. */
  FORMING_BY_LEADER(3),
  /** Seed nodes introduce the other nodes to each other. */
  INTRODUCTIONS(3),
  /** A health report has {@code wholeShards} and {@code lacksRing}, and may say {@code LEAVING}. */
  FURTHER_HEALTH_FACTS(3),
  /** A question about health names the edition of the report that the asker has. */
  HEALTH_EDITIONS(3),
  /** Nodes carry the notes of other modules. */
  NODE_NOTES(3),
  /** The ring group compresses its states sooner, as its leader sends each to all nodes. */
  SMALL_RING_REPLIES(3),

  // Level 4

  /** A receipt has the digest of its command. */
  COMMAND_DIGESTS(4),
  /** An attempt of a send or a timer may have another manner than the plain one. */
  STASHED_DELIVERIES(4),
  /** Shards know mends. */
  MENDS(4),
  /** Shards say which types a view has. */
  VIEW_TYPES(4),
  /** Backups may be encrypted. An earlier release would replace such a chain with a clear one. */
  ENCRYPTED_BACKUPS(4),
  /** The old chain gets increments while a full backup runs. */
  OVERLAPPING_BACKUPS(4),
  /** The notes of a copy have its choice of types, and the ends of its slices. */
  COPIES_BY_TYPE(4),
  /** Shards store the plans of copies, and read models that have moved in. */
  MOVES(4),
  /** The ring group changes the number of replicas. */
  REPLICA_COUNT_CHANGES(4),
  /** Nodes tell each other which entity types they use. */
  TYPE_USE_NOTES(4),
  /** The state of shards may leave LevelDB, as no release with only LevelDB can run on the data. */
  OTHER_ENGINES(4),

  // Level 5

  /** A timer may be a call. */
  CALLS(5),
  /** The digest of a command also covers mutable and deeply nested fields. */
  DIGESTS_OF_ALL_FIELDS(5),
  /** The stuck sends and timers come in pages. */
  DELIVERY_PAGES(5),
  /** Shards hold an entity for its mend, and keep the mend's snapshot. */
  MEND_HOLDS(5),
  /** Shards list the mended entities. */
  MENDED_LIST(5),
  /** Claims and changes of a persistence id name their actors. */
  NAMED_CLAIMANTS(5),
  /** Shards know {@code Append.needs_claim}. */
  CLAIMED_FIRST_WRITES(5),
  /** No entity lacks its rows in a view, unless it is named as left out. */
  VIEWS_OF_ALL_IDS(5),
  /** One value of a view may take all the bytes of its entity. */
  LARGE_VIEW_VALUES(5),
  /** Shards count the rows of a view. */
  VIEW_COUNTS(5),
  /** A copy notes the events that a projection has skipped. */
  SKIPPED_EVENT_NOTES(5),
  /** Hellos, health and downing take Troupe's own port, and reports say who was removed. */
  WITHOUT_ARTERY(5),
  /** A hello may refuse its receiver. */
  REFUSING_HELLOS(5),
  /** Messages to a host carry their sender's support for its leader. */
  CARRIED_SUPPORT(5),
  /** Nodes store and exchange the counters by which they notice an old copy of a disk. */
  OLD_COPY_DETECTION(5),
  /** Nodes tell each other how fit they are to lead. */
  FITNESS_NOTES(5),
  /** A health report has its node's quota. */
  QUOTA_REPORTS(5),
  /** Nodes tell each other that their disks are short of room. */
  DISK_NOTES(5),
  /** The ring group lets the second node of a sole founder go. */
  SECOND_NODE_LEAVES(5),
  /** The ring group knows that its store was restored. */
  RESTORED_MARK(5),

  // Level 6
  /** A query by offset limits what its page examines. */
  SHORT_PAGES(6),
  /** A health report has findings with codes in the place of lines. */
  CODED_FINDINGS(6),
  /** The ring group has one lost disk filled by itself, and remembers when. */
  AUTOMATIC_REPLACEMENT(6),
  /** On LevelDB, a replica stores large values apart from its other keys. */
  LARGE_VALUES_APART(6),
  /** Sends and timers have seeds, and calls have groups and count their attempts. */
  SEEDS_AND_GROUPS(6),
  /** Snapshots list the events that mends have taken back. */
  LISTED_MENDS(6),
  /** The writes of an entity whose id is too long for rows do not close a view. */
  LONG_IDS_LEFT_OUT(6),
  /** A hello has its sender's histories, by which the nodes of a clone are noticed. */
  CLONE_DETECTION(6),
  /** A node answers the token of a direct connection that asks for that. */
  ANSWERED_CONNECTIONS(6),
  /** An erasure in steps removes an entity's sends and timers before its events or its state. */
  DELIVERIES_ERASED_FIRST(6),

  // Level 7

  /** The ring group records each shard that has begun. */
  BEGUN_SHARDS(7),
  /** The ring group knows from which data directory a node has removed erased data. */
  SCRUBBED_DIRECTORIES(7),
  /** A command founds the store, after its node has asked the founding nodes. */
  FOUNDING_BY_COMMAND(7),
  /** Shards list persistence ids of any form, and the types among them. */
  LISTED_PERSISTENCE_IDS(7),
  /** The store keeps the state of a migration, and a rollback seals its shards. */
  MIGRATIONS(7),
  /** A new chain of sends, timers and calls has seeds under which a write's effects are sorted. */
  SORTED_EFFECTS(7),
  /** An entity stays left out of a view when it changes. Backups have that, and all erasures. */
  LASTING_DECISIONS(7),
  /** A leader tells its followers how much log other members need. */
  KEPT_LOGS(7),
  /** A full backup is read from one cut after the other, and goes on after an interruption. */
  RESUMED_BACKUPS(7),
  /** A restore gives a large backup to each replica, beside the shards' logs. */
  RESTORES_BESIDE_LOG(7),
  ;

  private final int level;

  Feature(int level) {
    this.level = level;
  }

  /** Returns the lowest level that has this feature. */
  public int level() {
    return level;
  }

  /** Returns whether a level, such as that of a peer or a message, has this feature. */
  public boolean isIn(int level) {
    return level >= this.level;
  }

  /**
   * Returns the error for a request that comes below this feature's level, with the fix.
   *
   * @param whatNeeds the start of the sentence, such as "calls need"
   */
  public String refusal(String whatNeeds) {
    return ("%s compatibility level %d: upgrade all nodes, and do not set"
            + " troupe.compatibility.max-level below %d")
        .formatted(whatNeeds, level, level);
  }
}
