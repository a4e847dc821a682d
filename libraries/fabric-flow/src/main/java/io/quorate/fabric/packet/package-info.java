/**
 * Bytes of the packets that cross a fabric: Ethernet with 802.1Q, ARP, IPv4, ICMP, UDP and as much
 * of TCP as rewriting needs. Static accessors over {@code byte[]}, builders and checksums; a frame
 * begins with its Ethernet destination and carries no frame check sequence and no padding.
 *
 * <p>Frames are untrusted: each protocol's {@code at(frame)} finds its header only if the frame
 * holds all of it, and returns -1 otherwise. Nothing here throws because of a frame's contents, or
 * knows who sends frames and why.
 *
 * <p>Internal: may change in any version, except for {@code Bits128} and {@code Frame}, which are
 * offered to programs.
 */
@NullMarked
package io.quorate.fabric.packet;

import org.jspecify.annotations.NullMarked;
