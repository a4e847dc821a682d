/**
 * What a run tests and with what load. The clients are in {@code io.quorate.fabric.client}, the
 * servers in {@code io.quorate.fabric.server}; switch apps are another thing, see {@code
 * io.quorate.fabric.switchapp}.
 *
 * <p>Internal: may change in any version, except for {@code Application}, {@code ListedRequest},
 * {@code Protocol}, {@code UdpService} and {@code Workload}, which are offered to programs.
 */
@NullMarked
package io.quorate.fabric.app;

import org.jspecify.annotations.NullMarked;
