/**
 * What a node tells about itself: statuses and their listeners, reports ({@code Reporter}), whether
 * members have the same state ({@code StateComparison}), problems and meters.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.node.status;

import org.jspecify.annotations.NullMarked;
