package io.troupe.mover;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Runs a PostgreSQL for the tests of a class, if {@code -Ppostgres} asks for one. */
final class DatabaseServer implements BeforeAllCallback, AfterAllCallback {
  private Optional<PostgresServer> postgres = Optional.empty();

  Optional<PostgresServer> postgres() {
    return postgres;
  }

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    postgres =
        Boolean.getBoolean("postgres") ? Optional.of(new PostgresServer()) : Optional.empty();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    postgres.ifPresent(PostgresServer::close);
  }
}
