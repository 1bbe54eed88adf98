/**
 * A recording of a run of a protocol: a list of {@link io.troupe.demo.recording.RecordedEvent} in
 * the order of time. It is shown as coloured text, as lines of JSON, and as a page with a sequence
 * diagram. Nothing here knows a protocol: whoever records an event puts it into words.
 */
@NullMarked
package io.troupe.demo.recording;

import org.jspecify.annotations.NullMarked;
