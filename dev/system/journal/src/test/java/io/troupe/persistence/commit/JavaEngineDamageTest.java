package io.troupe.persistence.commit;

import org.junit.jupiter.api.Tag;

@Tag("ci")
class JavaEngineDamageTest extends DamageContract {
  @Override
  boolean useNative() {
    return false;
  }
}
