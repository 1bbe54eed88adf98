package io.troupe.sharding;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.internal.admin.DeliveryDrop;
import io.troupe.sharding.internal.admin.ImportedCalls;
import io.troupe.sharding.internal.admin.MemberJobs;
import io.troupe.sharding.internal.admin.OperatorJobs;
import io.troupe.sharding.internal.backup.restore.BackupChoice;
import io.troupe.sharding.internal.migration.MigrationJobs;
import io.troupe.sharding.internal.migration.export.Scope;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.job.JobRunner;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.ring.Placement;
import io.troupe.sharding.spi.Requester;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.TimestampOffset;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;

/**
 * Shows and changes where the shards are, for operators. Any node may be asked, except by {@link
 * #recover}. Thread-safe; results complete on internal threads, which must not be blocked.
 *
 * <p>A change ends with an {@link AdminResult} and never with an exception. It is done when it is
 * decided; the replicas move afterwards, and shows in the {@link #status}. A change waits up to 30
 * seconds for this node to learn the placement.
 *
 * <p>The cluster takes one backup at a time. A node runs one restore at a time, one repair, and one
 * export, import or copy job. A further call of these is refused; all other changes run side by
 * side. When the ActorSystem has terminated, changes without a result are unknown, and later calls
 * are refused. {@link Progress} says how its consumers are called.
 *
 * <p>Each call that changes something or reads users' data is in the audit trail: the logger {@code
 * io.troupe.audit}, at INFO.
 */
public final class ShardingAdmin implements Extension {
  private static final ExtensionId<ShardingAdmin> ID =
      new ExtensionId<>() {
        @Override
        public ShardingAdmin createExtension(ActorSystem<?> system) {
          return new ShardingAdmin(system);
        }
      };

  /** The most outbox messages and timers for one call of {@link #dropDeliveries}. */
  public static final int MAX_DROPS = DeliveryDrop.MAX_NAMES;

  private final StoreNode store;
  private final MemberJobs members;
  private final OperatorJobs data;
  private final MigrationJobs migration;
  private final ImportedCalls importedCalls;

  private ShardingAdmin(ActorSystem<?> system) {
    this.store = StoreNode.get(system);
    JobRunner runner = new JobRunner(system, store.run(), store.shards().placed());
    this.members = new MemberJobs(system, store, runner);
    this.data = new OperatorJobs(system, runner);
    this.migration = new MigrationJobs(system, runner);
    this.importedCalls = ImportedCalls.UNDECIDED;
  }

  private ShardingAdmin(ShardingAdmin other, ImportedCalls importedCalls) {
    this.store = other.store;
    this.members = other.members;
    this.data = other.data;
    this.migration = other.migration;
    this.importedCalls = importedCalls;
  }

  /**
   * Returns the extension of {@code system}, and starts the store on this node if need be.
   *
   * @throws io.troupe.actors.TroupeConfigurationException if a setting is missing or wrong
   */
  public static ShardingAdmin get(ActorSystem<?> system) {
    Objects.requireNonNull(system, "system");
    return ID.apply(system);
  }

  /**
   * Names, for the audit trail, the person or service for whom the application makes calls of this
   * class. Troupe does not check the name, and the name gives no rights.
   *
   * @param name stays in the log in clear text, so do not give the name of a person who is erased
   * @param calls runs at once. Only the calls that it makes on this thread get the name
   */
  public <T> T onBehalfOf(String name, Supplier<T> calls) {
    Objects.requireNonNull(calls, "calls");
    return Requester.ofApplication(Objects.requireNonNull(name, "name")).run(calls);
  }

  /**
   * Bootstraps a cluster with an empty store, on servers, or on laptops with {@code
   * troupe.sharding.bootstrap = command}. Call it once in the life of a cluster, on any node,
   * because an operator has said so. An application that calls it at each start would bootstrap an
   * empty store after a loss of its volumes.
   *
   * <p>Refused if any node has a store, and if a bootstrap node has other settings. Also refused if
   * a bootstrap node, a seed node or a contact point does not answer within 15 seconds. Of two
   * calls at once, one is refused.
   *
   * <p>It also lets the bootstrap nodes {@linkplain io.troupe.actors.Troupe#init bootstrap the
   * application's groups}. In a store that exists, it does that for this node, if the application
   * has started groups here that this node may not bootstrap.
   *
   * <p>With {@code troupe.sharding.switch.replaces}, it also opens a store that is closed and
   * empty, so that the application starts without the data of the replaced plugins. It is refused
   * once a {@link Migration} has begun.
   *
   * @return the first placement
   */
  public CompletionStage<AdminResult<Placement>> init() {
    return migration.keepsStoreClosed() ? migration.init() : members.init();
  }

  /** Returns this node's id. */
  public NodeId self() {
    return store.run().self();
  }

