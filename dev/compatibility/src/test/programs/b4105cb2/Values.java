import io.troupe.sharding.AlreadyHandledException;
import io.troupe.sharding.CommandFailedException;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.KeyReusedException;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/** Uses what needs no ActorSystem: effects, views, failures of asks and the source of a copy. */
public final class Values extends Program {
  @Override
  void run(Path directory) {
    View<Integer> lengths = View.of("lengths", Integer.class);
    DurableEffects<Notes.Add, String, String> effects =
        DurableEffects.ofEvents(
                EntityTypeKey.create(Notes.Add.class, "Notes"), String.class, String.class)
            .view(lengths, (words, rows) -> rows.put(ViewKey.of(words, 7), words.length()));
    effects
        .rows(lengths, "abc")
        .forEach((key, value) -> see("row", key.text(0), key.number(1), value));
    see("views", effects.typeKey().name(), effects.views().equals(List.of(lengths)));
    see("order", ViewKey.of("a", 2).compareTo(ViewKey.of("a", 10)) < 0);
    seeRefusal("key", () -> ViewKey.of(1.5));
    seeRefusal("limit", () -> lengths.all().limit(0));
    see("handled", new AlreadyHandledException("before", true).hasPersisted());
    see(
        "failures",
        new KeyReusedException("other").getMessage(),
        new CommandFailedException("threw").getMessage());
    CopySource source =
        CopySource.empty().withJournal("jdbc-journal").withIds(List.of("a")).onlyChanges();
    see("source", source.journal(), source.ids(), source.isOnlyChanges());
  }
}
