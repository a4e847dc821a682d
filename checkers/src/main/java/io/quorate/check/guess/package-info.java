/**
 * Infers what the fields, keys and replies in another tool's history mean. Where a wrong guess
 * could change the verdict, the history is rejected or the verdict is unknown. Parsers feed an
 * {@code EventSink}; {@code Guesses} lists all other steps, and {@code Vocabulary} the known words.
 *
 * <p>The tables are closed, and no guess is to be added. Users name other fields with {@code
 * --field} ({@code FieldRules}) and define other replies with {@code --answers} ({@code
 * AnswerRules}). Any other form gets an error that says what to write instead.
 *
 * <p>Without {@code --answers}, each plausible meaning of an ambiguous reply is tried. If the
 * meanings lead to different verdicts, the verdict is unknown.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.check.guess;

import org.jspecify.annotations.NullMarked;