  /**
   * Returns the store as this node sees it. Asks no other node, but completes only once the cluster
   * is bootstrapped and this node knows the placement.
   */
  public CompletionStage<ShardingStatus> status() {
    return members.status();
  }

  /** Returns what is degraded, as this node sees it; empty before it knows the placement. */
  public Optional<Health> health() {
    return store.health().now();
  }

  /**
   * Returns at once whether this node should get requests. After a start that is so when its
   * replicas have caught up, the others reach it, and it has started their entity types; for the
   * last two it waits 30 seconds at most. It is not ready while it stops, reaches no shard, or has
   * replicas that do not count, as after the loss of its disk.
   */
  public HealthAnswer readiness() {
    return store.health().readiness();
  }

  /**
   * Returns at once whether this node works, or needs a restart. The state of other nodes never
   * makes it a no.
   */
  public HealthAnswer liveness() {
    return store.health().liveness();
  }

  /**
   * Asks all nodes whether every group of {@code node} keeps a majority of replicas that count and
   * have caught up, if it stops now. That covers the shards, the ring group, the moves that are
   * planned, and the application's groups; not synods and registers.
   *
   * <p><b>A yes reserves the stop for 15 seconds</b>, or until the node has restarted. Meanwhile it
   * counts as gone in questions about other nodes, so that two operators cannot both get a yes. Ask
   * only if you mean to stop it; monitor with {@link #health}.
   *
   * @return completes within ten seconds, and never with an exception. It is a no whenever that is
   *     not certain
   */
  public CompletionStage<HealthAnswer> canStop(NodeId node) {
    return members.canStop(Objects.requireNonNull(node, "node"));
  }

  /**
   * Moves all shards of a node to the others. It may be stopped when {@link Placement#heldBy} is 0,
   * and takes no shards until it is {@linkplain #admit admitted}. Refused if too few nodes would be
   * left for the replicas of a shard.
   *
   * @return the placement at the time of the decision
   */
  public CompletionStage<AdminResult<Placement>> drain(NodeId node) {
    return members.drain(Objects.requireNonNull(node, "node"));
  }

  /**
   * Lets a drained node take its share of the shards again, whenever it runs.
   *
   * @return the placement at the time of the decision
   */
  public CompletionStage<AdminResult<Placement>> admit(NodeId node) {
    return members.admit(Objects.requireNonNull(node, "node"));
  }

  /**
   * Lets a node count again that has voted with a stale disk before another node could detect that.
   * <b>The store goes on without the writes that the stale disk has made it forget.</b> Replicas
   * that were set aside stay so. Refused while a node of the store is away, and unless {@link
   * #health} names such a disk.
   *
   * @return the placement at the time of the decision
   */
  public CompletionStage<AdminResult<Placement>> admitOldCopy(NodeId node) {
    return members.admitOldCopy(Objects.requireNonNull(node, "node"));
  }

  /**
   * Rejects a stale or cloned disk, and takes back the replicas that this node has set aside for
   * it. They run again from this node's next start. <b>The store goes on without the writes that
   * were made on the side of that disk.</b> Refused while a node of that side is reachable, after
   * {@link #admitOldCopy}, and if this node knows of no such disk.
   *
   * @return the placement at the time of the decision
   */
  public CompletionStage<AdminResult<Placement>> rejectCopy() {
    return members.rejectCopy();
  }

  /**
   * Changes how many replicas each shard has, while the store serves. The store keeps that number,
   * whatever {@code troupe.sharding.replicas} says.
   *
   * <p>A rise is refused without as many running nodes, with room on their disks. A lowering is
   * refused while a node is away or has replicas that do not count, and pauses if that happens
   * later.
   *
   * <p>The shards go on moving if this node stops. The result is also unknown if the number is
   * changed again, or if no shard arrives for an hour, or for a minute in which a node is away.
   * Another call with the same number only waits.
   *
   * @param replicas from 1 to 7
   * @return the placement in which all shards have their replicas
   */
  public CompletionStage<AdminResult<Placement>> setReplicas(
      int replicas, Consumer<Progress> progress) {
    return members.setReplicas(replicas, Objects.requireNonNull(progress, "progress"));
  }

  /**
   * Restores the newest backup of a target into this cluster, which must be empty. Nodes on a
   * laptop must all have {@code troupe.sharding.bootstrap = command}. Its nodes and its number of
   * shards may differ from those of the old cluster. The backup is verified before anything is
   * written, and the application gets the store only when all is loaded. Events and states keep
   * their offsets.
   *
   * <p>The restored store makes no {@linkplain DurableCall call} until {@link #resumeAllCalls}, and
   * {@link #health} is critical while that holds a kind of call back. The entities that later
   * backups of the same cluster in the source know as {@linkplain #erase erased} are left out.
   *
   * <p>If the result is unknown, or this node dies, call it again on any node: it goes on with the
   * backup that it began. Refused if the target has backups of several clusters, or if the newest
   * backup is damaged: name one by its id then. A later backup that has no manifest, as after a
   * crash, is passed over. The log then has a warning, and so has a step of the progress.
   *
   * @param source such as {@code file:///var/backups}; only this node reads it
   * @return the backup that was restored, with the records and bytes of its whole chain
   */
  public CompletionStage<AdminResult<Backup>> restore(URI source, Consumer<Progress> progress) {
    return restore(source, BackupChoice.newest(), progress);
  }

