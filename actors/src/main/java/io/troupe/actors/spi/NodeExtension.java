package io.troupe.actors.spi;

import org.apache.pekko.actor.typed.ExtensionId;

/**
 * The extension that is the node of an ActorSystem. It is found by name, as Pekko finds the
 * extensions in its configuration: the node is built on this package, which must not need it.
 */
final class NodeExtension {
  static final ExtensionId<?> ID = idOf("io.troupe.actors.internal.node.Node");

  private NodeExtension() {}

  private static ExtensionId<?> idOf(String className) {
    try {
      return (ExtensionId<?>) Class.forName(className).getField("ID").get(null);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(
          className + ".ID is missing: keep all classes and names of troupe-actors in your jar", e);
    }
  }
}
