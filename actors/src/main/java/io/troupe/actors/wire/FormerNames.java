package io.troupe.actors.wire;

/**
 * The names in the {@code reference.conf} of 468f6c9 and 58752d80, which applications may have
 * copied. Of a message only the name is needed, as the present bindings apply too.
 */
interface FormerNames {}

final class WireSerializer extends io.troupe.actors.internal.wire.gateway.WireSerializer {}

final class LogEventSerializer extends io.troupe.actors.internal.wire.journal.LogEventSerializer {}

final class PaxosEventSerializer
    extends io.troupe.actors.internal.wire.journal.PaxosEventSerializer {}

interface Envelope {}

interface Hello {}

interface RegisterRestated {}