  /**
   * Restores as {@link #restore(URI, Consumer)} does, but to a certain backup or increment.
   *
   * @param id a {@link Backup#id}
   */
  public CompletionStage<AdminResult<Backup>> restore(
      URI source, String id, Consumer<Progress> progress) {
    return restore(source, BackupChoice.withId(Objects.requireNonNull(id, "id")), progress);
  }

  /** Restores as {@link #restore(URI, Consumer)} does, but to the last backup before a time. */
  public CompletionStage<AdminResult<Backup>> restore(
      URI source, Instant before, Consumer<Progress> progress) {
    return restore(
        source, BackupChoice.lastBefore(Objects.requireNonNull(before, "before")), progress);
  }

  private CompletionStage<AdminResult<Backup>> restore(
      URI source, BackupChoice choice, Consumer<Progress> progress) {
    return data.restore(
        Objects.requireNonNull(source, "source"),
        choice,
        Objects.requireNonNull(progress, "progress"));
  }

  /**
   * Replaces the lost disk of a node: each of its shards, and the ring group, sends it the whole
   * state and counts it again when it has caught up. Stop no other node until then. Each group
   * needs a majority without it, and is asked for up to 30 seconds. A node that will not come back
   * is {@linkplain #drain drained} instead.
   *
   * @param node runs with its old {@code troupe.node-id} and an empty data directory
   * @return the groups of that node, once each has begun to rebuild it; {@link #status} tells when
   *     they have ended
   */
  public CompletionStage<AdminResult<List<GroupId>>> replace(NodeId node) {
    return members.replace(Objects.requireNonNull(node, "node"));
  }

  /**
   * Restarts the groups that have lost a majority of their replicas for good, each from one
   * remaining replica. <b>Writes that only the other replicas had are lost.</b>
   *
   * <p>Call it on each survivor, with the same list, until it is done on all. It changes only
   * replicas on this node, first that of the ring group and then those of shards, and tries for up
   * to 30 seconds in each of the two steps. The first survivor in the list that holds a group
   * continues it alone. The other survivors delete their replicas once that one serves the group,
   * and get the state from it. Groups that have a majority among the survivors stay as they are; a
   * survivor with a stale disk does not count in it. Shards without a survivor stay {@linkplain
   * Health#unavailable unavailable}.
   *
   * @param survivors all nodes that are left, the one with the newest {@linkplain
   *     ShardingStatus#replicas replicas} first. Refused unless all of them run, and no other node
   *     of the placement does. Refused, too, if another survivor was given a different list
   * @return the groups that had no majority and whose replica on this node was changed
   */
  public CompletionStage<AdminResult<List<GroupId>>> recover(List<NodeId> survivors) {
    Objects.requireNonNull(survivors, "survivors");
    return members.recover(List.copyOf(survivors));
  }

  /**
   * Recovers entities from other plugins and from this store, and compares their states. Writes to
   * neither. A rehearsal that finds differences is done, too: see {@link Rehearsal.Result#allSame}.
   * Refused if the source lacks a plugin that it names, and while this node runs another rehearsal.
   */
  public CompletionStage<AdminResult<Rehearsal.Result>> rehearse(
      Rehearsal rehearsal, Consumer<Progress> progress) {
    Objects.requireNonNull(rehearsal, "rehearsal");
    return data.rehearse(rehearsal.plan(), Objects.requireNonNull(progress, "progress"));
  }

  /** Returns the state of the migration, as this node knows it. Completes once this node knows. */
  public CompletionStage<Migration> migration() {
    return migration.status();
  }

  /**
   * Copies the plugins that {@code troupe.sharding.switch.replaces} names into the closed store,
   * which then follows them. The old cluster may serve meanwhile. Done when the history is copied.
   * Refused if the source is empty or cannot be reached, and if the store has other data. With
   * {@code troupe.sharding.bootstrap = command}, it bootstraps the cluster in the place of {@link
   * #init}.
   */
  public CompletionStage<AdminResult<Migration>> startMigration(Consumer<Progress> progress) {
    return startMigration(List.of(), Set.of(), progress);
  }

  /**
   * Does the same for a source that cannot list its tags or all of its ids.
   *
   * @param tags all that its events and durable states have
   */
  public CompletionStage<AdminResult<Migration>> startMigration(
      Collection<String> tags, Set<Migration.Option> options, Consumer<Progress> progress) {
    Objects.requireNonNull(tags, "tags");
    Objects.requireNonNull(options, "options");
    return migration.start(
        List.copyOf(tags), Set.copyOf(options), Objects.requireNonNull(progress, "progress"));
  }

