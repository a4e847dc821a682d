/**
 * Three systems that papers on in-network consensus compare, in their normal case. Each survives
 * lost, doubled and late frames, and members that are paused or cut off for a while. None has a
 * disk or replaces a leader, so no member may restart. All keep their whole log in memory.
 *
 * <p>Internal: copy it, but do not depend on it.
 */
@NullMarked
package com.example.papers;

import org.jspecify.annotations.NullMarked;
