package io.troupe.sharding.internal.entity;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.Printable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings.PassivationStrategySettings;
import org.apache.pekko.cluster.sharding.ShardCoordinator.ShardAllocationStrategy;
import org.apache.pekko.cluster.sharding.ShardCoordinator.ShardAllocationStrategy$;
import org.apache.pekko.cluster.typed.ClusterSingletonSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.event.Level;
import scala.jdk.javaapi.DurationConverters;
import scala.jdk.javaapi.OptionConverters;

/**
 * Finds the {@link Difference}s that an application meets, and logs each key once for a node.
 * Thread-safe.
 */
public final class Differences {
  private static final Logger LOG = LoggerFactory.getLogger(Differences.class);
  private static final String DATA_CENTER = "pekko.cluster.multi-data-center.self-data-center";
  private static final String UNTRUSTED_MODE = "pekko.remote.artery.untrusted-mode";
  private static final String DEPLOYMENT = "pekko.actor.deployment";
  private static final String ROLE = ShardingKeys.PREFIX + "role";

  /** The actors that other nodes address by selection. */
  static final List<String> TRUSTED_PATHS =
      List.of(RegionTransport.PATH, "/system/troupe-health", "/system/troupe-cuts");

  /** The 4 seconds of a hand-over, and the 5 that Cluster Sharding keeps for itself. */
  private static final Duration MAX_HAND_OFF = Duration.ofSeconds(9);

  /** The sections that are copies of others, which the application may have set for those. */
  private static final Map<String, String> COPIED_FROM =
      Map.of(
          "coordinator-singleton", "pekko.cluster.singleton",
          "distributed-data", "pekko.cluster.distributed-data");

  private final ActorSystem<?> system;
  private final Config config;
  private final boolean holdsShards;
  private final Set<String> logged = ConcurrentHashMap.newKeySet();
  private final ShardAllocationStrategy defaultStrategy =
      ShardAllocationStrategy$.MODULE$.leastShardAllocationStrategy(1, 0.1);

  Differences(ActorSystem<?> system, boolean holdsShards) {
    this.system = system;
    this.config = system.settings().config();
    this.holdsShards = holdsShards;
  }

  /** Returns the one allocation strategy that is not reported. */
  public ShardAllocationStrategy defaultStrategy() {
    return defaultStrategy;
  }

  /** Reports the keys that the configuration, or the settings of a type, set without effect. */
  void checkSettings(ClusterShardingSettings settings) {
    // A class loader may hide the reference files of Pekko; then no key counts as set.
    Config defaults =
        ConfigFactory.defaultReference(system.dynamicAccess().classLoader()).withFallback(config);
    ClusterShardingSettings configured = ClusterShardingSettings.create(system.classicSystem());
    for (ShardingKeys.Ignored key : ShardingKeys.IGNORED) {
      if (isSet(key.name(), defaults)
          || !key.inSettings().apply(settings).equals(key.inSettings().apply(configured))) {
        report(ShardingKeys.PREFIX + key.name(), key.difference());
      }
    }
    checkStopping(settings, defaults);
    String guardian = "/" + config.getString(ShardingKeys.PREFIX + "guardian-name") + "/";
    if (config.getObject(DEPLOYMENT).keySet().stream().anyMatch(it -> it.startsWith(guardian))) {
      report(DEPLOYMENT, Difference.DEPLOYMENT);
    }
    if (!config.getString(DATA_CENTER).equals(defaults.getString(DATA_CENTER))) {
      report(DATA_CENTER, Difference.DATA_CENTER);
    }
    if (hasNetwork()
        && config.getBoolean(UNTRUSTED_MODE)
        && !config
            .getStringList("pekko.remote.artery.trusted-selection-paths")
            .containsAll(TRUSTED_PATHS)) {
      report(UNTRUSTED_MODE, Difference.UNTRUSTED_MODE);
    }
  }

  private void checkStopping(ClusterShardingSettings settings, Config defaults) {
    String key = ShardingKeys.PREFIX + "handoff-timeout";
    Duration handOff = DurationConverters.toJava(settings.tuningParameters().handOffTimeout());
    if (!handOff.equals(defaults.getDuration(key)) && handOff.compareTo(MAX_HAND_OFF) > 0) {
      report(key, Difference.HAND_OFF);
    }
    PassivationStrategySettings passivation = settings.passivationStrategySettings();
    if (!settings.rememberEntities()
        && passivation.activeEntityLimit().isDefined()
        && passivation.replacementPolicySettings().isEmpty()
        && passivation.admissionSettings().isEmpty()) {
      report(ShardingKeys.PREFIX + "passivation", Difference.LIMIT_WITHOUT_POLICY);
    }
  }