  /**
   * Recovers each persistence id from both sides, with the behaviors that the application has given
   * to {@code init}, as a {@link Rehearsal} does. For other ids it compares the snapshot and the
   * events that a recovery would get. It is also done if it finds differences: see {@link
   * Migration#isVerified}.
   */
  public CompletionStage<AdminResult<Migration>> verifyMigration(Consumer<Progress> progress) {
    return migration.verify(Objects.requireNonNull(progress, "progress"));
  }

  /**
   * Fences the database, copies the last changes, and opens the store. From then on the database
   * follows the store. Stop the old cluster first. Refused while the source changes, and for what
   * {@link Migration.Option} names.
   */
  public CompletionStage<AdminResult<Migration>> cutOver(
      Set<Migration.Option> options, Consumer<Progress> progress) {
    return cutOver(options, Set.of(), progress);
  }

  /**
   * Does the same, and does not wait for some workers of projections, such as retired ones.
   *
   * @param leftWorkers {@linkplain Migration#workers names of workers}, or of whole projections
   */
  public CompletionStage<AdminResult<Migration>> cutOver(
      Set<Migration.Option> options, Set<String> leftWorkers, Consumer<Progress> progress) {
    Objects.requireNonNull(options, "options");
    Objects.requireNonNull(leftWorkers, "leftWorkers");
    return migration.cutOver(
        Set.copyOf(options), Set.copyOf(leftWorkers), Objects.requireNonNull(progress, "progress"));
  }

  /**
   * Ends all writes to the store for good, and copies the last changes to the database, which then
   * has every acknowledged write, the offsets of its projections, and no trigger. If it is refused,
   * the store takes writes as before. Before the cutover, it only removes the triggers and closes
   * the store for good.
   */
  public CompletionStage<AdminResult<Migration>> rollBack(
      Set<Migration.Option> options, Consumer<Progress> progress) {
    return rollBack(options, Set.of(), progress);
  }

  /** Does the same, and leaves some workers of projections with Troupe's offsets. */
  public CompletionStage<AdminResult<Migration>> rollBack(
      Set<Migration.Option> options, Set<String> leftWorkers, Consumer<Progress> progress) {
    Objects.requireNonNull(options, "options");
    Objects.requireNonNull(leftWorkers, "leftWorkers");
    return migration.rollBack(
        Set.copyOf(options), Set.copyOf(leftWorkers), Objects.requireNonNull(progress, "progress"));
  }

  /**
   * Ends a migration after its cutover. The database gets no further change, so no rollback can
   * follow.
   */
  public CompletionStage<AdminResult<Migration>> completeMigration(Set<Migration.Option> options) {
    Objects.requireNonNull(options, "options");
    return migration.complete(Set.copyOf(options));
  }

  /**
   * Takes a backup while the cluster runs. It holds every event, snapshot, durable state,
   * remembered entity, key, send and timer that was acknowledged before this call, and is one
   * moment for all shards: if it holds a write, it holds all that were acknowledged before that one
   * was made. It exists only once it is complete. Refused while another backup runs, and if the
   * target cannot be written.
   *
   * @param target a directory on this node, such as {@code file:///var/backups}, or the URI of
   *     another kind of target
   * @param full whether to begin a new chain. If not, the backup is an increment to this cluster's
   *     newest one in the target; it is full if there is none, or if the shards no longer know what
   *     has changed since
   */
  public CompletionStage<AdminResult<Backup>> backup(
      URI target, boolean full, Consumer<Progress> progress) {
    return data.backup(
        Objects.requireNonNull(target, "target"),
        full,
        Objects.requireNonNull(progress, "progress"));
  }

  /**
   * Writes all events, snapshots, durable states, remembered entities, outbox messages, timers and
   * idempotency keys, as they are at one moment, into a file of JSON Lines on this node. The file
   * exists only once it is complete. Refused if it exists already. A node runs one export, import
   * or copy job at a time.
   */
  public CompletionStage<AdminResult<Copied>> export(Path file, Consumer<Progress> progress) {
    Objects.requireNonNull(file, "file");
    return data.export(file, Scope.ALL, progress);
  }

  /**
   * {@linkplain #export(Path, Consumer) Exports} the entities of one type: the persistence ids that
   * begin with it and {@code |}. Refused if there are none. An outbox message that waits for a
   * receiver outside the export is left out, and its sender is listed in {@link Copied#refused}.
   */
  public CompletionStage<AdminResult<Copied>> export(
      Path file, String type, Consumer<Progress> progress) {
    Objects.requireNonNull(file, "file");
    Objects.requireNonNull(type, "type");
    return data.export(file, Scope.ofType(type), progress);
  }

