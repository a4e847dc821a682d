/**
 * The history of a run with its model and its verdict. {@code JudgedHistory} is what every kind of
 * run produces and saves, and {@code DeclaredModels} finds the model of a saved history again.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.verdict;

import org.jspecify.annotations.NullMarked;