  /** Older versions of Pekko lack some keys. */
  private boolean isSet(String name, Config defaults) {
    String key = ShardingKeys.PREFIX + name;
    if (!config.hasPath(key) || !defaults.hasPath(key)) {
      return false;
    }
    String source = COPIED_FROM.get(name);
    if (source == null) {
      return !isSame(config, key, defaults, key);
    }
    for (Map.Entry<String, ?> leaf : config.getConfig(key).entrySet()) {
      String own = key + "." + leaf.getKey();
      String original = source + "." + leaf.getKey();
      boolean isCopied =
          isSame(config, own, config, original) && !isSame(config, original, defaults, original);
      if (!isSame(config, own, defaults, own) && !isCopied) {
        return true;
      }
    }
    return false;
  }

  private static boolean isSame(Config one, String key, Config other, String otherKey) {
    return other.hasPath(otherKey) && one.getValue(key).equals(other.getValue(otherKey));
  }

  /**
   * Returns whether this node has the role, or none is asked for. A node without a network is the
   * only one, and counts as having all roles.
   *
   * @throws TroupeConfigurationException if the node lacks the role and could lead a shard
   */
  boolean checkRole(String type, Optional<String> role) {
    boolean hasRole =
        role.isEmpty()
            || !hasNetwork()
            || role.get().equals("dc-" + config.getString(DATA_CENTER))
            || config.getStringList("pekko.cluster.roles").contains(role.get());
    if (!hasRole && holdsShards) {
      report(ROLE, Difference.ROLE);
      throw new TroupeConfigurationException(
          "the role %s of entity type %s (withRole, or %s) %s"
              .formatted(role.get(), Printable.of(type), ROLE, Difference.ROLE.text));
    }
    return hasRole;
  }

  public void checkDataCenter(Optional<String> dataCenter) {
    if (dataCenter.isPresent() && !dataCenter.get().equals(config.getString(DATA_CENTER))) {
      report("dataCenter", Difference.DATA_CENTER);
    }
  }

  public void checkStrategy(Optional<ShardAllocationStrategy> strategy) {
    if (strategy.isPresent() && !strategy.get().equals(defaultStrategy)) {
      report("allocationStrategy", Difference.ALLOCATION);
    }
  }

  void checkNumberOfShards(int shards) {
    String key = ShardingKeys.PREFIX + "number-of-shards";
    if (shards != config.getInt(key)) {
      report(key, Difference.SHARDS);
    }
  }

  /** Reports a daemon process whose workers cannot run on this node. */
  public void checkDaemonProcess(String name) {
    if (!holdsShards) {
      report("the daemon process " + name, Difference.WORKERS);
    }
  }

  /** Reports the settings of a singleton that differ from Pekko's defaults and have no effect. */
  public void checkSingleton(ClusterSingletonSettings settings) {
    ClusterSingletonSettings defaults =
        ClusterSingletonSettings.fromConfig(
            ConfigFactory.defaultReference(system.dynamicAccess().classLoader())
                .withFallback(config)
                .getConfig("pekko.cluster"));
    checkDataCenter(OptionConverters.toJava(settings.dataCenter()));
    if (settings.leaseSettings().isDefined()) {
      report("pekko.cluster.singleton.use-lease", Difference.SINGLETON_HAND_OVER);
    }
    if (!settings.removalMargin().equals(defaults.removalMargin())) {
      report("removalMargin", Difference.SINGLETON_HAND_OVER);
    }
    if (!settings.handOverRetryInterval().equals(defaults.handOverRetryInterval())) {
      report("pekko.cluster.singleton.hand-over-retry-interval", Difference.SINGLETON_HAND_OVER);
    }
    if (settings.bufferSize() != defaults.bufferSize()) {
      report("pekko.cluster.singleton-proxy.buffer-size", Difference.SINGLETON_PROXY);
    }
    if (!settings
        .singletonIdentificationInterval()
        .equals(defaults.singletonIdentificationInterval())) {
      report(
          "pekko.cluster.singleton-proxy.singleton-identification-interval",
          Difference.SINGLETON_PROXY);
    }
  }

  void reportProxy() {
    if (holdsShards) {
      report("startProxy", Difference.PROXY);
    }
  }

  /** Is no warning, as every extractor must have that method. */
  void reportExtractor() {
    log(Level.INFO, "shardId", Difference.SHARDS);
  }

  void reportPekkoReference() {
    report("entityRefFor", Difference.PEKKO_REFERENCE);
  }

  void reportGracefulShutdown() {
    log(Level.INFO, "GracefulShutdown", Difference.GRACEFUL_SHUTDOWN);
  }

  private void report(String key, Difference difference) {
    log(Level.WARN, key, difference);
  }

  /** Names the node as Pekko's actors do, and leaves the caller's context as it was. */
  private void log(Level level, String key, Difference difference) {
    if (logged.add(key)) {
      Map<String, String> context = MDC.getCopyOfContextMap();
      MDC.put("pekkoAddress", system.address().toString());
      if (level == Level.WARN) {
        LOG.warn("{} {}", Printable.of(key), difference.text);
      } else {
        LOG.info("{} {}", Printable.of(key), difference.text);
      }
      MDC.setContextMap(context == null ? Map.of() : context);
    }
  }

  private boolean hasNetwork() {
    return system.address().hasGlobalScope();
  }
}
