package io.troupe.sharding.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.history.Message.Answer;
import io.troupe.sharding.history.Message.Cas;
import io.troupe.sharding.history.Message.Changed;
import io.troupe.sharding.history.Message.Get;
import io.troupe.sharding.history.Message.Held;
import io.troupe.sharding.history.Message.Put;
import java.util.Optional;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/** Messages as words with spaces between them; no value has a space. Pekko creates it. */
final class MessageSerializer extends SerializerWithStringManifest {
  private static final int IDENTIFIER = 1742999;
  private static final String NOTHING = "-";

  private final ActorRefResolver references;

  MessageSerializer(ExtendedActorSystem system) {
    this.references = ActorRefResolver.get(Adapter.toTyped(system));
  }

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public String manifest(Object message) {
    return message.getClass().getSimpleName();
  }

  @Override
  public byte[] toBinary(Object message) {
    return words((Message) message).getBytes(UTF_8);
  }

  private String words(Message message) {
    if (message instanceof Get get) {
      return name(get.replyTo());
    } else if (message instanceof Put put) {
      return put.value() + " " + name(put.replyTo());
    } else if (message instanceof Cas cas) {
      return cas.expected() + " " + cas.update() + " " + name(cas.replyTo());
    } else if (message instanceof Changed changed) {
      return changed.value();
    } else if (message instanceof Held held) {
      return held.value().orElse(NOTHING) + " " + held.version();
    }
    Answer answer = (Answer) message;
    return words(answer.held()) + " " + answer.isDone() + " " + answer.node();
  }

  private String name(ActorRef<Answer> reference) {
    return references.toSerializationFormat(reference);
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) {
    String[] words = new String(bytes, UTF_8).split(" ", -1);
    return switch (manifest) {
      case "Get" -> new Get(reference(words[0]));
      case "Put" -> new Put(words[0], reference(words[1]));
      case "Cas" -> new Cas(words[0], words[1], reference(words[2]));
      case "Changed" -> new Changed(words[0]);
      case "Held" -> held(words);
      case "Answer" -> new Answer(held(words), Boolean.parseBoolean(words[2]), words[3]);
      default -> throw new IllegalArgumentException("not a message of this test: " + manifest);
    };
  }

  private static Held held(String[] words) {
    return new Held(
        Optional.of(words[0]).filter(value -> !value.equals(NOTHING)), Long.parseLong(words[1]));
  }

  private ActorRef<Answer> reference(String name) {
    return references.resolveActorRef(name);
  }
}
