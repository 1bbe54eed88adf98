package io.troupe.persistence.commit;

import org.junit.jupiter.api.Tag;

@Tag("soak")
class JavaEngineDamageTest extends DamageContract {
  @Override
  boolean useNative() {
    return false;
  }
}
