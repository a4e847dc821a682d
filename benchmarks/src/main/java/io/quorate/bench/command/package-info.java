/**
 * What a user waits for: whole commands, from the launcher's start to the exit. {@link
 * io.quorate.bench.command.CommandTable} lists them, and {@link io.quorate.bench.WholeCommand}
 * times one.
 */
@NullMarked
package io.quorate.bench.command;

import org.jspecify.annotations.NullMarked;
