/**
 * A fabric on real Open vSwitch, measured: what it commits a second and how long a request takes,
 * beside the same service unreplicated and on end hosts; and how long nobody answers when the
 * leader is killed. Start with {@link io.quorate.bench.live.LiveTable}.
 */
@NullMarked
package io.quorate.bench.live;

import org.jspecify.annotations.NullMarked;