  /**
   * {@linkplain #export(Path, Consumer) Exports} one entity, whose persistence id is {@code
   * type|entityId}, or {@code entityId} if the type is empty. Refused if nothing of it is stored.
   */
  public CompletionStage<AdminResult<Copied>> export(
      Path file, String type, String entityId, Consumer<Progress> progress) {
    Objects.requireNonNull(file, "file");
    Objects.requireNonNull(type, "type");
    Objects.requireNonNull(entityId, "entityId");
    return data.export(file, Scope.ofEntity(type, entityId), progress);
  }

  /**
   * {@linkplain #export(Path, Consumer) Exports} the persistence ids that begin with a text, such
   * as {@code Account-} for classic actors. Otherwise as {@link #export(Path, String, Consumer)}.
   */
  public CompletionStage<AdminResult<Copied>> exportByPrefix(
      Path file, String prefix, Consumer<Progress> progress) {
    Objects.requireNonNull(file, "file");
    return data.export(file, Scope.ofPrefix(Objects.requireNonNull(prefix, "prefix")), progress);
  }

  /**
   * Writes tables for tools such as DuckDB into a new directory on this node: for each type, its
   * events and the present state of each entity as plain JSON Lines, all of one moment. This node
   * must have started the types, as it recovers a separate instance of each entity. A value that
   * cannot be read leaves a {@linkplain ExportedTables#gaps gap}. The directory exists only once it
   * is complete, and cannot be imported.
   */
  public CompletionStage<AdminResult<ExportedTables>> exportTables(
      Path directory, Consumer<Progress> progress) {
    Objects.requireNonNull(directory, "directory");
    return data.exportTables(directory, Scope.ALL, progress);
  }

  /**
   * {@linkplain #exportTables(Path, Consumer) Exports the tables} of one type. Refused if nothing
   * of it is stored.
   */
  public CompletionStage<AdminResult<ExportedTables>> exportTables(
      Path directory, String type, Consumer<Progress> progress) {
    Objects.requireNonNull(directory, "directory");
    Objects.requireNonNull(type, "type");
    return data.exportTables(directory, Scope.ofType(type), progress);
  }

  /**
   * {@linkplain #exportTables(Path, Consumer) Exports the tables} of one entity. Refused if nothing
   * of it is stored.
   */
  public CompletionStage<AdminResult<ExportedTables>> exportTables(
      Path directory, String type, String entityId, Consumer<Progress> progress) {
    Objects.requireNonNull(directory, "directory");
    Objects.requireNonNull(type, "type");
    Objects.requireNonNull(entityId, "entityId");
    return data.exportTables(directory, Scope.ofEntity(type, entityId), progress);
  }

  /**
   * {@linkplain #exportTables(Path, Consumer) Exports the tables} of the persistence ids that begin
   * with a text. Refused if there are none.
   */
  public CompletionStage<AdminResult<ExportedTables>> exportTablesByPrefix(
      Path directory, String prefix, Consumer<Progress> progress) {
    Objects.requireNonNull(directory, "directory");
    return data.exportTables(
        directory, Scope.ofPrefix(Objects.requireNonNull(prefix, "prefix")), progress);
  }

  /**
   * Adds the content of an exported file on this node to the store. Refused, before anything is
   * written, if a line is wrong. Nothing is overwritten: an id that has other data in the store
   * keeps it, and is listed in {@link Copied#refused}. A repeated call adds what is missing. Send
   * the entities of the file no messages until it is done. The outbox messages and timers of the
   * file are delivered only once all entities are written. The ids that this store has {@linkplain
   * #erase erased} are left out.
   *
   * <p>A file with outbox messages, timers or calls is refused, unless this admin is {@link
   * #pausingCalls} or {@link #allowingCalls}.
   */
  public CompletionStage<AdminResult<Copied>> importFrom(Path file, Consumer<Progress> progress) {
    Objects.requireNonNull(file, "file");
    return data.importFrom(file, importedCalls, progress);
  }

  /**
   * Makes this store equal to other plugins of Pekko Persistence, which this node's configuration
   * has. It copies what a recovery would get: events as they are stored, with their tags, the
   * newest snapshots, durable states and remembered entities. The application may run on those
   * plugins meanwhile, and must stop for the last call. Its entities must not run here before then.
   *
   * <p>From the tables of the plugins for JDBC and R2DBC it copies the stored bytes, and needs no
   * class of the application. Otherwise {@link Copied#warnings} says what was serialized again.
   *
   * <p>All ids are read and compared before anything is written. An id that does not fit is listed
   * in {@link Copied#refused}, and the others are copied. A repeated call copies what is new, and
   * deletes the events, snapshots and states that the source has deleted. It never deletes what an
   * entity has written here and the source has not got. The ids that this store has {@linkplain
   * #erase erased} are left out.
   *
   * <p>Afterwards, a query by tag goes on from an offset of the source's read journal with the
   * events that entities write here.
   */
  public CompletionStage<AdminResult<Copied>> copyFrom(
      CopySource source, Consumer<Progress> progress) {
    return data.copyFrom(
        Objects.requireNonNull(source, "source"), Objects.requireNonNull(progress, "progress"));
  }

