/**
 * Frame authentication: each frame gets a message authentication code when it leaves the process,
 * and the code is verified on arrival. Between machines, values are also encrypted.
 * docs/guarantees/security.md says what that protects and what it does not. {@link
 * io.quorate.paxos.wire.AuthField} defines the code's position.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.auth;

import org.jspecify.annotations.NullMarked;
