/**
 * Reads and writes small JSON documents: state files, requests, responses and reports. A module
 * that uses this package declares {@code jackson-core} itself.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.base.json;

import org.jspecify.annotations.NullMarked;