  /** Serves {@link EventCopy}. */
  <J extends CurrentPersistenceIdsQuery & CurrentEventsByPersistenceIdQuery>
      CompletionStage<AdminResult<Copied>> copyEvents(
          J readJournal, Function<Object, Set<String>> tags) {
    return data.copyFrom(readJournal, tags);
  }

  /**
   * Returns, for each tag, the offset of its last event in another journal at the end of the last
   * copy job from or to that journal. A projection that had caught up here goes on from this offset
   * there. The map is empty if there was no such copy job, or if that journal has no query by tag.
   *
   * @param journal a plugin id, such as {@code jdbc-journal}
   */
  public CompletionStage<SortedMap<String, Offset>> offsetsOfCopy(String journal) {
    return data.offsetsOfCopy(Objects.requireNonNull(journal, "journal"));
  }

  /**
   * Returns the offset of this store from which a projection by slices goes on after a migration or
   * a copy job from the tables of {@code pekko-persistence-r2dbc}. The stage fails with an {@code
   * IllegalArgumentException} if the projection had not caught up, or if neither has brought events
   * of the type.
   *
   * @param minSlice inclusive, as {@code maxSlice} is
   * @param reached the projection's last offset in the other journal
   */
  public CompletionStage<Offset> offsetAfterCopy(
      String entityType, int minSlice, int maxSlice, TimestampOffset reached) {
    return data.offsetAfterCopy(
        Objects.requireNonNull(entityType, "entityType"),
        minSlice,
        maxSlice,
        Objects.requireNonNull(reached, "reached"));
  }

  /**
   * Copies the store, as it is at one moment, into other plugins of Pekko Persistence, which this
   * node's configuration has. What has no plugin is left out. Events arrive with their numbers and
   * tags, and those with a common tag in their order. At the end, each id is read back and its
   * events are counted; those that differ are listed in {@link Copied#refused}. A repeated call
   * copies what is new.
   *
   * <p>Other plugins cannot hold outbox messages, timers and idempotency keys. The copy job is
   * refused while an outbox message or a timer waits, and {@link Copied#warnings} counts the keys.
   *
   * @param journal a plugin id, such as {@code jdbc-journal}
   * @param snapshotStore a plugin id, such as {@code jdbc-snapshot-store}
   * @param stateStore a plugin id, such as {@code jdbc-durable-state-store}
   */
  public CompletionStage<AdminResult<Copied>> copyTo(
      Optional<String> journal,
      Optional<String> snapshotStore,
      Optional<String> stateStore,
      Consumer<Progress> progress) {
    return copyTo(journal, snapshotStore, stateStore, /* leaveSendsAndTimers= */ false, progress);
  }

  /**
   * {@linkplain #copyTo(Optional, Optional, Optional, Consumer) Copies} the store.
   *
   * @param leaveSendsAndTimers whether to copy although outbox messages or timers wait. They stay
   *     in this store, and {@link Copied#warnings} counts them
   */
  public CompletionStage<AdminResult<Copied>> copyTo(
      Optional<String> journal,
      Optional<String> snapshotStore,
      Optional<String> stateStore,
      boolean leaveSendsAndTimers,
      Consumer<Progress> progress) {
    Objects.requireNonNull(journal, "journal");
    Objects.requireNonNull(snapshotStore, "snapshotStore");
    Objects.requireNonNull(stateStore, "stateStore");
    Objects.requireNonNull(progress, "progress");
    CopySource plugins = CopySource.empty();
    plugins = journal.map(plugins::withJournal).orElse(plugins);
    plugins = snapshotStore.map(plugins::withSnapshotStore).orElse(plugins);
    plugins = stateStore.map(plugins::withStateStore).orElse(plugins);
    return copyTo(plugins, leaveSendsAndTimers, progress);
  }

  /**
   * {@linkplain #copyTo(Optional, Optional, Optional, boolean, Consumer) Copies} the store, or
   * {@linkplain CopySource#withTypes some entity types}, back into the plugins of a source. Only
   * the timers of those types count as waiting, and the outbox messages from or to them.
   *
   * @param plugins its ids and tags have no effect
   */
  public CompletionStage<AdminResult<Copied>> copyTo(
      CopySource plugins, boolean leaveSendsAndTimers, Consumer<Progress> progress) {
    Objects.requireNonNull(progress, "progress");
    return data.copyTo(Objects.requireNonNull(plugins, "plugins"), leaveSendsAndTimers, progress);
  }

