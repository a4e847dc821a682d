/**
 * A fabric on real Open vSwitch, measured: what it commits a second, beside the release, the same
 * core on end hosts, and the switch alone; how long a request takes; how long nobody answers when
 * the leader is killed.
 */
@NullMarked
package io.quorate.bench.live;

import org.jspecify.annotations.NullMarked;
