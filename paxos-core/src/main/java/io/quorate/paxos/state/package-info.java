/**
 * What every other part of a replica reads or writes. No step of the protocol is here.
 *
 * <p>Who the members are: {@code MemberIndex} numbers them, {@code Epochs} says which configuration
 * governs which slot, and {@code ActiveMembers} who is still needed. What the log is applied to:
 * {@code AppliedState}. What goes to the host: {@code EffectSink}, which {@code Records} (for the
 * store) and {@code ClientReplies} write to, and {@code Counts}.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.paxos.state;

import org.jspecify.annotations.NullMarked;
