/**
 * The replicated applications (a key-value service, a memcached emulation and users' services) and
 * the clients that call them and record a history. The caller supplies the network and clock.
 *
 * <p>Internal: may change in any version, except for {@code Application}, {@code Protocol}, {@code
 * UdpService} and {@code Workload}, which are offered to programs.
 */
@NullMarked
package io.quorate.fabric.app;

import org.jspecify.annotations.NullMarked;
