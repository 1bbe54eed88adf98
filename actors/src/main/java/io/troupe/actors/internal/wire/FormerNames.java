package io.troupe.actors.internal.wire;

/**
 * The names in the {@code reference.conf} of 2c5f7b03, which applications may have copied. Of a
 * message only the name is needed, as the present bindings apply too.
 */
interface FormerNames {}

final class WireSerializer extends io.troupe.actors.internal.wire.gateway.WireSerializer {}

final class LogEventSerializer extends io.troupe.actors.internal.wire.journal.LogEventSerializer {}

final class PaxosEventSerializer
    extends io.troupe.actors.internal.wire.journal.PaxosEventSerializer {}

interface RegisterRestated {}
