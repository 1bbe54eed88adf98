import java.io.Serializable;
import java.time.Duration;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** A persistent actor that appends words, and replies with all of them. */
final class Notes extends EventSourcedBehavior<Notes.Add, String, String> {
  record Add(String word, ActorRef<String> replyTo) implements Serializable {}

  Notes(PersistenceId id) {
    super(id);
  }

  static String add(ActorSystem<Add> notes, String word) throws Exception {
    return Program.get(
        AskPattern.<Add, String>ask(
            notes, replyTo -> new Add(word, replyTo), Duration.ofMinutes(1), notes.scheduler()));
  }

  @Override
  public String emptyState() {
    return "";
  }

  @Override
  public CommandHandler<Add, String, String> commandHandler() {
    return (words, add) -> Effect().persist(add.word()).thenReply(add.replyTo(), all -> all);
  }

  @Override
  public EventHandler<String, String> eventHandler() {
    return String::concat;
  }

  @Override
  public Set<String> tagsFor(String word) {
    return Set.of("words");
  }
}
