/** What a change in a switch app costs its controller. */
@NullMarked
package io.quorate.bench.pipeline;

import org.jspecify.annotations.NullMarked;
