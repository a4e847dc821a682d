/**
 * Reads hand-written input files: YAML with source positions, quantities with units, spelling
 * suggestions and one-line errors ({@link io.quorate.fabric.file.BadFile}). The readers of fabrics
 * and fault schedules build on this package, which knows neither schema.
 *
 * <p>Offered to programs; {@code docs/releases.md} says what is promised.
 */
@NullMarked
package io.quorate.fabric.file;

import org.jspecify.annotations.NullMarked;
