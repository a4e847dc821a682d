/**
 * Reads and writes small JSON documents: state files, requests and answers, findings.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.base.json;

import org.jspecify.annotations.NullMarked;
