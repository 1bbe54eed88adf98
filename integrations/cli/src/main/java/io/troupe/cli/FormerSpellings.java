package io.troupe.cli;

import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.data.DropDeliveryCommand;
import io.troupe.cli.data.DropStuckCommand;
import io.troupe.cli.data.LeaveOutCommand;
import io.troupe.cli.data.RestoreCommand;
import io.troupe.cli.store.AdmitCommand;
import io.troupe.cli.store.CanStopCommand;
import io.troupe.cli.store.DrainCommand;
import io.troupe.cli.store.RejectCopyCommand;
import io.troupe.cli.store.ReplaceCommand;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The verbs without their nouns, as scripts may still spell them. The help does not list them. Each
 * extends its present command, and has the options that the noun would give it.
 */
final class FormerSpellings {
  static final List<Class<?>> ALL =
      List.of(
          CanStop.class,
          Drain.class,
          Admit.class,
          Replace.class,
          RejectCopy.class,
          DropDelivery.class,
          DropStuck.class,
          LeaveOut.class,
          Restore.class);

  private FormerSpellings() {}

  @Command(name = "can-stop", hidden = true)
  static final class CanStop extends CanStopCommand {
    @Mixin ConnectionOptions connection = new ConnectionOptions();
  }

  @Command(name = "drain", hidden = true)
  static final class Drain extends DrainCommand {
    @Mixin ConnectionOptions connection = new ConnectionOptions();
  }

  @Command(name = "admit", hidden = true)
  static final class Admit extends AdmitCommand {
    @Mixin ConnectionOptions connection = new ConnectionOptions();
  }

  @Command(name = "replace", hidden = true)
  static final class Replace extends ReplaceCommand {
    @Mixin ConnectionOptions connection = new ConnectionOptions();
  }

  @Command(name = "reject-copy", hidden = true)
  static final class RejectCopy extends RejectCopyCommand {
    @Mixin ConnectionOptions connection = new ConnectionOptions();
  }

  @Command(name = "drop-delivery", hidden = true)
  static final class DropDelivery extends DropDeliveryCommand {
    @Mixin ConnectionOptions connection = new ConnectionOptions();
  }

  @Command(name = "drop-stuck", hidden = true)
  static final class DropStuck extends DropStuckCommand {
    @Mixin ConnectionOptions connection = new ConnectionOptions();
  }

  @Command(name = "leave-out", hidden = true)
  static final class LeaveOut extends LeaveOutCommand {
    @Mixin ConnectionOptions connection = new ConnectionOptions();
  }

  @Command(name = "restore", hidden = true)
  static final class Restore extends RestoreCommand {}
}
