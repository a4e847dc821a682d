/**
 * The switch programs behind {@code run_code:N}. They wrap client packets ({@code Ingress}), order
 * them ({@code PaxosProcess}), and hand them and the hosts' replies to {@code fabric.hosts} ({@code
 * LoggedHostSide}).
 *
 * <p>A program sees a frame and its switch's state. It may rewrite the frame, emit others and stop
 * the flow's remaining actions. It does no I/O, so the simulator and the bridge run the same code.
 *
 * <p><b>The action.</b> The program that {@code run_code} runs may rewrite the frame, send other
 * frames through port 100, or consume the frame.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.switchprogram;

import org.jspecify.annotations.NullMarked;