  /**
   * Erases an entity whose persistence id is {@code TYPE|ID}, as that of a typed one usually is.
   */
  public CompletionStage<AdminResult<List<NodeId>>> erase(
      String type, String entityId, Consumer<Progress> progress) {
    return erase(
        type, entityId, List.of(Objects.requireNonNull(type, "type") + "|" + entityId), progress);
  }

  /**
   * Removes an entity's events, snapshots, durable state and id for good, and stops its actor. When
   * this is done, no file of a node that runs has them; backups keep them. A later message starts
   * the entity anew. Refused if persistence ids are named under none of which anything was ever
   * stored, or if they leave out {@code TYPE|ID} although that has events or a state. The result is
   * unknown if the nodes need more than ten minutes; they go on.
   *
   * @param persistenceIds of the entity, and of its children; none if it is not persistent
   * @return the nodes that are away, and remove it from their files when they return
   */
  public CompletionStage<AdminResult<List<NodeId>>> erase(
      String type, String entityId, List<String> persistenceIds, Consumer<Progress> progress) {
    Objects.requireNonNull(persistenceIds, "persistenceIds");
    return data.erase(
        Objects.requireNonNull(type, "type"),
        Objects.requireNonNull(entityId, "entityId"),
        List.copyOf(persistenceIds),
        Objects.requireNonNull(progress, "progress"));
  }

  /**
   * Shows what a repair would do to up to 10,000 entities, with the states before and after it.
   * Changes nothing, and disturbs no entity. This node computes the states with its own release of
   * the type. Refused while this node runs another plan or repair.
   */
  public CompletionStage<AdminResult<Mend.Plan>> planMend(
      Mend mend, Collection<String> entityIds, Consumer<Progress> progress) {
    Objects.requireNonNull(mend, "mend");
    Objects.requireNonNull(entityIds, "entityIds");
    return data.planMend(
        mend.type(),
        mend.request(),
        List.copyOf(entityIds),
        Objects.requireNonNull(progress, "progress"));
  }

  /**
   * Carries out a {@linkplain #planMend plan}, while all other entities run. Each entity is
   * repaired wholly or not at all, and its shard saves what is replaced for {@link Mend#undo}. Its
   * actor is passivated, and its messages wait for up to ten seconds. An entity that would lose a
   * write since the plan is listed in {@link Mend.Result#refused}, but see {@link
   * Mend#evenIfWritten}. A repeat, also on another node, leaves the entities alone whose last
   * repair was this one, if they recover.
   *
   * @param versions all or some of {@link Mend.Plan#versions}
   */
  public CompletionStage<AdminResult<Mend.Result>> mend(
      Mend mend, Map<String, String> versions, Consumer<Progress> progress) {
    Objects.requireNonNull(mend, "mend");
    Objects.requireNonNull(versions, "versions");
    return data.mend(
        mend.type(),
        mend.request(),
        Map.copyOf(versions),
        mend.isEvenIfWritten(),
        Objects.requireNonNull(progress, "progress"));
  }

  /**
   * Finds the entities of a type that cannot recover with this node's release, whether they run or
   * not. It recovers separate instances of their behaviors, which run their {@code setup} but get
   * no command and no signal. Changes nothing. Only persistence ids {@code TYPE|id} are tried. If
   * none is stored, the behavior of a sample id must show that the type stores its entities so.
   * Otherwise the search is refused, as it is for classic actors, and while this node runs another
   * search.
   *
   * @param after empty, or a {@link Mend.Findings#next}
   */
  public CompletionStage<AdminResult<Mend.Findings>> findFailing(
      String type, Optional<String> after, Consumer<Progress> progress) {
    return data.findFailing(
        Objects.requireNonNull(type, "type"),
        Objects.requireNonNull(after, "after"),
        Objects.requireNonNull(progress, "progress"));
  }

  /**
   * Lets a view be read without an entity whose rows cannot be made. <b>Pages then lack that
   * entity's rows</b>, and only {@code troupe views} says so. The build tries the entity again each
   * minute, and gives it its rows when it can. Until then the entity stays left out, also after its
   * writes and after a restore. Refused if the view does not wait for this entity.
   *
   * @param view with {@code @} and the version, unless that is 1
   */
  public CompletionStage<AdminResult<Done>> leaveOutOfView(
      String view, String type, String entityId) {
    return data.leaveOutOfView(
        Objects.requireNonNull(view, "view"),
        Objects.requireNonNull(type, "type"),
        Objects.requireNonNull(entityId, "entityId"));
  }

