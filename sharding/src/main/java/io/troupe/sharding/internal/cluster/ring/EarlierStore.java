package io.troupe.sharding.internal.cluster.ring;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.DataDirectory;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Keeps a node that is named after its address from founding an empty store beside the one that it
 * had under another name. The nodes of one machine may share {@code troupe.data-dir}, so a
 * directory beside its own is in order if the founding nodes have to do with that store.
 */
final class EarlierStore {
  private EarlierStore() {}

  /**
   * @param shared {@code troupe.data-dir}
   * @param cluster the name of the ActorSystem
   * @throws TroupeConfigurationException naming the directory, and the settings that open it
   */
  static void refuse(Path shared, String cluster, NodeId self, List<NodeId> founders) {
    if (RingFile.in(shared.resolve(self.value())).read().hasFounding()) {
      return;
    }
    Stream<Path> below =
        Stream.ofNullable(shared.toAbsolutePath().toFile().listFiles())
            .flatMap(Stream::of)
            .map(File::toPath)
            .sorted();
    for (Path directory : Stream.concat(Stream.of(shared), below).toList()) {
      Map<String, String> owner = DataDirectory.ownerOf(directory);
      RingState store =
          cluster.equals(owner.get("cluster"))
              ? RingFile.in(directory).read()
              : RingState.getDefaultInstance();
      if (store.hasFounding() && isStrange(store, founders)) {
        throw new TroupeConfigurationException(
            ("troupe.data-dir: %1$s has the store of node %2$s. This node has no troupe.node-id, is"
                 + " now called %3$s after its address, and would bootstrap an empty store. To go"
                 + " on with that data, set troupe.node-id = \"%2$s\", troupe.data-dir = \"%1$s\""
                 + " and %4$s = %5$s. To start anew, name an empty directory")
                .formatted(
                    directory,
                    owner.get("node-id"),
                    self,
                    RingSettings.KEY,
                    RingRecords.nodes(store.getFounding())));
      }
    }
  }

  /** A founding node that knows a store proposes no other, and all must propose. */
  private static boolean isStrange(RingState store, List<NodeId> founders) {
    return Stream.concat(
            RingRecords.nodes(store.getFounding()).stream(),
            store.hasTable()
                ? RingRecords.placement(store, false).nodes().stream()
                : Stream.empty())
        .noneMatch(founders::contains);
  }
}
