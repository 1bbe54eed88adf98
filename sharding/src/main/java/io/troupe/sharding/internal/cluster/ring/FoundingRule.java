package io.troupe.sharding.internal.cluster.ring;

import com.typesafe.config.Config;
import io.troupe.persistence.internal.settings.Section;
import io.troupe.sharding.internal.base.StoreSettings;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;

/**
 * The settings that say when a node may found a store.
 *
 * @param isByCommand whether it founds none by itself
 * @param until from when it founds none by itself; {@link Instant#MIN} if {@code may-found} is off
 * @param beginsGroups the value of {@code troupe.raft.begin-groups}
 * @param awaitsRestore whether a store that it founds by itself stays closed until a restore
 */
public record FoundingRule(
    boolean isByCommand, Instant until, boolean beginsGroups, boolean awaitsRestore) {
  public static final String BY_COMMAND = "troupe.sharding.bootstrap = command";
  public static final FoundingRule NEVER = new FoundingRule(false, Instant.MIN, false, false);

  /**
   * Reads the settings.
   *
   * @throws io.troupe.actors.TroupeConfigurationException naming the key and the fix
   */
  public static FoundingRule read(Config config) {
    Section store = StoreSettings.section(config);
    String bootstrap = store.text("bootstrap");
    store.require(
        List.of("automatic", "command").contains(bootstrap),
        "bootstrap",
        "use automatic or command");
    FoundingRule rule =
        new FoundingRule(
            bootstrap.equals("command"),
            until(store),
            config.getBoolean("troupe.raft.begin-groups"),
            store.flag("await-restore"));
    if (rule.isByCommand) {
      String fix =
          "remove this key. With %s, only `troupe init` or a restore begins a store"
              .formatted(BY_COMMAND);
      store.require(store.isDefault("may-found"), "may-found", fix);
      store.require(!rule.hasDeadline(), "may-found-until", fix);
      store.require(!rule.awaitsRestore, "await-restore", fix);
    }
    return rule;
  }

  private static Instant until(Section store) {
    String text = store.text("may-found-until");
    try {
      Instant until = text.equals("unlimited") ? Instant.MAX : Instant.parse(text);
      return store.flag("may-found") ? until : Instant.MIN;
    } catch (DateTimeParseException wrong) {
      throw store.invalid(
          "may-found-until", "use a time such as \"2030-01-31T12:00:00Z\", or unlimited");
    }
  }

  /** Returns the rule of a store that ends with its ActorSystem, and so needs no command. */
  FoundingRule withoutCommand() {
    return new FoundingRule(false, until, beginsGroups, awaitsRestore);
  }

  /** Returns whether a founding node may found a store by itself. */
  public boolean allowsAt(Instant now) {
    return !isByCommand && beginsGroups && now.isBefore(until);
  }

  public boolean hasDeadline() {
    return !until.equals(Instant.MAX);
  }

  /** Returns why a founding node that has found no store founds none, and what to do. */
  public String whyNoFounding() {
    String check = "Check troupe.data-dir and the seed nodes. ";
    if (isByCommand) {
      return "this node has found no store, and waits for one. If the cluster had a store, start"
          + " its nodes with their volumes, or run `troupe backup restore SOURCE`. To begin"
          + " a new, empty store, run `troupe init`";
    }
    String cause = "troupe.raft.begin-groups is off. " + check + "Switch it on";
    if (until.equals(Instant.MIN)) {
      cause = "troupe.sharding.may-found is off. " + check + "Switch it on";
    } else if (beginsGroups) {
      cause =
          "troupe.sharding.may-found-until = "
              + until
              + " has passed. "
              + check
              + "Set a later time";
    }
    return "this node has found no store, and %s only to begin with an empty store, or to restore a backup"
        .formatted(cause);
  }
}