  /**
   * Deletes an outbox message or a timer that waits, so that it is not tried again. The outbox
   * messages behind a dropped one go on. Refused if the entity has none with this number, as after
   * an earlier drop.
   *
   * <p><b>A dropped outbox message may still take effect</b>, once, if it is on its way or in the
   * receiver's stash; it may then come after later outbox messages. It may also have taken effect
   * just before. A dropped timer stores nothing. If its command is on its way or stashed, the
   * command handler may still get it; the write is then refused, which stops the entity as any
   * failed write does.
   *
   * @param type of the sender, or of the entity that has the timer
   * @param number as {@code troupe entity} and {@code troupe deliveries} show it, or a {@link
   *     DeliveryName#number}
   */
  public CompletionStage<AdminResult<Done>> dropDelivery(
      String type, String entityId, long number) {
    return data.dropDelivery(
        Objects.requireNonNull(type, "type"), Objects.requireNonNull(entityId, "entityId"), number);
  }

  /**
   * Does the same as {@link #dropDelivery} for each of up to {@link #MAX_DROPS} outbox messages and
   * timers, such as those that {@code troupe deliveries} lists. Refused if none of them waits. If
   * the outcome is unknown, any of them may have been dropped, and a repeat does no harm.
   *
   * @return those that this call has dropped. The others were not waiting
   */
  public CompletionStage<AdminResult<List<DeliveryName>>> dropDeliveries(
      Collection<DeliveryName> names) {
    Objects.requireNonNull(names, "names");
    return data.dropDeliveries(List.copyOf(names));
  }

  /**
   * Pauses the {@linkplain DurableCall calls} of one kind in the whole cluster, until they are
   * resumed. Entities go on making calls, which wait. Attempts that have begun go on. A leader that
   * is cut off from its shard may begin further ones until it notices that. The pause survives
   * restarts, and {@link #health} names it; backups and exports do not have it.
   *
   * <p>The time of {@link CallPolicy#giveUpAfter(java.time.Duration)} runs on, as the other system
   * forgets keys all the same. A call whose time is over is given up when its kind is resumed.
   *
   * @param kind a {@link DurableCall#name}. Refused if no node serves it and no call of it waits
   */
  public CompletionStage<AdminResult<Done>> pauseCalls(String kind) {
    Objects.requireNonNull(kind, "kind");
    return data.pauseCalls(Optional.of(kind), /* resumes= */ false);
  }

  /** {@linkplain #pauseCalls Pauses} all kinds of call, also those that are not known yet. */
  public CompletionStage<AdminResult<Done>> pauseAllCalls() {
    return data.pauseCalls(Optional.empty(), /* resumes= */ false);
  }

  /** Ends the {@linkplain #pauseCalls pause} of one kind of call, also while all others pause. */
  public CompletionStage<AdminResult<Done>> resumeCalls(String kind) {
    Objects.requireNonNull(kind, "kind");
    return data.pauseCalls(Optional.of(kind), /* resumes= */ true);
  }

  /** Ends the {@linkplain #pauseCalls pauses} of all kinds of call. */
  public CompletionStage<AdminResult<Done>> resumeAllCalls() {
    return data.pauseCalls(Optional.empty(), /* resumes= */ true);
  }

  /**
   * Returns an admin whose {@link #importFrom} {@linkplain #pauseAllCalls pauses all calls} before
   * it writes, so that a cluster for a trial makes no attempt. An import that is refused pauses
   * nothing. Its other methods are those of this admin.
   */
  public ShardingAdmin pausingCalls() {
    return new ShardingAdmin(this, ImportedCalls.PAUSED);
  }

  /**
   * Returns an admin whose {@link #importFrom} pauses nothing, so that the calls of the file are
   * made, and those that its outbox messages and timers cause. Its other methods are those of this
   * admin.
   */
  public ShardingAdmin allowingCalls() {
    return new ShardingAdmin(this, ImportedCalls.ALLOWED);
  }

  /**
   * Makes up to {@link #MAX_DROPS} calls due now, whatever pause follows their last failure.
   * Refused if none of them waits for an outcome in a kind that is not paused.
   *
   * @return those that are due now
   */
  public CompletionStage<AdminResult<List<DeliveryName>>> retryCalls(
      Collection<DeliveryName> names) {
    Objects.requireNonNull(names, "names");
    return data.retryCalls(List.copyOf(names));
  }

  /**
   * {@linkplain #retryCalls(Collection) Retries} all calls of a kind that have failed or are
   * overdue. Refused as {@link #pauseCalls} is, and while the kind is paused.
   *
   * @return how many are due now
   */
  public CompletionStage<AdminResult<Long>> retryCalls(String kind) {
    return data.retryCalls(Objects.requireNonNull(kind, "kind"));
  }

  /**
   * Gives up to {@link #MAX_DROPS} calls up, also while their kind is paused. Each entity gets its
   * one outcome: that of an attempt that is under way, or else a failure with the effect {@link
   * AskFailure.Effect#UNKNOWN}. Refused if none of them waits for an outcome.
   *
   * @return those that this call has given up
   */
  public CompletionStage<AdminResult<List<DeliveryName>>> failCalls(
      Collection<DeliveryName> names) {
    Objects.requireNonNull(names, "names");
    return data.failCalls(List.copyOf(names));
  }
}
