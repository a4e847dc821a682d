/**
 * What controllers agree on: JSON objects under keys of the form {@code collection/id}, and indexes
 * over them. Start with {@link io.quorate.control.records.RecordSet}.
 *
 * <p>Offered to programs, except for {@code RecordMap}.
 */
@NullMarked
package io.quorate.control.records;

import org.jspecify.annotations.NullMarked;
