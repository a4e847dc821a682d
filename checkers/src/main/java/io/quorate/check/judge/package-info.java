/**
 * The verdict that users see. Runs, replays, {@code check}, {@code explain}, {@code view} and the
 * test kit all call {@link io.quorate.check.judge.HistoryJudge}, and never an engine.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.check.judge;

import org.jspecify.annotations.NullMarked;
