package io.troupe.actors.internal.wire;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.util.Locale;

/**
 * The receiver of an item on a node: a group, the roles of a synod, those of registers, or a part
 * of the node itself.
 */
public record Addressee(Kind kind, GroupId name) {
  /** The receiver of each {@link ActorMessage}. */
  public static final Addressee SYSTEM_ACTORS = new Addressee(Kind.NODE, new GroupId("actors"));

  /** The receiver of each {@link BulkChunk}. */
  public static final Addressee BULK_CALLS = new Addressee(Kind.NODE, new GroupId("bulk-calls"));

  /** The kind of receiver; each kind has names of its own. */
  public enum Kind {
    GROUP,
    SYNOD,
    REGISTER,
    NODE
  }

  public static Addressee group(GroupId name) {
    return new Addressee(Kind.GROUP, name);
  }

  public static Addressee synod(GroupId name) {
    return new Addressee(Kind.SYNOD, name);
  }

  public static Addressee register(GroupId name) {
    return new Addressee(Kind.REGISTER, name);
  }

  /** Returns an id that no two nodes, roles or kinds share: names have no colon. */
  public String persistenceId(String role, NodeId node) {
    return "troupe-" + kindName() + ":" + name + ":" + role + ":" + node;
  }

  private String kindName() {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public String toString() {
    return kindName() + " " + name;
  }
}
