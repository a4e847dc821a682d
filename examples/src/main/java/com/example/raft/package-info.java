/**
 * A Raft for the test kit, and mistakes that real implementations have made. They measure how soon
 * a trial finds a bug in a protocol. Start at {@link com.example.raft.Raft}.
 *
 * <p>Internal: copy it, but do not depend on it.
 */
@NullMarked
package com.example.raft;

import org.jspecify.annotations.NullMarked;
