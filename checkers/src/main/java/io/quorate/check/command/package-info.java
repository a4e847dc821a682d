/**
 * What {@code quorate check} does with one history: it picks the model, checks the history, rejects
 * a verdict that depends on a guess, and suggests options. Start at {@code HistoryCheck}. Messages
 * name the command's options, but nothing here parses arguments or prints.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.check.command;

import org.jspecify.annotations.NullMarked;
