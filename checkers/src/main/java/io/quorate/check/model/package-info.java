/**
 * Sequential specifications. Models know calls and states, but not time or concurrency.
 *
 * <p>Offered to programs, except for {@code AppendModel}, {@code ByKey} and {@code ModelMismatch}.
 */
@NullMarked
package io.quorate.check.model;

import org.jspecify.annotations.NullMarked;
