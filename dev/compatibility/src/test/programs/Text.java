import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.actors.SnapshotWriter;
import io.troupe.actors.StateMachine;
import java.io.IOException;
import java.io.InputStream;

/** A state machine that appends its commands. */
final class Text implements StateMachine<String, String, String> {
  private String text = "";

  @Override
  public String apply(String command, long index) {
    text += command;
    return text;
  }

  @Override
  public String query(String query) {
    return text;
  }

  @Override
  public SnapshotWriter snapshot() {
    byte[] bytes = text.getBytes(UTF_8);
    return out -> out.write(bytes);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    text = new String(in.readAllBytes(), UTF_8);
  }
}
